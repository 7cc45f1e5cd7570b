"""fleet.py ESAAS [CLUSTERS [SECONDS]]: clusters of one node on a real API server and etcd, with the chart's account.

The API server's audit log counts the controller's requests: while the clusters are created, at rest, and after a kill -9.
Budget: at rest nothing but watches, and no write after the restart.
"""

import contextlib
import json
import os
import subprocess
import sys
import time
import urllib.request
from collections import Counter
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[2] / "tests/e2e"))
from on_kubernetes import KubernetesInstallation, kubernetes  # noqa: E402
from stand_ins import StandIns  # noqa: E402

CLUSTERS_OF_A_TENANT = 100
UNDER_WAY_MAX = 300


class Fleet:
    def __init__(self, esaas: KubernetesInstallation, clusters: int) -> None:
        self.esaas, self.clusters, self.counted = esaas, clusters, 0

    def ask(self, path: str, body: dict | None = None) -> dict:
        token = (self.esaas.data / "admin-token").read_text().strip()
        request = urllib.request.Request(f"http://127.0.0.1:{self.esaas.port}{path}", None if body is None else json.dumps(body).encode(),
                                         {"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
        with urllib.request.urlopen(request, timeout=60) as answer:
            return json.loads(answer.read())

    def wait_under_way(self, most: int) -> None:
        self.esaas.wait("clusters are created", lambda: len(self.ask(f"/v1/operations?status=open&limit={most + 1}")["items"]) <= most, 900)

    def create(self) -> None:
        group = {"name": "data", "roles": ["master", "data"], "count": 1, "resources": {"cpus_milli": 200, "mem_mib": 512, "disk_mib": 1024}}
        for number in range(self.clusters):
            tenant = f"tenant-{number // CLUSTERS_OF_A_TENANT}"
            if number % CLUSTERS_OF_A_TENANT == 0:
                self.wait_under_way(UNDER_WAY_MAX)
                self.esaas.run("tenant", "create", tenant)
            self.ask("/v1/clusters", {"name": f"cluster-{number}", "tenant": tenant, "spec": {"version": "2.3.3", "node_groups": [group]}})
        self.wait_under_way(0)

    def cpu_seconds(self) -> float:
        fields = Path(f"/proc/{self.esaas.server.pid}/stat").read_text().split()
        return (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")

    def report(self, phase: str, began: float, cpu_before: float) -> Counter[str]:
        requests = self.esaas.lab.requests_of_the_controller()
        verbs = Counter(one.split()[0] for one in requests[self.counted:])
        self.counted = len(requests)
        memory = int(Path(f"/proc/{self.esaas.server.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") >> 20
        print(f"{phase}: {time.monotonic() - began:.0f} s, {self.cpu_seconds() - cpu_before:.1f} s of CPU, {memory} MiB; "
              f"{verbs.total()} requests other than watches {dict(verbs)}", flush=True)
        return verbs

    def run(self, rest_seconds: int) -> None:
        began = time.monotonic()
        self.create()
        time.sleep(2)
        self.report(f"create {self.clusters} clusters", began, 0)
        began, cpu = time.monotonic(), self.cpu_seconds()
        time.sleep(rest_seconds)
        assert not self.report("at rest", began, cpu)
        self.esaas.kill()
        began = time.monotonic()
        self.esaas.start()
        print(f"ready {time.monotonic() - began:.1f} s after a kill -9")
        time.sleep(20)
        assert set(self.report("from the kill on", began, 0)) == {"list"}
        nodes = self.esaas.json("nodes")
        assert sum(node["task"].get("joined", False) and node["attempt"] == 1 for node in nodes) == self.clusters


def main() -> None:
    clusters, rest_seconds = (int(sys.argv[at]) if len(sys.argv) > at else usual for at, usual in ((2, 500), (3, 120)))
    with kubernetes(["2.3.3"], machines=0) as lab, contextlib.closing(
            KubernetesInstallation(sys.argv[1], lab, platform={"snapshot_storage_class": ""})) as esaas:
        subprocess.run(["ip", "route", "add", "local", "10.42.128.0/17", "dev", "lo"], check=True)  # the Services' addresses
        StandIns(lab, clusters)
        esaas.start()
        Fleet(esaas, clusters).run(rest_seconds)


main()
