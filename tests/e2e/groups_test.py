"""groups_test.py ESAAS: under writes, a cluster gets a dedicated master and tiers, moves a node, and becomes one group again."""

import contextlib
import json
import sys
import urllib.error
import urllib.request

from cluster_story import ClusterStory
from documents import ask
from installation import Installation


def group(count, *roles):
    return {"roles": roles, "count": count, "resources": {"cpus_milli": 500, "mem_mib": 512, "disk_mib": 1024}}


class Groups(ClusterStory):
    def patch(self, **groups):
        token = (self.esaas.data / "admin-token").read_text().strip()
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.esaas.port}/v1/clusters/{self.name}/definition?confirm={self.name}", method="PATCH",
            data=json.dumps({"spec": {"node_groups": groups}}).encode(),
            headers={"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
        try:
            with urllib.request.urlopen(request, timeout=60) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as refusal:
            return json.load(refusal)

    def is_idle(self):
        self.learn_addresses()
        cluster = self.esaas.cluster(self.name)
        return not cluster["active_operation"] and not cluster["queued_operations"]

    def change(self, nodes, **groups):
        answer = self.patch(**groups)
        assert answer.get("operations"), answer
        self.esaas.wait("the operations end", self.is_idle, timeout=900)
        for operation in answer["operations"]:
            self.esaas.run("operation", "wait", operation)
        self.wait_whole(len(nodes), "as defined")
        self.learn_addresses()
        members = {node["name"] for node in ask(self.known[0], "/_nodes/plugins", timeout=30)["nodes"].values()}
        assert members == nodes, members
        self.report("; ".join(step["what"] for step in answer["steps"]))

    def quorum(self):
        return ask(self.known[0], "/_cluster/settings?flat_settings", timeout=30)["persistent"]["discovery.zen.minimum_master_nodes"]

    def run(self):
        self.create_three()
        self.begin_writing()
        self.change({"master-0", "hot-0", "warm-0"}, master=group(1, "master"), hot=group(1, "hot"), warm=group(1, "warm"), data=None)
        assert self.quorum() == "1"
        assert self.patch(master=None)["rule"] == "needs_master_eligible_node"
        host = self.esaas.nodes(self.name)["warm-0"]["place"]["hostname"]
        elsewhere = {"constraints": [{"attribute": "hostname", "operator": "unlike", "value": host}]}
        self.change({"master-0", "hot-0", "warm-1"}, hot=elsewhere, warm=elsewhere)
        self.change({"data-3", "data-4", "data-5"}, data=group(3, "master", "data"), master=None, hot=None, warm=None)
        assert self.quorum() == "2"
        assert [each["name"] for each in self.esaas.cluster(self.name)["spec"]["node_groups"]] == ["data"]
        self.end_writing()


def main():
    with contextlib.closing(Installation(sys.argv[1], "127.0.239.11", agents=6)) as esaas:
        esaas.start()
        Groups(esaas, "search").run()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
