"""What operators of Kubernetes do to a cluster under writes: evict, drain, delete a claim and a namespace, edit a Service, restart the
API server, reboot a machine and cut one off. No acknowledged document is lost. The controller's account can do no more than it needs, and
another installation's namespace is left alone. At rest it only watches."""

from documents import ask
from kubernetes_story import KubernetesStory
from on_kubernetes import IMAGE, NAMESPACE, PODS, Refused, main

AS_THE_CONTROLLER = "--as=system:serviceaccount:search:esaas"
SPARE_INDICES = ("first", "second", "third")


class Operators(KubernetesStory):
    def some_pod(self):
        name, pod = sorted(self.esaas.pods(self.name).items())[0]
        return name, pod["metadata"]["name"], self.lab.machines[pod["spec"]["nodeName"]]

    def wait_seen(self):
        shards = ask(self.known[0], "/_cluster/health")["active_shards"]
        self.esaas.wait(f"{shards} shards are seen", lambda: self.esaas.cluster(self.name)["health"]["active_shards"] == shards)

    def rest(self):
        """The controller notices three deletions, one after the other, so it has polled and planned three times."""
        self.wait_seen()
        before = self.lab.requests_of_the_controller()
        for index in SPARE_INDICES:
            ask(self.known[0], f"/{index}", None, "DELETE", timeout=30)
            self.wait_seen()
        assert before and self.lab.requests_of_the_controller() == before

    def check_account(self):
        for words, why in ((["get", "secrets"], "cannot list"), (["delete", "pv", "--all"], "cannot delete"),
                           (["delete", "namespace", NAMESPACE], "cannot delete"), (["create", "namespace", "other"], "its prefix"),
                           (["--namespace=default", "create", "secret", "generic", "one"], "namespaces of its tenants")):
            assert why in self.kubectl(AS_THE_CONTROLLER, *words, check=False).stderr, words

    def leave_foreign_namespace(self):
        self.lab.kubectl("create", "namespace", "esaas-other")
        self.lab.kubectl("label", "namespace", "esaas-other", "esaas/installation=another")
        self.esaas.run("tenant", "create", "other")
        other = KubernetesStory(self.esaas, self.lab, "other")
        self.esaas.run("cluster", "create", "other", "--tenant", "other", "--nodes", "1")
        other.wait_said("Namespace esaas-other is not this installation's")
        other.do("delete", "--confirm", "other", "--keep", "0s")
        assert not self.lab.kubectl("--namespace=esaas-other", "get", "all,quota,networkpolicy,pdb,pvc", "--output=name").stdout

    def evict(self):
        _, pod, _ = self.some_pod()
        try:
            self.lab.api.call("POST", f"{PODS}/{pod}/eviction", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}})
        except Refused as refusal:
            assert refusal.status == 429, refusal
        else:
            raise AssertionError("a node was evicted")

    def write_without_replicas(self):
        """Each machine has the only copy of a shard."""
        ask(self.known[0], "/alone", {"settings": {"number_of_shards": 3, "number_of_replicas": 0}}, "PUT", timeout=30)
        for number in range(30):
            ask(self.known[0], f"/alone/document/{number}?refresh=true", {"number": number}, "PUT", timeout=30)

    def drain(self):
        _, _, machine = self.some_pod()
        self.lab.kubectl("drain", machine.name, "--delete-emptydir-data", "--timeout=300s")
        self.wait_whole(3, "drained")
        self.learn_addresses()
        assert machine.name not in self.machines().values() and ask(self.known[0], "/alone/_count")["count"] == 30
        self.lab.kubectl("uncordon", machine.name)
        ask(self.known[0], "/alone", None, "DELETE")

    def delete_claim(self):
        name, pod, _ = self.some_pod()
        attempts, volumes = self.attempts(), self.volumes()
        self.kubectl("delete", "pvc", "snapshots", "--wait=false")
        self.kubectl("patch", "pod", pod, '--patch={"metadata": {"finalizers": ["example.com/backup"]}}')
        self.kubectl("delete", "pvc,pod,service", pod, "--wait=false")
        self.wait_said("is deleted, and waits for the finalizer example.com/backup")
        self.kubectl("patch", "pod", pod, '--patch={"metadata": {"finalizers": null}}')
        self.wait_restarted(attempts, [name], 3, "after its claim was deleted")
        assert self.volumes() == volumes

    def delete_secret_of_a_waiting_pod(self):
        name, pod, machine = self.some_pod()
        attempts = self.attempts()
        self.lab.kubectl("taint", "node", machine.name, "example.com/wait:NoSchedule")
        self.kubectl("delete", "pod", pod, "--wait=false")
        self.wait_said("The scheduler says")
        self.kubectl("delete", "secrets", "--all")
        self.lab.kubectl("taint", "node", machine.name, "example.com/wait-")
        self.wait_restarted({name: attempts[name] + 1}, [name], 3, "after its Secret was deleted")

    def correct_a_wrong_image(self):
        def restart_with(before, after):
            config = self.esaas.root / "esaas.toml"
            config.write_text(config.read_text().replace(before, after))
            self.esaas.stop()
            self.esaas.start()
        restart_with(IMAGE, "localhost/absent:1")
        self.kubectl("delete", "pod", self.some_pod()[1], "--wait=false")
        self.wait_said("localhost/absent:1")
        restart_with("localhost/absent:1", IMAGE)
        self.wait_whole(3, "with the right image")

    def edit_service(self):
        _, name, _ = self.some_pod()

        def spec():
            return self.lab.api.call("GET", f"/api/v1/namespaces/{NAMESPACE}/services/{name}")["spec"]
        before = spec()
        self.kubectl("patch", "service", name, '--patch={"spec": {"selector": {"app": "x"}, "ports": [{"port": 9300, "targetPort": 1}]}}')
        self.esaas.wait("it leads to its node again", lambda: spec() == before)

    def lose_api_server(self):
        attempts = self.attempts()
        self.lab.kill_api_server()
        self.esaas.wait("the platform is away", lambda: not self.esaas.json("platforms")[0]["connected"])
        self.esaas.run("cluster", "scale", self.name, "4")
        self.wait_said("The API server of platform kube does not answer")
        self.lab.start_api_server()
        self.esaas.renew_token()
        self.wait_whole(4, "the API server is back")
        assert self.attempts().items() >= attempts.items()
        self.do("scale", "3")

    def reboot(self):
        name, _, machine = self.some_pod()
        attempts, volumes = self.attempts(), self.volumes()
        machine.kill()
        machine.start()
        self.wait_restarted(attempts, [name], 3, "rebooted")
        assert self.volumes() == volumes

    def cut_off(self):
        name, _, machine = self.some_pod()
        attempts = self.attempts()
        machine.cut_off()
        self.esaas.wait("it is unreachable", lambda: self.esaas.nodes(self.name)[name]["task"]["state"] == "unreachable")
        self.wait_said("Its task may still be running, so the node is not started elsewhere.")
        machine.cut_off(False)
        self.wait_whole(3, "connected again")
        assert self.attempts() == attempts

    def delete_namespace(self):
        attempts, volumes = self.attempts(), self.volumes()
        self.lab.kubectl("delete", "namespace", NAMESPACE, "--wait=false")
        self.wait_restarted(attempts, list(attempts), 3, "after the namespace was deleted")
        self.learn_addresses()
        assert self.volumes() == volumes and not self.writer.missing(self.known[0])

    def run(self):
        self.create_three()
        self.write_without_replicas()
        for index in SPARE_INDICES:
            ask(self.known[0], f"/{index}", {"settings": {"number_of_shards": 1}}, "PUT", timeout=30)
        self.begin_writing(pause=0.05)
        for step in (self.rest, self.check_account, self.leave_foreign_namespace, self.evict, self.drain, self.delete_claim,
                     self.delete_secret_of_a_waiting_pod, self.edit_service, self.correct_a_wrong_image,
                     self.lose_api_server, self.reboot):
            step()
            self.learn_addresses()
            self.report(step.__name__)
        self.end_writing()
        for step in (self.cut_off, self.delete_namespace):
            step()
            self.report(step.__name__)
        self.check_ledger()
        self.delete_for_good()


main(Operators, machines=4)
