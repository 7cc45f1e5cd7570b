"""A cluster's life on a real Kubernetes, without any Mesos: create, write, a deleted Pod, kill -9 of the controller, scale, delete;
then its trace and its bill. With the argument `services`: the life of its Service instead."""

import sys

from kubernetes_services import Services
from kubernetes_story import KubernetesStory
from on_kubernetes import NAMESPACE, main


class Life(KubernetesStory):
    def check_objects(self):
        pods = self.esaas.pods(self.name).values()
        assert sorted(pod["spec"]["nodeName"] for pod in pods) == ["n1", "n2", "n3"] == sorted(self.machines().values())
        assert list(self.volumes().values()) == ["Retain"] * 3
        labels = self.lab.api.call("GET", f"/api/v1/namespaces/{NAMESPACE}")["metadata"]["labels"]
        assert labels["pod-security.kubernetes.io/enforce"] == "restricted"
        assert len(self.kubectl("get", "quota,networkpolicy,pdb", "--output=name").stdout.split()) == 4

    def heal(self):
        name, pod = sorted(self.esaas.pods(self.name).items())[0]
        attempts, addresses, volumes = self.attempts(), self.addresses(), self.volumes()
        self.kubectl("delete", "pod", pod["metadata"]["name"], "--wait=false")
        self.esaas.kill()
        self.esaas.start()
        self.wait_restarted(attempts, [name], 3, "after a deleted Pod")
        self.learn_addresses()
        assert self.attempts() == {**attempts, name: attempts[name] + 1}
        assert (self.addresses(), self.volumes()) == (addresses, volumes)
        assert self.esaas.pods(self.name)[name]["status"]["podIP"] != pod["status"]["podIP"]
        before = self.writer.acknowledged
        self.esaas.wait("writes go on", lambda: self.writer.acknowledged > before + 200)

    def scale_beyond_the_machines(self):
        operation = self.esaas.json("cluster", "scale", self.name, "4")["operation_id"]
        self.wait_said("The scheduler says: 0/3 nodes are available")
        self.esaas.run("operation", "cancel", operation)
        self.wait_whole(3, "cancelled")

    def run(self):
        assert [(one["name"], one["connected"]) for one in self.esaas.json("platforms")] == [("kube", True)]
        self.create_three()
        self.report("created")
        self.check_objects()
        self.begin_writing(pause=0.005)
        self.heal()
        self.report("healed")
        self.scale_beyond_the_machines()
        self.end_writing()
        assert "started" in self.esaas.run("cluster", "logs", self.name, "data-1").stdout
        assert "memory, any disk." in self.esaas.run("capacity").stdout
        self.check_ledger()
        self.delete_for_good()
        self.report("deleted")
        usage = self.esaas.run("usage", "--format", "csv").stdout.splitlines()
        assert len(usage) == 2 and self.name in usage[1], usage
        self.esaas.stop()
        self.esaas.run("log", "fold", "--data-dir", self.esaas.data)


main(Services if sys.argv[2:] == ["services"] else Life)
