"""take_over_secured_test.py ESAAS [DELAY_S]: a secured OpenSearch is taken over under its own authority, and keeps its users and its Keycloak.
Then it gets a user who is limited to some indices, and an audit log, and is given back."""

import contextlib
import json
import os
import shutil
import signal
import ssl
import subprocess
import sys
import tarfile
import urllib.error
import urllib.parse
import urllib.request

import keycloak_test
from cluster_story import ClusterStory
from documents import Secured, Writer, ask
from engines import HAS_SECURITY_PLUGIN as VERSION
from installation import Installation, elasticsearch_archive, fetched_tool, free_port, java_home
from sign_in_test import make_certificate

HOST, PASSWORD = "127.0.185.1", "a-long-Password-1"
URL = f"https://{HOST}:29200"
CERTIFICATES = f"""openssl req -x509 -newkey rsa:2048 -nodes -subj /O=Shop/CN=Root -keyout ca.key -out ca.pem -addext keyUsage=keyCertSign
openssl req -x509 -newkey rsa:2048 -nodes -subj /O=Shop/CN=old -keyout old.key -out old.pem -CA ca.pem -CAkey ca.key \
  -addext subjectAltName=IP:{HOST} -addext basicConstraints=CA:FALSE"""


def status_of(address, path, body=None, method=None):
    try:
        ask(address, path, body, method, timeout=60)
    except urllib.error.HTTPError as error:
        return error.code
    return 200


def start_old_node(root, realm):
    with tarfile.open(elasticsearch_archive(VERSION)) as archive:
        archive.extractall(root / "old")
    (home,) = (root / "old").iterdir()
    (home / "plugins").mkdir(exist_ok=True)
    config, environment = home / "config", {"PATH": os.environ["PATH"], "OPENSEARCH_JAVA_HOME": java_home(VERSION)}
    subprocess.run([home / "bin/opensearch-plugin", "install", "--batch", f"file://{fetched_tool('plugin', VERSION)}"], env=environment,
                   check=True, capture_output=True)
    subprocess.run(["sh", "-ec", CERTIFICATES], cwd=config, check=True, capture_output=True)
    hashed = subprocess.run(["bash", home / "plugins/opensearch-security/tools/hash.sh", "-p", PASSWORD], env=environment, check=True,
                            capture_output=True, text=True).stdout.split()[-1]
    openid = {"type": "openid", "challenge": False, "config": {
        "openid_connect_url": f"{realm}/.well-known/openid-configuration", "subject_key": "preferred_username", "roles_key": "groups",
        "openid_connect_idp": {"enable_ssl": True, "pemtrustedcas_content": (root / "provider.pem").read_text()}}}
    domains = {"keycloak": {"http_enabled": True, "order": 0, "http_authenticator": openid, "authentication_backend": {"type": "noop"}},
               "basic": {"http_enabled": True, "order": 1, "http_authenticator": {"type": "basic", "challenge": True},
                         "authentication_backend": {"type": "intern"}}}
    files = {"internal_users": ("internalusers", {name: {"hash": hashed, "backend_roles": ["admin"]} for name in ("esaas", "owner")}),
             "roles_mapping": ("rolesmapping", {"all_access": {"backend_roles": ["admin"]}, "readall": {"backend_roles": ["shop-team"]}}),
             "config": ("config", {"config": {"dynamic": {"authc": domains}}})}
    for name, (kind, content) in files.items():
        (config / f"opensearch-security/{name}.yml").write_text(json.dumps({"_meta": {"type": kind, "config_version": 2}, **content}))
    settings = {"cluster.name": "old", "node.name": "os1", "network.host": HOST, "http.port": 29200, "transport.port": 29300,
                "cluster.initial_cluster_manager_nodes": ["os1"], "plugins.security.ssl.http.enabled": True,
                "plugins.security.nodes_dn": ["CN=old,O=Shop", "CN=node"], "plugins.security.allow_default_init_securityindex": True,
                **{f"plugins.security.ssl.{layer}.{key}_filepath": file for layer in ("http", "transport")
                   for key, file in (("pemcert", "old.pem"), ("pemkey", "old.key"), ("pemtrustedcas", "ca.pem"))}}
    (config / "opensearch.yml").write_text(json.dumps(settings))
    return config, run_old_node(root, home)


def run_old_node(root, home):
    user = {"user": "nobody"} if os.getuid() == 0 else {}
    if user:
        subprocess.run(["chown", "-R", "nobody", home], check=True)
    environment = {"PATH": os.environ["PATH"], "OPENSEARCH_JAVA_HOME": java_home(VERSION), "OPENSEARCH_JAVA_OPTS": "-Xms384m -Xmx384m -XX:TieredStopAtLevel=1"}
    with (root / "old.log").open("a") as log:
        return subprocess.Popen([home / "bin/opensearch"], stdout=log, stderr=log, cwd=home, env=environment, **user)


def start_again(root, seed):
    (home,) = (root / "old").iterdir()
    shutil.rmtree(home / "data")
    file = home / "config/opensearch.yml"
    settings = {key: value for key, value in json.loads(file.read_text()).items() if "initial" not in key}
    file.write_text(json.dumps({**settings, "discovery.seed_hosts": [seed]}))
    return run_old_node(root, home)


class SecuredTakeOver(ClusterStory):
    def __init__(self, esaas, authority, old, realm):
        super().__init__(esaas, "legacy")
        self.authority, self.old, self.realm = authority, old, realm

    def as_user(self, name):
        place = self.esaas.nodes(self.name)["proxy-0"]["place"]
        return Secured(f"{place['address']}:{place['http_port']}", self.authority, name, PASSWORD)

    def count_with_token(self):
        form = {"grant_type": "password", "scope": "openid", "client_id": "esaas", "client_secret": keycloak_test.CLIENT_SECRET,
                "username": "operator", "password": keycloak_test.PASSWORD}
        with urllib.request.urlopen(f"{self.realm}/protocol/openid-connect/token", urllib.parse.urlencode(form).encode(), timeout=60,
                                    context=ssl.create_default_context(cafile=self.esaas.root / "provider.pem")) as answer:
            token = json.load(answer)["id_token"]
        request = urllib.request.Request(f"https://{self.as_user('owner')}/books/_count", headers={"Authorization": f"Bearer {token}"})
        with urllib.request.urlopen(request, timeout=60, context=ssl.create_default_context(cadata=self.authority)) as answer:
            return json.load(answer)["count"]

    def take_over(self):
        def is_written():
            with contextlib.suppress(OSError):
                return ask(Secured(f"{HOST}:29200", self.authority, "owner", PASSWORD), "/books/_doc/1?refresh=true", {"title": "kept"}, "PUT", 30)
        self.esaas.wait("the old node serves", is_written, 240)
        self.esaas.run("tenant", "create", "shop")
        print(self.do("adopt", "--from", URL, "--tenant", "shop").stdout)
        self.do("proxy set", "--count", "1")
        self.esaas.wait("the proxy serves", lambda: status_of(self.as_user("owner"), "/books/_count") == 200)
        assert self.count_with_token() == 1
        address = self.as_user("owner")
        self.writer = Writer(lambda: [address], kind="_doc", pause=0.1)
        self.writer.start()
        self.do("resize", "--group", "data", "--cpus-milli", "500", "--mem-mib", "1024")
        self.do("configure", "--group", "data", "plugins.security.audit.type=internal_opensearch",
                "plugins.security.unsupported.restapi.allow_securityconfig_modification=true")
        operation = self.esaas.json("cluster", "move", self.name, "--platform", "mesos")["operation_id"]
        self.esaas.run("cluster", "old-node", "wait", self.name, "os1", "--timeout", f"{300 * self.esaas.patience}s", timeout=330)
        self.esaas.kill()
        self.old.terminate()
        self.old.wait(60)
        self.esaas.start()
        self.esaas.run("operation", "wait", operation)
        assert ask(self.as_user("owner"), "/books/_count", timeout=60)["count"] == self.count_with_token() == 1
        self.report(f"taken over; {self.writer.failed} writes have failed")

    def give_back(self):
        operation = self.esaas.json("cluster", "move", self.name, "--platform", "outside")["operation_id"]
        self.esaas.wait("an old node is asked for", lambda: "waits_for_old_node" in str(self.esaas.cluster(self.name)["holds"]))
        (place,) = (node["place"] for node in self.esaas.nodes(self.name).values() if node["group"] == "data")
        self.old = start_again(self.esaas.root, f"{place['address']}:{place['transport_port']}")
        self.esaas.run("operation", "wait", operation, timeout=600)
        assert set(self.esaas.nodes(self.name)) == {"os1", "proxy-0"}
        self.writer.stop()
        self.report(f"given back; {self.writer.acknowledged} writes acknowledged, {self.writer.failed} failed")
        assert not self.writer.missing(self.as_user("owner")) and self.count_with_token() == 1
        assert not any(ask(self.as_user("owner"), "/_cluster/settings", timeout=60).values())

    def limit_a_user(self):
        file = self.esaas.root / "password"
        self.do("user set", "app", "--role", "writer", "--index", "logs-*", "--password-file", file)
        app = self.as_user("app")
        assert status_of(app, "/logs-1/_doc/1", {"line": 1}, "PUT") == 200
        refused = [status_of(app, "/books/_count"), status_of(app, "/_index_template/books", {"index_patterns": ["books*"]}, "PUT")]
        assert refused == [403, 403], refused
        self.do("user remove", "app")
        assert status_of(self.as_user("owner"), "/_plugins/_security/api/roles/esaas-user-app") == 404

    def change_sign_on_and_audit(self):
        owner = self.as_user("owner")
        ask(owner, "/_plugins/_security/api/securityconfig", [{"op": "replace", "path": "/config/dynamic/authc/keycloak/order", "value": -1}], "PATCH", 60)
        self.esaas.wait("refusals are audited", lambda: ask(owner, "/security-auditlog-*/_count?q=app", timeout=60)["count"] > 0)
        assert self.do("configure", "--group", "data", "plugins.security.authcz.admin_dn=CN=other", check=False).returncode != 0


def main():
    with contextlib.ExitStack() as stack:
        esaas = Installation(sys.argv[1], first_agent_address="127.0.185.101", version=VERSION)
        stack.callback(esaas.close)
        if len(sys.argv) > 2:
            esaas.slow_down(float(sys.argv[2]))
        make_certificate(esaas)
        port = free_port()
        realm = f"https://127.0.0.1:{port}/realms/company"
        keycloak = stack.enter_context(keycloak_test.start_keycloak(esaas, port, directAccessGrantsEnabled=True))
        stack.callback(os.killpg, keycloak.pid, signal.SIGKILL)
        config, old = start_old_node(esaas.root, realm)
        story = SecuredTakeOver(esaas, (config / "ca.pem").read_text(), old, realm)
        stack.callback(lambda: story.old.kill())
        stack.push(lambda kind, *_: print((esaas.root / "old.log").read_text()[-3000:]) if kind else None)
        (esaas.root / "password").write_text(PASSWORD)
        with (esaas.root / "esaas.toml").open("a") as file:
            file.write(f'\n[[remote]]\nurl = "{URL}"\ntenants = ["shop"]\ntake_over = true\nusername = "esaas"\npassword_file = "password"\n'
                       f'ca_file = "{config}/ca.pem"\nca_key_file = "{config}/ca.key"\nnodes_dn = ["CN=old,O=Shop"]\n')
        esaas.start()
        esaas.wait("Keycloak serves its realm", lambda: keycloak_test.serves(esaas, port), timeout=600)
        for step in (story.take_over, story.limit_a_user, story.change_sign_on_and_audit, story.give_back):
            step()
    print("1 passed, 0 failed")


main()
