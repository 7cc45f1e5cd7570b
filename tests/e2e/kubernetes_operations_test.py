"""Operations on a real Kubernetes, with volumes that follow their Pods. A secured OpenSearch: users, a snapshot and its restore,
delete and undelete, its Service by name, a move. Elasticsearch under writes: a larger disk, a drain, and an upgrade with its rehearsal."""

from documents import ask
from engines import HAS_SECURITY_PLUGIN
from kubernetes_services import status_at
from kubernetes_story import KubernetesStory
from on_kubernetes import NAMESPACE, main


class Secured(KubernetesStory):
    def check_secrets(self):
        assert self.authority and "PRIVATE KEY" not in str(self.objects("pods"))
        assert len(self.objects("secrets")) == 1

    def snapshot_and_restore(self):
        self.do("snapshot register", "folder")
        self.do("snapshot take", "folder", "first")
        ask(self.known[0], "/books", None, "DELETE", timeout=30)
        self.do("snapshot restore", "folder", "first", "books")

    def delete_and_undelete(self):
        self.do("delete", "--confirm", self.name, "--keep", "1h")
        self.esaas.wait("no Pod runs", lambda: not [pod for pod in self.objects("pods") if pod["status"]["phase"] == "Running"])
        self.do("undelete")

    def reach_its_service_by_name(self):
        self.do("proxies", "--count", "1", "--cpus-milli", "100")
        self.kubectl("wait", "--for=condition=Ready", "pods", "--selector=esaas/program=proxy", "--timeout=120s")
        address = self.kubectl("get", "service", self.name, "--output=jsonpath={.spec.clusterIP}").stdout
        secured = self.reach(f"{address}:9200")
        self.esaas.wait("it is routed", lambda: status_at(address, timeout=2, tls=secured.tls, name=self.name) == 401)
        for end in (f".{NAMESPACE}", f".{NAMESPACE}.svc", f".{NAMESPACE}.svc.cluster.local"):
            assert status_at(address, tls=secured.tls, name=self.name + end) == 401, end

    def move_with_a_proxy(self):
        """To a second platform on the same API server, which has to leave the first one's objects alone."""
        budget = self.objects("pdb")[0]["metadata"]["uid"]
        config = self.esaas.root / "esaas.toml"
        table = config.read_text().rpartition("[[kubernetes]]")[2].replace('"kube"', '"second"')
        config.write_text(f'{config.read_text()}[[kubernetes]]{table}namespace_prefix = "esaas-second"\nreaches = ["kube"]\n')
        self.esaas.stop()
        self.esaas.start()
        self.do("move", "--to", "second")
        assert self.objects("pdb")[0]["metadata"]["uid"] == budget
        endpoints = self.esaas.json("cluster", "endpoints", self.name)
        self.do("delete", "--confirm", self.name, "--keep", "1h")
        self.do("undelete")
        self.esaas.wait("the old proxy and the new one are back", lambda: self.esaas.json("cluster", "endpoints", self.name) == endpoints)
        self.do("move", "--release-proxies")
        self.known = [self.endpoint()]

    def run(self):
        self.create_of(HAS_SECURITY_PLUGIN, 1, mem_mib=1280)
        ask(self.known[0], "/books/_doc/1?refresh=true", {"title": "Emma"}, "PUT", timeout=60)
        for step in (self.check_secrets, self.snapshot_and_restore, self.delete_and_undelete, self.reach_its_service_by_name,
                     self.move_with_a_proxy):
            step()
            assert ask(self.known[0], "/books/_count", timeout=30)["count"] == 1
            self.report(step.__name__)
        self.delete_for_good()


class Operations(KubernetesStory):
    def grow(self):
        self.do("resize", "--disk-mib", "2048")
        assert [claim["status"]["capacity"]["storage"] for claim in self.objects("pvc")] == ["2Gi"] * 3

    def drain_within_a_zone(self):
        """Several times, since a drain ends only if it asks for the Pod while that is away."""
        for _ in range(3):
            self.drain_machine(next(machine for machine in self.machines().values() if machine in ("n1", "n4")))

    def upgrade(self):
        self.do("upgrade", "2.4.6")
        assert self.versions() == ["2.4.6"] * 3

    def run(self):
        self.create_three("--disk-type", "network")
        assert {"n2", "n3"} < set(self.machines().values()), f"not one node in each zone: {self.machines()}"
        volumes, addresses = self.volumes(), self.addresses()
        self.begin_writing(pause=0.02)
        for step in (self.grow, self.drain_within_a_zone, self.upgrade):
            step()
            self.wait_whole(3, step.__name__)
            self.learn_addresses()
            assert (self.volumes(), self.addresses()) == (volumes, addresses), self.esaas.run("cluster", "timeline", self.name).stdout
            self.report(step.__name__)
        self.drain_machine("n2")  # the only machine of its zone, so its node is replaced
        self.learn_addresses()
        self.end_writing()
        self.delete_for_good()
        Secured(self.esaas, self.lab, "secured").run()


main(Operations, versions=("2.3.3", "2.4.6", HAS_SECURITY_PLUGIN), machines=4)
