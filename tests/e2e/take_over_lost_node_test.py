"""take_over_lost_node_test.py ESAAS VERSION [back]: in a take-over, a new node with the only copy of a shard is declared lost, and
its machine comes back.

No node can leave the red cluster, so the take-over, or the way back, ends only after `kept restore`.
"""

import contextlib
import sys

from cluster_story import ClusterStory
from documents import ask
from old_cluster import TRANSPORT_PORT, OldCluster
from real_mesos import AgentSpec, main

VERSION = sys.argv[2]
IS_BEFORE_7 = VERSION.startswith("2.")
GOES_BACK = sys.argv[3:] == ["back"]
NETWORK = f"127.0.{191 + IS_BEFORE_7 + 2 * GOES_BACK}"
DOCUMENTS = 60


class LostInTakeOver(ClusterStory):
    def __init__(self, esaas, lab):
        super().__init__(esaas, "legacy")
        self.lab = lab
        self.old = OldCluster(esaas.root, VERSION, NETWORK, masters=1, data=2)

    def adopt(self):
        url = self.old.allow(self.esaas)
        for name in self.old.hosts:
            self.old.start(name)
        self.esaas.start()
        self.esaas.wait("the old cluster has formed", self.old.is_whole, 180)
        self.old.ask("/books", {"settings": {"number_of_shards": 4, "number_of_replicas": 0}}, "PUT")
        for number in range(DOCUMENTS):
            self.old.ask(f"/books/{self.kind}/{number}", {"number": number}, "PUT")
        self.esaas.run("tenant", "create", "shop")
        self.do("adopt", "--from", url, "--tenant", "shop", "--despite-obstacles")
        for group in {node["group"] for node in self.esaas.nodes(self.name).values()}:
            self.do("resize", "--group", group, "--cpus-milli", "300")

    def next_old_node(self):
        return self.esaas.run("cluster", "old-node", "wait", self.name, "--timeout", "280s").stdout.strip()

    def retire(self, name):
        def status():
            return next(one["status"] for one in self.esaas.get(f"/v1/clusters/{self.name}/old-nodes")["items"] if one["name"] == name)
        self.old.stop(name)
        self.esaas.wait(f"{name} has left", lambda: status() in ("stopped", "gone"))
        if status() == "stopped":
            self.esaas.run("cluster", "old-node", "disabled", self.name, name)
        self.report(f"{name} is gone")

    def lose_the_first_new_node(self):
        """Returns its volume, once that is kept."""
        esaas = self.esaas
        move = esaas.json("cluster", "move", self.name, "--platform", "mesos")["operation_id"]
        drained = self.next_old_node()
        esaas.run("operation", "pause", move)
        self.retire(drained)
        holders = {shard["node"] for shard in self.old.ask("/_cat/shards/books?format=json") if shard["state"] == "STARTED"}
        victim = min(holders - set(self.old.hosts))
        place = esaas.nodes(self.name)[victim]["place"]
        agent = next(one for one in self.lab.agents if one.address == place["hostname"])
        self.lab.power_off(agent)
        esaas.wait("it is out of sight", lambda: esaas.nodes(self.name)[victim]["task"]["state"] == "unreachable")
        esaas.run("cluster", "node-lost", self.name, victim, "--confirm")
        esaas.run("operation", "continue", move)
        esaas.wait("it has left its volume", lambda: esaas.nodes(self.name).get(victim, {}).get("place") != place)
        agent.start()
        self.lab.wait_ready()
        esaas.run("ledger")  # asks the master now, and not at the next period
        esaas.wait("the volume is kept", lambda: esaas.json("kept", "list", self.name))
        esaas.wait("the cluster is red", lambda: esaas.cluster(self.name)["health"]["status"] == "red")
        self.report(f"{victim} was given up, and its volume is kept")
        return place["volume_id"]

    def count(self):
        self.learn_addresses()
        with contextlib.suppress(OSError, IndexError):
            ask(self.known[0], "/books/_refresh", method="POST", timeout=30)
            return ask(self.known[0], "/books/_count", timeout=30)["count"]

    def restore(self, volume):
        self.esaas.run("kept", "restore", self.name, volume, "--wait", "--timeout", "240")

    def go_on(self, volume):
        self.restore(volume)
        while self.old.processes:
            self.retire(self.next_old_node())
        assert not set(self.old.hosts) & set(self.esaas.nodes(self.name))

    def go_back(self, volume):
        self.esaas.run("cluster", "move", self.name, "--platform", "outside")
        assert self.esaas.cluster(self.name)["spec"]["outside"]
        self.restore(volume)
        for name in set(self.old.hosts) - set(self.old.processes):
            self.old.start(name, [f"{self.old.hosts['es-m0']}:{TRANSPORT_PORT}"], empty=True)
        self.esaas.wait("only old nodes are left", lambda: set(self.esaas.nodes(self.name)) == set(self.old.hosts), 240)

    def run(self):
        with contextlib.closing(self.old):
            self.adopt()
            volume = self.lose_the_first_new_node()
            (self.go_back if GOES_BACK else self.go_on)(volume)
            self.esaas.wait("every document is there", lambda: self.count() == DOCUMENTS)


if __name__ == "__main__":
    main(LostInTakeOver, first_agent_address=f"{NETWORK}.11", version=VERSION,
         agents=[AgentSpec(cpus=4, mem_mib=2048, disk_mib=16384) for _ in range(6)])
