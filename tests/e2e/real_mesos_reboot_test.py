"""real_mesos_reboot_test.py ESAAS SHIFTED_CLOCK: machines of a real Mesos are rebooted below a cluster of three nodes under writes.

A campaign takes all agents through a short reboot, rack by rack, and a script powers each off and on when it is told to. Every node
keeps its volume and its shards, and no file is copied. Then an agent misses its deadline, and its node is replaced on another.
The controller's clock is ten minutes ahead of the master's.

The engine is one that catches a replica up from the writes that it missed: from 7.5 on, while those are at most a tenth of the shard.
Otherwise a replica without a file in common with its primary is copied anew, to whichever node the engine chooses.
"""

import os
import struct
import subprocess
import sys

from cluster_story import ClusterStory
from documents import ask
from real_mesos import AgentSpec, main
from sinks_test import Receiver

SHARDS, DOCUMENTS = 5, 30_000


def host_of(event):
    return event["agent_ready"]["hostname"]


class Reboots(ClusterStory):
    def __init__(self, esaas, lab):
        super().__init__(esaas, "search")
        self.lab = lab

    def places(self):
        return {name: (node["place"]["hostname"], node["place"]["volume_id"]) for name, node in self.esaas.nodes(self.name).items()
                if "place" in node}

    def shards(self):
        return sorted((copy["shard"], copy["node"]) for copy in ask(self.known[0], "/_cat/shards/documents?format=json", timeout=20))

    def fill(self):
        def leases():
            shards = ask(self.known[0], "/documents/_stats?level=shards")["indices"]["documents"]["shards"].values()
            return [lease["retaining_seq_no"] for copies in shards for copy in copies for lease in copy["retention_leases"]["leases"]]
        ask(self.known[0], "/documents", {"settings": {"number_of_shards": SHARDS}}, "PUT", 60)
        self.wait_whole(3, "with an empty index")
        lines = b'{"index": {}}\n{"number": 0}\n' * 2_000
        for _ in range(DOCUMENTS // 2_000):
            assert not ask(self.known[0], f"/documents/{self.kind}/_bulk", lines, "POST", 60)["errors"]
        self.esaas.wait("every copy is known to be current", lambda: min(leases()) > DOCUMENTS / SHARDS * 0.9)

    def set_clock_ahead(self):
        shift = self.esaas.root / "shift"
        shift.write_bytes(struct.pack("q", 600 * 1_000_000))
        self.esaas.stop()
        self.esaas.environment = {"LD_PRELOAD": os.path.abspath(sys.argv[2]), "SHIFTED_CLOCK": str(shift)}
        self.esaas.start()

    def power_off(self, hostname):
        agent = next(agent for agent in self.lab.agents if agent.address == hostname)
        assert not self.lab.containers(agent), f"{hostname} was called safe to stop while a task runs there"
        self.lab.power_off(agent)
        return agent

    def reboot_all(self):
        places, shards = self.places(), self.shards()
        hook = Receiver(seed=1)
        self.esaas.run("sink", "set", "machines", "--webhook", hook.url, "--kind", "agent_ready")
        # Latencies on a shared processor say nothing; the simulation has those regressions.
        campaign = self.esaas.json("campaign", "agents", "--all", "--by", "rack", "--reboot", "5m", "--watch", "15s",
                                   "--latency-percent", "100000")["campaign_id"]
        environment = dict(os.environ, ESAAS_SERVER=f"http://127.0.0.1:{self.esaas.port}",
                           ESAAS_TOKEN_FILE=str(self.esaas.data / "admin-token"))
        rebooted = []
        with subprocess.Popen([self.esaas.binary, "campaign", "ready", campaign, "--timeout", "900"], env=environment,
                              stdout=subprocess.PIPE, text=True) as ready:
            for line in ready.stdout:
                rebooted.append(line.strip())
                self.power_off(rebooted[-1]).start()
                self.report(f"rebooted {rebooted[-1]}")
        print(self.esaas.run("campaign", "show", campaign).stdout)
        assert ready.returncode == 0
        assert sorted(rebooted) == sorted(agent.address for agent in self.lab.agents), rebooted
        self.esaas.wait("a webhook is told the same", lambda: list(dict.fromkeys(map(host_of, hook.events()))) == rebooted)
        racks = [self.lab.agents.index(next(one for one in self.lab.agents if one.address == host)) // 2 for host in rebooted]
        assert racks[0] == racks[1], f"a rack was left half done: {rebooted}"
        self.wait_whole(3, "after all reboots")
        assert self.places() == places and self.shards() == shards, (places, self.places(), shards, self.shards())
        copied = ask(self.known[0], "/_cat/recovery/documents?format=json&h=shard,target_node,files_recovered")
        assert {one["files_recovered"] for one in copied} == {"0"}, copied
        self.report(f"all {len(copied)} copies of shards are where they were, and no file was copied")

    def miss_the_deadline(self):
        hostname, volume = self.places()["data-0"]
        self.esaas.run("agent", "reboot", hostname, "--deadline", "10s", "--wait")
        self.power_off(hostname)
        self.esaas.wait("the node is replaced", lambda: hostname not in {host for host, _ in self.places().values()}, timeout=300)
        late = self.esaas.run("agent", "wait", hostname, check=False)
        assert late.returncode == 1 and "missed its deadline" in late.stderr, late
        self.wait_whole(3, "after the deadline")
        self.learn_addresses()
        assert volume not in {volume for _, volume in self.places().values()}
        self.report(f"{hostname} missed its deadline, and its node is on another agent")

    def run(self):
        self.esaas.start()
        self.create_three()
        self.fill()
        self.set_clock_ahead()
        self.begin_writing(pause=0.2)
        self.reboot_all()
        self.miss_the_deadline()
        self.end_writing()


if __name__ == "__main__":
    main(Reboots, first_agent_address="127.0.91.201", version="7.17.28",
         agents=[AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096, attributes={"rack": f"r{number // 2}"}) for number in range(4)])
