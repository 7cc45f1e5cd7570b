"""campaign_test.py ESAAS CLUSTERS NODES: one request upgrades that many clusters of two tenants under writes, from 2.3.3 to 2.4.6.

The repository of the second cluster is broken, so the snapshot before its upgrade fails. The campaign pauses there, stays paused over
a kill -9 of the controller, and continues after the correction. The last cluster is frozen, and is upgraded when the freeze is
lifted. No acknowledged document is missing, and one trace tells it all. A second campaign is then undone.
"""

import json
import sys

from cluster_story import ClusterStory
from documents import Writer, ask
from installation import Installation

OLD, NEW = "2.3.3", "2.4.6"


class Member(ClusterStory):
    def __init__(self, esaas, number, nodes):
        super().__init__(esaas, f"search-{number}")
        self.tenant, self.nodes = ("shop", "games")[number % 2], nodes
        self.repository = esaas.repositories / self.tenant / self.name

    def create(self):
        self.esaas.run("cluster", "create", self.name, "--tenant", self.tenant, "--version", OLD, "--nodes", str(self.nodes),
                       "--cpus-milli", "200", "--mem-mib", "384", "--disk-mib", "512", "--wait", "--timeout", "600", timeout=630)
        self.learn_addresses()
        self.do("snapshot register", "backup", str(self.repository))
        ask(self.known[0], "/documents", {"settings": {"number_of_shards": 1, "number_of_replicas": min(1, self.nodes - 1)}}, "PUT", 60)
        self.writer = Writer(self.addresses, pause=0.2)
        self.writer.start()
        self.wait_whole(self.nodes, "with an index")

    def version(self):
        return self.esaas.cluster(self.name)["spec"]["version"]

    def check_documents(self):
        before = self.writer.acknowledged
        self.esaas.wait(f"{self.name} takes writes", lambda: self.writer.acknowledged > before)
        self.writer.stop()
        missing = self.writer.missing(self.known[0])
        self.report(f"{self.name}: {self.writer.acknowledged} acknowledged, {self.writer.failed} refused, {len(missing)} missing")
        assert not missing, missing[:10]
        assert self.versions() == [NEW] * self.nodes, self.versions()


class Campaign:
    def __init__(self, esaas, clusters, nodes):
        self.esaas = esaas
        self.members = [Member(esaas, number, nodes) for number in range(clusters)]
        self.canary, self.broken, self.frozen = self.members[0], self.members[1], self.members[-1]
        self.report = self.canary.report
        self.id = None

    def shown(self):
        return self.esaas.json("campaign", "show", self.id)["campaign"]

    def steps(self):
        return {step["target"]["name"]: step for step in self.esaas.json("campaign", "steps", self.id)}

    def wait_for_end(self):
        return self.esaas.run("campaign", "wait", self.id, "--timeout", "1200", check=False, timeout=1230)

    def prepare(self):
        for tenant in ("shop", "games"):
            self.esaas.run("tenant", "create", tenant)
        for member in self.members:
            member.create()
        self.broken.repository.chmod(0)
        self.esaas.run("freeze", "add", "--cluster", self.frozen.name, "--for", "1h", "--reason", "sales week")
        self.report(f"{len(self.members)} clusters of {OLD} under writes")

    def start(self):
        # Latencies of idle engines on a shared processor say nothing; the simulation has those regressions.
        words = ("campaign", "upgrade", NEW, "--version", "2.3", "--snapshot-to", "backup", "--canary", self.canary.name, "--watch", "2s",
                 "--latency-percent", "100000", "--per-agent", "3", "--reason", "security fix")
        outlook = self.esaas.run(*words, "--dry-run").stdout
        print(outlook)
        assert all(member.name in outlook for member in self.members), outlook
        self.id = self.esaas.json(*words)["campaign_id"]

    def pause_at_the_broken_one(self):
        ended = self.wait_for_end()
        print(ended.stdout + ended.stderr)
        campaign, steps = self.shown(), self.steps()
        assert ended.returncode == 1 and campaign["status"] == "paused" and self.broken.name in campaign["why"], campaign
        assert steps[self.canary.name]["status"] == "succeeded" and steps[self.broken.name]["status"] == "failed", steps
        assert self.broken.version() == OLD
        begun = {name for name, step in steps.items() if step["status"] != "waiting"}
        assert len(begun) <= 3, f"more than the canary and a wave of two: {begun}"
        self.esaas.kill()
        self.esaas.start()
        self.esaas.wait("the rest of the wave ends", lambda: all(step["status"] != "running" for step in self.steps().values()), 600)
        assert self.shown()["status"] == "paused"
        assert begun == {name for name, step in self.steps().items() if step["status"] != "waiting"}
        self.report(f"paused, also after a kill -9 of the controller: {campaign['why']}")

    def go_on(self):
        self.broken.repository.chmod(0o777)
        self.esaas.run("campaign", "continue", self.id, "--reason", "the repository is repaired")
        self.esaas.wait("only the frozen cluster is left", lambda: "sales week" in self.shown()["waits"], timeout=1200)
        assert [member.name for member in self.members if member.version() == OLD] == [self.frozen.name]
        assert self.id in self.esaas.run("calendar", "--cluster", self.frozen.name).stdout
        self.esaas.run("freeze", "lift", str(self.esaas.json("freeze", "list")[0]["freeze"]["id"]))
        ended = self.wait_for_end()
        assert ended.returncode == 0, ended.stdout + ended.stderr
        print(self.esaas.run("campaign", "show", self.id).stdout)
        assert {step["status"] for step in self.steps().values()} == {"succeeded"}

    def check_trace(self):
        trace = self.esaas.run("trace", self.id).stdout
        for words in ("security fix", "the repository is repaired", "sales week", *(member.name for member in self.members)):
            assert words in trace, (words, trace)
        assert " so far" not in trace, trace
        upgrades = self.esaas.json("audit", "--user", self.shown()["requested_by"], "--action", "upgrade")
        assert {(one["cluster"], one["via"]) for one in upgrades} == {(member.name, self.id) for member in self.members}, upgrades
        assert upgrades == self.esaas.json("audit", "--user", f"({self.id})")

    def name_the_values(self):
        key, since = "cluster.routing.allocation.total_shards_per_node", str(self.esaas.json("audit")[0]["seq"])
        self.id = self.esaas.json("campaign", "start", json.dumps({"settings": {"persistent": [{"key": key, "value": "77"}]}}),
                                  "--cluster", self.canary.name, "--watch", "0")["campaign_id"]
        assert self.wait_for_end().returncode == 0
        for words in (("campaign", "show", self.id), ("cluster", "timeline", self.canary.name), ("trace", self.id)):
            assert f"{key}=77" in self.esaas.run(*words).stdout, words
        assert f"settings.persistent[{key}]: nothing -> 77" in self.esaas.run("diff", "--from", since).stdout

    def undo_another(self):
        def labelled():
            return sum(bool(self.esaas.cluster(member.name).get("labels")) for member in self.members)
        self.id = self.esaas.json("campaign", "start", '{"label": {"labels": [{"key": "patched", "value": "yes"}]}}', "--all",
                                  "--watch", "0")["campaign_id"]
        assert self.wait_for_end().returncode == 0 and labelled() == len(self.members)
        self.esaas.run("campaign", "undo", self.id, "--watch", "0", "--wait")
        assert labelled() == 0
        self.report("a campaign of labels, and its undo")

    def run(self):
        self.prepare()
        self.start()
        self.pause_at_the_broken_one()
        self.go_on()
        for member in self.members:
            member.check_documents()
        self.check_trace()
        self.name_the_values()
        self.undo_another()
        self.esaas.stop()
        assert "equal" in self.esaas.run("log", "fold", "--data-dir", str(self.esaas.data)).stdout


def main():
    clusters, nodes = map(int, sys.argv[2:])
    esaas = Installation(sys.argv[1], first_agent_address=f"127.0.91.{10 * clusters + 1}", agents=4 * nodes, other_versions=[NEW],
                         unpacked=True)
    try:
        with (esaas.root / "esaas.toml").open("a") as config:
            config.write("[monitoring]\ninterval_s = 2\n")
        esaas.start()
        Campaign(esaas, clusters, nodes).run()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
