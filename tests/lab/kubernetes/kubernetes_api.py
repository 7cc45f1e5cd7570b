"""Requests to a real API server, with a client certificate."""

import http.client
import json
import ssl
import threading


class Refused(Exception):
    def __init__(self, status, message):
        super().__init__(f"{status}: {message}")
        self.status = status


class Api:
    def __init__(self, address, port, authority, identity):
        self.address, self.port = address, port
        self.tls = ssl.create_default_context(cafile=authority)
        self.tls.load_cert_chain(identity)
        self._kept = threading.local()

    def _connect(self, timeout):
        return http.client.HTTPSConnection(self.address, self.port, context=self.tls, timeout=timeout)

    @staticmethod
    def _ask(connection, method, path, body, headers):
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": kind, **headers})
        answer = connection.getresponse()
        if answer.status >= 300:
            raise Refused(answer.status, answer.read().decode())
        return answer

    def text(self, path, method="GET", body=None, **headers):
        with self._ask(self._connect(60), method, path, body, headers) as answer:
            return answer.read().decode()

    def call(self, method, path, body=None):
        return json.loads(self.text(path, method, body))

    def call_often(self, method, path, body):
        """On a connection that stays open for this thread."""
        if not hasattr(self._kept, "connection"):
            self._kept.connection = self._connect(60)
        self._ask(self._kept.connection, method, path, body, {}).read()

    def items(self, path):
        return self.call("GET", path)["items"]

    def watch(self, path):
        """Each object as it is, and then after each change; until the server ends the stream."""
        with self._ask(self._connect(None), "GET", f"{path}?watch=1", None, {}) as answer:
            for line in answer:
                event = json.loads(line)
                if event["type"] in ("ADDED", "MODIFIED"):
                    yield event["object"]
