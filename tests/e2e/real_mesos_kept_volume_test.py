"""real_mesos_kept_volume_test.py ESAAS: a machine is declared lost and comes back, on a real Mesos with 2.3.3.

It has the only node of one cluster and the only copy of a shard of another. Both heal without it. Its volumes are then kept,
hold only disk, and are restored with their documents.
"""

from followers import Side, says
from real_mesos import AgentSpec, main

DOCUMENTS = 20


class KeptVolume:
    def __init__(self, esaas, lab):
        self.esaas, self.lab = esaas, lab
        self.single, self.trio = Side(esaas, "single"), Side(esaas, "trio")

    def kept(self, cluster):
        return [one["name"] for one in self.esaas.json("kept", "list", cluster.name)]

    def reserved_on(self, agent):
        return {resource["name"] for resource in self.lab.reservations().get(agent.address, [])}

    def create(self):
        """Three agents for three nodes, so that one agent has a node of each cluster."""
        self.esaas.run("tenant", "create", "shop")
        self.trio.create_of(self.esaas.version, 3)
        self.single.create_of(self.esaas.version, 1)
        place = self.esaas.nodes("single")["data-0"]["place"]
        self.agent, self.agent_id = next(one for one in self.lab.agents if one.address == place["hostname"]), place["agent_id"]
        [node] = [name for name, one in self.esaas.nodes("trio").items() if one["place"]["agent_id"] == self.agent_id]
        self.single.fill("orders", DOCUMENTS)
        self.trio.fill("orders", DOCUMENTS, **{"routing.allocation.require._name": node})
        self.trio.ask("/orders/_settings", {"index.routing.allocation.require._name": ""}, "PUT")
        self.trio.wait_whole(3, "with an index without replicas")
        self.lost = {self.single: place["volume_id"], self.trio: self.trio.volumes()[node]}
        self.lab.add_agent(AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096))

    def lose(self):
        self.lab.power_off(self.agent)
        self.esaas.wait("its tasks are out of sight", lambda: all("waits_for_unreachable_task" in one.holds() for one in self.lost))
        self.esaas.run("agent", "lost", self.agent_id, "--confirm", "--reason", "it seems to have burnt")
        for cluster, count in ((self.single, 1), (self.trio, 3)):
            self.esaas.wait(f"{cluster.name} has its nodes elsewhere", lambda cluster=cluster, count=count: count == sum(
                bool(one.get("task", {}).get("joined")) and one["place"]["agent_id"] != self.agent_id
                for one in self.esaas.nodes(cluster.name).values()), timeout=240)
            cluster.learn_addresses()
        assert self.single.count("orders") is None and self.trio.ask("/_cluster/health")["status"] == "red"
        self.single.fill("later", 2)
        self.single.report("the machine is declared lost: both clusters run elsewhere, without the documents")

    def come_back(self):
        self.agent.start()
        self.lab.wait_ready()
        self.esaas.run("ledger")  # asks the master now, and not at the next period
        for cluster, volume in self.lost.items():
            self.esaas.wait(f"the volume of {cluster.name} is kept", lambda cluster=cluster, volume=volume: self.kept(cluster) == [volume])
            says(cluster.show("kept", "list"), volume)
        self.esaas.wait("only disk is reserved there", lambda: self.reserved_on(self.agent) == {"disk"})
        self.single.report("the machine is back: its volumes are kept, and hold only disk")

    def restore(self, cluster, volume):
        self.esaas.run("kept", "restore", cluster.name, volume, "--wait", "--timeout", "240")
        assert volume in cluster.volumes().values()
        cluster.learn_addresses()

    def restore_all(self):
        self.restore(self.trio, self.lost[self.trio])
        self.trio.wait_count("orders", DOCUMENTS)
        self.trio.wait_whole(4, "with the restored volume")
        assert not self.kept(self.trio)
        self.trio.report("a fourth node runs on the kept volume, and the shard is back")
        second = self.single.volumes()["data-0"]
        self.restore(self.single, self.lost[self.single])
        self.single.wait_count("orders", DOCUMENTS)
        assert self.kept(self.single) == [second] and self.single.count("later") is None
        self.restore(self.single, second)
        self.single.wait_count("later", 2)
        self.single.report("the only node runs on the kept volume; the one that it left is kept in turn, with the later writes")

    def run(self):
        self.esaas.start()
        self.create()
        self.lose()
        self.come_back()
        self.restore_all()
        for cluster in self.lost:
            cluster.delete()
        self.esaas.wait("no reservation and no volume is left", lambda: not self.lab.reservations())


if __name__ == "__main__":
    main(KeptVolume, first_agent_address="127.0.67.131", agents=[AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096) for _ in range(3)])
