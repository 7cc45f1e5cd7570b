"""conditions_test.py ESAAS: `why` and `doctor` name a red index, a freeze and a paused campaign, and a bad template fails at once."""

import contextlib
import json
import sys

from cluster_story import ClusterStory
from documents import ask
from installation import Installation


class Conditions(ClusterStory):
    def types(self):
        return {one["type"] for one in self.esaas.json("why", "fleet")} - {"unsafe_setup"}

    def expect(self, words, *commands):
        for command in commands:
            told = self.esaas.run(*command.split(), check=False).stdout
            assert words in told, told

    def red_index(self):
        assert not self.types(), self.types()
        nowhere = {"number_of_shards": 1, "number_of_replicas": 0, "index.routing.allocation.require._name": "nowhere"}
        ask(self.addresses()[0], "/orders", {"settings": nowhere}, "PUT", timeout=60)
        self.esaas.wait("it is red", lambda: "red" in self.types())
        self.expect("Affected indices: orders.", "why cluster search", "why fleet", "doctor")
        ask(self.addresses()[0], "/orders", method="DELETE", timeout=60)
        self.esaas.wait("it is well", lambda: not self.types())
        self.report("a red index is named until it is gone")

    def bad_template(self):
        file = self.esaas.root / "content.json"
        file.write_text(json.dumps({"items": [{"kind": "template", "name": "bad", "body": {"template": "a-*", "mappings": []}}]}))
        done = self.do("content set", "-f", str(file), check=False)
        assert done.returncode == 1 and "refused template bad" in done.stdout + done.stderr, done
        self.report("a template that the engine rejects with 500 fails its operation")

    def campaign_in_a_freeze(self):
        self.esaas.run("freeze", "add", "--tenant", "shop", "--for", "1h", "--reason", "sales week")
        self.expect("sales week", "why cluster search", "why fleet")
        self.esaas.run("campaign", "restart", "--cluster", self.name)
        self.esaas.wait("the campaign waits", lambda: self.types() == {"frozen", "planned", "campaign_waiting"})
        campaign = self.esaas.json("why", "fleet", "--type", "planned")[0]["campaign"]
        self.esaas.run("campaign", "pause", campaign, "--reason", "after the sale")
        self.expect("is paused", "why cluster search", "why fleet", "doctor")
        self.report("a freeze and a paused campaign are told")


def main():
    with contextlib.closing(Installation(sys.argv[1], "127.0.238.11", agents=1)) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        story = Conditions(esaas, "search", "data").create_of(esaas.version, 1)
        story.red_index()
        story.bad_template()
        story.campaign_in_a_freeze()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
