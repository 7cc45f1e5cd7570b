"""kubernetes_patch_day_test.py ESAAS VERSION...: three machines, the chart's controller on a local volume, and a cluster of each version
under writes at its Service. kubectl alone drains, reboots and uncordons one machine after another."""

import json
import sys
import time

from chart_release import SHARED, Release, engine_table, wait_until
from documents import Writer, ask
from engines import document_type
from on_kubernetes import kubernetes

VERSIONS = sys.argv[2:]


class Served:
    def __init__(self, release, version):
        self.release, self.version, self.name = release, version, "books" + version[0]
        release.esaas("cluster", "create", self.name, "--tenant", "shop", "--version", version, "--nodes", "3", "--cpus-milli", "100",
                      "--mem-mib", "768", "--disk-mib", "1024", "--wait")
        release.esaas("cluster", "proxy", "set", self.name, "--count", "2", "--wait")
        self.address = self.resolve(f"{self.name}.one-shop.svc") + ":9200"
        ask(self.address, "/documents", {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}, "PUT", timeout=60)
        self.wait_whole()
        self.shards, self.nodes = self.placement(), self.data_nodes()
        self.writer = Writer(lambda: [self.address], pause=0.2, kind=document_type(version))

    def resolve(self, name):
        """In the controller's Pod."""
        found = []

        def answers():
            found.append(self.release.kubectl("exec", "one-0", "--", "curl", "--silent", "--fail", "--output", "/dev/null", "--write-out",
                                              "%{remote_ip}", f"http://{name}:9200/", check=False))
            return found[-1].returncode == 0
        wait_until(answers, f"{name} answers", 60)
        return found[-1].stdout

    def data_nodes(self):
        return {node["name"]: node["place"]["volume_id"] for node in self.release.cluster(self.name)["nodes"] if node["group"] == "data"}

    def placement(self):
        return sorted((one["shard"], one["node"]) for one in ask(self.address, "/_cat/shards/documents?format=json", timeout=60))

    def wait_whole(self):
        def is_whole():
            cluster = self.release.cluster(self.name)
            joined = [node.get("task", {}).get("joined") for node in cluster["nodes"]]
            return joined == [True] * 5 and ask(self.address, "/_cluster/health", timeout=60)["status"] == "green"
        wait_until(is_whole, f"{self.name} is whole", 300)

    def check(self):
        self.wait_whole()
        self.writer.stop()
        print(f"{self.version}: {self.writer.acknowledged} writes acknowledged, {self.writer.failed} failed")
        assert self.writer.acknowledged > 100 and not self.writer.missing(self.address)
        assert self.data_nodes() == self.nodes
        assert self.version == "2.3.3" or self.placement() == self.shards, (self.placement(), self.shards)
        assert self.writer.failed == 0


def patch(lab, release, machine):
    began = time.monotonic()
    done = lab.kubectl("drain", machine.name, "--delete-emptydir-data", "--timeout=420s", check=False)
    assert done.returncode == 0, done.stderr[-2000:] + release.esaas("doctor", check=False).stdout
    print(f"{machine.name} is drained after {time.monotonic() - began:.0f} s", flush=True)
    boot = machine_status(lab, machine)["conditions"]
    machine.kill()
    machine.start()
    wait_until(lambda: machine_status(lab, machine)["conditions"] != boot, "it reports again", 120)
    lab.kubectl("wait", "--for=condition=Ready", f"node/{machine.name}", "--timeout=120s")
    lab.kubectl("uncordon", machine.name)


def machine_status(lab, machine):
    return json.loads(lab.kubectl("get", "node", machine.name, "--output=json").stdout)["status"]


def main():
    with kubernetes(VERSIONS, shared=SHARED, enforces_policies=True) as lab:
        release = Release(lab, "one", {"config": "".join(map(engine_table, VERSIONS))})
        release.wait_answering()
        release.esaas("tenant", "create", "shop")
        clusters = [Served(release, version) for version in VERSIONS]
        for cluster in clusters:
            cluster.writer.start()
        for machine in lab.machines.values():
            patch(lab, release, machine)
        release.wait_ready()
        release.wait_answering()
        for cluster in clusters:
            cluster.check()
    print("1 passed, 0 failed")


main()
