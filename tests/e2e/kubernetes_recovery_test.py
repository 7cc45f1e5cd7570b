"""kubernetes_recovery_test.py ESAAS VERSION: a cluster outlives the loss of the controller's log, with its Pods and without them, and is
recovered from what a backup tool restores. With 8.x: a secured one, whose keys are lost too."""

import json
import shutil
import sys
from pathlib import Path

from documents import ask
from engines import document_type
from kubernetes_story import SMALL, KubernetesStory
from on_kubernetes import NAMESPACE, main

VERSION = sys.argv[2]


class Recovery(KubernetesStory):
    def uids(self):
        return {pod["metadata"]["uid"] for pod in self.objects("pods") if pod["metadata"]["labels"]["esaas/group"] == "data"}

    def check_documents(self, why):
        def is_whole():
            cluster = self.esaas.cluster(self.name)
            return cluster["health"]["status"] == "green" and [one.get("task", {}).get("joined") for one in cluster["nodes"]] == [True] * 4
        self.esaas.wait(f"three nodes and a proxy, {why}", is_whole, 180)
        self.learn_addresses()
        assert ask(self.known[0], "/books/_count", timeout=60)["count"] == 1
        self.report(why)

    def create(self):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(VERSION, 3, "--no-security")
        machine = self.machines()["data-1"]  # it is replaced, so a new cluster would have other names
        self.esaas.run("agent", "evacuate", f"{machine}@kube")
        self.esaas.wait("it is left", lambda: machine not in self.machines().values(), 300)
        self.do("proxy set", "--count", "1")
        self.learn_addresses()
        ask(self.known[0], f"/books/{document_type(VERSION)}/1?refresh=true", {"title": "kept"}, "PUT", timeout=60)
        self.check_documents("at first")

    def lose_log(self, meanwhile=lambda: None):
        former = self.esaas.json("installation", "show")["installation"]
        self.esaas.stop()
        shutil.rmtree(self.esaas.data)
        meanwhile()
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        said = " ".join(self.esaas.run("cluster", "create", self.name, "--tenant", "shop", "--dry-run").stdout.split())
        assert "esaas installation take-over" in said, said
        self.installations.append(former)
        assert "data-2" in self.esaas.run("installation", "take-over", self.installations[0]).stdout
        for name in self.installations:
            self.esaas.run("installation", "take-over", name, "--yes")

    def take_over(self, meanwhile=lambda: None):
        self.lose_log(meanwhile)
        self.create_of(VERSION, 3, "--no-security")
        self.do("proxy set", "--count", "1")

    def adopt_running_pods(self):
        pods, volumes = self.uids(), self.volumes()
        self.take_over()
        self.check_documents("adopted")
        assert (self.uids(), self.volumes()) == (pods, volumes)
        assert [name for name in self.esaas.nodes(self.name) if name.startswith("data")] == ["data-0", "data-2", "data-3"]
        self.check_ledger()

    def adopt_volumes(self):
        volumes = self.volumes()
        self.take_over(lambda: self.kubectl("delete", "pods", "--all"))
        self.check_documents("on the volumes alone")
        assert self.volumes() == volumes

    def restore_a_backup(self):
        """As Velero does from snapshots: objects come back without uid, owner, address or volume, and the data on new volumes."""
        self.esaas.stop()
        saved = json.loads(self.kubectl("get", "pvc,services", "--output=json").stdout)["items"]
        folders = {one["spec"]["claimRef"]["name"]: Path(one["spec"]["local"]["path"]) for one in self.lab.api.items("/api/v1/persistentvolumes")}
        space = self.lab.api.call("GET", f"/api/v1/namespaces/{NAMESPACE}")
        self.kubectl("delete", "pods", "--all")
        self.lab.kubectl("delete", "namespace", NAMESPACE)
        self.lab.kubectl("delete", "pv", "--all")
        for one in (space, *saved):
            meta = one["metadata"]
            annotations = {key: value for key, value in meta.get("annotations", {}).items() if "kubernetes.io/" not in key}
            if one["kind"] == "PersistentVolumeClaim":
                annotations["lab/restore-from"] = str(folders[meta["name"]])
            one["metadata"] = {"name": meta["name"], "labels": meta["labels"], "annotations": annotations}
            one["spec"] = {key: value for key, value in one["spec"].items() if key not in ("volumeName", "clusterIP", "clusterIPs")}
            self.kubectl("create", "--filename=-", input=json.dumps(one))
        self.esaas.start()
        self.esaas.wait("the new volumes are retained", lambda: list(self.volumes().values()) == ["Retain"] * 3)
        self.esaas.wait("its nodes run", lambda: len(self.esaas.pods(self.name)) == 4)
        self.check_documents("restored")

    def adopt_secured_pods(self):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(VERSION, 3, mem_mib=1280)
        self.do("proxy set", "--count", "1")
        self.learn_addresses()
        ask(self.known[0], "/books/_doc/1?refresh=true", {"title": "kept"}, "PUT", timeout=60)
        self.lose_log()
        said = self.esaas.run("cluster", "create", self.name, "--tenant", "shop", "--version", VERSION, "--nodes", "3", *SMALL, "--mem-mib", "1280",
                              "--disk-mib", "1024", "--wait", check=False)
        assert said.returncode != 0 and f"restart {self.name} --full" in " ".join((said.stdout + said.stderr).split()), said
        self.esaas.wait("the proxy is named", lambda: any("blocks the drain" in one["why"] for one in self.esaas.cluster(self.name)["holds"]))
        self.do("restart", "--full", "--confirm", self.name)
        self.do("proxy set", "--count", "1")
        self.sign_in()
        self.check_documents("with new keys")

    def run(self):
        self.installations = []
        if VERSION.startswith("8."):
            return self.adopt_secured_pods()
        for step in (self.create, self.adopt_running_pods, self.adopt_volumes, self.restore_a_backup):
            step()


main(Recovery, [VERSION], machines=4)
