"""real_mesos_static_reservations_test.py ESAAS: what an operator has reserved for a tenant is used, on a real Mesos 1.11.0
with real Elasticsearch 2.3.3.

Three agents have next to nothing that is free; the rest is reserved for the tenant's role by their own flags, and for another
role too. Three nodes form a cluster there, each on a labelled part of it. They are restarted on their volumes, get more memory
where they are, and leave the agents as they were: the operator's reservations are whole again, and nobody touched the other's.
"""

from documents import ask
from real_mesos import AgentSpec, main
from real_mesos_test import RealMesos

CLUSTER = "kept"
ROLE, OTHER = "es-shop", "batch"
RESERVED = {ROLE: {"cpus": 2, "mem": 1536, "disk": 3072}, OTHER: {"cpus": 1, "mem": 256, "disk": 512}}


class StaticReservations(RealMesos):
    def amounts(self):
        """By agent: what is reserved for each role, and how often on top of that."""
        found = []
        for agent in self.lab.registered_agents():
            sums = {}
            for resource in agent["total_resources"]:
                layers = resource.get("reservations", [])
                if resource["type"] == "SCALAR" and layers:
                    key = layers[0]["role"], resource["name"], len(layers)
                    sums[key] = sums.get(key, 0) + resource["scalar"]["value"]
            found.append(sums)
        return found

    def volumes(self):
        return {name: node["place"]["volume_id"] for name, node in self.esaas.nodes(CLUSTER).items()}

    def count(self):
        place = next(iter(self.esaas.nodes(CLUSTER).values()))["place"]
        address = f"{place['hostname']}:{place['http_port']}"
        self.esaas.wait("it is green", lambda: ask(address, "/_cluster/health")["status"] == "green", timeout=60)
        return ask(address, "/books/_count")["count"]

    def run(self):
        before = self.amounts()
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        self.esaas.run("cluster", "create", CLUSTER, "--tenant", "shop", "--version", "2.3.3", "--nodes", "3", "--cpus-milli",
                       "500", "--mem-mib", "512", "--disk-mib", "1024", "--wait", "--timeout", "240")
        volumes = self.volumes()
        for sums in self.amounts():
            assert sums[ROLE, "disk", 2] == 1024 and sums[ROLE, "mem", 2] == 512, sums
        place = next(iter(self.esaas.nodes(CLUSTER).values()))["place"]
        address = f"{place['hostname']}:{place['http_port']}"
        for number in range(20):
            ask(address, f"/books/book/{number}?refresh=true", {"title": f"volume {number}"}, "PUT", timeout=30)
        self.report("three nodes have joined, each on a part of what is reserved for their tenant")

        self.esaas.run("cluster", "restart", CLUSTER, "--wait", "--timeout", "240")
        assert self.volumes() == volumes and self.count() == 20
        self.report("restarted on their volumes, with all documents")
        self.esaas.run("cluster", "resize", CLUSTER, "--mem-mib", "640", "--wait", "--timeout", "300")
        assert self.volumes() == volumes and self.count() == 20
        self.report("640 MiB of memory instead of 512, where they are")
        self.check_ledger()
        self.check_room()

        self.esaas.run("cluster", "delete", CLUSTER, "--confirm", CLUSTER, "--wait", "--timeout", "180")
        self.esaas.wait("the agents are as they were", lambda: self.amounts() == before, timeout=60)
        self.report("deleted: what the operator has reserved is whole again")

    def check_room(self):
        """Each agent has 1536 MiB for the tenant, 64 for anybody and 256 for another role."""
        capacity = self.esaas.json("capacity")
        assert [capacity[share]["mem_mib"] for share in ("total", "reserved", "free")] == [3 * 1856, 3 * 640, 3 * 960], capacity
        self.esaas.run("tenant", "create", "blog")
        for tenant, fits in (("shop", True), ("blog", False)):
            preview = self.esaas.json("cluster", "create", "more", "--tenant", tenant, "--cpus-milli", "500", "--mem-mib", "512",
                                      "--disk-mib", "1024", "--dry-run")
            assert preview["fit"]["fits"] == fits, preview["fit"]
        self.report("what is left of it is room for its tenant only")

    def check_ledger(self):
        lines = self.esaas.json("ledger")
        assert {line["status"] for line in lines} == {"balanced"}, lines


if __name__ == "__main__":
    main(StaticReservations, first_agent_address="127.0.6.61",
         agents=[AgentSpec(cpus=0.2, mem_mib=64, disk_mib=64, reserved=RESERVED) for _ in range(3)])
