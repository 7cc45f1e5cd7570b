"""Unmodified clients (url_users.py) write to one URL while their cluster moves from a real Mesos to a real Kubernetes, and its former
proxies are released: no request fails, and no write is missing. Then a proxy's machine is cut off, and new connections succeed
within 10 s."""

import subprocess
import time

from address_clients_test import AddressClients
from documents import ask
from kubernetes_story import KubernetesStory
from on_kubernetes import ADDRESS, main
from url_users import fetch_clients


class Move(AddressClients, KubernetesStory):
    def proxies(self):
        return [node for node in self.esaas.nodes(self.name).values() if node["group"] == "proxy"]

    def lose_a_proxy(self):
        """Nothing that is sent to it is answered, as when its machine has lost power."""
        self.users.close()
        lost = self.proxies()[0]["place"]["address"]
        rules = f"table ip wall {{ chain drops {{ type filter hook output priority -150; ip daddr {lost} drop; }}; }}"
        subprocess.run(["nft", rules], check=True)
        waits = []
        for _ in range(30):
            began = time.monotonic()
            ask(self.url, "/documents/_count", timeout=10)
            waits.append(time.monotonic() - began)
        self.report(f"without one proxy, the slowest of 30 new connections took {max(waits):.1f} s")

    def run(self):
        self.esaas.stop()
        self.prepare_gateway(ADDRESS)
        self.esaas.start()
        try:
            self.create_three()
            self.start_users()
            self.do("move", "--platform", "kube")
            self.check("the move")
            self.do("move", "--release-proxies")
            assert ["@" in node["place"]["agent_id"] for node in self.proxies()] == [True, True]
            self.check("the release of the former proxies")
            self.lose_a_proxy()
        finally:
            self.close()


fetch_clients("2.3.3")  # the lab's network reaches no registry
main(Move, with_mesos=True, platform={"reaches": ["mesos"]})
