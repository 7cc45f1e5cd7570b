"""take_over_test.py ESAAS VERSION [DELAY_S]: a cluster that was started without ESaaS is watched, taken over under writes with a
kill -9 of the controller, and given back. Each answer of an engine to the controller takes DELAY_S."""

import contextlib
import sys

from cluster_story import ClusterStory
from documents import Writer, ask
from engines import document_type
from installation import Installation
from old_cluster import NAME, OldCluster

VERSION = sys.argv[2]
IS_BEFORE_7 = VERSION.startswith("2.")
DELAY_S = float(sys.argv[3]) if len(sys.argv) > 3 else 0
NETWORK = f"127.0.{186 if DELAY_S else 183 + IS_BEFORE_7}"


def words(done):
    return " ".join((done.stdout + done.stderr).split())


class TakeOver(ClusterStory):
    def __init__(self, esaas, old):
        super().__init__(esaas, "legacy")
        self.old, self.url = old, old.allow(esaas)

    def old_nodes(self):
        return {one["name"]: one["status"] for one in self.esaas.get(f"/v1/clusters/{self.name}/old-nodes")["items"]}

    def holds(self, rule):
        return [one for one in self.esaas.cluster(self.name)["holds"] if one["rule"] == rule]

    def settings(self):
        """2.x cannot remove one, and takes an empty value as none."""
        scopes = ask(self.proxy, "/_cluster/settings?flat_settings=true", timeout=30).values()
        return {key: value for scope in scopes for key, value in scope.items() if value}

    def look(self):
        self.esaas.run("tenant", "create", "shop")
        self.esaas.run("tenant", "create", "blog")
        assert "take_over = true" in words(self.esaas.run("cluster", "adopt", self.name, "--from", self.url, "--tenant", "blog", check=False))
        said = self.esaas.run("cluster", "adopt", self.name, "--from", self.url, "--tenant", "shop", "--dry-run")
        print(said.stdout)
        assert f"Cluster {NAME} runs {VERSION}" in words(said) and "indices.fielddata.cache.size=20%" in words(said), said
        assert "room for" not in words(said) and not self.esaas.get("/v1/clusters")["items"]

    def restart_by_owner(self):
        self.old.ask("/shelf", {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}, "PUT")
        self.old.ask("/_cluster/health?wait_for_status=green")
        self.old.stop("es-d2")
        self.esaas.wait("it is missed", lambda: self.holds("waits_for_old_node"), 120)
        self.old.start("es-d2")

        def is_back():
            assert "initial_shards" not in str(self.old.ask("/shelf/_settings")), "a watched cluster gets no recovery guard"
            return self.old.is_whole() and not self.holds("waits_for_old_node")
        self.esaas.wait("it is back", is_back, 120)
        self.old.ask("/shelf", None, "DELETE")

    def only_watch(self):
        self.do("adopt", "--from", self.url, "--tenant", "shop", "--despite-obstacles")
        self.restart_by_owner()
        self.do("proxy set", "--count", "1")
        place = self.esaas.nodes(self.name)["proxy-0"]["place"]
        self.proxy = f"{place['address']}:{place['http_port']}"
        self.writer = Writer(lambda: [self.proxy], kind=document_type(VERSION), pause=0.02)
        self.writer.start()
        self.esaas.wait("documents are written", lambda: self.writer.acknowledged > 50)
        assert self.old_nodes() == dict.fromkeys(self.old.hosts, "in_use")
        assert "has not started" in words(self.do("restart", check=False))
        for group in {one["group"] for one in self.esaas.nodes(self.name).values()} - {"proxy"}:
            self.do("resize", "--group", group, "--cpus-milli", "300")
        assert not self.settings(), "nothing is written to a cluster that is only watched"
        self.report("watched")

    def copy_into_another(self):
        """After a switch, the copier would overwrite its indices."""
        self.esaas.run("cluster", "create", "other", "--tenant", "shop", "--version", VERSION, "--nodes", "1", "--mem-mib", "512",
                       "--disk-mib", "1024", "--wait")
        done = self.esaas.run("cluster", "copy", self.name, "other", "--standby", check=False)
        self.esaas.run("cluster", "delete", "other", "--now", "--confirm", "other", "--wait")
        return done

    def move_in(self):
        assert "It fits" in words(self.esaas.run("cluster", "move", self.name, "--platform", "mesos", "--dry-run"))
        plan = self.esaas.run("campaign", "move", "--platform", "mesos", "--all", "--dry-run")
        print(plan.stdout)
        assert self.name in plan.stdout
        assert "or copy its URL" in words(self.copy_into_another())
        operation = self.esaas.json("cluster", "move", self.name, "--platform", "mesos")["operation_id"]
        stopped = []
        while len(stopped) < len(self.old.hosts):
            name = self.esaas.run("cluster", "old-node", "wait", self.name, "--timeout", f"{300 * self.esaas.patience}s", timeout=330).stdout.strip()
            self.old.stop(name)
            self.esaas.wait(f"{name} has left", lambda name=name: self.old_nodes()[name] in ("stopped", "gone"), 120)
            assert self.old_nodes()[name] == "stopped" or not (name in self.old.masters and IS_BEFORE_7)
            if IS_BEFORE_7 and self.old_nodes()[name] == "stopped":
                self.esaas.run("cluster", "old-node", "disabled", self.name, name)
            stopped.append(name)
            self.report(f"{name} is gone; {self.writer.failed} writes have failed")
            if len(stopped) == 1:
                self.esaas.kill()
                self.esaas.start()
            if name not in self.old.masters:
                assert self.writer.failed == 0, "requests fail only in an election"
        self.esaas.run("operation", "wait", operation)
        assert not self.esaas.cluster(self.name).get("keeps_former_proxies"), "its proxy was on Mesos all along"
        assert set(stopped[-len(self.old.masters):]) == set(self.old.masters), "the votes move last"

    def seeds(self):
        nodes = self.esaas.nodes(self.name).values()
        return [f"{one['place']['address']}:{one['place']['transport_port']}" for one in nodes if one["group"] != "proxy" and "place" in one]

    def return_unasked(self):
        lasting = ask(self.proxy, "/_cluster/settings?flat_settings=true", timeout=30)["persistent"]
        assert set(lasting["cluster.routing.allocation.exclude.name"].strip(",").split(",")) == set(self.old.hosts), lasting
        self.old.start("es-d0", self.seeds())
        self.esaas.wait("it is a member", lambda: self.old_nodes()["es-d0"] != "gone", 120)
        ask(self.proxy, "/more", {"settings": {"number_of_shards": 8}}, "PUT", timeout=60)
        assert "es-d0" not in {one["node"] for one in ask(self.proxy, "/_cat/shards?format=json", timeout=30)}
        if IS_BEFORE_7:
            self.old.masters, masters = ["es-m0"], self.old.masters  # it finds nobody, and elects itself
            self.old.start("es-m0")
            self.esaas.wait("an alarm", lambda: "old_master_returned" in str(self.esaas.get("/v1/conditions")), 120)
            self.old.stop("es-m0")
            self.old.masters = masters
            self.esaas.wait("it has ended", lambda: self.old_nodes()["es-m0"] == "gone", 120)
        self.report("old nodes that return get no shards")

    def give_back(self):
        operation = self.esaas.json("cluster", "move", self.name, "--platform", "outside")["operation_id"]
        for name in sorted(set(self.old.hosts) - set(self.old.processes)):
            self.esaas.wait("one more is asked for", lambda: self.holds("waits_for_old_node"), 180)
            self.old.start(name, self.seeds(), empty=True)
            self.esaas.wait(f"{name} is in use", lambda name=name: self.old_nodes()[name] == "in_use", 120)
        self.esaas.run("operation", "wait", operation, timeout=600)
        assert set(self.esaas.nodes(self.name)) == {*self.old.hosts, "proxy-0"}
        assert self.settings() == ({"discovery.zen.minimum_master_nodes": "2"} if IS_BEFORE_7 else {}), self.settings()
        self.writer.stop()
        self.report(f"given back; {self.writer.acknowledged} writes acknowledged, {self.writer.failed} failed")
        assert not self.writer.missing(self.proxy)

    def leave(self):
        self.delete()
        assert self.old.is_whole()
        assert "es-d" not in self.esaas.run("usage", "--tenant", "shop", "--json").stdout

    def run(self):
        for step in (self.look, self.only_watch, self.move_in, self.return_unasked, self.give_back, self.leave):
            step()


def main():
    with contextlib.ExitStack() as stack:
        esaas = Installation(sys.argv[1], first_agent_address=f"{NETWORK}.101", agents=8, version=VERSION, unpacked=True)
        stack.callback(esaas.close)
        if DELAY_S:
            esaas.slow_down(DELAY_S)
        old = OldCluster(esaas.root, VERSION, NETWORK, masters=3 if IS_BEFORE_7 else 0, data=3)
        stack.callback(old.close)
        story = TakeOver(esaas, old)
        for name in old.hosts:
            old.start(name)
        esaas.start()
        esaas.wait("the old cluster has formed", old.is_whole, 180)
        story.run()
    print("1 passed, 0 failed")


main()
