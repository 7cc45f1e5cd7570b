"""address.py ESAAS [SECONDS [ROUNDS]]: gets, searches and bulks, straight to a node and through the address, plain and with TLS.

The cluster is one node of Elasticsearch 8.19.0 behind one proxy and one gateway, with security or without. Four clients keep their
connections. The two ways take turns in going first, after a round that is not counted. `paced` is the get at one rate for both.
Goals with TLS: the node spends at most 1.1 times the CPU of a direct request, and bulks reach 0.9 of the direct rate.
"""

import base64
import concurrent.futures
import http.client
import json
import os
import random
import ssl
import statistics
import sys
import time
from pathlib import Path

import by_hand  # noqa: F401  (it knows where the end-to-end tests' modules are)
from cluster_story import PASSWORD, USER, ClusterStory
from gateway import Gateway
from installation import Installation

VERSION, CLIENTS, DOCUMENTS, PACE = "8.19.0", 4, 1000, 800
HEADERS = {"Content-Type": "application/json", "Authorization": "Basic " + base64.b64encode(f"{USER}:{PASSWORD}".encode()).decode()}
Request = tuple[str, str, bytes | None]


def bulk(index: str, has_ids: bool) -> Request:
    pick = random.Random(1)
    lines = (json.dumps({"index": {"_id": str(number)} if has_ids else {}}) + "\n"
             + json.dumps({"n": number, "text": " ".join(f"w{pick.randrange(5000)}" for _ in range(40))}) + "\n" for number in range(DOCUMENTS))
    return "POST", f"/{index}/_bulk" + "?refresh" * has_ids, "".join(lines).encode()


REQUESTS: dict[str, Request] = {"get": ("GET", "/books/_doc/7", None), "bulk": bulk("log", False),
                                "search": ("POST", "/books/_search", b'{"query": {"match": {"text": "w1 w2 w3"}}}'),
                                "paced": ("GET", "/books/_doc/8", None)}


def send(address: str, tls: ssl.SSLContext | None, request: Request, seconds: float) -> int:
    link = http.client.HTTPSConnection(address, context=tls) if tls else http.client.HTTPConnection(address)
    count, until = 0, time.monotonic() + seconds
    while count == 0 or time.monotonic() < until:
        link.request(*request, HEADERS)
        answer = link.getresponse()
        body = answer.read()
        assert answer.status == 200 and b'"errors":true' not in body[:100], body[:300]
        count += 1
        if request is REQUESTS["paced"]:
            time.sleep(max(0.0, until - seconds + count * CLIENTS / PACE - time.monotonic()))
    return count


def cpu_seconds(pids: list[int]) -> float:
    fields = (Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids)
    return sum(int(one[11]) + int(one[12]) for one in fields) / os.sysconf("SC_CLK_TCK")


def measure(node: list[int], address: str, tls: ssl.SSLContext | None, request: Request, seconds: float) -> tuple[float, float]:
    """Requests a second, and the node's milliseconds of CPU for each."""
    began, spent = time.monotonic(), cpu_seconds(node)
    with concurrent.futures.ThreadPoolExecutor(CLIENTS) as pool:
        count = sum(pool.map(lambda _: send(address, tls, request, seconds), range(CLIENTS)))
    return count / (time.monotonic() - began), (cpu_seconds(node) - spent) / count * 1000


def compare(esaas: Installation, gateway: Gateway, is_secured: bool, seconds: float, rounds: int) -> None:
    story = ClusterStory(esaas, "tls" if is_secured else "plain", "data")
    story.create_of(VERSION, 1, *["--no-security"] * (not is_secured), mem_mib=3072, disk_mib=8192)
    story.do("proxy set", "--count", "1")
    tls = ssl.create_default_context(cadata=esaas.run("cluster", "show", story.name, "--ca").stdout) if is_secured else None
    url = gateway.connection(story.name)["url"]
    gateway.wait_served(url, tls)
    ways = (str(story.known[0]), url.split("://")[1])
    send(ways[0], tls, bulk("books", True), 0)
    node = esaas.processes()
    for name, request in REQUESTS.items():
        runs = [{way: measure(node, way, tls, request, seconds) for way in (ways[::-1] if turn % 2 else ways)} for turn in range(rounds + 1)][1:]
        (rate, cpu), (rate_through, cpu_through) = ([statistics.median(run[way][at] for run in runs) for at in (0, 1)] for way in ways)
        print(f"{story.name:5} {name:6}  a second: {rate:7.1f} direct, {rate_through:7.1f} through ({rate_through / rate:.2f});"
              f"  node's ms for each: {cpu:7.3f}, {cpu_through:7.3f} ({cpu_through / cpu:.2f})", flush=True)
    story.delete()


def main(binary: str, seconds: int = 8, rounds: int = 6) -> None:
    esaas = Installation(binary, "127.0.182.11", agents=1, version=VERSION, embedded_settings="mem_mib = 8192\ndisk_mib = 16384\n",
                         profile="production")
    gateway = Gateway(esaas, "127.0.182.2")
    try:
        esaas.start()
        gateway.start()
        esaas.run("tenant", "create", "shop")
        for is_secured in (True, False):
            compare(esaas, gateway, is_secured, seconds, rounds)
    finally:
        gateway.close()
        esaas.close()


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
