"""What stands in for all but the API server: the scheduler, kubelets, a provisioner, and every cluster's one node."""

import asyncio
import contextlib
import json
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from on_kubernetes import KubernetesLab, Refused

PODS_ON_A_MACHINE = 100


class StandIns:
    def __init__(self, lab: KubernetesLab, pods: int) -> None:
        self.api = lab.api
        self.machines = [f"machine-{number}" for number in range(pods // PODS_ON_A_MACHINE + 1)]
        self.clusters: dict[str, str] = {}  # by address
        self.running: set[str] = set()
        self.workers = ThreadPoolExecutor(4)
        for name in self.machines:
            self.api.call_often("POST", "/api/v1/nodes", {"metadata": {"name": name}, "status": {
                "conditions": [{"type": "Ready", "status": "True"}], "allocatable": {"cpu": "64", "memory": "256Gi"}}})
        for kind, tend in (("pods", self.tend_pod), ("persistentvolumeclaims", self.tend_claim), ("services", self.note_service)):
            threading.Thread(target=self.follow, args=(f"/api/v1/{kind}", tend), daemon=True).start()
        threading.Thread(target=asyncio.run, args=(self.serve_engines(),), daemon=True).start()

    def follow(self, path: str, tend: Callable[[dict], None]) -> None:
        def tend_once(item: dict) -> None:
            with contextlib.suppress(Refused):  # it is gone, or done already
                tend(item)
        with contextlib.suppress(OSError, RuntimeError, ValueError):  # the lab has ended
            while True:
                for item in self.api.watch(path):
                    if "esaas/cluster" in item["metadata"].get("labels", {}):
                        self.workers.submit(tend_once, item)

    def note_service(self, service: dict) -> None:
        self.clusters[service["spec"]["clusterIP"]] = service["metadata"]["labels"]["esaas/cluster"]

    def tend_pod(self, pod: dict) -> None:
        meta = pod["metadata"]
        path, cluster = f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}", meta["labels"]["esaas/cluster"]
        if "nodeName" not in pod["spec"]:
            machine = self.machines[int(cluster.rpartition("-")[2]) // PODS_ON_A_MACHINE]
            self.api.call_often("POST", f"{path}/binding", {"metadata": {"name": meta["name"], "uid": meta["uid"]}, "target": {"name": machine}})
        elif meta["labels"]["esaas/purpose"] == "task" and pod["status"]["phase"] == "Pending":
            self.running.add(cluster)
            self.api.call_often("PATCH", f"{path}/status", {"status": {"phase": "Running"}})

    def tend_claim(self, claim: dict) -> None:
        meta, spec = claim["metadata"], claim["spec"]
        if "volumeName" in spec:
            return
        path, name = f"/api/v1/namespaces/{meta['namespace']}/persistentvolumeclaims/{meta['name']}", f"pvc-{meta['uid']}"
        size = spec["resources"]["requests"]
        self.api.call_often("POST", "/api/v1/persistentvolumes", {"metadata": {"name": name}, "spec": {
            "capacity": size, "accessModes": spec["accessModes"], "persistentVolumeReclaimPolicy": "Delete",
            "csi": {"driver": "stand-in", "volumeHandle": name}, "claimRef": {key: meta[key] for key in ("namespace", "name", "uid")}}})
        self.api.call_often("PATCH", path, {"spec": {"volumeName": name}})
        self.api.call_often("PATCH", f"{path}/status", {"status": {"phase": "Bound", "capacity": size}})

    async def serve_engines(self) -> None:
        await (await asyncio.start_server(self.answer, "0.0.0.0", 9200, backlog=4096)).serve_forever()

    async def answer(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        cluster = self.clusters.get(writer.get_extra_info("sockname")[0])
        with contextlib.closing(writer), contextlib.suppress(OSError, asyncio.IncompleteReadError):
            while cluster in self.running:
                head = (await reader.readuntil(b"\r\n\r\n")).decode().lower()
                await reader.readexactly(int(head.partition("content-length:")[2].partition("\r")[0] or 0))
                body = json.dumps({"cluster_name": cluster, **members_for(head.split()[1])})
                writer.write(f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())


def members_for(path: str) -> dict:
    """Of a green cluster without indices."""
    nodes: dict = {"nodes": {"n0": {"name": "data-0"}}}
    if path.startswith("/_cluster/health"):
        shards = dict.fromkeys(("active_shards", "relocating_shards", "initializing_shards", "unassigned_shards"), 0)
        return {"status": "green", "number_of_nodes": 1, "number_of_data_nodes": 1, **shards}
    if path.startswith("/_cluster/state"):
        return {"master_node": "n0", **nodes, "metadata": {"indices": {}}, "routing_table": {"indices": {}}}
    if path.startswith("/_cluster/settings"):
        return {"acknowledged": True, "persistent": {"discovery.zen.minimum_master_nodes": "1"}, "transient": {}}
    return nodes if path.startswith("/_nodes") else {"acknowledged": True}
