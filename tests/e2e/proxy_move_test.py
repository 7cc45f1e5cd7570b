"""proxy_move_test.py ESAAS: a proxy that has to move stays for a client of its old address, on real HAProxy and Elasticsearch 2.3.3.

The preview names the deadline, and the hold names the client. No request fails before the deadline, which a restart of the
controller does not move. An override ends the wait of a smaller count.
"""

import os
import shutil
import sys
import time

from cluster_story import ClusterStory
from documents import ask
from installation import Installation, skip

CLUSTER = "search"
DEADLINE_S = 30
RULE = "clients_use_its_address"


class ProxyMove(ClusterStory):
    def addresses_of_proxies(self):
        items = self.esaas.json("cluster", "endpoints", CLUSTER)
        return {each["node"]: each["url"].removeprefix("http://") for each in items if "node" in each}

    def why_it_stays(self):
        return next((hold["why"] for hold in self.esaas.cluster(CLUSTER)["holds"] if hold["rule"] == RULE), "")

    def evacuate(self):
        address = self.addresses_of_proxies()["proxy-0"]
        agent = self.esaas.nodes(CLUSTER)["proxy-0"]["place"]["agent_id"]
        told = self.esaas.json("agent", "evacuate", agent, "--dry-run")["consequences"]
        assert any(address in one and f"at most {DEADLINE_S}" in one for one in told), told
        ask(address, "/")
        self.esaas.run("agent", "evacuate", agent)
        self.esaas.wait("it stays for its client", lambda: ask(address, "/") and "127." in self.why_it_stays())
        since, why = time.monotonic(), self.why_it_stays()
        assert why.startswith("These clients still use the proxy: 127.") and address in why, why
        self.esaas.kill()
        self.esaas.start()
        while time.monotonic() < since + DEADLINE_S - 5:
            ask(address, "/")
            time.sleep(0.1)
        assert self.why_it_stays() == why
        self.esaas.wait("it has left", lambda: "proxy-0" not in self.esaas.nodes(CLUSTER), timeout=20)
        self.esaas.run("agent", "return", agent)
        self.report(f"evacuated: {why}")

    def override(self):
        self.do("proxies", "--count", "2")
        for address in self.addresses_of_proxies().values():
            ask(address, "/")
        time.sleep(11)  # proxies are asked every ten seconds
        operation = self.esaas.json("cluster", "proxies", CLUSTER, "--count", "1")["operation_id"]
        self.esaas.wait("it stays for its client", self.why_it_stays)
        self.esaas.run("operation", "override", operation, RULE, "--reason", "the client is a test")
        self.esaas.wait("it has left", lambda: self.esaas.json("operation", "show", operation)["status"] == "succeeded", timeout=15)
        self.report("overridden")

    def run(self):
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 1)
        host = self.esaas.nodes(CLUSTER)["data-0"]["place"]["hostname"]
        apart = [{"attribute": "hostname", "operator": "unlike", "value": host}]  # so that no master has to move
        asked = self.esaas.send("PUT", f"/v1/clusters/{CLUSTER}/proxies", {"count": 1, "constraints": apart})
        self.esaas.run("operation", "wait", asked["operation_id"])
        self.evacuate()
        self.override()
        self.delete()


def main():
    if shutil.which("haproxy", path=os.environ.get("PATH", "") + ":/usr/sbin") is None:
        skip("HAProxy is not installed: run .ci/setup")
    esaas = Installation(sys.argv[1], first_agent_address="127.0.183.11", agents=3)
    try:
        with open(esaas.root / "esaas.toml", "a") as settings:
            settings.write(f"\n[haproxy]\nmove_deadline_s = {DEADLINE_S}\n")
        ProxyMove(esaas, CLUSTER, data_group="data").run()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
