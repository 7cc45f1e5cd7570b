"""sick_nodes_test.py ESAAS VERSION: a node that hangs, runs out of memory or logs without end; on 2.x also a cold start without a node."""

import contextlib
import os
import pathlib
import signal
import sys
import time

from cluster_story import ClusterStory
from documents import ask
from engines import named
from installation import Installation

MIB = 1 << 20


class SickNodes(ClusterStory):
    def pids(self, node):
        return self.esaas.processes(f"node.name={node}\0")

    def pause(self, node):
        self.esaas.wait("it has a process", lambda: self.pids(node))
        os.kill(self.pids(node)[0], signal.SIGSTOP)

    def wait_told(self, words):
        self.esaas.wait(f"the timeline says {words}", lambda: words in self.esaas.run("cluster", "timeline", self.name).stdout, timeout=300)

    def log_folder(self):
        (node,) = ask(self.known[0], "/_nodes/_local/settings", timeout=30)["nodes"].values()
        return pathlib.Path(node["settings"]["path"]["logs"])

    def fill_the_logs(self):
        settings = {"number_of_shards": 1, "number_of_replicas": 0, "index.search.slowlog.threshold.query.warn": "0ms"}
        ask(self.known[0], "/notes", {"settings": settings}, "PUT", 60)
        ask(self.known[0], f"/notes/{self.kind}/1?refresh=true", {"n": 1}, "PUT", 60)
        for _ in range(180):
            ask(self.known[0], "/notes/_search", {"stats": ["x" * (MIB // 2)]}, timeout=60)
        sizes = {file.name: file.stat().st_size for file in self.log_folder().glob("*search_slowlog*") if ".log" in file.name}
        assert len(sizes) == 4 and max(sizes.values()) < 34 * MIB, sizes
        self.report(f"of 180 MiB of slow log, four files are left: {sizes}")

    def exhaust_the_heap(self):
        sandbox = self.log_folder().parent
        if not self.esaas.version.startswith("2."):
            ask(self.known[0], "/_cluster/settings", {"transient": {"indices.breaker.total.limit": "100gb", "search.max_buckets": 2**31 - 1}}, "PUT", 60)
        histogram = {"field": "n", "interval": 1, "min_doc_count": 0, "extended_bounds": {"min": 0, "max": 10**8}}
        with contextlib.suppress(OSError):
            ask(self.known[0], "/notes/_search", {"aggs": {"all": {"histogram": histogram}}}, timeout=240)
        self.wait_told("Node data-0 ran out of memory")
        self.wait_whole(1, "after it ran out of memory")
        assert not list(sandbox.glob("*.hprof"))
        self.report("a node without memory exits, leaves no dump, and is started again")

    def restart_the_only_node(self):
        self.pause("data-0")
        self.esaas.wait("it is silent", lambda: self.esaas.cluster(self.name)["health"]["status"] == "unknown", timeout=400)
        self.do("restart", "--node", "data-0")
        assert ask(self.known[0], "/notes/_count", timeout=30)["count"] == 1
        self.report("a person restarts the hung only node without an override")

    def heal_a_hung_node(self):
        self.do("scale", "3")
        self.do("replicas", "1")
        self.do("policies", "--node-start", "30s")
        self.wait_whole(3, "with replicas")
        before = self.attempts()
        self.pause("data-2")
        self.wait_told("Node data-2 hangs")
        self.wait_whole(3, "healed")
        assert self.attempts() == {**before, "data-2": before["data-2"] + 1}
        self.report("a hung node is restarted, and no other")

    def begin_blocked_scale_in(self):
        operation = self.esaas.json("cluster", "scale", self.name, "2")["operation_id"]
        self.esaas.wait("data-2 is to leave", lambda: self.esaas.nodes(self.name)["data-2"].get("removing"))
        return operation

    def keep_a_sick_leaving_node(self):
        """There is no spare machine."""
        self.do("replicas", "2")
        self.do("policies", "--node-start", "1h")
        operation = self.begin_blocked_scale_in()
        before = self.attempts()
        # Or the next poll could find every shard elsewhere, and finish the removal before the cancel.
        self.esaas.run("operation", "pause", operation)
        os.kill(self.pids("data-2")[0], signal.SIGKILL)
        self.esaas.wait("it is away", lambda: not self.is_whole(3))
        self.esaas.run("operation", "cancel", operation)
        self.wait_whole(3, "after the cancel")
        assert self.attempts().keys() == before.keys()
        self.report("a leaving node that crashed stays after a cancel")

        self.begin_blocked_scale_in()
        self.pause("data-2")
        hung = self.pids("data-2")[0]
        self.esaas.wait("it has dropped out", lambda: not self.esaas.nodes(self.name)["data-2"]["task"].get("joined"), timeout=300)
        self.esaas.run("cluster", "restart", self.name, "--node", "data-2")
        self.esaas.wait("its process ends", lambda: hung not in self.pids("data-2"))
        self.do("scale", "3")
        self.wait_whole(3, "after the restart")
        assert ask(self.known[0], "/notes/_count", timeout=30)["count"] == 1
        self.report("a person restarts a leaving node that hangs")

    def start_cold_without_a_node(self):
        self.do("suspend")
        self.esaas.run("cluster", "resume", self.name)
        self.pause("data-2")
        time.sleep(150)
        assert "1" in ask(self.known[0], "/_cluster/state/blocks")["blocks"]["global"], "the state was recovered without the node"
        os.kill(self.pids("data-2")[0], signal.SIGCONT)
        self.wait_whole(3, "resumed")
        self.report("a cold start waits for its last data node")


def main():
    version = named(sys.argv[2])
    with contextlib.closing(Installation(sys.argv[1], f"127.0.231.{version[0]}1", agents=3, version=version)) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        story = SickNodes(esaas, "search").create_of(version, 1)
        story.do("policies", "--node-stop", "10s")
        story.fill_the_logs()
        story.exhaust_the_heap()
        story.restart_the_only_node()
        story.heal_a_hung_node()
        if version.startswith("2."):
            story.start_cold_without_a_node()
        story.keep_a_sick_leaving_node()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
