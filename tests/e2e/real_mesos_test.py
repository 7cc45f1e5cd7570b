"""real_mesos_test.py ESAAS: one cluster's life on a real Mesos 1.11.0 with real Elasticsearch 2.3.3, through its losses.

Four agents. The one with the only copy of a shard is drained and reactivated.
A node is killed, an agent, the master, the controller, then all three at once; an agent is cut off and comes
back, once with a node that died meanwhile. After each: the documents are there, no node was doubled, and what should have gone
on did. In the end the master knows no reservation, no volume and no task.
"""

import os
import re
import signal
import time
from pathlib import Path

from cluster_story import ClusterStory
from documents import ask
from real_mesos import main

CLUSTER = "search"


class RealMesos(ClusterStory):
    def __init__(self, esaas, lab):
        super().__init__(esaas, CLUSTER)
        self.lab = lab

    def processes(self, name):
        """Java processes of the node, wherever they run: each must be the only one on its volume."""
        return self.lab_processes(f"node.name={name}")

    def lab_processes(self, *words):
        found = []
        for entry in Path("/proc").iterdir():
            try:
                line = (entry / "cmdline").read_bytes().decode(errors="replace") if entry.name.isdigit() else ""
                place = os.readlink(entry / "cwd") if line else ""
            except OSError:
                continue
            if "java" in line.split("\0")[0] and str(self.lab.root) in place + line and all(w in line for w in words):
                found.append(int(entry.name))
        return found

    def check_single(self, count):
        names = list(self.esaas.nodes(CLUSTER))
        assert len(names) == count, names
        for name in names:
            assert len(self.processes(name)) == 1, f"{name}: {self.processes(name)}"

    def node_on(self, agent):
        nodes = self.esaas.nodes(CLUSTER)
        return next((name for name, node in nodes.items() if node["place"]["hostname"] == agent.address), None)

    def occupied_agent(self):
        return next(agent for agent in self.lab.agents if self.node_on(agent))

    def agent_id(self, agent):
        return next(each["agent_info"]["id"]["value"] for each in self.lab.registered_agents()
                    if each["agent_info"]["hostname"] == agent.address)

    def place(self, name):
        return self.esaas.nodes(CLUSTER)[name].get("place", {})

    def wait_connected(self):
        self.esaas.wait("the controller and the master have found each other",
                        lambda: self.esaas.readiness().get("mesos_connected"), timeout=60)

    # --- what happens ---

    def create(self):
        self.create_three()
        self.check_single(3)
        places = {node["place"]["hostname"] for node in self.esaas.nodes(CLUSTER).values()}
        assert places <= {agent.address for agent in self.lab.agents} and len(places) == 3, places
        owners = {Path(f"/proc/{pid}").stat().st_uid for pid in self.lab_processes()}
        assert 0 not in owners or not self.lab.switch_user, "tasks run as root"
        held = self.lab.reservations()
        assert set(held) == places, f"reservations are where the nodes are: {held.keys()}"
        self.report("created: three nodes, green, on three agents, not as root, each on its reservation")

    def drain_the_only_copy(self):
        """The controller hears of the kill while its newest health is still green."""
        agent = self.occupied_agent()
        name, agent_id = self.node_on(agent), {"value": self.agent_id(agent)}
        before = self.place(name)
        settings = {"number_of_shards": 1, "number_of_replicas": 0, "index.routing.allocation.require._name": name}
        ask(self.known[0], "/single", {"settings": settings}, "PUT", timeout=30)
        ask(self.known[0], "/single/document/1?refresh=true", {"number": 1}, "PUT", timeout=30)
        self.wait_whole(3, "with an index without replicas")
        self.lab.operator("DRAIN_AGENT", drain_agent={"agent_id": agent_id, "max_grace_period": {"seconds": 60}})
        self.esaas.wait("the node waits for its agent, or has lost its volume", lambda: self.place(name) != before or any(
            re.search("(is red|does not answer).*reactivated", hold["why"]) for hold in self.esaas.cluster(CLUSTER)["holds"]))
        assert self.place(name) == before, "the only copy was given up"
        self.lab.operator("REACTIVATE_AGENT", reactivate_agent={"agent_id": agent_id})
        self.wait_whole(3, "after the agent with the only copy is back")
        assert self.place(name)["volume_id"] == before["volume_id"]
        assert ask(self.known[0], "/single/_count")["count"] == 1
        ask(self.known[0], "/single", None, "DELETE", timeout=30)
        self.report(f"agent with the only copy of a shard drained: {name} waited for it, and has its document")

    def lose_a_node(self):
        before = self.attempts()
        [victim] = self.processes("data-1")
        os.kill(victim, signal.SIGKILL)
        self.esaas.wait("data-1 is launched again", lambda: self.attempts()["data-1"] == before["data-1"] + 1)
        self.wait_whole(3, "healed")
        after = self.attempts()
        assert after["data-0"] == before["data-0"] and after["data-2"] == before["data-2"], (before, after)
        self.check_single(3)
        self.report("kill -9 of data-1's process: healed on its own volume")

    def unharmed(self, what, loss, return_):
        """Nothing that only watches over tasks takes them along."""
        before, running = self.attempts(), sorted(self.lab_processes())
        loss()
        time.sleep(2)
        return_()
        self.lab.wait_ready()
        self.wait_connected()
        self.wait_whole(3, what)
        assert self.attempts() == before, f"{what}: nodes were started again: {before} {self.attempts()}"
        assert sorted(self.lab_processes()) == running, f"{what}: other processes run now"
        self.report(f"{what}: same tasks, same processes, green")

    def lose_all_three(self, agent):
        def loss():
            self.esaas.kill()
            self.lab.master.kill()
            agent.kill()

        def return_():
            self.lab.master.start()
            agent.start()
            self.esaas.start()
        self.unharmed("kill -9 of controller, master and agent at once", loss, return_)

    def cut_off_an_agent(self, agent):
        """The master calls its tasks unreachable; the node's volume is there, so nothing may take its place at once."""
        before = self.attempts()
        agent.pause()
        self.esaas.wait("the master has given the agent up", lambda: len(self.active_agents()) == 3, timeout=30)
        self.esaas.wait("the controller has decided to wait for the node", lambda: any(
            hold["rule"] == "waits_for_unreachable_task" for hold in self.esaas.cluster(self.name)["holds"]), timeout=30)
        agent.resume()
        self.lab.wait_ready()
        self.wait_whole(3, "after the partition")
        assert self.attempts() == before, f"a node was started again beside the old one: {before} {self.attempts()}"
        self.check_single(3)
        self.report("agent cut off and back: its node went on, nothing was doubled")

    def lose_a_node_unseen(self, agent):
        """The executor's report of the end must outlast the agent's silence."""
        name, before = self.node_on(agent), self.attempts()
        [victim] = self.processes(name)
        agent.pause()
        os.kill(victim, signal.SIGKILL)
        time.sleep(15)  # the master gives the agent up, and the report stays unanswered
        agent.resume()
        self.esaas.wait(f"{name} is launched again", lambda: self.attempts()[name] == before[name] + 1)
        self.wait_whole(3, "after a crash during the partition")
        self.check_single(3)
        self.report(f"kill -9 of {name}'s process while its agent is cut off: healed when the agent is back")

    def active_agents(self):
        return [each for each in self.lab.registered_agents() if each.get("active")]

    def lose_parts(self):
        agent = self.occupied_agent()
        self.unharmed("kill -9 of an agent", agent.kill, agent.start)
        self.unharmed("kill -9 of the master", self.lab.master.kill, self.lab.master.start)
        self.unharmed("kill -9 of the controller", self.esaas.kill, self.esaas.start)
        self.cut_off_an_agent(agent)
        self.lose_a_node_unseen(agent)
        self.lose_all_three(agent)

    def flood_output(self):
        """The node also replaces its stderr with a link to a large file, which must stay whole."""
        sandbox = Path(f"/proc/{self.processes('data-0')[0]}/fd/1").readlink().parent
        for name in ("other", "stdout"):
            with open(sandbox / name, "ab") as file:
                file.write(b"a line of output\n" * (8 << 20))
        (sandbox / "other").chmod(0o666)
        (sandbox / "stderr").unlink()
        (sandbox / "stderr").symlink_to("other")
        return sandbox

    def expect_trimmed_output(self, sandbox):
        self.esaas.wait("the output is trimmed", lambda: (sandbox / "stdout").stat().st_blocks * 512 < 70 << 20)
        assert "a line of output" in self.esaas.run("cluster", "logs", CLUSTER, "data-0", "--lines", "1000").stdout
        assert (sandbox / "other").stat().st_blocks * 512 > 128 << 20

    def scale_out(self):
        self.esaas.run("cluster", "scale", CLUSTER, "4", "--wait", "--timeout", "180")
        self.wait_whole(4, "scaled out")
        self.learn_addresses()
        self.check_single(4)
        self.report("scaled out to 4")

    def delete(self):
        super().delete()
        self.esaas.wait("no process is left", lambda: not self.lab_processes())
        self.esaas.wait("no reservation and no volume is left", lambda: not self.lab.reservations())
        assert not self.lab.tasks(), self.lab.tasks()
        self.report("deleted: the master knows no reservation, no volume and no task")

    def run(self):
        self.esaas.start()
        self.create()
        self.drain_the_only_copy()
        sandbox = self.flood_output()
        self.begin_writing()
        self.lose_a_node()
        self.expect_trimmed_output(sandbox)  # the next step may give data-0 another sandbox
        self.lose_parts()
        self.scale_out()
        self.end_writing()
        self.delete()
        self.esaas.stop()
        done = self.esaas.run("log", "fold", "--data-dir", str(self.esaas.data))
        self.report(f"log fold: {done.stdout.strip()}")


if __name__ == "__main__":
    main(RealMesos, first_agent_address="127.0.5.11")
