"""real_mesos_agents_test.py ESAAS: machines that go without a word, below a running Elasticsearch 2.3.3 on a real Mesos.

Five agents, three nodes, an index with a copy of each shard, clients that write. An agent is evacuated and used again; a
machine is taken down by a maintenance; one is wiped and comes back at its address; one is cut off, forgotten and declared lost
by a person, which is refused while the master has it. After each the cluster is whole on other machines, with every document.
"""

import shutil
import time

from real_mesos import AgentSpec, main
from real_mesos_operators_test import Operators
from real_mesos_test import CLUSTER


class Agents(Operators):
    def wait_moved(self, name, before, why):
        """The node has another volume than `before`, or another took its place."""
        self.esaas.wait(f"{name} is elsewhere, {why}", lambda: before not in (
            node.get("place", {}).get("volume_id") for node in self.esaas.nodes(CLUSTER).values()), timeout=240)
        self.wait_whole(3, why)
        self.learn_addresses()

    def power_off(self, agent):
        """Until the master has given up on it."""
        agent_id = self.agent_id(agent)
        self.lab.power_off(agent)
        self.esaas.wait("its task is out of sight", lambda: any(
            hold["rule"] == "waits_for_unreachable_task" and f"esaas agent lost {agent_id}" in hold["why"]
            for hold in self.esaas.cluster(CLUSTER)["holds"]), timeout=180)

    def evacuate(self):
        agent = self.occupied_agent()
        name, agent_id = self.node_on(agent), self.agent_id(agent)
        before = self.place(name)["volume_id"]
        self.esaas.run("agent", "evacuate", agent.address, "--reason", "a new disk")
        self.wait_moved(name, before, "after its agent was evacuated")
        assert not self.node_on(agent)
        assert "a new disk" in self.esaas.run("agent", "list").stdout
        assert "evacuate_agent" in self.esaas.run("audit").stdout
        self.esaas.run("agent", "return", agent_id)
        self.report(f"agent evacuated: {name} was replaced, drained and gone")

    def take_machine_down(self):
        """What Mesos does to an agent whose maintenance begins: it is removed, and its tasks are lost."""
        agent = self.occupied_agent()
        name = self.node_on(agent)
        before = self.place(name)["volume_id"]
        self.volume_that_returns = before
        machine = {"hostname": agent.address, "ip": agent.address}
        window = {"machine_ids": [machine], "unavailability": {"start": {"nanoseconds": int(time.time() * 1e9)}}}
        self.lab.operator("UPDATE_MAINTENANCE_SCHEDULE", update_maintenance_schedule={"schedule": {"windows": [window]}})
        self.lab.operator("START_MAINTENANCE", start_maintenance={"machines": [machine]})
        self.lab.power_off(agent)
        self.wait_moved(name, before, "after its machine was taken down")
        self.lab.operator("STOP_MAINTENANCE", stop_maintenance={"machines": [machine]})
        agent.start()
        self.lab.wait_ready()
        self.report(f"machine taken down: {name} is on another")

    def wipe(self):
        """A reinstalled machine: it is unreachable meanwhile, and then a new agent without volumes listens where the old one did."""
        agent = self.occupied_agent()
        name = self.node_on(agent)
        before = self.place(name)["volume_id"]
        self.power_off(agent)
        home = self.lab.root / agent.name
        for folder in ("work", "runtime"):
            shutil.rmtree(home / folder, ignore_errors=True)
        agent.start()
        self.lab.wait_ready()
        self.wait_moved(name, before, "after its machine was wiped")
        self.check_ledger("after a machine was wiped", kept=[self.volume_that_returns])
        self.report(f"machine wiped: {name} has a new volume")

    def declare_lost(self):
        agent = self.occupied_agent()
        name, agent_id = self.node_on(agent), self.agent_id(agent)
        before = self.place(name)["volume_id"]
        refused = self.esaas.run("agent", "lost", agent_id, "--confirm", check=False)
        assert refused.returncode == 3 and "task_is_seen" in refused.stderr, refused
        self.power_off(agent)
        shown = self.esaas.run("agent", "lost", agent_id)
        assert f"{CLUSTER}/{name}" in shown.stdout and "Nothing was changed" in shown.stderr, shown
        self.esaas.run("agent", "lost", agent_id, "--confirm", "--reason", "it burnt")
        self.wait_moved(name, before, "after its agent was declared lost")
        self.report(f"machine cut off and declared lost: {name} is on another")

    def run(self):
        self.esaas.start()
        self.create()
        self.begin_writing()
        self.evacuate()
        self.take_machine_down()
        self.wipe()
        self.declare_lost()
        self.end_writing()


if __name__ == "__main__":
    main(Agents, first_agent_address="127.0.8.171",
         agents=[AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096) for _ in range(5)])
