"""real_mesos_lost_vote_test.py ESAAS: of a follower's two masters, the one with the vote is declared lost, and its machine comes back.

The cluster has no master until that node is on its volume again.
"""

from followers import Side, says
from real_mesos import AgentSpec, main


class LostVote:
    def __init__(self, esaas, lab):
        self.esaas, self.lab = esaas, lab

    def run(self):
        esaas = self.esaas
        esaas.start()
        esaas.run("tenant", "create", "shop")
        source, pair = (Side(esaas, name).create_of(esaas.version, nodes) for name, nodes in (("source", 1), ("pair", 2)))
        source.fill("orders", 20)
        esaas.run("cluster", "copy", source.name, pair.name, "--standby", "--wait")
        state = pair.ask("/_cluster/state/metadata,nodes")
        voter = state["nodes"][state["metadata"]["cluster_coordination"]["last_committed_config"][0]]["name"]
        place = esaas.nodes(pair.name)[voter]["place"]
        agent = next(one for one in self.lab.agents if one.address == place["hostname"])
        self.lab.power_off(agent)
        esaas.wait("it is out of sight", lambda: "waits_for_unreachable_task" in pair.holds() and esaas.cluster(pair.name)["health"]["status"] == "unknown")
        esaas.run("cluster", "node-lost", pair.name, voter, "--confirm")
        esaas.wait("it runs on a new volume", lambda: esaas.nodes(pair.name)[voter].get("task", {}).get("state") == "running")
        agent.start()
        self.lab.wait_ready()
        esaas.run("ledger")  # asks the master now, and not at the next period
        esaas.wait("the volume is kept", lambda: esaas.json("kept", "list", pair.name))
        says(esaas.run("why", "cluster", pair.name).stdout, "may need its vote")
        esaas.run("kept", "restore", pair.name, place["volume_id"], "--wait", "--timeout", "240")
        assert pair.volumes()[voter] == place["volume_id"] and len(pair.volumes()) == 2
        for cluster in (source, pair):
            cluster.learn_addresses()
        pair.wait_count("orders", 20)


if __name__ == "__main__":
    main(LostVote, first_agent_address="127.0.189.11", agents=[AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096) for _ in range(3)], version="7.17.28")
