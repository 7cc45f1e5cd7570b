"""address_test.py ESAAS: one URL through a real gateway, on Elasticsearch 2.3.3.

Networks, passwords and limits hold there, errors are JSON, and discovery names only the address. Certificates come from the
installation, from a supplied authority and from a supplied file, and are renewed under an open connection. A restart of the only
proxy fails no request. The gateway starts while the controller is down, and the address outlives a switch and the deletion of its
cluster.
"""

import base64
import contextlib
import http.client
import json
import os
import signal
import socket
import ssl
import subprocess
import sys
import threading
import time

from cluster_story import ClusterStory
from gateway import Gateway
from installation import Installation
from proxy_test import Clients

GATEWAY, DOMAIN, CLIENT = "127.0.180.2", "search.example.test", "127.0.180.3"


class Connection(http.client.HTTPConnection):
    """To the gateway, under any name: the test has no DNS record."""

    def __init__(self, name, port, authority=None, source=CLIENT):
        super().__init__(name, port, timeout=90)
        self.authority, self.source = authority, source

    def connect(self):
        self.sock = socket.create_connection((GATEWAY, self.port), 90, (self.source, 0))
        if self.authority:
            self.sock = ssl.create_default_context(cadata=self.authority).wrap_socket(self.sock, server_hostname=self.host)

    def ask(self, path="/", login=None, headers=()):
        basic = {"Authorization": "Basic " + base64.b64encode(login.encode()).decode()} if login else {}
        self.request("GET", path, headers={**basic, **dict(headers)})
        answer = self.getresponse()
        return answer.status, json.loads(answer.read() or b"{}")


def make_certificate(file, subject, *extensions, issuer=None):
    """With its key, in one file that is replaced at once."""
    new = file.with_suffix(".new")
    words = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "60", "-subj", f"/CN={subject}", "-keyout", new,
             *(word for one in extensions for word in ("-addext", one)), *(["-CA", issuer] if issuer else ["-addext", "keyUsage=keyCertSign"])]
    certificate = subprocess.run(words, check=True, capture_output=True, text=True).stdout
    new.write_text(certificate + new.read_text())
    new.replace(file)
    return certificate


class Address(ClusterStory):
    def __init__(self, esaas):
        super().__init__(esaas, "books", data_group="data")
        self.company = make_certificate(esaas.root / "company.pem", "Company")
        self.public = make_certificate(esaas.root / "public.pem", "Public")
        self.supply()
        self.gateway = Gateway(esaas, GATEWAY, DOMAIN, 'authority_file = "company.pem"\nauthority_domains = ["shop.test"]\n'
                                                       'certificate_files = ["www.pem"]')

    def supply(self):
        make_certificate(self.esaas.root / "www.pem", "www", "subjectAltName=DNS:www.shop.test", "basicConstraints=CA:FALSE",
                         issuer=self.esaas.root / "public.pem")

    def connect(self, name=f"books.{DOMAIN}", **options):
        return Connection(name, self.port, **options)

    def wait_status(self, status, *request, **options):
        def has_it():
            try:
                return self.connect(**options).ask(*request)[0] == status
            except (OSError, http.client.HTTPException):
                return False
        self.esaas.wait(f"status {status}", has_it, 60)

    def create(self):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 1)
        self.do("proxy set", "--count", "1")
        connection = self.gateway.connection(self.name)
        self.port = int(connection["url"].rpartition(":")[2])
        assert connection["url"] == f"http://books.{DOMAIN}:{self.port}" and connection["is_lasting"], connection
        assert connection["url"] in self.esaas.run("cluster", "show", self.name, "--endpoints").stdout.splitlines()[1]
        self.wait_status(200)

    def discovery(self):
        for path in ("/_nodes/http", "/_nodes/_all/http?pretty", "/_nodes"):
            (node,) = self.connect().ask(path)[1]["nodes"].values()
            assert node["http"]["publish_address"] == node["http_address"] == f"books.{DOMAIN}:{self.port}", node
        assert self.connect().ask("/_nodes/stats")[0] == 200
        assert self.connect(f"other.{DOMAIN}").ask()[0] == 421, "a client of a cluster that had this port before"
        self.report("discovery names the address")

    def large_heads(self):
        """More than HAProxy's defaults allow, in size and in number."""
        (self.esaas.root / "password").write_text("a-password\n")
        self.do("proxy set", "--user", f"app:{self.esaas.root / 'password'}")
        for headers in ({"Cookie": "c=" + "x" * 20_000}, {f"x-{number}": "1" for number in range(300)}):
            assert self.connect().ask("/", None, headers)[0] == 401

    def access(self):
        self.do("proxy set", "--allow", CLIENT, "--user", f"app:{self.esaas.root / 'password'}")
        self.do("rate-limit set", "app", "--rate", "2")
        claim = {"x-esaas-client": CLIENT, "X-Forwarded-For": CLIENT}
        status, body = self.connect(source="127.0.180.4").ask("/", "app:a-password", claim)
        assert status == 403 and "network" in body["error"]["reason"], body
        status, body = self.connect().ask("/_nodes/http")
        assert status == 401 and body["error"]["root_cause"][0]["type"] == "security_exception", body
        assert {self.connect().ask("/", "app:a-password")[0] for _ in range(20)} == {200, 429}
        self.do("rate-limit set", "app", "--remove")
        self.do("proxy set", "--open")
        self.report("networks, passwords and limits hold")

    def slow_node(self):
        self.do("proxy set", "--request-timeout", "2")
        (node,) = self.esaas.processes("node.name=")
        os.kill(node, signal.SIGSTOP)
        status, body = self.connect().ask()
        os.kill(node, signal.SIGCONT)
        assert status == 504 and body["error"]["type"] == "esaas_timeout_exception", body
        self.do("proxy set", "--request-timeout", "0")

    def certificates(self):
        refused = self.do("proxy set", "--name", "www.bank.test", check=False)
        assert "authority_domains" in refused.stderr, refused
        self.do("proxy set", "--tls", "on", "--name", "www.shop.test", "--name", "find.shop.test")
        assert self.esaas.run("cluster", "show", self.name, "--ca").stdout == self.company
        self.wait_status(200, authority=self.company)
        self.wait_status(200, name="find.shop.test", authority=self.company)
        kept = self.connect("www.shop.test", authority=self.public)
        assert kept.ask()[0] == 200

        def serial():
            fresh = self.connect("www.shop.test", authority=self.public)
            fresh.connect()
            return fresh.sock.getpeercert()["serialNumber"]
        before = serial()
        (self.esaas.root / "www.pem").write_text("half a file")
        self.esaas.wait("it is reported", lambda: "www.pem" in self.esaas.run("doctor", check=False).stdout)
        assert serial() == before
        self.esaas.kill()
        self.esaas.start()
        self.do("proxy set", "--transport", "on")
        self.esaas.wait("the table follows without the file", self.serves_transport)
        assert serial() == before
        self.supply()
        self.esaas.wait("the new certificate is served", lambda: serial() != before)
        assert kept.sock is not None and kept.ask()[0] == 200, "the connection from before the renewal"
        self.report("three sources of certificates, and a renewal")

    def serves_transport(self):
        port = int(self.gateway.connection(self.name)["transport"].rpartition(":")[2])
        with contextlib.suppress(ConnectionRefusedError), socket.create_connection((GATEWAY, port), 30) as link:
            link.sendall(b"GET / HTTP/1.1\r\n\r\n")
            return b"not a HTTP port" in link.recv(100)
        return False

    def transport(self):
        assert self.serves_transport()
        self.do("proxy set", "--tls", "off", "--no-names", "--transport", "off")
        self.wait_status(200)

    def restart_only_proxy(self, clients):
        answers = []
        slow = threading.Thread(target=lambda: answers.append(self.connect().ask("/_cluster/health?wait_for_nodes=9&timeout=6s")[1]))
        slow.start()
        time.sleep(1)
        self.do("restart", "--group", "proxy")
        slow.join()
        assert answers[0]["timed_out"], "the node's own answer"
        self.expect_served(clients, "the restart of the only proxy")

    def expect_served(self, clients, what):
        before = clients.sent()["write"]
        self.esaas.wait("more requests", lambda: clients.sent()["write"] > before + 20)
        assert not any(clients.failed.values()), clients.failed
        self.report(f"no request failed in {what}")

    def without_controller(self):
        self.esaas.kill()
        self.gateway.kill()
        self.gateway.start()
        self.wait_status(200)
        self.esaas.start()
        self.report("the gateway starts while the controller is down")

    def outlive_the_cluster(self, clients):
        heir = ClusterStory(self.esaas, "books-2", "data").create_of(self.esaas.version, 1)
        self.do("follower create", heir.name)
        self.esaas.wait("it follows", lambda: "lost_writes" in self.esaas.cluster(self.name)["following"])
        assert all(" 403 " in failure or "'403 " in failure for failure in clients.failed["write"]), clients.failed
        clients.failed["write"].clear()
        refused = self.do("delete", "--confirm", self.name, check=False)
        assert "passes to books-2" in refused.stderr, refused
        heir.do("proxy set", "--count", "1")
        self.delete()
        self.expect_served(clients, "the deletion of the former source")
        assert self.connect().ask()[1]["cluster_name"] == heir.name
        assert self.gateway.connection(heir.name)["other_urls"] == [f"http://books.{DOMAIN}:{self.port}"]

    def run(self):
        self.esaas.start()
        self.gateway.start()
        self.create()
        for step in (self.discovery, self.large_heads, self.access, self.slow_node, self.certificates, self.transport, self.without_controller):
            step()
        first = self.connect()
        first.request("PUT", "/documents", json.dumps({"settings": {"number_of_shards": 1, "number_of_replicas": 0}}))
        assert first.getresponse().read() and first.ask("/_cluster/health?wait_for_status=green")[0] == 200
        clients = Clients(f"{GATEWAY}:{self.port}", pause=0.05)
        clients.start()
        self.restart_only_proxy(clients)
        self.outlive_the_cluster(clients)
        clients.stop()
        assert not clients.missing(clients.address)


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.180.11", agents=3, unpacked=True)
    story = Address(esaas)
    try:
        story.run()
    finally:
        story.gateway.close()
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
