"""take_over_secured_test.py ESAAS: a secured OpenSearch is taken over under its own authority, and keeps its users and its sign-on.
Then it gets a user who is limited to some indices, and an audit log."""

import base64
import contextlib
import hmac
import json
import os
import ssl
import subprocess
import sys
import tarfile
import urllib.error
import urllib.request

from cluster_story import ClusterStory
from documents import Secured, ask
from engines import HAS_SECURITY_PLUGIN as VERSION
from installation import Installation, elasticsearch_archive, fetched_tool, java_home

HOST, PASSWORD, TOKEN_KEY = "127.0.185.1", "a-long-Password-1", b"k" * 64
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


def start_old_node(root):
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
    jwt = {"type": "jwt", "challenge": False, "config": {"signing_key": base64.b64encode(TOKEN_KEY).decode(), "roles_key": "roles"}}
    domains = {"jwt": {"http_enabled": True, "order": 0, "http_authenticator": jwt, "authentication_backend": {"type": "noop"}},
               "basic": {"http_enabled": True, "order": 1, "http_authenticator": {"type": "basic", "challenge": True},
                         "authentication_backend": {"type": "intern"}}}
    files = {"internal_users": ("internalusers", {name: {"hash": hashed, "backend_roles": ["admin"]} for name in ("esaas", "owner")}),
             "config": ("config", {"config": {"dynamic": {"authc": domains}}})}
    for name, (kind, content) in files.items():
        (config / f"opensearch-security/{name}.yml").write_text(json.dumps({"_meta": {"type": kind, "config_version": 2}, **content}))
    settings = {"cluster.name": "old", "node.name": "os1", "network.host": HOST, "http.port": 29200, "transport.port": 29300,
                "cluster.initial_cluster_manager_nodes": ["os1"], "plugins.security.ssl.http.enabled": True,
                "plugins.security.nodes_dn": ["CN=old,O=Shop", "CN=node"], "plugins.security.allow_default_init_securityindex": True,
                **{f"plugins.security.ssl.{layer}.{key}_filepath": file for layer in ("http", "transport")
                   for key, file in (("pemcert", "old.pem"), ("pemkey", "old.key"), ("pemtrustedcas", "ca.pem"))}}
    (config / "opensearch.yml").write_text(json.dumps(settings))
    user = {"user": "nobody"} if os.getuid() == 0 else {}
    if user:
        subprocess.run(["chown", "-R", "nobody", home], check=True)
    with (root / "old.log").open("w") as log:
        return config, subprocess.Popen([home / "bin/opensearch"], stdout=log, stderr=log, cwd=home, **user,
                                        env={**environment, "OPENSEARCH_JAVA_OPTS": "-Xms384m -Xmx384m -XX:TieredStopAtLevel=1"})


class SecuredTakeOver(ClusterStory):
    def __init__(self, esaas, authority, old):
        super().__init__(esaas, "legacy")
        self.authority, self.old = authority, old

    def as_user(self, name):
        place = self.esaas.nodes(self.name)["proxy-0"]["place"]
        return Secured(f"{place['address']}:{place['http_port']}", self.authority, name, PASSWORD)

    def count_with_token(self):
        def encoded(data):
            return base64.urlsafe_b64encode(data).rstrip(b"=")
        claims = b".".join(encoded(json.dumps(one).encode()) for one in ({"alg": "HS512"}, {"sub": "someone", "roles": "admin"}))
        token = (claims + b"." + encoded(hmac.digest(TOKEN_KEY, claims, "sha512"))).decode()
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
        self.do("resize", "--group", "data", "--cpus-milli", "500", "--mem-mib", "1024")
        self.do("configure", "--group", "data", "plugins.security.audit.type=internal_opensearch",
                "plugins.security.unsupported.restapi.allow_securityconfig_modification=true")
        operation = self.esaas.json("cluster", "move", self.name, "--platform", "mesos")["operation_id"]
        self.esaas.run("cluster", "old-node", "wait", self.name, "os1", "--timeout", "300s", timeout=330)
        self.old.terminate()
        self.esaas.run("operation", "wait", operation)
        assert ask(self.as_user("owner"), "/books/_count", timeout=60)["count"] == self.count_with_token() == 1
        self.report("taken over")

    def limit_a_user(self):
        file = self.esaas.root / "password"
        self.do("user set", "app", "--role", "writer", "--index", "logs-*", "--password-file", file)
        app = self.as_user("app")
        assert status_of(app, "/logs-1/_doc/1", {"line": 1}, "PUT") == 200
        refused = [status_of(app, "/books/_count"), status_of(app, "/_index_template/books", {"index_patterns": ["books*"]}, "PUT")]
        assert refused == [403, 403], refused

    def change_sign_on_and_audit(self):
        owner = self.as_user("owner")
        ask(owner, "/_plugins/_security/api/securityconfig", [{"op": "remove", "path": "/config/dynamic/authc/jwt"}], "PATCH", 60)
        self.esaas.wait("refusals are audited", lambda: ask(owner, "/security-auditlog-*/_count?q=app", timeout=60)["count"] > 0)
        assert self.do("configure", "--group", "data", "plugins.security.authcz.admin_dn=CN=other", check=False).returncode != 0


def main():
    with contextlib.ExitStack() as stack:
        esaas = Installation(sys.argv[1], first_agent_address="127.0.185.101", version=VERSION)
        stack.callback(esaas.close)
        config, old = start_old_node(esaas.root)
        stack.callback(old.kill)
        stack.push(lambda kind, *_: print((esaas.root / "old.log").read_text()[-3000:]) if kind else None)
        (esaas.root / "password").write_text(PASSWORD)
        with (esaas.root / "esaas.toml").open("a") as file:
            file.write(f'\n[[remote]]\nurl = "{URL}"\ntenants = ["shop"]\ntake_over = true\nusername = "esaas"\npassword_file = "password"\n'
                       f'ca_file = "{config}/ca.pem"\nca_key_file = "{config}/ca.key"\nnodes_dn = ["CN=old,O=Shop"]\n')
        esaas.start()
        story = SecuredTakeOver(esaas, (config / "ca.pem").read_text(), old)
        for step in (story.take_over, story.limit_a_user, story.change_sign_on_and_audit):
            step()
    print("1 passed, 0 failed")


main()
