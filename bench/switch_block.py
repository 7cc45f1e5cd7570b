"""switch_block.py ESAAS [DOCUMENTS [ROUNDS]]: how long a switch refuses writes, with so many documents and with ten times as many.

Both clusters are one node of Elasticsearch 7.17.28, and the index has one shard. A client of the proxy adds a document and deletes a
random old one about twenty times a second. The block is its longest time without an acknowledged request. Each round copies to a new
cluster. Goal: ten times the documents take at most twice as long.
"""

import concurrent.futures
import random
import statistics
import sys
import threading
import time
from collections.abc import Iterator

import by_hand  # noqa: F401  (it knows where the end-to-end tests' modules are)
from copy_speed import copy, load
from documents import ask
from followers import Side
from installation import Installation

VERSION = "7.17.28"


def longest_pause(address: str, numbers: Iterator[int], stop: threading.Event) -> float:
    longest = 0.0
    while not stop.wait(0.05):
        number = next(numbers)
        for method, name, body in (("PUT", f"new{number}", {"n": number}), ("DELETE", number, None)):
            began = time.monotonic()
            while True:
                try:
                    ask(address, f"/shop/_doc/{name}", body, method, timeout=60)
                    break
                except OSError:
                    assert time.monotonic() < began + 600
                    time.sleep(0.02)
            longest = max(longest, time.monotonic() - began)
    return longest


def measure(esaas: Installation, documents: int) -> float:
    esaas.start()
    esaas.run("tenant", "create", "shop")
    source, target = (Side(esaas, name).create_of(VERSION, 1, mem_mib=2048, disk_mib=4096) for name in ("a", "b"))
    source.do("proxies", "--count", "1")
    load(source, documents, 1)
    copy(source, target)
    stop = threading.Event()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        client = pool.submit(longest_pause, source.endpoint(), iter(random.sample(range(documents), documents)), stop)
        try:
            time.sleep(15)
            estimate = [line.strip() for line in target.preview("switch").splitlines() if "would be blocked" in line]
            target.do("switch")
        finally:
            stop.set()
    assert target.count("shop") == documents
    print(f"{documents} documents: blocked for {client.result():.2f} s.", *estimate, flush=True)
    return client.result()


def main(binary: str, documents: int = 200_000, rounds: int = 3) -> None:
    blocks: dict[int, list[float]] = {documents: [], 10 * documents: []}
    for size in [*blocks] * rounds:
        esaas = Installation(binary, "127.0.143.21", agents=2, version=VERSION, embedded_settings="mem_mib = 4096\n")
        try:
            blocks[size].append(measure(esaas, size))
        finally:
            esaas.close()
    small, large = (statistics.median(own) for own in blocks.values())
    print(f"{small:.2f} s and {large:.2f} s: ten times the documents take {large / small:.2f} times as long")


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
