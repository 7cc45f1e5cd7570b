"""upgrade_zones_test.py ESAAS: an index is created in the middle of a rolling upgrade, while only one zone has new nodes.

A replica goes neither to an older node than its primary's nor to the same zone, so the upgrade must not wait for it.
"""

import json
import sys

from cluster_story import ClusterStory
from documents import ask
from installation import Installation

BEFORE, AFTER = "2.3.3", "2.4.6"
SHARDS = 6


def group(name, roles, count, zone):
    return {"name": name, "roles": roles, "count": count, "resources": {"cpus_milli": 500, "mem_mib": 512, "disk_mib": 1024},
            "constraints": [{"attribute": "@zone", "operator": "like", "value": zone}]}


class UpgradeZones(ClusterStory):
    def create(self):
        """The master is restarted last, so the first zone is upgraded before the second."""
        self.esaas.run("tenant", "create", "shop")
        body = self.esaas.root / "cluster.json"
        groups = [group("first", ["data"], 2, "z1"), group("last", ["master", "data"], 1, "z2")]
        body.write_text(json.dumps({"tenant": "shop", "spec": {"version": BEFORE, "node_groups": groups}}))
        self.do("create", "--file", str(body))
        self.wait_whole(3, "created")
        self.learn_addresses()

    def pause_after_one_node(self):
        operation = self.esaas.json("cluster", "upgrade", self.name, AFTER, "--confirm", self.name)["operation_id"]
        self.esaas.wait("a node is started again", lambda: 2 in self.attempts().values())
        self.esaas.run("operation", "pause", operation)
        self.wait_whole(3, "with one new node")
        assert sorted(self.versions()) == [BEFORE, BEFORE, AFTER]
        return operation

    def create_index(self):
        ask(self.known[0], "/young", {"settings": {"number_of_shards": SHARDS, "number_of_replicas": 1}}, "PUT", 60)
        health = ask(self.known[0], "/_cluster/health?wait_for_status=yellow&timeout=60s", timeout=70)
        assert health["status"] == "yellow", health
        upgraded = next(name for name, attempt in self.attempts().items() if attempt == 2)
        copies = ask(self.known[0], "/_cat/shards/young?format=json")
        assert any(copy["prirep"] == "p" and copy["node"] == upgraded for copy in copies), copies

    def run(self):
        self.esaas.start()
        self.create()
        operation = self.pause_after_one_node()
        self.create_index()
        self.esaas.run("operation", "continue", operation)
        # The controller would give up a wait for the replicas only after ten minutes.
        self.esaas.wait("the upgrade ends", lambda: self.esaas.json("operation", "show", operation)["status"] == "succeeded", timeout=180)
        self.wait_whole(3, "upgraded")
        assert self.versions() == [AFTER] * 3
        assert self.esaas.cluster(self.name)["health"]["active_shards"] == 2 * SHARDS


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.68.11", agents=4, embedded_settings="zones = 2", version=BEFORE,
                         other_versions=[AFTER])
    try:
        UpgradeZones(esaas, "search").run()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
