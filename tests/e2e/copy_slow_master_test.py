"""copy_slow_master_test.py ESAAS: a standby follows a source whose master takes 20 s for each answer."""

import contextlib
import http.client
import http.server
import re
import sys
import threading
import time

from followers import Side, installed
from indexing import configure

VERSION = "2.3.3"
DELAY_S = 20
WITHOUT_MASTER = re.compile(r"^/(\?|$)|/_(search|count|mget|refresh|stats)")


def relay_to(address):
    class Relay(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def forward(self):
            with contextlib.closing(http.client.HTTPConnection(address, timeout=60)) as connection:
                connection.request(self.command, self.path, self.rfile.read(int(self.headers.get("Content-Length", 0))))
                answer = connection.getresponse()
                body = answer.read()
            time.sleep(0 if WITHOUT_MASTER.search(self.path) else DELAY_S)
            self.send_response_only(answer.status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_POST = do_DELETE = forward  # noqa: N815

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Relay)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


if __name__ == "__main__":
    with installed(sys.argv[1], "127.0.67.56", VERSION) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        a, b = (Side(esaas, name).create_of(VERSION, 1) for name in "ab")
        a.fill("orders", 20)
        url = relay_to(a.known[0])
        esaas.stop()
        configure(esaas, f'[[remote]]\nurl = "{url}"\ntenants = ["shop"]\n')
        esaas.start()
        esaas.run("cluster", "copy", url, "b", "--standby")
        esaas.wait("it follows", lambda: b.following().get("stage") == "following", timeout=400)
        a.ask(f"/orders/{a.kind}/1", method="DELETE")
        esaas.wait("the delete arrives", lambda: b.count("orders") == 19, timeout=200)
        assert "copy_is_stalled" not in b.holds()
