"""The controller's client of Kubernetes against a scripted API server: pages, bookmarks, 410, 429, tokens that rotate, exec
plugins, and kubeconfig files as people save them."""

import http.server
import json
import queue
import subprocess
import sys
import threading
import time
import unittest
import urllib.parse

from installation import Installation

BINARY = sys.argv.pop(1)
KUBECONFIG = """apiVersion: v1
current-context: one
contexts: [{{name: one, context: {{cluster: one, user: one}}}}]
clusters: [{{name: one, cluster: {{server: "http://127.0.0.1:{port}/behind/a/gateway/"}}}}]
users: [{{name: one, user: {user}}}]
"""


def machine(name):
    return {"metadata": {"name": name, "uid": name, "resourceVersion": "5"},
            "status": {"conditions": [{"type": "Ready", "status": "True"}], "allocatable": {"cpu": "4", "memory": "8Gi"}}}


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def answer(self, status, body, **headers):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode() if body else b"")

    def do_GET(self):
        server, url = self.server, urllib.parse.urlsplit(self.path)
        query, is_of_machines = dict(urllib.parse.parse_qsl(url.query)), url.path == "/behind/a/gateway/api/v1/nodes"
        if is_of_machines:
            server.asked.append({**query, "at": time.monotonic()})
        if self.headers["Authorization"] != f"Bearer {server.token}":
            return self.answer(401, {"message": "Unauthorized"})
        if is_of_machines and server.throttles:
            server.throttles = False
            return self.answer(429, {"message": "Too many requests"}, Retry_After="2")
        if "watch" not in query:
            at = int(query.get("continue", 0))
            items = server.machines[at:] if is_of_machines else []
            return self.answer(200, {"metadata": {"resourceVersion": "7", "continue": str(at + 1) if items[1:] else ""}, "items": items[:1]})
        self.answer(200, None)
        self.wfile.flush()
        self.wfile.write(json.dumps((server.events if is_of_machines else queue.Queue()).get()).encode() + b"\n")
        time.sleep(1.1)


class Client(unittest.TestCase):
    def setUp(self):
        self.server = server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.socket.listen(64)
        server.token, server.throttles, server.asked, server.events = "first", False, [], queue.Queue()
        server.machines = [machine(name) for name in "abc"]
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        self.esaas = Installation(BINARY, master="unused:1")
        self.addCleanup(self.esaas.close)
        self.config = self.esaas.root / "esaas.toml"
        text = self.config.read_text()
        self.config.write_text(text[:text.index("[mesos]")] + '[[kubernetes]]\nkubeconfig = "kubeconfig"\nimage = "base:1"\n' +
                               text[text.index("[isolation]"):])
        self.write_kubeconfig("{token: first}")

    def write_kubeconfig(self, user, encoding="utf-8", newline="\n"):
        (self.esaas.root / "kubeconfig").write_text(KUBECONFIG.format(port=self.server.server_port, user=user), encoding, newline=newline)

    def wait_machines(self, names):
        self.esaas.wait(f"it knows {names}", lambda: "".join(one["hostname"] for one in self.esaas.json("capacity")["items"]) == names)

    def end_watch(self, kind, body):
        """Returns the next request about machines."""
        count = len(self.server.asked)
        self.server.events.put({"type": kind, "object": body})
        self.esaas.wait("it asks again", lambda: len(self.server.asked) > count)
        return self.server.asked[count]

    def test_lists_in_pages_and_watches_from_the_last_bookmark_until_it_is_gone(self):
        self.server.throttles = True
        self.esaas.start()
        self.wait_machines("abc")
        refused, first, *_, watch = self.server.asked
        self.assertGreaterEqual(first["at"] - refused["at"], 2)
        self.assertEqual((watch["resourceVersion"], watch["allowWatchBookmarks"]), ("7", "true"))
        self.assertEqual(self.end_watch("BOOKMARK", {"metadata": {"resourceVersion": "90"}})["resourceVersion"], "90")
        del self.server.machines[1]
        self.assertNotIn("watch", self.end_watch("ERROR", {"kind": "Status", "code": 410, "message": "too old"}))
        self.esaas.wait("it is connected", lambda: self.esaas.readiness()["ready"])
        self.wait_machines("ac")

    def follow_rotation(self):
        self.esaas.start()
        self.server.token = "second"
        self.end_watch("BOOKMARK", {"metadata": {"resourceVersion": "8"}})
        self.esaas.wait("it says why", lambda: "Unauthorized" in self.esaas.run("platforms").stdout)
        (self.esaas.root / "token").write_text("second\n")
        self.esaas.wait("it is connected", lambda: self.esaas.readiness()["ready"])
        self.assertNotIn("second", (self.esaas.root / "esaas.log").read_text())

    def test_a_token_file_rotates(self):
        (self.esaas.root / "token").write_text("first\r\n", "utf-8-sig")
        self.write_kubeconfig("{tokenFile: token}", "utf-16", "\r\n")
        self.follow_rotation()

    def test_an_exec_plugin_is_asked_again_after_a_refusal(self):
        (self.esaas.root / "token").write_text("first")
        plugin = self.esaas.root / "plugin"
        plugin.write_text("""#!/bin/sh
printf '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "%s"}}' "$(cat "$FOLDER/$1")"
""")
        plugin.chmod(0o755)
        self.write_kubeconfig(json.dumps({"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": "./plugin", "args": ["token"],
                                                   "env": [{"name": "FOLDER", "value": str(self.esaas.root)}]}}))
        self.follow_rotation()

    def test_a_wrong_kubeconfig_is_named_without_its_secrets(self):
        for user, words in (("{token: [hush", "is not valid YAML"), ("{auth-provider: {name: hush}}", "auth-provider"),
                            ("{client-certificate-data: aHVzaA==}", "go together"), ("{tokenFile: absent}", "absent cannot be read")):
            self.write_kubeconfig(user)
            done = subprocess.run([BINARY, "serve", "--config", self.config, "--check-config"], capture_output=True, text=True, check=False)
            self.assertTrue(done.returncode != 0 and words in done.stderr and "hush" not in done.stderr, done.stderr)


unittest.main(warnings="ignore")
