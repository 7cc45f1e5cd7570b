"""second_chance_test.py ESAAS: a deleted cluster comes back with its documents, on one node of 2.3.3.

Protection refuses the delete. Without it the cluster stops, outlasts a crash of the controller, and is undeleted on its volume.
The delete interrupts the close of an index, whose write block must not stay.
"""

import sys

from cluster_story import ClusterStory
from documents import ask
from installation import Installation

DOCUMENTS = 20


class SecondChance(ClusterStory):
    def phases(self):
        return [one["phase"] for one in self.esaas.json("cluster", "list")]

    def refuses_writes(self):
        return bool(ask(self.known[0], "/_cluster/state/blocks", timeout=30)["blocks"])

    def fill(self):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 1)
        self.learn_addresses()
        ask(self.known[0], "/books", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}, "PUT", timeout=30)
        for number in range(DOCUMENTS):
            ask(self.known[0], f"/books/book/{number}", {"number": number}, "PUT", timeout=30)

    def protected(self):
        self.do("protect")
        refused = self.do("delete", "--confirm", self.name, check=False)
        assert refused.returncode != 0 and "esaas cluster protect --off search" in refused.stderr, refused.stderr
        self.do("unprotect")
        self.report("a protected cluster is not deleted")

    def deleted_and_undeleted(self):
        self.esaas.run("tenant", "retention", "shop", "3d")
        assert self.esaas.json("tenant", "retention", "shop")["keep_s"] == 3 * 86_400
        self.esaas.run("cluster", "indices", "close", self.name, "books")
        self.esaas.wait("the close has begun", self.refuses_writes)
        self.do("delete", "--confirm", self.name)
        assert self.phases() == ["deleted"] and not self.esaas.processes(), self.phases()
        kept = self.esaas.run("kept", "list", self.name).stdout
        assert "search.data-0.volume" in kept, kept
        self.report(f"deleted, and its volume is kept:\n{kept}")
        self.esaas.kill()
        self.esaas.start()
        self.do("undelete")
        self.do("indices open", "books")  # on a slow machine the close was first
        self.wait_whole(1, "after the undelete")
        self.learn_addresses()
        self.esaas.wait("the write block is lifted", lambda: not self.refuses_writes())
        ask(self.known[0], "/_cluster/health?wait_for_status=green", timeout=60)
        ask(self.known[0], "/books/_refresh", method="POST", timeout=30)
        assert ask(self.known[0], "/books/_count", timeout=30)["count"] == DOCUMENTS
        self.report("undeleted with all its documents")

    def kept_time_ends(self):
        self.do("delete", "--confirm", self.name, "--keep", "3s")
        self.esaas.wait("the cluster is gone when its time is over", lambda: not self.phases())
        self.esaas.wait("nothing is reserved any more", lambda: not self.esaas.json("ledger"))
        self.report("deleted for good when its time was over")


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.36.11", agents=2, unpacked=True)
    try:
        esaas.start()
        story = SecondChance(esaas, "search")
        story.fill()
        story.protected()
        story.deleted_and_undeleted()
        story.kept_time_ends()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
