"""partial_changes_test.py ESAAS: what a command does not name stays, and its dry run shows what changes."""

import contextlib
import sys
import urllib.error

from cluster_story import ClusterStory
from documents import ask
from installation import Installation


class PartialChanges(ClusterStory):
    def spec(self):
        return self.esaas.cluster(self.name)["spec"]

    def preview(self, verb, *words):
        return self.esaas.run("cluster", verb, self.name, *words, "--dry-run").stdout

    def access_after(self, *words):
        """The users, and the answer to a client without a password."""
        self.do("proxies", *words)
        assert self.spec()["node_groups"][-1]["count"] == 1
        status = 200
        try:
            ask(self.endpoint(), "/", timeout=30)
        except urllib.error.HTTPError as refusal:
            status = refusal.code
        return [user["name"] for user in self.spec()["access"]["users"]], status

    def proxies(self):
        password = self.esaas.root / "password"
        password.write_text("a-password-for-tests\n")
        assert self.access_after("--count", "1", "--user", f"app:{password}") == (["app"], 401)
        assert self.access_after("--allow", "127.0.0.0/8") == (["app"], 401)
        assert "access.allowed was 127.0.0.0/8 and becomes 10.0.0.0/8" in self.preview("proxies", "--allow", "10.0.0.0/8")
        assert self.access_after("--allow", "10.0.0.0/8") == (["app"], 403)
        assert self.access_after("--user", f"bob:{password}") == (["bob"], 403), "a user that is left out is revoked"
        assert self.access_after("--user", "bob", "--user", f"app:{password}") == (["app", "bob"], 403)
        assert self.access_after("--any-network", "--remove-user", "app") == (["bob"], 401)
        assert "--open" in self.do("proxies", "--remove-user", "bob", check=False).stderr
        assert self.access_after("--open") == ([], 200)
        restart = self.esaas.json("cluster", "restart", self.name, "--node", "data-0")["operation_id"]
        self.esaas.run("operation", "pause", restart)
        queued = self.esaas.json("cluster", "proxies", self.name, "--user", f"app:{password}")["operation_id"]
        behind = self.esaas.json("cluster", "proxies", self.name, "--allow", "127.0.0.0/8")["operation_id"]
        self.esaas.run("operation", "continue", restart)
        for operation in (queued, behind):
            self.esaas.run("operation", "wait", operation)
        access = self.spec()["access"]
        assert ([user["name"] for user in access["users"]], access["allowed"]) == (["app"], ["127.0.0.0/8"]), access
        self.report("passwords, networks and the count change independently")

    def policies(self):
        self.do("snapshot register", "bk")
        old = [f"esaas-{self.name}-2016010{day}-000000" for day in (1, 2)]
        for name in old:
            ask(self.known[0], f"/_snapshot/bk/{name}?wait_for_completion=true", method="PUT", timeout=60)
        self.esaas.run("tenant", "policies", "shop", "--snapshots-to", "bk", "--keep", "90")
        self.esaas.run("tenant", "policies", "shop", "--correct")
        assert "keep was 90 and becomes 5" in self.esaas.run("tenant", "policies", "shop", "--keep", "5", "--dry-run").stdout
        for _ in range(2):
            self.do("policies", "--shards-per-node-max", "100", "--node-start", "1h", "--idempotency-key", "once")
        self.do("policies", "--snapshots-to", "bk", "--every", "1h")
        assert self.spec()["policies"] == {"shards_per_node_max": 100, "node_start_s": 3600, "correct": True,
                                           "snapshots": {"repository": "bk", "every_s": 3600, "keep": 90}}, self.spec()
        self.esaas.wait("one is taken", lambda: [each["state"] for each in ask(self.known[0], "/_snapshot/bk/_all")["snapshots"]] == ["SUCCESS"] * 3)
        preview = self.preview("policies", "--keep", "3")
        assert "keep was 90 and becomes 3" in preview and old[0] in preview and old[1] not in preview, preview
        self.do("policies", "--keep", "3", "--every", "10s")
        self.esaas.wait("the deletion is told", lambda: f"{old[0]} is being deleted" in self.esaas.run("cluster", "timeline", self.name).stdout)
        self.do("policies", "--remove", "snapshots", "--remove", "node-start")
        assert self.spec()["policies"] == {"shards_per_node_max": 100, "correct": True}
        self.report("policies change one by one, and the dry run names the snapshots that go")

    def campaign(self):
        settings = '{"settings": {"persistent": [{"key": "indices.recovery.max_bytes_per_sec", "value": "50mb"}]}}'
        campaign = self.esaas.json("campaign", "start", settings, "--all", "--wave-max", "1", "--watch", "0s")["campaign_id"]
        self.esaas.run("campaign", "wait", campaign)
        waves = self.esaas.json("campaign", "undo", campaign, "--watch", "1s", "--dry-run")["plan"]["waves"]
        assert (waves["size_max"], waves["watch_s"]) == (1, 1), waves

    def engine_values(self):
        told = self.do("settings", "--persistent", "indices.recovery.max_bytes_per_sec=60mb").stderr
        assert "persistent: indices.recovery.max_bytes_per_sec from 50mb to 60mb" in told, told
        ask(self.known[0], "/orders", method="PUT", timeout=60)
        told = self.do("replicas", "0", "orders", "--confirm", self.name).stderr
        assert "number_of_replicas from 1 to 0" in told, told

    def windows(self):
        self.esaas.run("window", "set", "--tenant", "shop", "sat 02:00-06:00", "--time-zone", "Asia/Shanghai")
        for owner in (("--tenant", "shop"), ("--cluster", self.name)):
            self.esaas.run("window", "set", *owner, "sun 02:00-06:00")
            assert self.esaas.run("window", "show", *owner).stdout == "sun 02:00-06:00 (Asia/Shanghai)\n"

    def sizes(self):
        create = ("cluster", "create", "new", "--tenant", "shop", "--version", "7.17.28", "--masters", "3", "--dry-run")
        assert "out of memory" not in self.esaas.run(*create).stdout
        assert "group master may run out of memory" in self.esaas.run(*create, "--master-mem-mib", "512").stdout
        assert "may run out of memory" in self.preview("resize", "--mem-mib", "300")
        unplaced = ("--tenant", "shop", "--version", "7.17.28", "--constraint", "rack like nowhere")
        assert "out of memory" not in self.esaas.run("cluster", "create", "usual", *unplaced).stderr
        assert "out of memory with 768 MiB" in self.esaas.run("cluster", "create", "small", *unplaced, "--mem-mib", "768").stderr


def main():
    with contextlib.closing(Installation(sys.argv[1], "127.0.231.11", agents=2, other_versions=["7.17.28"])) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        story = PartialChanges(esaas, "search", "data").create_of(esaas.version, 1)
        story.proxies()
        story.policies()
        story.campaign()
        story.engine_values()
        story.windows()
        story.sizes()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
