"""real_mesos_reboot_test.py ESAAS: machines of a real Mesos are rebooted below a cluster of three nodes under writes.

A campaign takes all agents through a short reboot, rack by rack, and a script powers each off and on when it is told to. Every node
keeps its volume, and no shard is allocated elsewhere. Then an agent misses its deadline, and its node is replaced on another.
"""

import os
import subprocess

from cluster_story import ClusterStory
from documents import ask
from real_mesos import AgentSpec, main


class Reboots(ClusterStory):
    def __init__(self, esaas, lab):
        super().__init__(esaas, "search")
        self.lab = lab

    def places(self):
        return {name: (node["place"]["hostname"], node["place"]["volume_id"]) for name, node in self.esaas.nodes(self.name).items()
                if "place" in node}

    def shards(self):
        return sorted((copy["shard"], copy["node"]) for copy in ask(self.known[0], "/_cat/shards/documents?format=json", timeout=20))

    def power_off(self, hostname):
        agent = next(agent for agent in self.lab.agents if agent.address == hostname)
        assert not self.lab.containers(agent), f"{hostname} was called safe to stop while a task runs there"
        self.lab.power_off(agent)
        return agent

    def reboot_all(self):
        places, shards = self.places(), self.shards()
        # Without a canary an empty agent of any rack goes first, while the others wait for the cluster's first sample.
        campaign = self.esaas.json("campaign", "agents", "--all", "--by", "rack", "--reboot", "5m", "--watch", "15s",
                                   "--canary", self.lab.agents[0].address)["campaign_id"]
        environment = dict(os.environ, ESAAS_SERVER=f"http://127.0.0.1:{self.esaas.port}",
                           ESAAS_TOKEN_FILE=str(self.esaas.data / "admin-token"))
        rebooted = []
        with subprocess.Popen([self.esaas.binary, "campaign", "ready", campaign, "--timeout", "600"], env=environment,
                              stdout=subprocess.PIPE, text=True) as ready:
            for line in ready.stdout:
                rebooted.append(line.strip())
                self.power_off(rebooted[-1]).start()
                self.report(f"rebooted {rebooted[-1]}")
        print(self.esaas.run("campaign", "show", campaign).stdout)
        assert ready.returncode == 0
        assert sorted(rebooted) == sorted(agent.address for agent in self.lab.agents), rebooted
        racks = [self.lab.agents.index(next(one for one in self.lab.agents if one.address == host)) // 2 for host in rebooted]
        assert racks[0] == racks[1], f"a rack was left half done: {rebooted}"
        self.wait_whole(3, "after all reboots")
        assert self.places() == places and self.shards() == shards, (places, self.places(), shards, self.shards())

    def miss_the_deadline(self):
        hostname, volume = self.places()["data-0"]
        self.esaas.run("agent", "reboot", hostname, "--deadline", "10s", "--wait")
        self.power_off(hostname)
        self.esaas.wait("the node is replaced", lambda: hostname not in {host for host, _ in self.places().values()}, timeout=300)
        self.wait_whole(3, "after the deadline")
        self.learn_addresses()
        assert volume not in {volume for _, volume in self.places().values()}
        self.report(f"{hostname} missed its deadline, and its node is on another agent")

    def run(self):
        self.esaas.start()
        self.create_three()
        self.begin_writing()
        self.reboot_all()
        self.miss_the_deadline()
        self.end_writing()


if __name__ == "__main__":
    main(Reboots, first_agent_address="127.0.91.201",
         agents=[AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096, attributes={"rack": f"r{number // 2}"}) for number in range(4)])
