"""noisy_caller_test.py ESAAS: what one tenant holds or types stays its own matter. No engine starts."""

import contextlib
import http.client
import json
import resource
import socket
import sys
import urllib.request

from followers import says
from installation import Installation

CONNECTIONS_MAX, STREAMS_MAX, SIGN_INS_MAX = 1024, 64, 64


class Story:
    def __init__(self, esaas):
        self.esaas = esaas
        self.tokens = {"admin": esaas.data / "admin-token"}
        for tenant in ("a", "b"):
            esaas.run("tenant", "create", tenant)
            self.tokens[tenant] = esaas.root / f"{tenant}.token"
            esaas.run("token", "issue", "operator", "--tenant", tenant, "--out", self.tokens[tenant])

    def secret(self, who):
        return self.tokens[who].read_text().strip()

    def begin(self, who, path, **headers):
        """The connection, and the answer with its body unread."""
        connection = http.client.HTTPConnection("127.0.0.1", self.esaas.port, timeout=30)
        connection.request("GET", path, headers={"Authorization": f"Bearer {self.secret(who)}", **headers})
        return connection, connection.getresponse()

    def others_are_served(self):
        assert self.esaas.readiness()["ready"]
        for who in ("b", "admin"):
            says(self.esaas.run("audit", "--format", "csv", token_file=self.tokens[who]).stdout, "token")
            connection, answer = self.begin(who, "/v1/events")
            assert answer.status == 200, (who, answer.status)
            connection.close()

    def streams(self):
        with contextlib.ExitStack() as held:
            count = 0
            while count <= STREAMS_MAX:
                connection, answer = self.begin("a", "/v1/events")
                held.callback(connection.close)
                if answer.status != 200:
                    break
                count += 1
            assert (count, answer.status) == (STREAMS_MAX // 2, 503)
            self.others_are_served()

    def connections(self):
        for is_signed_in in (False, True):
            with contextlib.ExitStack() as held:
                for _ in range(CONNECTIONS_MAX + 100):
                    if is_signed_in:
                        connection, answer = self.begin("a", "/v1/clusters")
                        answer.read()
                    else:
                        connection = socket.create_connection(("127.0.0.1", self.esaas.port))
                    held.callback(connection.close)
                self.others_are_served()

    def sign_ins(self):
        """More than can wait, with a right password, so that no lock-out ends them."""
        password = self.esaas.root / "password"
        password.write_text("a long example password")
        self.esaas.run("person", "create", "clerk", "--role", "viewer:a", "--password-file", password)
        with contextlib.ExitStack() as held:
            def send(address):
                connection = held.enter_context(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.esaas.port, timeout=60)))
                connection.request("POST", "/v1/session", json.dumps({"name": "clerk", "password": password.read_text()}),
                                   {"Content-Type": "application/json", "X-Forwarded-For": address})
                return connection
            flood = [send("192.0.2.1") for _ in range(2 * SIGN_INS_MAX)]
            assert send("192.0.2.2").getresponse().status == 200
            assert {one.getresponse().status for one in flood} == {200, 429}

    def typed_secrets(self):
        esaas, token = self.esaas, self.secret("admin")
        refused = esaas.run("token", "revoke", token, check=False)
        assert refused.returncode == 3
        esaas.run("cluster", "create", "big", "--tenant", "a", "--version", esaas.version, "--mem-mib", "60000",
                  "--reason", "two\r\nlines, see http://me:word@example.com", token_file=self.tokens["a"])
        says(esaas.run("audit", "--format", "csv").stdout, "two lines, see http://me:[redacted]@example.com")
        body = json.dumps({"cluster": "big", "request": {"restart": {}}, "reason": f"x\x1b[2Jy {token}"})
        headers = {"Authorization": f"Bearer {self.secret('a')}", "Content-Type": "application/json"}
        urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{esaas.port}/v1/operations", body.encode(), headers)).close()
        esaas.wait("the refusal is audited", lambda: "/v1/tokens/esaas_[redacted]" in esaas.run("audit", "--format", "csv").stdout)
        why = esaas.run("why", "cluster", "big").stdout
        shown = why + esaas.run("operation", "list", "-o", "wide").stdout + refused.stderr
        assert "\x1b" not in shown and "x [2Jy" in shown, shown
        assert token not in shown + esaas.run("audit", "--json").stdout + (esaas.root / "esaas.log").read_text()

    def address_behind_a_proxy(self):
        connection, answer = self.begin("b", "/v1/agents", **{"X-Forwarded-For": "203.0.113.5, 198.51.100.7"})
        assert answer.status == 403
        connection.close()
        self.esaas.wait("it is audited", lambda: "198.51.100.7" in self.esaas.run("audit", "--format", "csv").stdout)
        assert "203.0.113.5" not in self.esaas.run("audit", "--format", "csv").stdout


def main():
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(hard, 4096), hard))
    esaas = Installation(sys.argv[1], first_agent_address="127.0.67.221", agents=1)
    try:
        config = esaas.root / "esaas.toml"
        config.write_text(config.read_text().replace("[http]\n", '[http]\ntrusted_proxies = ["127.0.0.1"]\n'))
        esaas.start()
        story = Story(esaas)
        for step in (story.streams, story.connections, story.sign_ins, story.typed_secrets, story.address_behind_a_proxy):
            step()
        esaas.stop()
    finally:
        esaas.close()
    print("5 passed, 0 failed")


if __name__ == "__main__":
    main()
