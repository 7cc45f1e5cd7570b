"""security_test.py ESAAS VERSION [access]: a secured cluster with three hot nodes and a warm one, beside another tenant's.

Nodes and proxies refuse whoever is not a user of this cluster, roles limit users, and the log holds no secret. An index moves
to the warm tier. Certificates are renewed while a client writes through the proxy, then their authority is replaced, and
no request fails.
With `access` the cluster has one node, and the story ends before the tiers.
"""

import datetime
import json
import socket
import ssl
import subprocess
import sys
import time
import urllib.error

from cluster_story import PASSWORD, USER
from documents import Secured, Writer, ask
from engines import CURRENT, HAS_X_PACK, named, product
from installation import Installation
from killing import Killing


def status(address, path="/_search", body=None, method=None):
    """Of the answer; None when the connection was refused."""
    try:
        ask(address, path, body, method, timeout=30)
        return 200
    except urllib.error.HTTPError as error:
        return error.code
    except OSError:
        return None


def certificate_of(address):
    host, port = address.split(":")
    with address.tls.wrap_socket(socket.create_connection((host, port), 10), server_hostname=host) as connection:
        return connection.getpeercert()


class Security(Killing):
    def as_user(self, address, user, password=PASSWORD):
        return Secured(address, self.authority, user, password)

    def strangers(self, other):
        other.set_user("neighbour", "admin")
        assert status(other.as_user(other.known[0], "neighbour")) == 200
        for address in (self.known[0], self.endpoint()):
            assert status(address) == 200
            assert status(str(address)) is None, "plain HTTP"
            assert status(Secured(address, other.authority, USER, PASSWORD)) is None, "another cluster's authority"
            for user, password in ((None, None), (USER, "wrong password"), ("neighbour", PASSWORD), ("admin", "admin")):
                assert status(self.as_user(address, user, password)) == 401, (address, user)
        self.report("node and proxy refuse plain HTTP, a wrong or missing password, and another tenant's user")

    def wrong_certificates(self):
        """The names of the controller and of a node, but not signed by the cluster's authority."""
        for name in ("esaas", "node"):
            file = self.esaas.root / f"{name}.pem"
            subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", f"/CN={name}", "-keyout", file,
                            "-out", file], check=True, capture_output=True)
            for address in (self.known[0], self.endpoint()):
                forged = self.as_user(address, None)
                forged.tls.load_cert_chain(file)
                assert status(forged) in (None, 401), address
        place = self.esaas.nodes(self.name)["data-0"]["place"]
        transport = socket.create_connection((place["hostname"], place["transport_port"]), 10)
        try:
            with forged.tls.wrap_socket(transport, server_hostname=place["hostname"]) as connection:
                assert connection.recv(1) == b""  # a peer that was accepted would time out here
        except (ssl.SSLError, ConnectionError):
            pass
        self.report("a certificate from elsewhere opens neither HTTP nor the port between nodes")

    def roles(self):
        for role in ("reader", "writer"):
            self.set_user(role, role)
        reader, writer = (self.as_user(self.endpoint(), role) for role in ("reader", "writer"))
        assert status(writer, "/books", {"settings": {"number_of_replicas": 0}}, "PUT") == 200
        assert status(writer, "/books/_doc/1?refresh=true", {"title": "x"}, "PUT") == 200
        assert ask(reader, "/_count")["count"] == 1
        assert status(reader, "/books/_doc/2", {"title": "y"}, "PUT") == 403
        if self.esaas.version.startswith("opensearch"):  # the small builds of Elasticsearch have no script language
            assert status(writer, "/_scripts/find", {"script": {"lang": "mustache", "source": '{"size":{{n}}}'}}, "PUT") == 200
            assert status(writer, "/_render/template", {"id": "find", "params": {"n": 1}}) == 200
        assert status(writer, "/_cluster/settings", {"persistent": {"cluster.max_shards_per_node": 900}}, "PUT") == 403
        self.do("user set", "reader", "--role", "writer")
        assert status(reader, "/books/_doc/2", {"title": "y"}, "PUT") == 200
        self.set_user("reader", "reader", "another password")
        self.do("user remove", "writer")
        assert (status(reader), status(writer), status(self.as_user(reader, "reader", "another password"))) == (401, 401, 200)
        assert self.esaas.json("cluster", "user", "list", self.name) == [{"name": "reader", "role": "reader"},
                                                                         {"name": USER, "role": "admin"}]
        self.report("roles limit users; a changed password and a removed user are refused at once")

    def rights_of_programs(self, reader, writer):
        """Statuses of what connectors and sniffers ask for, where one is not 200."""
        is_opensearch = product(self.esaas.version) == "opensearch"
        text = {"analyzer": "standard", "text": "a b"}
        asked = [(reader, path) for path in ("/books/_search_shards", "/books/_validate/query?q=x", "/_nodes/http",
                                             "/books/_field_caps?fields=*", "/books/_mapping", "/books/_alias")]
        asked += [(user, path, text) for user in (reader, writer) for path in ("/books/_analyze", "/_analyze")]
        scroll = ask(reader, "/books/_search?scroll=1m")["_scroll_id"]
        asked += [(reader, "/_search/scroll?scroll=1m", {"scroll_id": scroll}), (reader, "/_search/scroll", {"scroll_id": scroll}, "DELETE")]
        endpoint = "_search/point_in_time" if is_opensearch else "_pit"
        (key, point), *_ = ((k, v) for k, v in ask(reader, f"/books/{endpoint}?keep_alive=1m", method="POST").items() if k.endswith("id"))
        asked += [(reader, "/_search", {"pit": {"id": point}}), (reader, f"/{endpoint}", {key: point}, "DELETE"),
                  (writer, "/_tasks/_cancel?actions=*reindex", None, "POST")]
        if is_opensearch:  # the small builds of Elasticsearch have no data streams
            asked += [(reader, "/_data_stream"), (writer, "/_search/pipeline/own", {"request_processors": []}, "PUT"),
                      (writer, "/_search/pipeline/own", None, "DELETE")]
        return {request[1]: answered for request in asked if (answered := status(*request)) != 200}

    def programs(self):
        for role in ("reader", "writer"):
            self.set_user(role, role)
        reader, writer = (self.as_user(self.endpoint(), role) for role in ("reader", "writer"))
        assert not (refused := self.rights_of_programs(reader, writer)), refused
        is_opensearch = product(self.esaas.version) == "opensearch"
        if is_opensearch:
            self.roles_of_an_older_controller(reader, writer)
            assert [status(self.known[0], path, {"refresh_interval": "2s"}, "PUT") for path in ("/_settings", "/books/_settings")] == [403, 200]
        assert status(reader, "/_tasks/_cancel?actions=*reindex", None, "POST") == 403
        users, index = ("/_plugins/_security/api/internalusers", ".opendistro_security") if is_opensearch else ("/_security/user", ".security")
        for user in (reader, writer):
            assert status(user, users) == 403
            assert status(user, f"/{index}/_count") == 403 or ask(user, f"/{index}/_count")["count"] == 0
        self.do("user remove", "writer")
        self.report("readers and writers have what connectors need, and nothing of security")

    def roles_of_an_older_controller(self, reader, writer):
        """The rights are taken out again, and come back by the requests that the controller sends to every cluster."""
        def patches():
            now = datetime.datetime.now(datetime.timezone.utc).isoformat()
            events = map(json.loads, self.esaas.run("--at", now, "events", "--cluster", self.name, "--json").stdout.splitlines())
            sent = [event["elasticsearch_request_intended"] for event in events if "elasticsearch_request_intended" in event]
            return [request for request in sent if request["method"] == "PATCH"]

        def role(request):
            return next(iter(ask(self.known[0], request["path"]).values()))

        self.esaas.wait("both roles are patched", lambda: len(patches()) == 2)
        for request in patches():
            added = [step["value"] for step in json.loads(request["body"])]
            self.esaas.wait("the patch is applied", lambda request=request, added=added: json.dumps(role(request)).count(added[0]) == 2)
            old = {key: value for key, value in role(request).items() if key.endswith("_permissions")}
            for actions in (old["cluster_permissions"], old["index_permissions"][0]["allowed_actions"]):
                actions[:] = [action for action in actions if action not in added]
            ask(self.known[0], request["path"], old, "PUT", 30)
        assert {"/books/_search_shards", "/_search/pipeline/own"} <= self.rights_of_programs(reader, writer).keys()
        for request in patches():
            ask(self.known[0], request["path"], json.loads(request["body"]), "PATCH", 30)
        assert not (refused := self.rights_of_programs(reader, writer)), refused

    def tiers(self):
        for tier, group in (("hot", "data"), ("warm", "warm")):
            rule = f"require.tier={tier}" if product(self.esaas.version) == "opensearch" else f"include._tier_preference=data_{tier}"
            self.do("indices settings", "books", "--routing", rule)
            self.esaas.wait(f"the index is on the {tier} tier", lambda group=group: [
                shard["node"][:-2] for shard in ask(self.known[0], "/_cat/shards/books?format=json")] == [group])
        ask(self.known[0], "/books", method="DELETE", timeout=30)
        self.report("an index moves from the hot to the warm tier")

    def renewal(self):
        """For a moment the controller runs with a short lifetime, which makes the certificates due."""
        endpoint = self.endpoint()
        ask(endpoint, "/documents", {"settings": {"number_of_replicas": 1}}, "PUT", 30)
        writer = Writer(lambda: [endpoint], kind="_doc", pause=0.1)
        writer.start()
        addresses = [*self.known, endpoint]
        before = [certificate_of(address) for address in addresses]
        file = self.esaas.root / "esaas.toml"
        usual = file.read_text()
        file.write_text(usual + "[controller]\ncertificate_lifetime_s = 60\n")
        revision = self.esaas.cluster(self.name)["revision"]
        self.kill_controller(away=0)
        self.esaas.wait("the renewal begins", lambda: self.esaas.cluster(self.name)["revision"] > revision)
        file.write_text(usual)
        self.kill_controller(away=0)
        self.esaas.wait("every node was restarted", lambda: all(
            node["attempt"] == 2 and node["task"]["joined"] for node in self.esaas.nodes(self.name).values()
            if node["group"] != "proxy"), timeout=600)
        # A node opens its HTTP port only after it has joined.
        self.esaas.wait("every node answers", lambda: all(status(address) == 200 for address in addresses))
        writer.stop()
        after = [certificate_of(address) for address in addresses]
        assert all(old["serialNumber"] != new["serialNumber"] for old, new in zip(before, after, strict=True))
        assert all(ssl.cert_time_to_seconds(new["notAfter"]) > time.time() + 300 * 86400 for new in after)
        assert self.attempts()["proxy-0"] == 1, "the proxy was not restarted"
        assert writer.failed == 0 and not writer.missing(endpoint), writer.failed
        self.report(f"certificates renewed during {writer.acknowledged} writes through the proxy; none failed")

    def replacement(self):
        """A client gets the new authority after the first step."""
        old = self.authority
        self.do("replace-ca", "add")
        self.authority = self.esaas.run("cluster", "ca", self.name).stdout
        assert self.authority.startswith(old) and self.authority.count("BEGIN") == 2
        endpoint = self.endpoint()
        assert status(Secured(endpoint, old, USER, PASSWORD)) == 200
        writer = Writer(lambda: [endpoint], kind="_doc", pause=0.1)
        writer.start()
        self.esaas.run("cluster", "replace-ca", self.name, "use")
        self.kill_controller(away=0)
        self.do("replace-ca", "drop")
        writer.stop()
        new = self.esaas.run("cluster", "ca", self.name).stdout
        assert self.authority == old + new
        for address in (*self.known, endpoint):
            self.esaas.wait("it has a new certificate", lambda address=address: status(Secured(address, new, USER, PASSWORD)) == 200)
            assert status(Secured(address, old, USER, PASSWORD)) is None
        assert self.attempts()["proxy-0"] == 1 and writer.failed == 0 and not writer.missing(endpoint), writer.failed
        self.report(f"the authority was replaced during {writer.acknowledged} writes through the proxy; none failed")

    def plugins_indices(self):
        self.set_user("writer", "writer")
        writer = self.as_user(self.endpoint(), "writer")
        assert status(writer, "/.own/_doc/1", {"a": 1}, "PUT") == 200
        assert status(writer, "/.opensearch-notifications-config/_doc/1", {"a": 1}, "PUT") == 403
        ask(writer, "/.own", method="DELETE", timeout=30)
        self.report("a writer cannot change the indices of plugins")

    def run(self, is_whole_story):
        self.esaas.start()
        for tenant in ("shop", "bank"):
            self.esaas.run("tenant", "create", tenant)
        other = Security(self.esaas, "other").create_of(self.esaas.version, 1, tenant="bank")
        self.create_of(self.esaas.version, *((3, "--warm", "1") if is_whole_story else (1,)))
        self.do("proxies", "--count", "1")
        self.strangers(other)
        other.delete()
        self.wrong_certificates()
        self.roles()
        self.programs()
        if product(self.esaas.version) == "opensearch":
            self.plugins_indices()
        if is_whole_story:
            self.tiers()
            self.renewal()
            self.replacement()
        log = self.esaas.run("--at", str(self.esaas.cluster(self.name)["revision"]), "events", "--json").stdout
        log += (self.esaas.root / "esaas.log").read_text()
        assert "cluster_user_changed" in log and not any(secret in log for secret in (PASSWORD, "PRIVATE KEY", "$2a$"))


def main():
    version = named(sys.argv[2])
    esaas = Installation(sys.argv[1], first_agent_address=f"127.0.63.{11 + 10 * [*CURRENT, HAS_X_PACK].index(version)}", version=version, isolation="",
                         x_pack=version == HAS_X_PACK)
    try:
        Security(esaas, "search").run(is_whole_story="access" not in sys.argv[3:])
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
