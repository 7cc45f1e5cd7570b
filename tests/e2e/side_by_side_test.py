"""side_by_side_test.py ESAAS: two controllers on one real Mesos 1.11.0 with real Elasticsearch: neither loses anything.

They have the same principal, framework name, tenant, cluster name and repository folder. Every kind of operation is asked of
both at once. After each, both clusters have exactly the documents that were written to them, and each ledger has its own
reservations balanced and the other's as foreign. In the end one cluster is deleted, and the other has lost nothing.
"""

import hashlib
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from cluster_story import ClusterStory
from documents import ask
from installation import Installation
from plugin_archives import plugin_of
from real_mesos import AgentSpec, main

CLUSTER = "pages"
LATER = "2.4.6"
SETTING = "indices.memory.index_buffer_size"  # of a node
SHARED_SETTING = "cluster.routing.allocation.node_concurrent_recoveries"


class Side(ClusterStory):
    """One of the two, with an index `news` and what was written to it."""

    def __init__(self, esaas, word):
        super().__init__(esaas, CLUSTER, data_group="data")
        self.word = word
        self.written = set()

    def ask(self, path, body=None, method=None):
        return ask(self.known[0], path, body, method, timeout=30)

    def change(self, *words):
        """`words` as after `esaas cluster`, with "-" for the cluster's name."""
        self.esaas.run("cluster", *(CLUSTER if word == "-" else word for word in words), "--wait", "--timeout", "240")

    def write(self, count=10):
        for _ in range(count):
            title = f"{self.word} {len(self.written)}"
            self.ask(f"/news/document/{len(self.written)}?refresh=true", {"title": title}, "PUT")
            self.written.add(title)

    def is_whole(self, count):
        """Its proxies are nodes too."""
        cluster = self.esaas.cluster(CLUSTER)
        joined = [node for node in cluster["nodes"] if node["group"] == "data" and node.get("task", {}).get("joined")]
        return cluster["health"]["status"] == "green" and len(joined) == cluster["health"]["nodes"] == count

    def check_documents(self, why):
        found = self.ask("/_search?size=10000")["hits"]["hits"]
        titles = {hit["_source"]["title"] for hit in found}
        assert titles == self.written, f"{self.word}, {why}: missing {self.written - titles}, strange {titles - self.written}"

    def installation(self):
        return self.esaas.json("installation", "show")["installation"]

    def reservations(self):
        """By its ledger: {place: status} of its own, {place: installation} of others."""
        lines = self.esaas.json("ledger")
        foreign = {line["place"]: line["installation"] for line in lines if line["status"] == "foreign"}
        return {line["place"]: line["status"] for line in lines if line["status"] != "foreign"}, foreign

    def places(self):
        return {node["place"]["volume_id"] for node in self.esaas.nodes(CLUSTER).values()}


class SideBySide:
    def __init__(self, esaas, lab):
        self.lab = lab
        second = Installation(sys.argv[1], master=lab.master.endpoint)
        for each in (esaas, second):
            config = each.root / "esaas.toml"
            text = config.read_text() + each.artifact(LATER)
            config.write_text(text.replace(str(each.repositories), str(esaas.repositories)))
        self.first, self.second = self.sides = Side(esaas, "first"), Side(second, "second")
        self.report = self.first.report
        self.pool = ThreadPoolExecutor(len(self.sides))

    def both(self, action):
        """At the same time."""
        return list(self.pool.map(action, self.sides))

    # --- what holds after each operation ---

    def check_ledgers(self, why):
        """Each knows its own and the other's, and does not take the one for the other."""
        names = {side: side.installation() for side in self.sides}

        def is_right():
            seen = {side: side.reservations() for side in self.sides}
            for side, other in (self.sides, self.sides[::-1]):
                own, foreign = seen[side]
                assert own.keys() <= side.places(), f"{side.word}, {why}: {own} is not all its own"
                if set(own) != side.places() or set(own.values()) - {"balanced"}:
                    return False
                if foreign != dict.fromkeys(other.places(), names[other]):
                    return False
            return True
        self.first.esaas.wait(f"the ledgers are right, {why}", is_right, timeout=60)

    def check(self, why, count):
        def is_complete(side):
            side.wait_whole(count, why)
            side.learn_addresses()
            side.check_documents(why)
            side.write()
        self.both(is_complete)
        self.check_ledgers(why)
        self.report(f"{why}: each has its own {len(self.first.written) - 10} documents")

    def change(self, why, *words, count=1):
        self.both(lambda side: side.change(*words))
        self.check(why, count)

    # --- what is asked of both ---

    def create(self):
        def begin(side):
            side.esaas.start()
            side.esaas.run("tenant", "create", "shop")
        self.both(begin)

        def create(side):
            side.change("create", "-", "--tenant", "shop", "--version", side.esaas.version, "--nodes", "1", "--cpus-milli",
                        "500", "--mem-mib", "512", "--disk-mib", "1024")
            side.learn_addresses()
            side.ask("/news", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}, "PUT")
            side.write()
        self.both(create)
        assert self.first.installation() != self.second.installation()
        self.check("created", 1)

    def change_size(self):
        self.change("scaled up", "scale", "-", "2", count=2)
        self.change("with replicas", "replicas", "-", "1", count=2)
        self.change("without replicas", "replicas", "-", "0", "--confirm", CLUSTER, count=2)
        self.change("scaled down", "scale", "-", "1")
        self.change("resized", "resize", "-", "--mem-mib", "640", "--disk-mib", "1280")

    def restart(self):
        self.change("configured", "configure", "-", f"{SETTING}=20%")
        self.change("restarted", "restart", "-")
        self.change("restarted at once", "restart", "-", "--full", "--confirm", CLUSTER)

    def plug(self):
        name, archive = plugin_of(self.first.esaas.version, self.first.esaas.root)
        self.change("with a plugin", "plugin", "install", "-", name, "--uri", f"file://{archive}", "--sha256",
                    hashlib.sha256(archive.read_bytes()).hexdigest())
        self.change("without it", "plugin", "remove", "-", name)

    def ask_elasticsearch(self):
        """What restarts nothing."""
        self.both(lambda side: side.change("indices", "close", "-", "news"))
        self.both(lambda side: side.change("indices", "open", "-", "news"))
        self.both(lambda side: side.change("settings", "-", "--persistent", f"{SHARED_SETTING}=3"))
        self.both(lambda side: side.change("policies", "-", "--shards-per-node-max", "50"))
        self.check("closed, opened and set", 1)

    def take_snapshots(self):
        """By the same names, below the same folder."""
        self.both(lambda side: side.change("snapshot", "register", "-", "nightly"))
        self.both(lambda side: side.change("snapshot", "take", "-", "nightly", "all"))
        before = self.both(lambda side: set(side.written))

        def lose(side):
            side.write()
            side.ask("/news", method="DELETE")
        self.both(lose)
        for side, written in zip(self.sides, before, strict=True):
            side.written = written
        self.change("restored from a snapshot", "snapshot", "restore", "-", "nightly", "all")
        self.second.change("snapshot", "delete", "-", "nightly", "all")
        listed = self.first.esaas.run("cluster", "snapshot", "list", CLUSTER).stdout
        assert "all" in listed, f"the second has deleted the first one's: {listed}"

    def upgrade(self):
        self.change(f"upgraded to {LATER}", "upgrade", "-", LATER)
        assert self.both(lambda side: side.ask("/")["version"]["number"]) == [LATER] * 2

    def add_proxies(self):
        self.change("with proxies", "proxies", "-", "--count", "1", "--open")
        for side in self.sides:
            [endpoint] = side.esaas.json("cluster", "endpoints", CLUSTER)
            count = ask(endpoint["url"].removeprefix("http://"), "/news/_count")["count"]
            assert count == len(side.written), f"{side.word}: its proxy leads to {count} documents"
        self.change("without proxies", "proxies", "-", "--count", "0")

    def evacuate(self):
        """Each has its node leave the agent that it is on, where the other may have one."""
        def leave(side):
            [(name, node)] = side.esaas.nodes(CLUSTER).items()
            agent = node["place"]["agent_id"]
            side.esaas.run("agent", "evacuate", agent, "--reason", "a new disk")
            side.esaas.wait(f"{name} has left its agent", lambda: name not in side.esaas.nodes(CLUSTER), timeout=240)
            side.esaas.run("agent", "return", agent)
        self.both(leave)
        self.check("evacuated", 1)

    def kill_controllers(self):
        """Each finds its own framework again, though the other's has the same name."""
        before = self.both(Side.attempts)
        for side in self.sides:
            side.esaas.kill()
        self.both(lambda side: side.esaas.start())
        self.check("after both controllers were killed", 1)
        assert self.both(Side.attempts) == before, "a node was started again"

    def rest(self):
        self.both(lambda side: side.change("suspend", "-"))
        self.check_ledgers("suspended")
        self.change("resumed", "resume", "-")
        self.change("labelled", "label", "-", "owner=both")

    def delete_one(self):
        self.second.delete()
        self.first.check_documents("beside a deletion")
        self.first.write()
        own, foreign = self.first.reservations()
        assert set(own) == self.first.places() and not foreign, (own, foreign)
        assert self.second.reservations()[1] == dict.fromkeys(own, self.first.installation())
        self.first.change("restart", "-")
        self.first.wait_whole(1, "beside a deletion")
        self.first.learn_addresses()
        self.first.check_documents("in the end")
        self.report(f"the second is deleted; the first has its {len(self.first.written)} documents")
        self.first.delete()
        assert not self.lab.reservations(), self.lab.reservations()

    def run(self):
        try:
            self.create()
            for story in (self.change_size, self.restart, self.plug, self.ask_elasticsearch, self.take_snapshots, self.upgrade,
                          self.add_proxies, self.evacuate, self.kill_controllers, self.rest):
                began = time.monotonic()
                story()
                self.report(f"{story.__name__}: {time.monotonic() - began:.0f} s")
            self.delete_one()
        finally:
            self.pool.shutdown()
            self.second.esaas.close()


if __name__ == "__main__":
    main(SideBySide, first_agent_address="127.0.10.11",
         agents=[AgentSpec(cpus=4, mem_mib=4096, disk_mib=8192) for _ in range(3)])
