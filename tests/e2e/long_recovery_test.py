"""long_recovery_test.py ESAAS VERSION: a rolling restart of 2 GB under writes. The first node recovers for over 15 minutes, and
late in that another node pauses until its cluster drops it. No acknowledged document is lost, and progress is shown throughout."""

import base64
import os
import re
import signal
import sys
import time

from documents import ask
from real_size import LargeCluster, installation

DOCUMENTS, DOCUMENT_BYTES, RECOVERY_S = 4_000, 500_000, 15 * 60


class LongRecovery(LargeCluster):
    def fill(self):
        # With a lease, a later engine would only replay the few writes that the node has missed.
        lease = {} if self.is_old else {"soft_deletes.retention_lease.period": "1s"}
        self.create_index("documents", 12, {"blob": {"type": "object", "enabled": False}}, refresh_interval="60s", **lease)
        self.wait_green()
        for number in range(DOCUMENTS):
            blob = base64.b64encode(os.urandom(DOCUMENT_BYTES * 3 // 4))
            self.ask(f"/documents/{self.kind}/large{number}", b'{"blob":{"data":"%s"}}' % blob, "PUT")
        self.report("filled")

    def throttle(self, rate):
        self.do("settings", "--persistent", f"indices.recovery.max_bytes_per_sec={rate}")

    def keep_first_node_away(self, before):
        """Until every shard has had writes, and its leases have expired."""
        def restarted():
            return [(node, pid) for node in before for pid in self.pids(node) if pid not in before[node]]
        self.esaas.wait("a node starts again", restarted, timeout=300)
        node, pid = restarted()[0]
        os.kill(pid, signal.SIGSTOP)
        enough = self.writer.acknowledged + (100 if self.is_old else 300)
        self.esaas.wait("it has missed writes", lambda: self.writer.acknowledged > enough, timeout=300)
        another = self.known[list(before).index(node) - 1]
        ask(another, "/documents/_flush", method="POST", timeout=300)  # else a synced flush would spare it the copy
        os.kill(pid, signal.SIGCONT)
        self.esaas.wait("it recovers", lambda: "doing" in self.esaas.cluster(self.name), timeout=300)
        return node

    def watch_recovery(self, operation):
        began, done = time.monotonic(), []
        while time.monotonic() < began + RECOVERY_S:
            time.sleep(60)
            why = self.esaas.run("why", "operation", operation).stdout
            line = re.search(r"Copying shards: .* done at .*/s, about .* left", why)
            assert line, why
            self.report(line[0])
            done.append(int(self.esaas.cluster(self.name)["transfers"]["shards"]["done_bytes"]))
        assert done == sorted(done) and done[-1] > 500e6, done

    def pause_a_primary(self, recovering):
        copies = self.ask("/_cat/shards/documents?format=json")
        stale = {copy["shard"] for copy in copies if copy["state"] in ("UNASSIGNED", "INITIALIZING")}
        holders = [copy["node"] for copy in copies if copy["shard"] in stale and copy["prirep"] == "p"]
        assert holders, "the recovery ended too early"
        (pid,) = self.pids(max(holders, key=holders.count))
        place = self.esaas.nodes(self.name)[recovering]["place"]
        address = self.reach(f"{place['hostname']}:{place['http_port']}")

        def is_dropped():
            try:
                return ask(address, "/_cluster/health")["number_of_nodes"] == 2
            except OSError:
                return False
        os.kill(pid, signal.SIGSTOP)
        self.esaas.wait("the cluster drops the paused node", is_dropped, timeout=300)
        self.esaas.wait("its shards wait for it", lambda: self.esaas.cluster(self.name)["health"]["status"] == "red")
        self.report(f"{len(stale)} copies were stale; " + self.esaas.run("cluster", "holds", self.name).stdout)
        os.kill(pid, signal.SIGCONT)


def main():
    # The compiler of the small profile lacks the processor's AES instructions, without which TLS is too slow for 2 GB.
    with installation(190, agents=3, profile="production" if "opensearch" in sys.argv[2] else "small") as esaas:
        story = LongRecovery(esaas, "long").create_of(esaas.version, 3, mem_mib=1536, disk_mib=6144)
        story.fill()
        story.throttle("900kb")
        story.start_writer()
        before = {node: story.pids(node) for node in esaas.nodes("long")}
        operation = esaas.json("cluster", "restart", "long")["operation_id"]
        first = story.keep_first_node_away(before)
        story.watch_recovery(operation)
        story.pause_a_primary(first)
        story.throttle("200mb")
        esaas.wait("the restart ends", lambda: not esaas.cluster("long")["active_operation"], timeout=900)
        assert esaas.get(f"/v1/operations/{operation}")["status"] == "succeeded"
        assert set(story.attempts().values()) == {2}, story.attempts()
        assert story.ask("/_cluster/health")["status"] == "green"
        story.expect_no_loss()
        large = {"query": {"bool": {"must_not": {"exists": {"field": "number"}}}}}
        assert story.ask("/documents/_count", large)["count"] == DOCUMENTS


if __name__ == "__main__":
    main()
