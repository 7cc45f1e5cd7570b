"""measure.py DRIVER FROM TO: prints the speed of passes and the copier's peak memory."""

import pathlib
import sys
import time

from contract_test import clear, create, delete, hosts, load, put
from link import Link
from nodes import Node, started


def timed_pass(link: Link) -> float:
    start = time.monotonic()
    link.call("pass")
    return time.monotonic() - start


def measure(driver: str, a: Node, b: Node, count: int) -> None:
    clear(a)
    clear(b)
    create(a, "shop", {})
    for first in range(0, count, 5000):
        load(a, "shop", range(first, first + 5000))
    link = Link(driver, a, b)
    rate = count / timed_pass(link)
    for n in range(0, count, count // 10):
        put(a, str(n), {"n": 0})
        delete(a, str(n + 1))
    changed, idle = timed_pass(link), timed_pass(link)
    peak = int(pathlib.Path(f"/proc/{link.process.pid}/status").read_text().split("VmHWM:")[1].split()[0]) // 1024
    print(f"{count} documents: {rate:.0f}/s, 20 changes {changed:.2f} s, idle {idle:.3f} s, peak {peak} MiB")


if __name__ == "__main__":
    with started(sys.argv[2], hosts()[0]) as one, started(sys.argv[3], hosts()[1]) as other:
        for documents in (20_000, 200_000):
            measure(sys.argv[1], one, other, documents)
