"""copy_speed.py ESAAS [DOCUMENTS [ROUNDS [SHARDS]]]: a first copy beside reindex from remote and beside plain bulk writes.

Both clusters are one node of OpenSearch 2.19.1. Each way fills the same empty index, in turns; a first round warms the engines up
and does not count. The time runs from the request to the end of the last refresh. The controller restarts before each copy, so its
peak memory is that copy's. Goal: at least the rate of the reindex.
"""

import concurrent.futures
import http.client
import re
import statistics
import sys
import time
from collections.abc import Callable
from pathlib import Path

import by_hand  # noqa: F401  (it knows where the end-to-end tests' modules are)
from documents import ask
from followers import Side
from installation import Installation

VERSION = "opensearch 2.19.1"
BULK = 2000
WRITERS = 4
MAPPING = {"properties": {"n": {"type": "long"}, "tag": {"type": "keyword"}, "text": {"type": "text"}}}


def bulk(cluster: Side, numbers: range) -> None:
    lines = (f'{{"index":{{"_id":"{n}"}}}}\n{{"n":{n},"tag":"t{n % 5}","text":"{f"word {n} " * 12}"}}\n' for n in numbers)
    connection = http.client.HTTPConnection(cluster.known[0], timeout=120)
    connection.request("POST", "/shop/_bulk?filter_path=errors,items.*.error", "".join(lines), {"Content-Type": "application/json"})
    answer = connection.getresponse().read()
    assert answer == b'{"errors":false}', answer[:1000]
    connection.close()


def load(cluster: Side, documents: int, shards: int) -> None:
    cluster.create_index("shop", MAPPING, number_of_shards=shards)
    with concurrent.futures.ThreadPoolExecutor(WRITERS) as pool:
        list(pool.map(lambda first: bulk(cluster, range(first, min(first + BULK, documents))), range(0, documents, BULK)))


def reindex(source: Side, target: Side, shards: int) -> None:
    target.create_index("shop", MAPPING, number_of_shards=shards)
    body = {"source": {"remote": {"host": f"http://{source.known[0]}"}, "index": "shop", "size": BULK}, "dest": {"index": "shop"}}
    assert not ask(target.known[0], "/_reindex", body, timeout=3600)["failures"]


def copy(source: Side, target: Side) -> None:
    target.esaas.run("cluster", "copy", source.name, target.name, "--standby")
    while target.esaas.cluster(target.name).get("following", {}).get("stage") != "following":
        time.sleep(0.1)


def memory_mib(esaas: Installation) -> int:
    return int(re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{esaas.server.pid}/status").read_text())[0]) // 1024


def measure(esaas: Installation, documents: int, rounds: int, shards: int) -> None:
    esaas.start()
    esaas.run("tenant", "create", "shop")
    source, target = (Side(esaas, name).create_of(VERSION, 1, "--no-security", mem_mib=2048, disk_mib=4096) for name in ("a", "b"))
    target.do("configure", f"reindex.remote.allowlist={source.known[0]}")
    target.learn_addresses()
    load(source, documents, shards)
    ask(source.known[0], "/shop/_forcemerge?max_num_segments=5", method="POST", timeout=3600)
    ways: dict[str, Callable[[], None]] = {"bulk": lambda: load(target, documents, shards), "reindex": lambda: reindex(source, target, shards),
                                           "copy": lambda: copy(source, target)}
    rates: dict[str, list[float]] = {name: [] for name in ways}
    for number in range(rounds + 1):
        for name, way in ways.items():
            if name == "copy":
                esaas.stop()
                esaas.start()
                target.wait_whole(1, "after the restart")
            idle, began = memory_mib(esaas), time.monotonic()
            way()
            found = target.count("shop")
            assert found == documents, f"{name}: {found} of {documents} documents"
            rates[name].append(documents / (time.monotonic() - began))
            print(f"round {number}: {name:8}{rates[name][-1]:8.0f} documents/s, controller {idle} to {memory_mib(esaas)} MiB", flush=True)
            if name == "copy":
                target.do("release", "--detach", "--confirm", target.name)
            target.ask("/shop", method="DELETE")
    medians = {name: statistics.median(own[1:] or own) for name, own in rates.items()}
    print(", ".join(f"{name} {rate:.0f}/s" for name, rate in medians.items()),
          f"- the copy reaches {medians['copy'] / medians['reindex']:.2f} of the reindex")


def main(binary: str, documents: int = 200_000, rounds: int = 3, shards: int = 4) -> None:
    esaas = Installation(binary, "127.0.143.11", agents=2, version=VERSION, embedded_settings="mem_mib = 4096\n")
    try:
        measure(esaas, documents, rounds, shards)
    finally:
        esaas.close()


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
