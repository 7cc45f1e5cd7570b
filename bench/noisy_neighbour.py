"""noisy_neighbour.py ESAAS [ROUNDS]: tenant b's searches and API calls while tenant a misbehaves, beside the same while a is quiet.

a's plugin fills its volume and keeps four threads busy, and a's token holds all the connections and streams that it can get. Both
have a node of Elasticsearch 2.3.3 on the embedded Mesos with its limits, which needs root. Each round measures without noise,
with each kind of it, and with both.
Budget: b's p99 within twice its quiet value, and no request of b fails.
"""

import contextlib
import http.client
import resource
import socket
import statistics
import sys
import time
from collections.abc import Callable

import by_hand  # noqa: F401  (it knows where the end-to-end tests' modules are)
from followers import Side
from installation import Installation
from limits_test import install_probe, limited_installation

REQUESTS = 1000
# In their order: whether a's node misbehaves, and whether a holds connections.
NOISES = {"quiet": (False, False), "connections": (False, True), "node": (True, False), "both": (True, True)}


def milliseconds(address: str, path: str, headers: dict[str, str]) -> tuple[list[float], int]:
    """Of each request, on a connection of its own; and how many failed."""
    times, failed = [], 0
    for _ in range(REQUESTS):
        began = time.perf_counter()
        with contextlib.closing(http.client.HTTPConnection(address, timeout=30)) as connection:
            try:
                connection.request("GET", path, headers=headers)
                answer = connection.getresponse()
                answer.read()
                failed += answer.status != 200
            except OSError:
                failed += 1
        times.append(1000 * (time.perf_counter() - began))
        time.sleep(0.005)
    return times, failed


def hold_connections(esaas: Installation, token: str, held: contextlib.ExitStack) -> None:
    for number in range(1200):
        connection = held.enter_context(socket.create_connection(("127.0.0.1", esaas.port)))
        path = "/v1/events" if number < 100 else "/v1/clusters"
        connection.sendall(f"GET {path} HTTP/1.1\r\nHost: esaas\r\nAuthorization: Bearer {token}\r\n\r\n".encode())
        connection.recv(1)


def token_of(esaas: Installation, tenant: str) -> str:
    esaas.run("tenant", "create", tenant)
    esaas.run("token", "issue", "operator", "--tenant", tenant, "--out", esaas.root / tenant)
    return (esaas.root / tenant).read_text().strip()


def make_node_noisy(a: Side) -> None:
    restarts = a.attempts()["data-0"]
    a.esaas.run("cluster", "configure", a.name, "probe.attempts.0=fill:2000", "probe.attempts.1=spin:4", "--no-rehearsal")
    a.esaas.wait("a has filled its volume", lambda: a.attempts()["data-0"] > restarts and
                 "PROBE fill:2000 failed\nPROBE spin:4 worked" in a.esaas.run("cluster", "logs", a.name, "data-0", check=False).stdout,
                 timeout=300)


def compare(esaas: Installation, rounds: int) -> None:
    tokens = {tenant: token_of(esaas, tenant) for tenant in "ab"}
    a, b = (Side(esaas, name).create_of(esaas.version, 1, tenant=name[0]) for name in ("ant", "bee"))
    install_probe(a)
    b.fill("orders", 500)
    asks: dict[str, Callable[[], tuple[list[float], int]]] = {
        "search": lambda: milliseconds(b.known[0], "/orders/_search?q=number:7", {}),
        "API call": lambda: milliseconds(f"127.0.0.1:{esaas.port}", "/v1/clusters/bee", {"Authorization": f"Bearer {tokens['b']}"})}
    asks["search"]()  # its Java compiles first
    times: dict[tuple[str, str], list[float]] = {(what, noise): [] for what in asks for noise in NOISES}
    failures = 0
    for _ in range(rounds):
        for noise, (uses_node, holds_connections) in NOISES.items():
            if uses_node and not holds_connections:
                make_node_noisy(a)
            with contextlib.ExitStack() as held:
                if holds_connections:
                    hold_connections(esaas, tokens["a"], held)
                for what, measure in asks.items():
                    measured, failed = measure()
                    times[what, noise] += measured
                    failures += failed
        a.do("configure", "probe.attempts.0=fill:0", "probe.attempts.1=", "--no-rehearsal")
    for what in asks:
        p99 = {noise: statistics.quantiles(times[what, noise], n=100)[98] for noise in NOISES}
        for noise, value in p99.items():
            print(f"{what:9} {noise:12} p99 {value:6.2f} ms: {value / p99['quiet']:.2f} times (budget 2)")
    print(f"{failures} of {len(times) * rounds * REQUESTS} requests of b failed")


def main() -> None:
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    esaas = limited_installation(sys.argv[1], "127.0.67.231")
    try:
        esaas.start()
        compare(esaas, int(sys.argv[2]) if len(sys.argv) > 2 else 2)
    finally:
        esaas.close()


if __name__ == "__main__":
    main()
