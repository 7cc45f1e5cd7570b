"""take_over_x_pack_test.py ESAAS: a secured Elasticsearch 8 is taken over and given back. It has a built-in user, a role in roles.yml,
a dictionary beside elasticsearch.yml, and zone awareness."""

import contextlib
import hashlib
import json
import subprocess
import sys
import urllib.error
from base64 import b64encode

from cluster_story import ClusterStory
from documents import Secured, Writer, ask
from installation import Installation
from old_cluster import HTTP_PORT, OldCluster

VERSION, NETWORK, NODE, PASSWORD = "8.19.0", "127.0.187", "es-d0", "a-long-Password-1"
CERTIFICATES = f"""openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=Root -keyout ca.key -out ca.pem -addext keyUsage=keyCertSign
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=old -keyout old.key -out old.pem -CA ca.pem -CAkey ca.key \
  -addext subjectAltName=IP:{NETWORK}.1 -addext basicConstraints=CA:FALSE"""
READER = {"indices": [{"names": ["books"], "privileges": ["read"]}]}


def with_stop_words(path):
    analysis = {"filter": {"words": {"type": "stop", "stopwords_path": path}}, "analyzer": {"default": {"tokenizer": "standard", "filter": ["words"]}}}
    return {"settings": {"number_of_replicas": 0, "analysis": analysis}}


class SecuredOldCluster(OldCluster):
    def __init__(self, root):
        super().__init__(root, VERSION, NETWORK, masters=0, data=1, heap_mib=384)
        self.config = self.home / "config"
        subprocess.run(["sh", "-ec", CERTIFICATES], cwd=self.config, check=True, capture_output=True)
        salt = bytes(32)
        key = hashlib.pbkdf2_hmac("sha512", PASSWORD.encode(), salt, 10000, 32)
        (self.config / "users").write_text(f"setup:{{PBKDF2}}10000${b64encode(salt).decode()}${b64encode(key).decode()}\n")
        (self.config / "users_roles").write_text("superuser:setup\n")
        (self.config / "roles.yml").write_text(json.dumps({"reports": READER}))
        (self.config / "stop.txt").write_text("the\n")
        self.authority = (self.config / "ca.pem").read_text()

    def settings(self, name, seeds):
        settings = {key: value for key, value in super().settings(name, seeds).items() if key not in ("node.master", "node.data")}
        tls = {"enabled": True, "key": "old.key", "certificate": "old.pem", "certificate_authorities": ["ca.pem"]}
        return {**settings, "xpack.security.enabled": True, "xpack.security.http.ssl": tls, "xpack.security.transport.ssl": tls,
                "node.attr.zone": "z1", "cluster.routing.allocation.awareness.attributes": "zone"}

    def as_user(self, name):
        return Secured(f"{NETWORK}.1:{HTTP_PORT}", self.authority, name, PASSWORD)


class XPackTakeOver(ClusterStory):
    def __init__(self, esaas, old):
        super().__init__(esaas, "legacy")
        self.old, self.url = old, f"https://{old.address(NODE)}"

    def as_user(self, name):
        place = self.esaas.nodes(self.name)["proxy-0"]["place"]
        return Secured(f"{place['address']}:{place['http_port']}", self.old.authority, name, PASSWORD)

    def can_read(self, user):
        with contextlib.suppress(urllib.error.HTTPError):
            return ask(self.as_user(user), "/books/_count", timeout=60)["count"] == 1

    def declare(self, *names):
        file = self.esaas.root / "files.json"
        file.write_text(json.dumps({"items": [{"kind": "file", "name": name, "body": {"text": "the\n"}} for name in names]}))
        self.do("content set", "--file", file)

    def obstacles(self):
        return " ".join(self.esaas.run("cluster", "move", self.name, "--platform", "mesos", "--dry-run").stderr.split())

    def prepare(self):
        def has_users():
            with contextlib.suppress(OSError):
                return ask(self.old.as_user("setup"), "/_security/user/elastic/_password", {"password": PASSWORD}, "PUT", 30) is not None
        self.esaas.wait("the old node serves", has_users, 240)
        elastic = self.old.as_user("elastic")
        for user, role in (("esaas", "superuser"), ("analyst", "reports")):
            ask(elastic, f"/_security/user/{user}", {"password": PASSWORD, "roles": [role]}, "PUT", 60)
        ask(elastic, "/books", with_stop_words("stop.txt"), "PUT", 60)
        ask(elastic, "/books/_doc/1?refresh=true", {"title": "kept"}, "PUT", 60)

    def remove_obstacles(self):
        self.esaas.run("tenant", "create", "shop")
        self.do("adopt", "--from", self.url, "--tenant", "shop", "--despite-obstacles")
        self.do("proxy set", "--count", "1")
        self.do("group set", "data", "--cpus-milli", "500", "--mem-mib", "1024")
        assert "lack: stop.txt" in self.obstacles() and "lacks: reports" in self.obstacles(), self.obstacles()
        self.declare("stop.txt")
        ask(self.old.as_user("elastic"), "/_security/role/reports", READER, "PUT", 60)
        assert "obstacle" not in self.obstacles(), self.obstacles()
        self.report("the obstacles are gone")

    def take_over(self):
        address = self.as_user("elastic")
        self.writer = Writer(lambda: [address], kind="_doc", pause=0.1)
        self.writer.start()
        operation = self.esaas.json("cluster", "move", self.name, "--platform", "mesos")["operation_id"]
        self.esaas.run("cluster", "old-node", "wait", self.name, NODE, "--timeout", "300s", timeout=330)
        self.declare("stop.txt", "later.txt")
        assert ask(address, "/later", with_stop_words("analysis/later.txt"), "PUT", 60)["shards_acknowledged"], "a file arrives during the move"
        ask(address, "/later", None, "DELETE", 60)
        self.old.stop(NODE)
        self.esaas.run("operation", "wait", operation)
        self.do("user set", "app", "--role", "reader", "--password-file", self.esaas.root / "password")
        assert all(map(self.can_read, ("elastic", "analyst", "app")))
        self.report(f"taken over; {self.writer.failed} writes have failed")

    def give_back(self):
        operation = self.esaas.json("cluster", "move", self.name, "--platform", "outside")["operation_id"]
        (place,) = (node["place"] for node in self.esaas.nodes(self.name).values() if node["group"] == "data")
        self.old.start(NODE, [f"{place['address']}:{place['transport_port']}"], empty=True)
        self.esaas.run("operation", "wait", operation, timeout=600)
        settings = ask(self.old.as_user("elastic"), "/_cluster/settings", timeout=60)
        assert not any(settings.values()), settings
        self.writer.stop()
        assert not self.writer.missing(self.as_user("elastic")) and all(map(self.can_read, ("elastic", "analyst", "app")))
        self.report(f"given back; {self.writer.acknowledged} writes acknowledged, {self.writer.failed} failed")


def main():
    with contextlib.ExitStack() as stack:
        esaas = Installation(sys.argv[1], first_agent_address=f"{NETWORK}.101", version=VERSION)
        stack.callback(esaas.close)
        old = SecuredOldCluster(esaas.root)
        stack.callback(old.close)
        story = XPackTakeOver(esaas, old)
        (esaas.root / "password").write_text(PASSWORD)
        with (esaas.root / "esaas.toml").open("a") as file:
            file.write(f'\n[[remote]]\nurl = "{story.url}"\ntenants = ["shop"]\ntake_over = true\nusername = "esaas"\npassword_file = "password"\n'
                       f'ca_file = "{old.config}/ca.pem"\nca_key_file = "{old.config}/ca.key"\n')
        old.start(NODE)
        esaas.start()
        for step in (story.prepare, story.remove_obstacles, story.take_over, story.give_back):
            step()
    print("1 passed, 0 failed")


main()
