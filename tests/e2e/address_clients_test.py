"""address_clients_test.py ESAAS FROM TO: unmodified clients (url_users.py) write to one URL through a rolling upgrade, the evacuation
of every agent in turn, the renewal of the certificate, and a switch with the deletion of its source. No acknowledged write is
missing, and no request fails but for the switch's block. kubernetes_address_test.py has the move and a lost machine.
"""

import ssl
import sys

from address_test import make_certificate
from cluster_story import PASSWORD, USER, ClusterStory
from documents import Secured, ask
from gateway import Gateway
from installation import Installation
from url_users import UrlUsers

GATEWAY = "127.0.181.2"


class AddressClients(ClusterStory):
    """Also for other platforms: `address` is the gateway's."""

    users = None

    def prepare_gateway(self, address):
        self.ca_file = self.esaas.root / "ca.crt"
        self.ca_file.write_text(make_certificate(self.esaas.root / "company.pem", "Company"))
        self.supply(address)
        self.gateway = Gateway(self.esaas, address, keys='certificate_files = ["supplied.pem"]')

    def supply(self, address):
        return make_certificate(self.esaas.root / "supplied.pem", "search", f"subjectAltName=IP:{address}", "basicConstraints=CA:FALSE",
                                issuer=self.esaas.root / "company.pem")

    def start_users(self):
        self.gateway.start()
        self.do("proxy set", "--count", "2", "--cpus-milli", "100", "--tls", "on")
        url = self.gateway.connection(self.name)["url"]
        login = (USER, PASSWORD) if self.authority else ()
        self.url = Secured(url.removeprefix("https://"), self.ca_file.read_text(), *login)
        self.gateway.wait_served(url, self.url.tls)
        ask(self.url, "/documents", {"settings": {"number_of_shards": 2, "number_of_replicas": 1}}, "PUT", 60)
        ask(self.url, "/_cluster/health?wait_for_status=green&timeout=60s", timeout=70)
        self.users = UrlUsers(self.esaas, self.url, self.ca_file, ":".join(login))
        self.check("the start")

    def check(self, what, *excuses):
        self.report(f"{what}: {self.users.check(excuses)}")

    def evacuate_each_agent(self):
        for agent in sorted({node["place"]["agent_id"] for node in self.esaas.nodes(self.name).values()}):
            self.esaas.run("agent", "evacuate", agent)
            self.esaas.wait(f"{agent} is empty", lambda agent=agent: all(
                node.get("place", {}).get("agent_id") != agent for node in self.esaas.nodes(self.name).values()), 600)
            self.esaas.run("agent", "return", agent)
            self.check(f"the evacuation of {agent}")

    def renew(self):
        host, port = self.url.split(":")
        new = self.supply(host)
        self.esaas.wait("the new certificate is served", lambda: ssl.get_server_certificate((host, int(port))) == new)
        self.check("the renewal")

    def switch_and_delete(self, version):
        heir = ClusterStory(self.esaas, "search-2", "data").create_of(version, 2)
        heir.do("proxy set", "--count", "2", "--cpus-milli", "100", "--tls", "on")
        self.do("follower create", heir.name, "--standby")
        heir.do("follower switch")
        self.check("the switch", "cluster_block_exception")
        self.delete()
        self.check("the deletion of its source")
        assert ask(self.url, "/")["cluster_name"] == heir.name

    def run(self, target):
        self.prepare_gateway(GATEWAY)
        self.esaas.start()
        self.create_three()
        self.start_users()
        self.do("upgrade", target)
        self.check("the rolling upgrade")
        self.evacuate_each_agent()
        self.renew()
        self.switch_and_delete(target)

    def close(self):
        if self.users:
            self.users.close()
        self.gateway.close()


def main():
    before, after = sys.argv[2:]
    esaas = Installation(sys.argv[1], first_agent_address="127.0.181.11", agents=4, version=before, other_versions=[after], unpacked=True,
                         x_pack=True, embedded_settings="mem_mib = 4096")
    story = AddressClients(esaas, "search", "data")
    try:
        story.run(after)
    finally:
        story.close()
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
