"""take_over_speed.py ESAAS [DOCUMENTS]: bytes a second of a take-over beside `cluster copy` of the same data.

The old cluster is one node of Elasticsearch 7.17.28, started without ESaaS, with the engine's limit on recoveries lifted. Bytes are those
of its shards. Both times run from the moment at which the new node serves until it has every document. Goal: ten times the copy.
"""

import concurrent.futures
import contextlib
import http.client
import json
import random
import sys
import time
from collections.abc import Callable

import by_hand  # noqa: F401  (it knows where the end-to-end tests' modules are)
from followers import Side
from installation import Installation
from old_cluster import OldCluster

VERSION = "7.17.28"
BULK = 2000
WORDS = [f"{number * 2654435761 % 16**8:x}" for number in range(50_000)]


def bulk(address: str, first: int) -> None:
    dice = random.Random(first)
    lines = (f'{{"index":{{"_id":"{n}"}}}}\n{json.dumps({"n": n, "text": " ".join(dice.choices(WORDS, k=40))})}\n' for n in range(first, first + BULK))
    with contextlib.closing(http.client.HTTPConnection(address, timeout=120)) as connection:
        connection.request("POST", "/shop/_bulk?filter_path=errors", "".join(lines), {"Content-Type": "application/json"})
        assert connection.getresponse().read() == b'{"errors":false}'


def load(old: OldCluster, documents: int) -> int:
    """Returns the size of the shards."""
    old.ask("/_cluster/settings", {"persistent": {"indices.recovery.max_bytes_per_sec": "0"}}, "PUT")
    mapping = {"properties": {"n": {"type": "long"}, "text": {"type": "text"}}}
    old.ask("/shop", {"settings": {"number_of_shards": 4, "number_of_replicas": 0}, "mappings": mapping}, "PUT")
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        list(pool.map(lambda first: bulk(old.address("es-d0"), first), range(0, documents, BULK)))
    for step in ("_refresh", "_flush"):
        old.ask(f"/shop/{step}", method="POST")
    return sum(int(shard["store"]) for shard in old.ask("/_cat/shards/shop?format=json&bytes=b"))


def seconds_until(is_done: Callable[[], bool]) -> float:
    began = time.monotonic()
    while not is_done():
        assert time.monotonic() - began < 3600
        time.sleep(0.1)
    return time.monotonic() - began


def copy(esaas: Installation, url: str, documents: int) -> float:
    target = Side(esaas, "copy").create_of(VERSION, 1, "--no-security", mem_mib=2048, disk_mib=8192)
    esaas.run("cluster", "copy", url, target.name, "--standby")
    seconds = seconds_until(lambda: esaas.cluster(target.name).get("following", {}).get("stage") == "following")
    assert target.count("shop") == documents
    target.do("release", "--detach", "--confirm", target.name)
    target.do("delete", "--now", "--confirm", target.name)
    return seconds


def take_over(esaas: Installation, old: OldCluster, url: str, documents: int) -> float:
    esaas.run("cluster", "adopt", "taken", "--from", url, "--tenant", "shop", "--wait")
    esaas.run("cluster", "resize", "taken", "--cpus-milli", "1000", "--mem-mib", "2048", "--wait")
    esaas.run("cluster", "move", "taken", "--platform", "mesos")
    print(f"the new node joins after {seconds_until(lambda: old.ask('/_cluster/health')['number_of_nodes'] == 2):.1f} s")
    seconds = seconds_until(lambda: not any("es-d0" in shard["node"] for shard in old.ask("/_cat/shards/shop?format=json")))
    assert old.ask("/shop/_count")["count"] == documents
    return seconds


def main(binary: str, documents: int = 1_000_000) -> None:
    with contextlib.ExitStack() as stack:
        esaas = stack.enter_context(contextlib.closing(
            Installation(binary, "127.0.187.11", agents=2, version=VERSION, embedded_settings="mem_mib = 4096\ndisk_mib = 32768\n")))
        old = stack.enter_context(contextlib.closing(OldCluster(esaas.root, VERSION, "127.0.187", masters=0, data=1, heap_mib=1024)))
        url = old.allow(esaas)
        old.start("es-d0")
        esaas.start()
        esaas.run("tenant", "create", "shop")
        esaas.wait("the old node serves", old.is_whole, 180)
        mib = load(old, documents) / 2**20
        copied, taken = copy(esaas, url, documents), take_over(esaas, old, url, documents)
        print(f"{documents} documents, {mib:.0f} MiB: copy {mib / copied:.1f} MiB/s, take-over {mib / taken:.1f} MiB/s, {copied / taken:.1f} times")


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
