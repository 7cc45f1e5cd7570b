"""slow_master_test.py ESAAS VERSION PART: three masters and three data nodes under writes, with every answer to the controller
delayed by 20 s. Each step of an operation needs an answer, so the operations are divided into the parts `nodes` and `data`."""

import os
import signal
import sys

from documents import ask
from real_size import LargeCluster, installation

DELAY_S = 20


class SlowCluster(LargeCluster):
    def index_names(self):
        return set(self.ask("/_alias"))

    def heals_a_crash(self):
        address = self.endpoint()
        os.kill(self.pids("data-1")[0], signal.SIGKILL)
        self.esaas.wait("it is relaunched", lambda: self.attempts()["data-1"] == 2)

        def is_served():
            try:
                return any(ask(address, "/")["name"] == "data-1" for _ in range(6))
            except OSError:
                return False
        self.esaas.wait("the proxy has the node back", is_served)
        self.report("healed")

    def changes_nodes(self):
        self.heals_a_crash()
        self.do("scale", "4")
        self.do("scale", "3")
        before = self.attempts()
        self.do("restart")
        assert all(attempt == before[node] + 1 for node, attempt in self.attempts().items() if node != "proxy-0"), self.attempts()
        self.do("suspend")
        self.do("resume")

    def changes_data(self):
        self.create_index("books", 1, {})
        self.ask(f"/books/{self.kind}/1?refresh=true", {"title": "Emma"}, "PUT")
        self.do("settings", "--transient", "indices.recovery.max_bytes_per_sec=77mb")
        assert "77mb" in str(self.ask("/_cluster/settings"))
        assert "books" in self.esaas.run("cluster", "indices", "list", self.name).stdout
        self.do("replicas", "2", "books")
        self.do("snapshot register", "backup")
        self.do("snapshot take", "backup", "first", "books")
        self.do("indices close", "books")
        self.do("snapshot restore", "backup", "first", "books")
        assert self.ask("/books/_count")["count"] == 1
        assert self.authority or sum("/_restore" in line for line in self.esaas.relay.requests) == 1
        self.do("snapshot delete", "backup", "first")
        assert self.ask("/_snapshot/backup/_all")["snapshots"] == []
        self.keeps_policies()

    def keeps_policies(self):
        for name in ("logs-2020.01.01", "logs-2020.01.02", "single"):
            self.create_index(name, 1, {}, number_of_replicas=int(name != "single"))
        self.do("policies", "--replicas-min", "1", "--correct", "--snapshots-to", "backup", "--every", "1h")
        self.do("lifecycle set", "logs-*", "--delete-after", "30d", "--confirm", self.name)
        self.esaas.wait("the old index is deleted", lambda: "logs-2020.01.01" not in self.index_names())
        self.esaas.wait("the replica is added", lambda: len(self.ask("/_cat/shards/single?format=json")) == 2)

        def runs():
            return [run for run in self.esaas.cluster(self.name)["policy_runs"] if run["finished"] and run["subject"].startswith("backup/")]
        self.esaas.wait("a scheduled snapshot has ended", runs)
        assert not runs()[0]["failure"], runs()
        assert [one["state"] for one in self.ask("/_snapshot/backup/_all")["snapshots"]] == ["SUCCESS"]


def main():
    part = sys.argv[3]
    with installation(194 if part == "nodes" else 196, agents=8, delay=DELAY_S, unpacked=True) as esaas:
        story = SlowCluster(esaas, "slow").create_of(esaas.version, 3, "--masters", "3", mem_mib=1024)
        story.do("proxies", "--count", "1")
        address = story.endpoint()
        story.start_writer(lambda: [address])
        (story.changes_nodes if part == "nodes" else story.changes_data)()
        story.expect_no_loss()
        story.delete()


if __name__ == "__main__":
    main()
