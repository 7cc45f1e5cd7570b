"""A secured cluster of three nodes of Elasticsearch 8, from an image with only the vendors' tools. Its budget allows one eviction and
never a second, with the controller and without it. Applications get a Secret, conditions appear as Events, and a policy that would
refuse its Pods shows before anything stops."""

import base64
import contextlib
import json
import os
import shutil
import sys
import tarfile
import tempfile
import time
from pathlib import Path

from documents import ask
from installation import elasticsearch_archive
from kubernetes_story import KubernetesStory
from on_kubernetes import BARE_IMAGE, NAMESPACE, PODS, KubernetesInstallation, Refused, kubernetes

VERSION = "8.19.0"


class Disruptions(KubernetesStory):
    def allowed(self):
        return json.loads(self.kubectl("get", "pdb", self.name, "--output=json").stdout)["status"]["disruptionsAllowed"]

    def wait_allowed(self, count):
        self.esaas.wait(f"the budget allows {count}", lambda: self.allowed() == count, 180)

    def pod_names(self):
        return {node: pod["metadata"]["name"] for node, pod in self.esaas.pods(self.name).items()}

    def evict(self, pod):
        try:
            self.lab.api.call("POST", f"{PODS}/{pod}/eviction", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}})
        except Refused:
            return False
        return True

    def crash(self, pod):
        self.kubectl("exec", pod, "--", "sh", "-c", 'for one in $(grep -lx java /proc/[0-9]*/comm | cut -d/ -f3); do kill -9 "$one"; done', check=False)

    def create(self):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(VERSION, 3, mem_mib=1280)
        self.learn_addresses()
        ask(self.known[0], "/books", {"settings": {"number_of_shards": 3, "number_of_replicas": 0}}, "PUT", timeout=60)
        self.wait_allowed(0)
        machine = self.machines()["data-0"]
        self.lab.kubectl("cordon", machine)
        self.esaas.wait("why names the index", lambda: "only copy of shard" in " ".join(self.esaas.run("why", "cluster", self.name).stdout.split()))
        self.lab.kubectl("uncordon", machine)
        self.esaas.wait("it stays", lambda: len(self.esaas.nodes(self.name)) == 3)
        ask(self.known[0], "/books/_settings", {"number_of_replicas": 1}, "PUT", timeout=60)
        self.wait_allowed(1)

    def evict_one(self):
        pods, before = self.pod_names(), self.attempts()
        assert [self.evict(pods[node]) for node in ("data-0", "data-1")] == [True, False]
        self.esaas.wait("it starts again", lambda: self.attempts()["data-0"] > before["data-0"])
        self.wait_allowed(1)
        assert ask(self.known[1], "/_cluster/health", timeout=60)["status"] == "green"
        events = json.loads(self.kubectl("get", "events", "--field-selector=source=esaas", "--output=json").stdout)["items"]
        assert any(one["reason"] == "Yellow" and "replicas are missing" in one["message"] for one in events), events

    def restart_by_eviction(self):
        self.do("restart", "--node", "data-2")
        assert any(one.endswith(self.pod_names()["data-2"] + "/eviction") for one in self.lab.requests_of_the_controller())
        self.wait_allowed(1)

    def crash_without_controller(self):
        pods, before = self.pod_names(), self.attempts()
        self.esaas.stop()
        self.crash(pods["data-1"])
        self.wait_allowed(0)
        self.esaas.wait("it joins again", lambda: self.has_restarted(pods["data-1"]), 180)
        time.sleep(12)  # longer than a period of its readiness probe
        assert not self.evict(pods["data-0"]), "nobody has seen that the node has recovered"
        self.esaas.start()
        self.wait_allowed(1)
        assert self.attempts() == before
        assert "Kubernetes has started it again" in " ".join(self.esaas.run("cluster", "timeline", self.name).stdout.split())

    def has_restarted(self, pod):
        status = self.lab.api.call("GET", f"{PODS}/{pod}")["status"]["containerStatuses"][0]
        return status["restartCount"] == 1 and status["started"] and ask(self.known[0], "/_cluster/health")["number_of_nodes"] == 3

    def crash_with_controller(self):
        before = self.attempts()
        self.crash(self.pod_names()["data-1"])
        self.wait_restarted(before, ["data-1"], 3, "by the controller")

    def connect_an_application(self):
        self.do("proxy set", "--count", "1")
        self.wait_allowed(0)
        self.esaas.run("cluster", "user", "set", self.name, "shop@app", "--role", "reader", "--publish", "--wait")

        def secret():
            found = self.kubectl("get", "secret", f"esaas.{self.name}", "--output=json", check=False).stdout
            return {key: base64.b64decode(value).decode() for key, value in json.loads(found or "{}").get("data", {}).items()}
        self.esaas.wait("the Secret has the password", lambda: "shop_app.password" in secret())
        values, pod = secret(), self.pod_names()["data-0"]
        answer = self.kubectl("exec", "--stdin", pod, "--", "curl", "--silent", "--fail", "--retry", "20", "--retry-all-errors", "--cacert",
                              "/dev/stdin", "--user", f"shop@app:{values['shop_app.password']}", values["url"] + "/books/_count",
                              input=values["ca.crt"]).stdout
        assert json.loads(answer)["count"] == 0 and values["url"] == f"https://{self.name}.{NAMESPACE}.svc:9200"
        self.esaas.run("cluster", "user", "remove", self.name, "shop@app", "--wait")
        self.esaas.wait("the password is gone", lambda: sorted(secret()) == ["ca.crt", "url"])

    def refuse_its_pods(self):
        assert "refuse" not in self.esaas.run("doctor", check=False).stdout
        limits = {"metadata": {"name": "small"}, "spec": {"limits": [{"type": "Container", "max": {"memory": "1Gi"}}]}}
        self.lab.api.call("POST", f"/api/v1/namespaces/{NAMESPACE}/limitranges", limits)
        before = self.attempts()
        for words in (("cluster", "restart", self.name, "--dry-run"), ("doctor",)):
            said = " ".join(self.esaas.run(*words, check=False).stdout.split())
            assert "would refuse the Pods of group data" in said and "maximum memory usage" in said, said
        said = self.esaas.run("cluster", "create", "other", "--tenant", "shop", "--disk-type", "fsat", "--dry-run").stdout
        assert "has no storage class fsat" in said, said
        assert self.attempts() == before

    def run(self):
        for step in (self.create, self.evict_one, self.restart_by_eviction, self.crash_without_controller, self.crash_with_controller,
                     self.connect_an_application, self.refuse_its_pods):
            step()
            self.report(step.__name__)
        self.delete_for_good()


def main():
    with contextlib.ExitStack() as stack:
        folder = Path(tempfile.gettempdir(), f"esaas-engine-{os.getpid()}")  # the lab starts this program anew, with the same id
        folder.mkdir(0o755, exist_ok=True)
        stack.callback(shutil.rmtree, folder)
        lab = stack.enter_context(kubernetes([VERSION], shared={"/lab/engine": folder}, enforces_policies=True))
        with tarfile.open(elasticsearch_archive(VERSION)) as archive:
            archive.extractall(folder)
        esaas = KubernetesInstallation(sys.argv[1], lab, version=VERSION)
        stack.callback(esaas.close)
        config = esaas.root / "esaas.toml"
        image = f'image = "{BARE_IMAGE}"\ndirectory = "/lab/engine/{next(folder.iterdir()).name}"'
        config.write_text(config.read_text().replace(f'uri = "file://{elasticsearch_archive(VERSION)}"', image))
        assert image in config.read_text()
        esaas.start()
        Disruptions(esaas, lab).run()
    print("1 passed, 0 failed")


main()
