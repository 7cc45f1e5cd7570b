"""slow_master_test.py ESAAS VERSION PART: three masters and three data nodes under writes, with every answer to the controller
delayed by 20 s. Each step of an operation needs an answer, so the operations are divided into the PARTS below."""

import contextlib
import json
import os
import signal
import sys

import engines
from documents import ask
from node_files_test import kibana_table, reloading_plugin
from plugin_archives import plugin_of
from real_size import LargeCluster, installation

DELAY_S = 20
NEXT_VERSION = {"2.3.3": "2.4.6", "opensearch 2.19.1": "opensearch 3.5.0"}


class SlowCluster(LargeCluster):
    @contextlib.contextmanager
    def undelayed(self):
        """For preparations that another part tests."""
        self.esaas.relay.delay = 0
        yield
        self.esaas.relay.delay = DELAY_S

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
        before = self.attempts()
        self.do("restart")
        assert all(attempt == before[node] + 1 for node, attempt in self.attempts().items() if node != "proxy-0"), self.attempts()
        self.do("suspend")
        self.do("resume")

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
        self.do("lifecycle set", "logs-*", "--delete-after", "30d", "--confirm", self.name)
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
        self.do("configure", "indices.queries.cache.size=7%")
        assert str(self.ask("/_nodes/settings")).count("7%") == 3
        self.do("resize", "--mem-mib", "1280")
        assert all(node["jvm"]["mem"]["heap_max_in_bytes"] > 600 << 20 for node in self.ask("/_nodes/data-*/jvm")["nodes"].values())
        self.do("kibana install", "--version", self.esaas.version)
        self.do("kibana remove")
        request = json.dumps({"replicas": {"replicas": 2, "indices": ["documents"]}})
        self.esaas.run("campaign", "start", request, "--all", "--watch", "1m", "--wait")
        assert self.ask("/documents/_settings")["documents"]["settings"]["index"]["number_of_replicas"] == "2"

    def change_plugin(self, verb, nodes_with_it):
        name = "delete-by-query" if self.is_old else "probe"
        self.do("plugin " + verb, name)
        assert sum(line["component"] == name for line in self.ask("/_cat/plugins?format=json")) == nodes_with_it

    def installs_plugin(self):
        self.change_plugin("install", 6)

    def removes_plugin(self):
        with self.undelayed():
            self.installs_plugin()
        self.change_plugin("remove", 0)

    def upgrades(self):
        self.add_follower().do("release", "--detach", "--confirm", "next")
        self.do("upgrade", NEXT_VERSION[self.esaas.version], "--confirm", self.name)
        assert self.versions() == [engines.number(NEXT_VERSION[self.esaas.version])] * 6
        self.stop_writer()  # a delete does not wait for writes
        self.do("delete", "--keep", "1d", "--confirm", self.name)
        self.do("undelete")

    def changes_keystore(self):
        with self.undelayed():
            self.installs_plugin()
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
        follower = LargeCluster(self.esaas, "next").create_of(self.esaas.version, 1, mem_mib=1024)
        follower.do("copy " + self.name, "--standby")
        follower.ask("/_refresh", method="POST")
        assert follower.ask("/documents/_count")["count"] > 20
        return follower

    def switches(self):
        with self.undelayed():
            follower = self.add_follower()
        follower.do("switch")
        return follower


PARTS = {"nodes": SlowCluster.changes_nodes, "data": SlowCluster.changes_data, "settings": SlowCluster.changes_settings,
         "install": SlowCluster.installs_plugin, "upgrade": SlowCluster.upgrades, "security": SlowCluster.changes_security,
         "switch": SlowCluster.switches, "remove": SlowCluster.removes_plugin}


def catalogue(esaas):
    is_old = esaas.version in engines.OLD
    name, archive = plugin_of(esaas.version, esaas.root) if is_old else ("probe", reloading_plugin(esaas.version, esaas.root))
    return [f'[[{engines.product(esaas.version)}.plugins]]\nname = "{name}"\nuri = "file://{archive}"\n', kibana_table(esaas)]


def main():
    version, part = engines.named(sys.argv[2]), sys.argv[3]
    options = {"other_versions": [NEXT_VERSION[version]]} if part == "upgrade" else {"tables": catalogue}
    words = ["--no-security"] * (part == "upgrade" and version == engines.HAS_SECURITY_PLUGIN)  # the next version lacks the plugin
    with installation(202 + 2 * list(PARTS).index(part), agents=8, delay=DELAY_S, unpacked=part not in ("install", "remove"), **options) as esaas:
        story = SlowCluster(esaas, "slow")
        with contextlib.nullcontext() if part == "nodes" else story.undelayed():
            story.create_of(version, 3, "--masters", "3", "--master-mem-mib", "768", *words, mem_mib=1024)
        story.create_index("documents", 1 if part in ("switch", "upgrade") else 4, {})  # a copy asks about each shard
        story.do("proxies", "--count", "1")
        address = story.endpoint()
        story.start_writer(lambda: [address], pause=0.2 if story.is_old else 1)  # through a secured proxy a write is costly
        successor = PARTS[part](story)
        story.expect_no_loss(successor and successor.known[0])
        if not successor:
            story.delete()


if __name__ == "__main__":
    main()
