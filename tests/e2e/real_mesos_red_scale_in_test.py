"""real_mesos_red_scale_in_test.py ESAAS: a cluster turns red in the last step of a scale-in, on a real Mesos with 2.3.3.

The third master is drained and stopped, starts again for the red cluster, and leaves by an override. Then the machine with the
only copy of a shard is given up and comes back. Two masters cannot require three votes, so the restore of its volume needs the
third one out of the count.
"""

from followers import Side, operation_in, says
from real_mesos import main

DOCUMENTS = 20


class RedScaleIn(Side):
    def __init__(self, esaas, lab):
        super().__init__(esaas, "search")
        self.lab = lab

    def node(self, name):
        return self.esaas.nodes(self.name)[name]

    def agent_of(self, name):
        return next(one for one in self.lab.agents if one.address == self.node(name)["place"]["hostname"])

    def kept(self):
        return [one["name"] for one in self.esaas.json("kept", "list", self.name)]

    def seqs_of(self, kind, node):
        lines = self.esaas.run("--at", "now", "events", "--kind", kind).stdout.splitlines()
        return [int(line.split()[0]) for line in lines if f"node={node}" in line.split()]

    def turn_red_behind_the_leaver(self, volume):
        """Its agent is paused, so that the kill arrives when the cluster is red. After an undelete it must start last."""
        agent = self.agent_of("data-2")
        agent.pause()
        self.esaas.run("cluster", "scale", self.name, "2")
        self.esaas.wait("data-2 is to stop", lambda: self.node("data-2")["task"].get("kill_intended"))
        self.create_index("nowhere", **{"routing.allocation.require._name": "nobody"})
        deletion = operation_in(self.esaas.run("cluster", "delete", self.name, "--keep", "1d", "--confirm", self.name))
        agent.resume()
        self.esaas.run("operation", "wait", deletion, "--timeout", "120")
        undeletion = operation_in(self.esaas.run("cluster", "undelete", self.name))
        self.esaas.wait("data-2 is back", lambda: self.node("data-2").get("task", {}).get("joined"), timeout=240)
        _, second_launch = self.seqs_of("task_launch_intended", "data-2")
        for other in ("data-0", "data-1"):
            assert self.seqs_of("task_launch_intended", other)[-1] < self.seqs_of("node_joined", other)[-1] < second_launch
        self.esaas.wait("the red cluster holds it", lambda: "cluster_is_not_red" in self.holds())
        self.esaas.run("operation", "override", undeletion, "cluster_is_red", "--reason", "the index was never allocated")
        self.esaas.wait("data-2 is forgotten", lambda: "data-2" not in self.esaas.nodes(self.name))
        says(self.show("kept", "list"), volume, "may be outdated")
        self.report("data-2 is drained and stopped, the cluster is red, and the volume is kept")

    def lose_and_find(self, volume):
        agent, agent_id = self.agent_of("data-0"), self.node("data-0")["place"]["agent_id"]
        self.lab.power_off(agent)
        self.esaas.wait("its task is out of sight", lambda: "waits_for_unreachable_task" in self.holds())
        self.esaas.run("agent", "lost", agent_id, "--confirm", "--reason", "it seems to have burnt")
        self.esaas.wait("data-0 has joined elsewhere", lambda: (node := self.node("data-0")).get("task", {}).get("joined")
                        and node["place"]["agent_id"] != agent_id, timeout=240)
        self.learn_addresses()
        assert self.ask("/_cluster/health/orders")["status"] == "red"
        agent.start()
        self.lab.wait_ready()
        self.esaas.run("ledger")  # asks the master now, and not at the next period
        self.esaas.wait("its volume is kept", lambda: volume in self.kept())
        self.report("the machine of data-0 was given up, and is back")

    def run(self):
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 3)
        self.fill("orders", DOCUMENTS, **{"routing.allocation.require._name": "data-0"})
        self.wait_whole(3, "with an index without replicas")
        self.ask("/orders/_settings", {"index.routing.allocation.require._name": ""}, "PUT")
        volumes = self.volumes()
        self.turn_red_behind_the_leaver(volumes["data-2"])
        self.lose_and_find(volumes["data-0"])
        assert volumes["data-2"] in self.kept()
        self.esaas.run("kept", "restore", self.name, volumes["data-0"], "--wait", "--timeout", "120")
        self.ask("/nowhere", method="DELETE")
        self.wait_whole(3, "with the restored volume")
        self.wait_count("orders", DOCUMENTS)
        assert self.ask("/_cluster/settings?flat_settings")["persistent"]["discovery.zen.minimum_master_nodes"] == "2"
        self.esaas.wait("nothing is kept", lambda: not self.kept())
        self.report("the shard is back, and the volume of data-2 is destroyed")
        self.delete()
        self.esaas.wait("no reservation and no volume is left", lambda: not self.lab.reservations())


if __name__ == "__main__":
    main(RedScaleIn, first_agent_address="127.0.67.31", master_flags={"agent_ping_timeout": "5secs", "max_agent_ping_timeouts": "6"})
