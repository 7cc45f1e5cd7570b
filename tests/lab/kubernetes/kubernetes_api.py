"""Requests to a real API server, with a client certificate."""

import http.client
import json
import ssl


class Refused(Exception):
    def __init__(self, status, message):
        super().__init__(f"{status}: {message}")
        self.status = status


class Api:
    def __init__(self, address, port, authority, identity):
        self.address, self.port = address, port
        self.tls = ssl.create_default_context(cafile=authority)
        self.tls.load_cert_chain(identity)

    def _open(self, method, path, body, timeout, headers):
        connection = http.client.HTTPSConnection(self.address, self.port, context=self.tls, timeout=timeout)
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": kind, **headers})
        answer = connection.getresponse()
        if answer.status >= 300:
            raise Refused(answer.status, answer.read().decode())
        return answer

    def text(self, path, method="GET", body=None, **headers):
        with self._open(method, path, body, 60, headers) as answer:
            return answer.read().decode()

    def call(self, method, path, body=None):
        return json.loads(self.text(path, method, body))

    def items(self, path):
        return self.call("GET", path)["items"]

    def watch(self, path):
        """Each object as it is, and then after each change; until the server ends the stream."""
        with self._open("GET", f"{path}?watch=1", None, None, {}) as answer:
            for line in answer:
                event = json.loads(line)
                if event["type"] in ("ADDED", "MODIFIED"):
                    yield event["object"]
