"""real_mesos_machines_test.py ESAAS: a cluster across machines whose names say nothing to each other, on a real Mesos 1.11.0.

Three agents, each in network namespaces of its own (tests/lab/mesos/namespaces.py), registered by a plain host name that is
127.0.1.1 to the machine itself, as Debian writes it. The controller is on a fourth, and knows no names. Elasticsearch 2.3.3
forms a cluster of three all the same: every node finds the others at the addresses of their machines, and has every document.
Proxies answer from elsewhere. In the end the master knows no reservation, no volume and no task.
"""

import os
import shutil

from cluster_story import ClusterStory
from documents import ask
from installation import elasticsearch_archive, skip
from real_mesos import AgentSpec, Unavailable, main
from mesos_lab import programs
from namespaces import Machines

INDEX = {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}
DOCUMENTS = [f"d{number}" for number in range(30)]


class RealMesosMachines(ClusterStory):
    def __init__(self, esaas, lab):
        super().__init__(esaas, "search")
        self.lab = lab
        self.machines = {host.name: host.address for host in lab.machines.hosts}

    def learn_addresses(self):
        """By number: names are for the machines themselves."""
        places = [node["place"] for node in self.esaas.nodes(self.name).values()]
        assert {place["hostname"]: place["address"] for place in places} == self.machines, places
        self.known = [f"{place['address']}:{place['http_port']}" for place in places]

    def check_members(self):
        """Each node tells of the same three, at addresses that the others reach."""
        for address in self.known:
            members = ask(address, "/_nodes")["nodes"].values()
            found = sorted(member["transport_address"].partition(":")[0] for member in members)
            assert found == sorted(self.machines.values()), f"{address} knows members at {found}"
        self.report(f"created: three nodes, green, at {', '.join(self.known)}")

    def check_documents(self):
        """Written through one node after the other, each is read through all."""
        ask(self.known[0], "/documents", INDEX, "PUT", timeout=30)
        self.wait_whole(3, "with an index")
        for number, identifier in enumerate(DOCUMENTS):
            ask(self.known[number % 3], f"/documents/document/{identifier}", {"number": number}, "PUT", timeout=30)
        for address in self.known:
            self.check_readable(address)
        health = ask(self.known[0], "/_cluster/health/documents")
        assert health["status"] == "green" and health["active_shards"] == 6, health
        self.report(f"{len(DOCUMENTS)} documents, each read through every node; every shard has its copy")

    @staticmethod
    def check_readable(address):
        found = ask(address, "/documents/document/_mget", {"ids": DOCUMENTS}, "POST", timeout=30)["docs"]
        missing = [doc["_id"] for doc in found if not doc.get("found")]
        assert len(found) == len(DOCUMENTS) and not missing, f"{address} lacks {missing}"

    def check_proxies(self):
        self.esaas.run("cluster", "proxies", self.name, "--count", "2", "--open", "--wait", "--timeout", "60")
        endpoints = self.esaas.json("cluster", "endpoints", self.name)
        assert len(endpoints) == 2 and all(each["serves"] for each in endpoints), endpoints
        addresses = [each["url"].removeprefix("http://") for each in endpoints]
        assert {address.partition(":")[0] for address in addresses} <= set(self.machines.values()), addresses
        for address in addresses:
            self.check_readable(address)
        self.report(f"the same documents through proxies at {', '.join(addresses)}")

    def delete(self):
        super().delete()
        self.esaas.wait("no reservation and no volume is left", lambda: not self.lab.reservations())
        assert not self.lab.tasks(), self.lab.tasks()
        self.esaas.wait("no process is left", lambda: not self.lab.containers())
        self.report("deleted: the master knows no reservation, no volume and no task")

    def run(self):
        self.esaas.start()
        self.create_three()
        self.check_members()
        self.check_documents()
        self.check_proxies()
        self.delete()
        self.esaas.stop()


if __name__ == "__main__":
    if shutil.which("haproxy", path=os.environ.get("PATH", "") + ":/usr/sbin") is None:
        skip("HAProxy is not installed: run .ci/setup")
    try:
        programs()  # this and the archive are fetched now: from the machines there is no way out
        elasticsearch_archive("2.3.3")
        with Machines(3) as machines:
            main(RealMesosMachines, first_agent_address="", machines=machines,
                 agents=[AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096) for _ in machines.hosts])
    except Unavailable as reason:
        skip(reason)
