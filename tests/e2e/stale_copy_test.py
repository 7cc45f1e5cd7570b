"""stale_copy_test.py ESAAS: on 2.x the node with the only current copy of a shard starts last: after crashes, a restart and a resume."""

import os
import signal
import sys

from cluster_story import ClusterStory
from documents import ask
from installation import Installation


class StaleCopy(ClusterStory):
    def write(self, numbers):
        for number in numbers:
            ask(self.known[0], f"/notes/note/{number}", {"n": number}, "PUT")

    def pids(self, node):
        return self.esaas.processes(f"-Des.node.name={node}\0")

    def leave_a_replica_behind(self):
        """Returns the node of the primary."""
        ask(self.known[0], "/notes", {"settings": {"number_of_shards": 1, "number_of_replicas": 1}}, "PUT")
        ask(self.known[0], "/_cluster/health/notes?wait_for_status=green&timeout=60s", timeout=70)
        self.write(range(5))
        ask(self.known[0], "/notes/_settings", {"index.routing.allocation.enable": "primaries"}, "PUT")
        holders = {copy["prirep"]: copy["node"] for copy in ask(self.known[0], "/_cat/shards/notes?format=json")}
        before = self.esaas.nodes(self.name)[holders["r"]]["attempt"]
        os.kill(self.pids(holders["r"])[0], signal.SIGKILL)
        self.esaas.wait("it is back", lambda: (node := self.esaas.nodes(self.name)[holders["r"]])["attempt"] == before + 1 and node["task"]["joined"])
        self.learn_addresses()
        self.write(range(5, 10))
        return holders["p"]

    def crash_and_hold(self, node, planned=False):
        """Its next process stands still. Returns that."""
        (old,) = self.pids(node)
        if planned:
            self.esaas.run("cluster", "restart", self.name, "--node", node)
        else:
            os.kill(old, signal.SIGKILL)
        self.esaas.wait("it has a new process", lambda: set(self.pids(node)) - {old})
        (pid,) = self.pids(node)
        os.kill(pid, signal.SIGSTOP)
        return pid

    def create_with_a_leftover_copy(self, index, replicas):
        """An open scroll keeps a node from deleting the copy that moves away from it, and the engine counts that one too."""
        ask(self.known[0], f"/{index}", {"settings": {"number_of_shards": 1, "number_of_replicas": replicas}}, "PUT")
        ask(self.known[0], f"/_cluster/health/{index}?wait_for_status=green&timeout=60s", timeout=70)
        ask(self.known[0], f"/{index}/note/0?refresh=true", {"n": 0}, "PUT")
        ask(self.known[0], f"/{index}/_search?scroll=10m&preference=_primary")
        (first,) = (copy["node"] for copy in ask(self.known[0], f"/_cat/shards/{index}?format=json") if copy["prirep"] == "p")
        ask(self.known[0], f"/{index}/_settings", {"index.routing.allocation.exclude._name": first}, "PUT")
        self.esaas.wait("the copy has moved", lambda: all(
            copy["state"] == "STARTED" and copy["node"] != first for copy in ask(self.known[0], f"/_cat/shards/{index}?format=json")))

    def restart_the_only_copy(self):
        """An index without replicas has an older copy too, if a move has left one."""
        self.create_with_a_leftover_copy("alone", replicas=0)
        ask(self.known[0], "/alone/note/1", {"n": 1}, "PUT")
        (holder,) = (copy["node"] for copy in ask(self.known[0], "/_cat/shards/alone?format=json"))
        self.wait_whole(3, "after the move")
        ask(self.known[0], "/_search/scroll/_all", method="DELETE")
        self.do("restart", "--node", holder)
        self.wait_whole(3, "after the restart of the only copy")
        self.learn_addresses()
        assert ask(self.known[0], "/alone/_mget", {"ids": ["1"]})["docs"][0]["found"], "the older copy became the primary"
        ask(self.known[0], "/alone", method="DELETE", timeout=30)

    def crash_the_primary_while_the_replica_returns(self, planned):
        self.create_with_a_leftover_copy("early", replicas=1)
        holders = {copy["prirep"]: copy["node"] for copy in ask(self.known[0], "/_cat/shards/early?format=json")}
        (third,) = (f"{node['place']['hostname']}:{node['place']['http_port']}" for name, node in self.esaas.nodes(self.name).items()
                    if name not in holders.values())

        def has_nodes(count):
            try:
                return ask(third, "/_cluster/health")["number_of_nodes"] == count
            except OSError:
                return False

        replica = self.crash_and_hold(holders["r"], planned)
        self.esaas.wait("two are left", lambda: has_nodes(2))
        ask(third, "/early/note/1", {"n": 1}, "PUT")
        self.esaas.wait("the index is guarded", lambda: "recovery" in ask(third, "/early/_settings")["early"]["settings"]["index"], timeout=50)
        primary = self.crash_and_hold(holders["p"])
        os.kill(replica, signal.SIGCONT)
        self.esaas.wait("the stale copy waits", lambda: any(hold["rule"] == "waits_for_newest_copy" for hold in self.esaas.cluster(self.name)["holds"]))
        os.kill(primary, signal.SIGCONT)
        self.wait_whole(3, "after both crashes")
        assert ask(third, "/early/note/1")["found"]
        ask(third, "/_search/scroll/_all", method="DELETE")
        ask(third, "/early", method="DELETE", timeout=30)
        self.learn_addresses()

    def open_during_a_restart(self):
        """An index that is opened while a node is away gets no primary, so it leaves no stale copy on that node."""
        def guard_of(index):
            return ask(self.known[0], f"/{index}/_settings?flat_settings=true")[index]["settings"].get("index.recovery.initial_shards")

        for index in ("opened", "closed"):
            ask(self.known[0], f"/{index}/note/0", {"n": 0}, "PUT")
            ask(self.known[0], f"/_cluster/health/{index}?wait_for_status=green&timeout=60s", timeout=70)
            ask(self.known[0], f"/{index}/_close", method="POST")
        staying = (ask(self.known[0], "/")["name"], ask(self.known[0], "/_cat/master?format=json")[0]["node"])
        pid = self.crash_and_hold(next(name for name in self.esaas.nodes(self.name) if name not in staying), planned=True)
        assert guard_of("opened") == guard_of("closed") == "+9998"
        ask(self.known[0], "/opened/_open", method="POST")
        self.esaas.wait("it waits", lambda: any(hold["rule"] == "waits_for_newest_copy" for hold in self.esaas.cluster(self.name)["holds"]))
        os.kill(pid, signal.SIGCONT)
        self.wait_whole(3, "with the opened index")
        assert ask(self.known[0], "/opened/note/0")["found"]
        self.esaas.wait("no guard is left", lambda: guard_of("opened") == guard_of("closed") == "quorum")
        ask(self.known[0], "/opened,closed", method="DELETE")

    def resume_without(self, late):
        self.do("suspend")
        self.esaas.run("cluster", "resume", self.name)
        self.esaas.wait("the last node has a process", lambda: self.pids(late))
        (pid,) = self.pids(late)
        os.kill(pid, signal.SIGSTOP)
        other = next(node["place"] for name, node in self.esaas.nodes(self.name).items() if name != late)

        def have_a_master():
            try:
                return ask(f"{other['hostname']}:{other['http_port']}", "/_cluster/health")["number_of_nodes"] == 2
            except OSError:
                return False

        self.esaas.wait("the others have a master", have_a_master)
        os.kill(pid, signal.SIGCONT)
        self.esaas.wait("it is resumed", lambda: not self.esaas.cluster(self.name)["active_operation"], timeout=240)
        self.learn_addresses()


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.172.11", agents=3)
    try:
        esaas.start()
        story = StaleCopy(esaas, "search")
        story.create_three()
        story.restart_the_only_copy()
        story.open_during_a_restart()
        for planned in (True, False):
            story.crash_the_primary_while_the_replica_returns(planned)
        story.resume_without(story.leave_a_replica_behind())
        ask(story.known[0], "/notes/_refresh", method="POST")
        count = ask(story.known[0], "/notes/_count")["count"]
        assert count == 10, f"{count} of 10 documents are left"
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
