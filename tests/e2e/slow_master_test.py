"""slow_master_test.py ESAAS VERSION PART: three masters and three data nodes under writes, with every answer to the controller
delayed by 20 s. Each step of an operation needs an answer, so the operations are divided into the PARTS below."""

import contextlib
import json
import os
import signal
import sys

import engines
from documents import ask
from plugin_archives import plugin_of
from probes import kibana_table, kibana_version, reloading_plugin
from real_size import DELAY_S, LargeCluster, installation

SLEEPER = '[[companion]]\nname = "sleeper"\ncommand = "exec sleep 3600"\naccess = "monitor"\n'
NEXT_VERSION = {"2.3.3": "2.4.6", "opensearch 2.19.1": "opensearch 3.5.0"}


class SlowCluster(LargeCluster):
    def index_names(self):
        return set(self.ask("/_alias"))

    def heals_a_crash(self):
        address = self.endpoint()
        os.kill(self.pids("data-1")[0], signal.SIGKILL)
        self.esaas.wait("it is relaunched", lambda: self.attempts()["data-1"] == 2)

        def is_served():
            try:
                return any(ask(address, "/")["name"] == "data-1" for _ in range(6))
            except OSError:
                return False
        self.esaas.wait("the proxy has the node back", is_served)
        self.report("healed")

    def changes_nodes(self):
        self.heals_a_crash()
        self.do("scale", "4")
        self.do("scale", "3")
        self.do("suspend")
        self.do("resume")

    def restarts(self):
        self.create_index("archive", 1, {})
        self.wait_green()
        self.ask("/archive/_settings", {"index.blocks.read_only": True}, "PUT")  # so it refuses the recovery guard
        before = self.attempts()
        self.do(*(("replace-ca", "add") if self.authority else ("restart",)))
        assert all(attempt == before[node] + 1 for node, attempt in self.attempts().items() if node != "proxy-0"), self.attempts()

    def agent_of(self, node):
        return self.esaas.nodes(self.name)[node]["place"]["hostname"]

    def follows_the_fleet(self):
        self.do("policies", "--node-start", "45m", "--node-stop", "10m")
        self.do("restart", "--node", "data-0")
        assert [node for node, attempt in self.attempts().items() if attempt > 1] == ["data-0"]
        self.do("protect")
        self.do("unprotect")
        self.do("companion set", "sleeper", "--kind", "sleeper")
        assert self.esaas.companions("sleep", "3600")
        self.do("companion remove", "sleeper")

        def has_settled_with(*names):
            cluster = self.esaas.cluster(self.name)
            return not cluster["active_operation"] and {node["name"] for node in cluster["nodes"] if node["group"] == "data"} == set(names)
        self.esaas.run("autoscale", "set", self.name, "data", "--min", "3", "--max", "4", "--disk-percent", "10", "--out-after", "3m", "--act")
        self.create_index("ballast", 3, {"blob": {"type": "object", "enabled": False}})
        for number in range(120):
            self.ask(f"/ballast/{self.kind}/{number}", {"blob": {"data": os.urandom(750_000).hex()}}, "PUT")
        self.ask("/ballast/_flush", method="POST")
        self.esaas.wait("the autoscaler adds a node", lambda: has_settled_with("data-0", "data-1", "data-2", "data-3"), timeout=150)
        self.report("autoscaled")
        leaver, stayer = sorted(("data-1", "data-2"), key=lambda node: self.agent_of(node) == self.agent_of("proxy-0"))
        self.esaas.run("agent", "evacuate", self.agent_of(leaver), "--reason", "a new disk")
        self.esaas.wait("its node has moved", lambda: has_settled_with("data-0", stayer, "data-3", "data-4"), timeout=150)
        self.report("evacuated")

    def changes_data(self):
        self.create_index("books", 1, {})
        self.ask(f"/books/{self.kind}/1?refresh=true", {"title": "Emma"}, "PUT")
        self.do("settings", "--transient", "indices.recovery.max_bytes_per_sec=77mb")
        assert "77mb" in str(self.ask("/_cluster/settings"))
        assert "books" in self.esaas.run("cluster", "indices", "list", self.name).stdout
        self.do("replicas", "2", "books")
        self.do("snapshot register", "backup")
        self.do("snapshot take", "backup", "first", "books")
        self.do("indices close", "books")
        self.do("snapshot restore", "backup", "first", "books")
        assert self.ask("/books/_count")["count"] == 1
        assert self.authority or sum("/_restore" in line for line in self.esaas.relay.requests) == 1
        self.do("snapshot delete", "backup", "first")
        assert self.ask("/_snapshot/backup/_all")["snapshots"] == []
        self.do("indices settings", "books", "--refresh-interval", "17s")
        assert "17s" in str(self.ask("/books/_settings"))
        self.ask("/books/_close", method="POST")
        self.do("indices open", "books")
        assert self.ask("/books/_count")["count"] == 1
        assert "inspected_at" in self.esaas.get(f"/v1/clusters/{self.name}/advice")
        self.keeps_policies()

    def write(self, text):
        (self.esaas.root / "input").write_text(text)
        return self.esaas.root / "input"

    def keeps_policies(self):
        for name in ("logs-2020.01.01", "logs-2020.01.02", "single"):
            self.create_index(name, 1, {}, number_of_replicas=int(name != "single"))
        self.do("policies", "--replicas-min", "1", "--correct", "--snapshots-to", "backup", "--every", "1h", "--drill-every", "1d")
        self.do("lifecycle set", "logs-*", "--delete-after", "30d", "--spare-for", "0s", "--confirm", self.name)
        self.esaas.wait("the old index is deleted", lambda: "logs-2020.01.01" not in self.index_names())
        self.esaas.wait("the replica is added", lambda: len(self.ask("/_cat/shards/single?format=json")) == 2)

        def runs():
            return [run for run in self.esaas.cluster(self.name)["policy_runs"] if run["finished"] and run["subject"].startswith("backup/")]
        self.esaas.wait("a scheduled snapshot has ended", runs)
        assert not runs()[0]["failure"], runs()
        assert [one["state"] for one in self.ask("/_snapshot/backup/_all")["snapshots"]] == ["SUCCESS"]
        self.keeps_contents()
        self.esaas.wait("the drill ends", lambda: self.esaas.cluster(self.name).get("drill", {}).get("finished_at"), timeout=200)
        drill = self.esaas.cluster(self.name)["drill"]
        assert not drill["failure"] and drill["documents"] > 20, drill
        self.report("the policies have done their work")

    def keeps_contents(self):
        template = {"kind": "template", "name": "events", "body": {"template": "events*"}}
        alias = {"kind": "alias", "name": "events", "body": {"rollover": True}}
        self.do("content set", "--file", self.write(json.dumps({"items": [template if self.is_old else alias]})))
        if self.is_old:  # which has no rollover
            assert "events" in self.ask("/_template")
            return
        self.ask(f"/events/{self.kind}?refresh=true", {"n": 1})
        self.do("lifecycle set", "events", "--rollover-after", "1m", "--merge-after", "1s", "--confirm", self.name)
        self.esaas.wait("the alias rolls over", lambda: sum(name.startswith("events") for name in self.index_names()) > 1)

    def changes_settings(self):
        self.do("kibana install", "--version", kibana_version(self.esaas))
        self.do("kibana remove")
        self.do("configure", "indices.queries.cache.size=7%")
        assert str(self.ask("/_nodes/settings")).count("7%") == 3
        self.do("resize", "--mem-mib", "1280")
        assert all(node["jvm"]["mem"]["heap_max_in_bytes"] > 600 << 20 for node in self.ask("/_nodes/data-*/jvm")["nodes"].values())
        request = json.dumps({"replicas": {"replicas": 2, "indices": ["documents"]}})
        self.esaas.run("campaign", "start", request, "--all", "--watch", "1m", "--wait")
        assert self.ask("/documents/_settings")["documents"]["settings"]["index"]["number_of_replicas"] == "2"

    def plugin(self):
        return "delete-by-query" if self.is_old else "probe"

    def nodes_with_plugin(self):
        return sum(line["component"] == self.plugin() for line in self.ask("/_cat/plugins?format=json"))

    def create_with_plugin(self):
        groups = [{"name": role, "roles": [role], "count": 3, "resources": {"cpus_milli": 500, "mem_mib": 1024, "disk_mib": 1024}}
                  for role in ("master", "data")]
        spec = {"version": self.esaas.version, "node_groups": groups, "plugins": [{"name": self.plugin()}]}
        definition = self.write(json.dumps({"name": self.name, "tenant": "shop", "spec": spec}))
        self.esaas.run("cluster", "create", self.name, "--file", definition, "--wait", "--timeout", "1500")
        self.sign_in()
        assert self.nodes_with_plugin() == 6

    def installs_plugin(self):
        self.do("plugin install", self.plugin())
        assert self.nodes_with_plugin() == 6

    def removes_plugin(self):
        self.do("plugin remove", self.plugin())
        assert self.nodes_with_plugin() == 0

    def upgrades(self):
        self.add_follower().do("release", "--detach", "--confirm", "next")
        self.do("upgrade", NEXT_VERSION[self.esaas.version], "--confirm", self.name)
        assert self.versions() == [engines.number(NEXT_VERSION[self.esaas.version])] * 6
        self.stop_writer()  # a delete does not wait for writes
        self.do("delete", "--keep", "1d", "--confirm", self.name)
        self.do("undelete")

    def changes_keystore(self):
        for secret in ("first", "second"):
            self.do("keystore set", f"probe.secret={self.write(secret)}")
            assert f"PROBE {secret[::-1]}" in self.esaas.run("cluster", "logs", self.name, "data-0", "--lines", "1000").stdout

    def changes_security(self):
        self.changes_keystore()
        self.stop_writer()  # its user goes, and its address changes the protocol
        self.do("user remove", "tester")
        self.do("security", "off", "--confirm", self.name)
        self.sign_in()
        assert not self.authority

    def add_follower(self):
        """Its own answers are not delayed: a pass makes many requests to it, one after the other."""
        self.esaas.quick_clusters.add("next")
        plain = [] if self.is_old or self.authority else ["--no-security"]
        follower = LargeCluster(self.esaas, "next").create_of(self.esaas.version, 1, *plain, mem_mib=1024)
        follower.do("copy " + self.name, "--standby")
        follower.ask("/_refresh", method="POST")
        assert follower.ask("/documents/_count")["count"] > 20
        return follower

    def keeps_data(self):
        with self.undelayed():
            follower = self.add_follower()
            for name in ("late", "scratch"):
                follower.create_index(name, 1, {}, number_of_replicas=0)
                follower.ask(f"/{name}/{self.kind}/1?refresh=true", {"title": "Emma"}, "PUT")
        follower.do("limit-copy", "5MiB")
        self.esaas.wait("the follower's own indices are kept", lambda: len(self.esaas.json("kept", "list", "next")) == 2, timeout=150)
        self.esaas.run("kept", "purge", "next", "scratch", "--confirm", "next", "--wait", "--timeout", "1500")
        self.esaas.run("kept", "restore", "next", "late", "--wait", "--timeout", "1500")
        assert self.ask(f"/late/{self.kind}/1")["found"]
        self.esaas.wait("the purged index is gone", lambda: "scratch" not in follower.ask("/_alias"))
        follower.do("release", "--detach", "--confirm", "next")

    def switches(self):
        with self.undelayed():
            follower = self.add_follower()
        follower.do("switch")
        return follower


PARTS = {"nodes": SlowCluster.changes_nodes, "data": SlowCluster.changes_data, "settings": SlowCluster.changes_settings,
         "install": SlowCluster.installs_plugin, "upgrade": SlowCluster.upgrades, "security": SlowCluster.changes_security,
         "switch": SlowCluster.switches, "remove": SlowCluster.removes_plugin, "fleet": SlowCluster.follows_the_fleet,
         "kept": SlowCluster.keeps_data, "restart": SlowCluster.restarts}


def catalogue(esaas):
    is_old = esaas.version in engines.OLD
    name, archive = plugin_of(esaas.version, esaas.root) if is_old else ("probe", reloading_plugin(esaas.version, esaas.root))
    return [f'[[{engines.product(esaas.version)}.plugins]]\nname = "{name}"\nuri = "file://{archive}"\n', kibana_table(esaas), SLEEPER]


def main():
    version, part = engines.named(sys.argv[2]), sys.argv[3]
    options = {"other_versions": [NEXT_VERSION[version]]} if part == "upgrade" else {"tables": catalogue}
    words = ["--no-security"] * (part == "upgrade" and version == engines.HAS_SECURITY_PLUGIN)  # the next version lacks the plugin
    with installation(202 + 2 * list(PARTS).index(part), agents=8, delay=DELAY_S, unpacked=part not in ("install", "remove"), **options) as esaas:
        story = SlowCluster(esaas, "slow")
        with contextlib.nullcontext() if part == "nodes" else story.undelayed():
            if part in ("remove", "security"):
                story.create_with_plugin()
            else:
                story.create_of(version, 3, "--masters", "3", "--master-mem-mib", "768", *words, mem_mib=1024)
        story.create_index("documents", 1 if part in ("switch", "upgrade", "kept") else 4, {})  # a copy asks about each shard
        story.do("proxies", "--count", "1")
        address = story.endpoint()
        story.start_writer(lambda: [address], pause=0.2 if story.is_old else 1)  # through a secured proxy a write is costly
        successor = PARTS[part](story)
        story.expect_no_loss(successor and successor.known[0])
        if not successor:
            story.delete()


if __name__ == "__main__":
    main()
