"""copy_direct_test.py ESAAS VERSION: clients that use the nodes of a cluster, and so are not moved by a switch.

The former source refuses their writes for as long as they are there, and previews and a hold tell of them. Without such clients
it follows at once. One that appears later has it blocked again. One whose machine dies does not hold it for long.
"""

import contextlib
import ctypes
import http.client
import json
import socket
import struct
import sys
import time

from documents import Writer
from engines import named
from followers import installed, operation_in, pair, says

RULE = "direct_clients_are_seen"
SO_ATTACH_FILTER = 26
BPF_RETURN = 0x06


class KeepingWriter(Writer):
    """Keeps one connection, as the official clients do."""

    def __init__(self, cluster):
        super().__init__(lambda: cluster.known, "orders", 0.1, cluster.kind)
        self.connection = connection_to(cluster.known[0])

    def put(self, address, identifier, number):
        headers = {"Content-Type": "application/json", "User-Agent": "sniffer/1", **getattr(address, "headers", {})}
        self.connection.request("PUT", f"/{self.index}/{self.kind}/{identifier}", json.dumps({"number": number}), headers)
        answer = self.connection.getresponse()
        answer.read()
        if answer.status >= 300:
            raise ValueError(answer.status)


def connection_to(address):
    tls = getattr(address, "tls", None)
    connection = http.client.HTTPSConnection(address, context=tls) if tls else http.client.HTTPConnection(address)
    connection.connect()
    return connection


def go_silent(connection):
    """Like a dead machine, the client answers nothing and closes nothing: a socket filter drops all that arrives."""
    drop_all = ctypes.create_string_buffer(struct.pack("HBBI", BPF_RETURN, 0, 0, 0))
    connection.sock.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", 1, ctypes.addressof(drop_all)))


def refuses(cluster, index):
    try:
        cluster.write(index, [0])
    except OSError as error:
        return getattr(error, "code", None) == 403
    return False


def held(cluster):
    cluster.esaas.wait(f"{cluster.name} tells of direct clients", lambda: RULE in cluster.holds())
    return cluster.holds()[RULE]["why"]


def direct_writer(a, b):
    has_names = a.esaas.version.startswith("8.")
    a.create_index("orders")
    writer = KeepingWriter(a)
    writer.start()
    a.esaas.wait("it writes", lambda: writer.acknowledged > 5)
    with contextlib.closing(connection_to(a.address)) as proxied:
        proxied.request("GET", "/orders/_search", headers={"User-Agent": "moved/1", **getattr(a.address, "headers", {})})
        assert proxied.getresponse().status == 200
    previewed = "(sniffer/1)" if has_names else "Open connections to the nodes of a:"
    says(preview := b.preview("copy a"), previewed)
    assert "moved/1" not in preview and "(esaas)" not in preview, preview
    b.do("copy a", "--standby")
    says(b.preview("switch"), previewed)
    b.has_switched(a, b.do("switch"))
    acknowledged = writer.acknowledged
    told = "(sniffer/1)" if has_names else "Open connections of clients: "
    says(held(a), told)
    says(a.preview("release", "--confirm", "a"), told)
    a.report(held(a))
    a.create_index("tomorrow")
    a.esaas.wait("a new index is blocked too", lambda: refuses(a, "tomorrow"))
    a.ask("/tomorrow", method="DELETE")
    b.write("orders", range(3), a.address)
    writer.stop()
    assert writer.acknowledged == acknowledged and writer.failed > 20 and not writer.missing(a.address)
    writer.connection.close()
    assert a.follows(b)["lost_writes"] == 0 and RULE not in a.holds()
    a.wait_count("orders", acknowledged + 3)
    a.report(f"the address has all {acknowledged} acknowledged writes; {writer.failed} were refused")


def without_direct_clients(a, b):
    writer = Writer(lambda: [a.address], "moved", 0.05, a.kind)
    writer.start()
    a.esaas.wait("it writes", lambda: writer.acknowledged > 5)
    a.has_switched(b, a.do("switch"))
    began = time.monotonic()
    b.esaas.wait("b follows", lambda: RULE in b.holds() or b.following()["stage"] == "following")
    assert RULE not in b.holds(), b.holds()
    b.report(f"with clients only at the address, the former source follows after {time.monotonic() - began:.1f} s")
    writer.stop()
    assert not writer.missing(a.address)


def late_writer(a, b):
    """It has a connection for each request."""
    writer = Writer(lambda: b.known, "orders", 0.2, b.kind)
    writer.put = lambda address, identifier, number: Writer.put(writer, address, "late-" + identifier, number)
    writer.start()
    held(b)
    writer.stop()
    assert writer.failed > 10
    a.report(f"a client that came later had {writer.acknowledged} writes acknowledged, and {writer.failed} refused")
    with contextlib.closing(connection_to(b.known[0])):
        operation = operation_in(a.esaas.run("cluster", "follower", "create", "a", "b", "--standby"))
        a.esaas.wait("the operation is held", lambda: operation in json.dumps(b.holds()[RULE]))
        a.esaas.run("operation", "override", operation, RULE, "--reason", "it only reads")
        a.esaas.run("operation", "wait", operation)
        b.follows(a)
    a.wait_count("esaas-lost-writes", writer.acknowledged)
    b.report("with an override it follows although a client is connected, and the acknowledged writes are kept")


def dead_client(a, b):
    with contextlib.closing(connection_to(a.known[0])) as connection:
        connection.request("GET", "/orders/_search", headers=getattr(a.known[0], "headers", {}))
        connection.getresponse().read()
        b.has_switched(a, b.do("switch"))
        says(held(a), "If a connection from a dead machine stays open, restart a.")
        go_silent(connection)
        if a.esaas.version.startswith("2."):
            a.do("restart")
        a.esaas.wait("the dead client no longer counts", lambda: RULE not in a.holds(), timeout=240)
        a.follows(b)
    a.report("it follows although a client has died with an open connection")


def main():
    version = named(sys.argv[2])
    with installed(sys.argv[1], "127.0.87.11" if version.startswith("2.") else "127.0.87.21", version) as esaas:
        a, b = pair(esaas, version, version)
        if version.startswith("8."):  # it refuses legacy templates beside this one
            a.ask("/_index_template/all", {"index_patterns": ["*"], "priority": 7}, "PUT")
        for step in (direct_writer, without_direct_clients, late_writer, dead_client):
            step(a, b)


if __name__ == "__main__":
    main()
