"""One Copier in a driver process, with the test as its transport."""

import json
import subprocess
from collections.abc import Callable
from typing import Any

from nodes import Node

Transport = Callable[[Node, str, str, str], tuple[int, str]]


class Link:
    def __init__(self, driver: str, source: Node, target: Node) -> None:
        self.driver, self.source, self.target = driver, source, target
        # It ends when its input is closed.
        self.process = subprocess.Popen([driver], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.requests = self.bytes = 0

    def attempt(self, call: str, transport: Transport = Node.send, **arguments: Any) -> Any:
        assert self.process.stdin and self.process.stdout
        self.requests = self.bytes = 0
        head: dict[str, Any] = {"call": call, "from": self.source.version, "to": self.target.version, **arguments}
        body = b""
        while True:
            self.process.stdin.write(json.dumps(head).encode() + b"\n" + body)
            self.process.stdin.flush()
            line = json.loads(self.process.stdout.readline())
            if "side" not in line:
                return line
            node = self.source if line["side"] == "from" else self.target
            status, text = transport(
                node, line["method"], line["path"], self.process.stdout.read(line["bytes"]).decode()
            )
            body = text.encode()
            head = {"status": status, "bytes": len(body)}
            self.requests += 1
            self.bytes += len(body)

    def call(self, call: str, transport: Transport = Node.send, **arguments: Any) -> Any:
        result = self.attempt(call, transport, **arguments)
        assert "error" not in result, result
        return result
