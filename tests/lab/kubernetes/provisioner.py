"""Two storage classes whose volumes are folders: `local` (the default) stays on its machine, `network` is on all of them."""

import contextlib
import http.client
import shutil
import subprocess
import threading
from pathlib import Path

from kubernetes_api import Refused

NAME = "lab/folders"
VOLUMES = "/api/v1/persistentvolumes"


class Provisioner:
    def __init__(self, api, folder):
        self.api, self.folder = api, folder
        self._stopping = threading.Event()

    def start(self):
        for name, mode in (("local", "WaitForFirstConsumer"), ("network", "Immediate")):
            annotations = {"storageclass.kubernetes.io/is-default-class": str(name == "local").lower()}
            self.api.call("POST", "/apis/storage.k8s.io/v1/storageclasses", {
                "metadata": {"name": name, "annotations": annotations}, "provisioner": NAME, "volumeBindingMode": mode,
                "allowVolumeExpansion": name == "network"})
        for path, tend in (("/api/v1/persistentvolumeclaims", self._tend_claim), (VOLUMES, self._tend_volume)):
            threading.Thread(target=self._follow, args=(path, tend), daemon=True).start()

    def stop(self):
        self._stopping.set()

    def _follow(self, path, tend):
        while not self._stopping.wait(0.2):
            with contextlib.suppress(OSError, Refused, ValueError, http.client.HTTPException):  # the next watch shows all anew
                for item in self.api.watch(path):
                    try:
                        tend(item)
                    except Refused as refusal:
                        if refusal.status not in (404, 409):  # those say that it is done already
                            raise

    def _tend_claim(self, claim):
        meta, spec, status = claim["metadata"], claim["spec"], claim["status"]
        size = spec["resources"]["requests"]
        if status["phase"] == "Bound" and status["capacity"] != size and spec["storageClassName"] == "network":
            self.api.call("PATCH", f"{VOLUMES}/{spec['volumeName']}", {"spec": {"capacity": size}})
            self.api.call("PATCH", f"/api/v1/namespaces/{meta['namespace']}/persistentvolumeclaims/{meta['name']}/status",
                          {"status": {"capacity": size}})
        annotations = meta.get("annotations", {})
        if spec.get("volumeName") or annotations.get("volume.kubernetes.io/storage-provisioner") != NAME:
            return
        folder = self.folder / f"pvc-{meta['uid']}"
        if "lab/restore-from" in annotations and not folder.exists():  # as from a snapshot
            subprocess.run(["cp", "--archive", annotations["lab/restore-from"], folder], check=True)
        folder.mkdir(exist_ok=True)
        folder.chmod(0o777)
        machine = annotations.get("volume.kubernetes.io/selected-node")
        where = ({"key": "kubernetes.io/hostname", "operator": "In", "values": [machine]} if machine
                 else {"key": "topology.kubernetes.io/zone", "operator": "Exists"})
        volume = {"capacity": size, "accessModes": spec["accessModes"], "storageClassName": spec["storageClassName"],
                  "persistentVolumeReclaimPolicy": "Delete", "local": {"path": str(folder)},
                  "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [where]}]}},
                  "claimRef": {key: meta[key] for key in ("namespace", "name", "uid")}}
        self.api.call("POST", VOLUMES, {
            "metadata": {"name": folder.name, "annotations": {"pv.kubernetes.io/provisioned-by": NAME}}, "spec": volume})

    def _tend_volume(self, volume):
        meta, spec = volume["metadata"], volume["spec"]
        if volume["status"].get("phase") == "Released" and spec["persistentVolumeReclaimPolicy"] == "Delete":
            self.api.call("DELETE", f"{VOLUMES}/{meta['name']}", {"preconditions": {"resourceVersion": meta["resourceVersion"]}})
            shutil.rmtree(Path(spec["local"]["path"]), ignore_errors=True)
