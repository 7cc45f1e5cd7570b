"""replaced_master_test.py ESAAS: the only master of 2.3.3 is replaced, and its successor crashes later.

The data nodes forget a master that fails, and were started with the address of the first one. The successor waits for them.
It only counts, so a node that is added meanwhile must start last.
"""

import contextlib
import os
import signal
import sys

from documents import ask
from installation import Installation
from killing import Killing

DOCUMENTS = 20


class ReplacedMaster(Killing):
    def address_of(self, node):
        place = self.esaas.nodes(self.name)[node]["place"]
        return f"{place['hostname']}:{place['http_port']}"

    def count(self, address):
        with contextlib.suppress(OSError):
            ask(address, "/books/_refresh", method="POST", timeout=5)
            return ask(address, "/books/_count", timeout=5)["count"]

    def run(self):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 2, "--masters", "1", "--master-mem-mib", "512")
        address = self.address_of("data-0")
        ask(address, "/books", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}, "PUT", timeout=30)
        for number in range(DOCUMENTS):
            ask(address, f"/books/book/{number}", {"number": number}, "PUT", timeout=30)
        self.do("resize", "--group", "master", "--mem-mib", "448")
        assert self.attempts() == {"data-0": 1, "data-1": 1, "master-1": 1}, self.attempts()
        os.kill(self.pids()["master-1"], signal.SIGKILL)
        self.esaas.wait("the master was started again", lambda: self.attempts()["master-1"] == 2)
        self.esaas.run("cluster", "scale", self.name, "3", "--group", "data")
        self.esaas.wait("the added node runs", lambda: "data-2" in self.pids(), timeout=180)
        members = ask(self.address_of("master-1"), "/_cluster/state/nodes", timeout=5)["nodes"].values()
        assert {"data-0", "data-1"} <= {member["name"] for member in members}, members
        self.wait_whole(4, "after the crash")
        self.esaas.wait("every document is there", lambda: self.count(address) == DOCUMENTS)
        self.report(f"whole again: {self.attempts()}")


def main():
    with contextlib.closing(Installation(sys.argv[1], first_agent_address="127.0.195.11", agents=5, unpacked=True)) as esaas:
        esaas.start()
        ReplacedMaster(esaas, "search").run()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
