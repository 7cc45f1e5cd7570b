"""What the stories of one cluster on Kubernetes share."""

import json

from cluster_story import ClusterStory
from on_kubernetes import NAMESPACE

SMALL = ("--cpus-milli", "200")


class KubernetesStory(ClusterStory):
    def __init__(self, esaas, lab, name="shop"):
        super().__init__(esaas, name, data_group="data")
        self.lab = lab

    def learn_addresses(self):
        nodes = self.esaas.nodes(self.name).values()
        self.known = [self.reach(f"{node['place']['address']}:{node['place']['http_port']}") for node in nodes
                      if node.get("task", {}).get("joined") and not node["removing"] and node["group"] == self.data_group]

    def create_of(self, version, nodes, *words, tenant="shop", mem_mib=768, disk_mib=1024):
        self.do("create", "--tenant", tenant, "--version", version, "--nodes", str(nodes), *SMALL, "--mem-mib", str(mem_mib),
                "--disk-mib", str(disk_mib), *words)
        self.sign_in()
        return self

    def kubectl(self, *words, **options):
        return self.lab.kubectl(f"--namespace={NAMESPACE}", *words, **options)

    def objects(self, kinds):
        return json.loads(self.kubectl("get", kinds, f"--selector=esaas/cluster={self.name}", "--output=json").stdout)["items"]

    def volumes(self):
        """Those that hold the data of nodes, with their reclaim policies."""
        return {one["metadata"]["name"]: one["spec"]["persistentVolumeReclaimPolicy"] for one in self.lab.api.items("/api/v1/persistentvolumes")
                if one["spec"]["claimRef"]["name"].startswith(self.name + "-")}

    def machines(self):
        return {name: node["place"]["hostname"] for name, node in self.esaas.nodes(self.name).items()}

    def wait_restarted(self, before, names, count, why):
        self.esaas.wait(f"{names} start again, {why}", lambda: all(self.attempts().get(name, 0) > before[name] for name in names), 240)
        self.wait_whole(count, why)

    def drain_machine(self, machine):
        self.lab.kubectl("drain", machine, "--delete-emptydir-data", "--timeout=300s")
        self.esaas.wait("it is left", lambda: machine not in self.machines().values())
        self.wait_whole(3, "drained")
        self.lab.kubectl("uncordon", machine)

    def wait_said(self, words):
        self.esaas.wait(f"why says: {words}", lambda: words in " ".join(self.esaas.run("why", "cluster", self.name).stdout.split()))

    def check_ledger(self):
        lines = self.esaas.json("ledger")
        assert lines and all(line["status"] in ("balanced", "under_way") for line in lines), lines

    def delete_for_good(self):
        self.do("delete", "--confirm", self.name, "--keep", "0s")
        self.esaas.wait("its volumes are gone", lambda: not self.volumes())
        self.esaas.wait("its objects are gone", lambda: not self.objects("pods,services,secrets,pvc,pdb"))
