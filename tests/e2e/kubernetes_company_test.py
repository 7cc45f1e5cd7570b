"""A Kubernetes as a company sets it up: a mistyped storage class, an overlay, a pool of tainted machines, the kernel's default
vm.max_map_count, and an image without openssl. An autoscaler taints a machine, and a machine dies under a network volume."""

import contextlib
import json
import os
import re
import shutil
import sys
import tempfile
from pathlib import Path

from documents import ask
from kubernetes_story import SMALL, KubernetesStory
from on_kubernetes import NAMESPACE, KubernetesInstallation, kubernetes
from probes import reloading_plugin

VERSION = "8.19.0"
OVERLAY = """
pod:
  metadata: {labels: {cost-centre: "7"}}
  spec: {imagePullSecrets: [{name: registry}], securityContext: {runAsUser: 1234}}
container: {env: [{name: LAB_TRUE_MAP_COUNT, value: "1"}]}
claim: {metadata: {labels: {cost-centre: "7"}}}
service: {metadata: {labels: {cost-centre: "7"}}}
namespace: {metadata: {labels: {cost-centre: "7"}}}
tenants:
  shop:
    pod: {spec: {tolerations: [{key: pool, operator: Exists}]}}
"""


class Company(KubernetesStory):
    def reconfigure(self, before, after):
        config = self.esaas.root / "esaas.toml"
        config.write_text(config.read_text().replace(before, after))
        self.esaas.stop()
        self.esaas.start()

    def pod(self):
        (pod,) = self.esaas.pods(self.name).values()
        return pod

    def correct_the_class(self):
        self.lab.kubectl("taint", "nodes", "--all", "pool:NoSchedule")
        self.lab.kubectl("label", "nodes", "--all", "--overwrite", "topology.kubernetes.io/zone=z1")
        self.esaas.run("tenant", "create", "shop")
        self.esaas.run("cluster", "create", self.name, "--tenant", "shop", "--nodes", "1", *SMALL, "--mem-mib", "1280", "--disk-mib", "1024",
                       "--no-security")
        self.wait_said('"netwrk" not found')
        self.reconfigure("netwrk", "network")
        self.wait_whole(1, "with the right class")
        self.learn_addresses()
        ask(self.known[0], "/books", {"settings": {"number_of_replicas": 0}}, "PUT", timeout=60)
        ask(self.known[0], "/books/_doc/1?refresh=true", {"title": "kept"}, "PUT", timeout=60)

    def check_overlay(self):
        spec = self.pod()["spec"]
        assert (spec["imagePullSecrets"], spec["securityContext"]["runAsUser"]) == ([{"name": "registry"}], 1234)
        settings = ask(self.known[0], "/_nodes/settings?flat_settings=true")["nodes"].popitem()[1]["settings"]
        is_too_low = int(Path("/proc/sys/vm/max_map_count").read_text()) < 262_144
        assert settings.get("node.store.allow_mmap") == ("false" if is_too_low else None), settings

        def marked(value):
            found = self.kubectl("get", "namespaces,pods,pvc,services", f"--selector=cost-centre={value}", "--output=json").stdout
            return sorted(one["kind"] for one in json.loads(found)["items"])
        assert marked(7) == ["Namespace", "PersistentVolumeClaim", "PersistentVolumeClaim", "Pod", "Service"], marked(7)
        attempts = self.attempts()
        self.reconfigure('\\"7\\"', '\\"8\\"')
        self.esaas.wait("all but the Pod have the new label", lambda: marked(7) == ["Pod"] and len(marked(8)) == 4)
        assert self.attempts() == attempts

    def rotate_a_secret(self):
        self.do("plugin install", "probe")
        file = self.esaas.root / "secret"
        for value in ("first", "second"):
            attempts = self.attempts()
            file.write_text(value)
            self.do("keystore set", f"probe.secret={file}")
            log = self.esaas.run("cluster", "logs", self.name, "data-0", "--lines", "1000").stdout
            assert re.findall(r"PROBE (.*)", log)[-1][::-1] == value
        assert self.attempts() == attempts

    def lose_the_machine(self):
        machine, volumes = self.pod()["spec"]["nodeName"], self.volumes()
        self.lab.machines[machine].kill()
        taint = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
        self.wait_said(f"kubectl taint node {machine} {taint}")
        assert "agent lost" not in self.esaas.run("why", "cluster", self.name).stdout
        refused = self.esaas.run("agent", "lost", f"{machine}@kube", "--confirm", check=False)
        assert "nothing is lost" in refused.stderr, refused
        self.lab.kubectl("taint", "node", machine, taint)
        self.wait_left(machine)
        assert self.volumes() == volumes

    def wait_left(self, machine):
        self.esaas.wait("the node has left", lambda: machine not in self.machines().values(), 300)
        self.wait_whole(1, "on another machine")
        self.learn_addresses()
        assert ask(self.known[0], "/books/_doc/1", timeout=60)["_source"] == {"title": "kept"}

    def let_an_autoscaler_take_the_machine(self):
        """The only node cannot be missed, so another one takes its shards."""
        machine = self.pod()["spec"]["nodeName"]
        self.lab.kubectl("taint", "node", machine, "karpenter.sh/disrupted:NoSchedule")
        self.wait_left(machine)

    def run(self):
        for step in (self.correct_the_class, self.check_overlay, self.rotate_a_secret, self.lose_the_machine,
                     self.let_an_autoscaler_take_the_machine):
            step()
            self.report(step.__name__)
        self.delete_for_good()
        assert not self.lab.kubectl(f"--namespace={NAMESPACE}", "get", "pods", "--output=name").stdout


def main():
    with contextlib.ExitStack() as stack:
        folder = Path(tempfile.gettempdir(), f"esaas-plugin-{os.getpid()}")  # the lab starts this program anew, with the same id
        folder.mkdir(0o755, exist_ok=True)
        stack.callback(shutil.rmtree, folder)
        lab = stack.enter_context(kubernetes([VERSION], shared={"/lab/plugins": folder, "/lab/bin/openssl": "/usr/bin/false"}))
        esaas = KubernetesInstallation(sys.argv[1], lab, platform={"storage_class": "netwrk", "overlay": OVERLAY}, version=VERSION)
        stack.callback(esaas.close)
        with open(esaas.root / "esaas.toml", "a") as config:
            config.write(f'[[elasticsearch.plugins]]\nname = "probe"\nuri = "file:///lab/plugins/{reloading_plugin(VERSION, folder).name}"\n')
        esaas.start()
        Company(esaas, lab).run()
    print("1 passed, 0 failed")


main()
