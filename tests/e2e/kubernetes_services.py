"""A cluster's own Service, through the replacement of its proxies, operators' edits, load balancers and a switch to a copy."""

import contextlib
import http.client
import json
import subprocess
import threading

from documents import ask
from kubernetes_story import KubernetesStory
from on_kubernetes import ADDRESS, NAMESPACE, NETWORK, Refused

SERVICES = f"/api/v1/namespaces/{NAMESPACE}/services"
PODS_NETWORK = f"{NETWORK}.0.0/17"
OUTSIDER, STRANGER = "192.0.2.7", "192.0.2.8"  # further addresses of this test, which are neither admitted nor taken for Pods'


def status_at(host, port=9200, source=ADDRESS, timeout=20, tls=None, name=None):
    """On a connection of its own, so that the Service chooses each time. With `tls` the certificate must have `name`. None: no answer."""
    with contextlib.closing(http.client.HTTPConnection(host, port, timeout, (source, 0))) as connection:
        try:
            connection.connect()
            if tls:
                connection.sock = tls.wrap_socket(connection.sock, server_hostname=name)
            connection.request("GET", "/books/_count")
            return connection.getresponse().status
        except (OSError, http.client.HTTPException):
            return None


@contextlib.contextmanager
def repeating(work, pause):
    """Yields the list of its results."""
    results, stopping = [], threading.Event()

    def repeat():
        while not stopping.wait(pause):
            results.append(work())
    thread = threading.Thread(target=repeat, daemon=True)
    thread.start()
    try:
        yield results
    finally:
        stopping.set()
        thread.join()


class Services(KubernetesStory):
    def service(self, name="shop"):
        return next((one for one in self.lab.api.items(SERVICES) if one["metadata"]["name"] == name), None)

    def wait_serving(self):
        self.esaas.wait("its Service answers", lambda: (one := self.service()) and status_at(one["spec"]["clusterIP"], timeout=2) == 200)

    def proxies(self):
        return {name: pod for name, pod in self.esaas.pods(self.name).items() if name.startswith("proxy")}

    def wait_for_a_taken_name(self):
        self.kubectl("create", "service", "clusterip", "shop", "--tcp=80")
        theirs = self.service()
        self.do("proxies", "--count", "2", "--cpus-milli", "100")
        self.esaas.wait("the ledger tells", lambda: f"Service {NAMESPACE}/shop is not this cluster's" in json.dumps(self.esaas.json("ledger")))
        assert self.service() == theirs
        self.kubectl("delete", "service", "shop")
        self.wait_serving()

    def replace_proxies(self):
        before, attempts = self.service(), self.attempts()
        self.kubectl("wait", "--for=condition=Ready", "pods", "--selector=esaas/program=proxy")
        with repeating(lambda: status_at(before["spec"]["clusterIP"]), 0.02) as answers:
            self.kubectl("delete", "pod", self.proxies()["proxy-0"]["metadata"]["name"])
            self.esaas.wait("it is back", lambda: self.attempts()["proxy-0"] > attempts["proxy-0"]
                            and self.esaas.nodes(self.name)["proxy-0"]["task"].get("joined"))
            self.do("restart", "--group", "proxy")
        assert self.attempts() == {**attempts, "proxy-0": attempts["proxy-0"] + 2, "proxy-1": attempts["proxy-1"] + 1}
        print(f"          {len(answers)} connections, {len(answers) - answers.count(200)} failed")
        assert len(answers) > 100 and set(answers) == {200}, [one for one in answers if one != 200]
        assert self.service() == before

    def undo_edits(self):
        before = self.service()["spec"]
        self.kubectl("patch", "service", "shop", "--patch", json.dumps({"spec": {
            "type": "LoadBalancer", "loadBalancerSourceRanges": ["10.0.0.0/8"], "externalTrafficPolicy": "Local", "selector": {"app": "x"},
            "publishNotReadyAddresses": True, "ports": [{"port": 9200, "targetPort": 1}]}}))
        self.esaas.wait("it is as it was", lambda: self.service()["spec"] == before)
        self.kubectl("patch", "service", "shop", '--patch={"spec": {"type": "ExternalName", "externalName": "x.example"}}')
        self.esaas.wait("it has an address again", lambda: self.service()["spec"]["type"] == "ClusterIP")
        self.wait_serving()

    def add_balancers(self):
        """The controller also finds no Service, as after an upgrade, and restarts nothing for it."""
        attempts, config = self.attempts(), self.esaas.root / "esaas.toml"
        self.esaas.stop()
        self.kubectl("delete", "service", "shop")
        config.write_text(f'{config.read_text()}cluster_load_balancers = true\nload_balancers = true\npod_networks = ["{PODS_NETWORK}"]\n')
        self.esaas.start()
        self.wait_serving()
        assert [one["metadata"]["name"] for one in self.objects("services") if one["spec"]["type"] == "LoadBalancer"] == ["shop"]
        self.do("proxies", "--allow", OUTSIDER)
        self.esaas.wait("it has the range", lambda: self.service()["spec"].get("loadBalancerSourceRanges") == [f"{OUTSIDER}/32"])
        # Where a balancer would send its clients. The proxy admits by their own addresses.
        door = self.proxies()["proxy-0"]["status"]["hostIP"], self.service()["spec"]["ports"][0]["nodePort"]
        self.esaas.wait("the allowed client is served", lambda: status_at(*door, source=OUTSIDER, timeout=2) == 200)
        assert (status := status_at(*door, source=STRANGER)) == 403, status
        self.do("proxies", "--any-network")
        self.esaas.wait("it has no range", lambda: "loadBalancerSourceRanges" not in self.service()["spec"])
        assert self.attempts() == attempts

    def assign_addresses(self):
        """As a cloud does. kube-proxy then serves them on every machine."""
        for one in self.lab.api.items(SERVICES):
            if one["spec"]["type"] == "LoadBalancer" and not one["status"]["loadBalancer"]:
                address = "198.18." + one["spec"]["clusterIP"].split(".", 2)[2]
                with contextlib.suppress(Refused):
                    self.lab.api.call("PATCH", f"{SERVICES}/{one['metadata']['name']}/status",
                                      {"status": {"loadBalancer": {"ingress": [{"ip": address}]}}})

    def guard_the_balancers_of_nodes(self):
        """Two nodes find each other at their balancers' addresses."""
        self.heir.create_of(self.esaas.version, 2, mem_mib=512)
        self.heir.do("proxies", "--count", "1", "--cpus-milli", "100")
        node = next(one for one in self.heir.objects("services") if one["metadata"]["labels"].get("esaas/group") == "data")
        name, address = node["metadata"]["name"], node["status"]["loadBalancer"]["ingress"][0]["ip"]
        assert f"{address}:9200" in self.heir.known
        guard = {"externalTrafficPolicy": "Local", "loadBalancerSourceRanges": [f"{NETWORK}.0.0/24", PODS_NETWORK]}
        assert node["spec"].items() >= guard.items(), node
        assert (status_at(address), status_at(address, source=OUTSIDER, timeout=3)) == (404, None)
        self.lab.api.call("PATCH", f"{SERVICES}/{name}", {"spec": {"externalTrafficPolicy": "Cluster", "loadBalancerSourceRanges": None}})
        self.esaas.wait("one of an earlier version is guarded too", lambda: self.service(name)["spec"].items() >= guard.items())
        assert set(self.heir.attempts().values()) == {1}

    def pass_it_on(self):
        before = self.service()
        self.heir.do("copy shop")
        self.do("delete", "--confirm", self.name, "--keep", "0s")
        self.esaas.wait("its objects are gone", lambda: not self.objects("pods,services,secrets,pvc,pdb"))
        assert self.service()["metadata"]["uid"] == before["metadata"]["uid"]
        self.wait_serving()
        assert ask(f"{before['spec']['clusterIP']}:9200", "/")["cluster_name"] == "next"
        self.check_ledger()
        self.heir.delete_for_good()
        assert not self.lab.api.items(SERVICES)

    def run(self):
        self.heir = KubernetesStory(self.esaas, self.lab, "next")
        subprocess.run(["sh", "-ec", f"ip address add {OUTSIDER}/32 dev lab; ip address add {STRANGER}/32 dev lab; "
                        "ip route add 198.18.0.0/16 dev lab"], check=True)
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 1, mem_mib=512)
        ask(self.known[0], "/books", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}, "PUT", timeout=60)
        ask(self.known[0], "/books/book/1?refresh=true", {"title": "Emma"}, "PUT", timeout=60)
        assert not self.service(), "it has no proxies"
        with repeating(self.assign_addresses, 1):
            for step in (self.wait_for_a_taken_name, self.replace_proxies, self.undo_edits, self.add_balancers,
                         self.guard_the_balancers_of_nodes, self.pass_it_on):
                step()
                self.report(step.__name__)
