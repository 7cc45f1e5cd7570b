"""idle_master.py ESAAS [INDICES...]: the processor time that an idle minute costs a real master of 2.3.3.

A dedicated master and a data node, with 100 and then 1,000 indices of 1,000 fields. They are measured without a controller, and
then with one that polls at the default intervals. Goal: under 1 % of a core at both sizes.
"""

import contextlib
import os
import sys
import time
from pathlib import Path

from by_hand import VERSION
from cluster_story import ClusterStory  # by_hand knows where the end-to-end tests' modules are
from documents import ask
from installation import Installation

FIELDS = 1_000
WARM_UP_S, MEASURED_S = 30, 60


def cpu_seconds(pid: int) -> float:
    user, system = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def percent_of_a_core(pid: int) -> float:
    time.sleep(WARM_UP_S)
    before = cpu_seconds(pid)
    time.sleep(MEASURED_S)
    return 100 * (cpu_seconds(pid) - before) / MEASURED_S


def add_index(address: str, number: int) -> None:
    properties = {f"field_{number}_{field}": {"type": "long"} for field in range(FIELDS)}
    ask(address, f"/wide-{number}", {"settings": {"number_of_shards": 1, "number_of_replicas": 0},
                                     "mappings": {"document": {"properties": properties}}}, "PUT", timeout=120)


def main() -> None:
    esaas = Installation(Path(sys.argv[1]).resolve(), "127.0.198.11", agents=2, version=VERSION, embedded_settings="mem_mib = 8192")
    with contextlib.closing(esaas):
        esaas.start()
        esaas.run("tenant", "create", "shop")
        esaas.run("cluster", "create", "wide", "--tenant", "shop", "--nodes", "1", "--masters", "1", "--mem-mib", "6144", "--wait")
        story = ClusterStory(esaas, "wide", "data")
        story.learn_addresses()
        (master,) = esaas.processes("node.name=master-0")
        esaas.stop()
        indices = 0
        for size in map(int, sys.argv[2:] or ["100", "1000"]):
            for number in range(indices, size):
                add_index(story.known[0], number)
            indices = size
            print(f"{size} indices, no controller: {percent_of_a_core(master):.2f} % of a core", flush=True)
            esaas.start()
            share = percent_of_a_core(master)
            print(f"{size} indices, ESaaS: {share:.2f} %, health {esaas.cluster('wide')['health']['status']}", flush=True)
            esaas.stop()


if __name__ == "__main__":
    main()
