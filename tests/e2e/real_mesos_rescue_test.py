"""real_mesos_rescue_test.py ESAAS: a former source lacks a shard whose machine was given up, on a real Mesos with 2.3.3.

The shard has writes that the standby never got. When the machine is back, its volume is restored and the rescue ends.
"""

from followers import Side, says
from former_source_test import lost_writes
from real_mesos import AgentSpec, main

AGENT = AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096)


class Rescue:
    def __init__(self, esaas, lab):
        self.esaas, self.lab = esaas, lab
        self.a, self.b = Side(esaas, "a"), Side(esaas, "b")

    def create(self):
        """Index `orders` is only on a machine that has no node of b, and `stock` is on another."""
        self.esaas.run("tenant", "create", "shop")
        self.a.create_of(self.esaas.version, 3)
        self.b.create_of(self.esaas.version, 1)
        spared = self.esaas.nodes("b")["data-0"]["place"]["agent_id"]
        (doomed, node), (other, _) = [each for each in self.esaas.nodes("a").items() if each[1]["place"]["agent_id"] != spared]
        self.place = node["place"]
        self.agent = next(one for one in self.lab.agents if one.address == self.place["hostname"])
        for index, name in (("orders", doomed), ("stock", other)):
            self.a.fill(index, 20, **{"routing.allocation.require._name": name})
            self.a.ask(f"/{index}/_settings", {"index.routing.allocation.require._name": ""}, "PUT")
        self.b.do("copy a", "--standby")
        self.lab.add_agent(AGENT)

    def switch_with_writes_left(self):
        self.b.do("suspend")
        self.a.write("orders", range(20, 24))
        self.a.write("stock", [30])
        self.a.do("suspend")
        self.b.do("resume")
        self.b.learn_addresses()
        self.esaas.wait("b is green", lambda: self.esaas.cluster("b")["health"]["status"] == "green")
        self.b.do("switch", "--force", "--confirm", "b")

    def lose_the_machine(self):
        self.lab.power_off(self.agent)
        self.esaas.run("agent", "lost", self.place["agent_id"], "--confirm", "--reason", "it seems to have burnt")
        self.esaas.run("cluster", "resume", "a")
        self.esaas.wait("the other index is rescued", lambda: lost_writes(self.b) == {30}, timeout=240)
        self.esaas.wait("the hold names the index", lambda: "orders" in self.a.holds().get("copy_is_stalled", {}).get("why", ""))
        says(self.a.holds()["copy_is_stalled"]["why"], "esaas kept restore")
        self.a.report("the rescue waits for one index, and has the write of the other")

    def restore(self):
        self.agent.start()
        self.lab.wait_ready()
        self.esaas.run("ledger")  # asks the master now, and not at the next period
        self.esaas.wait("the volume is kept", lambda: self.esaas.json("kept", "list", "a"))
        self.esaas.run("kept", "restore", "a", self.place["volume_id"], "--wait", "--timeout", "240")
        assert self.a.follows(self.b)["lost_writes"] == 5 and lost_writes(self.b) == {*range(20, 24), 30}
        self.a.report("the restored volume's writes are at the address, and a follows b")

    def run(self):
        self.esaas.start()
        self.create()
        self.switch_with_writes_left()
        self.lose_the_machine()
        self.restore()


if __name__ == "__main__":
    main(Rescue, first_agent_address="127.0.67.251", agents=[AGENT] * 3)
