"""vs_statefulset.py ESAAS [ROUNDS]: three real Elasticsearch 2.3.3 nodes on a real Kubernetes, from the request to green, and
then a rolling restart with data. Beside it, in turns, a StatefulSet.

What esaas does more: it has the scheduler choose machines with placeholder Pods, and retains the volumes, before a node starts.
In a restart it stops allocation and flushes before each node. Budget: within 10 % of the StatefulSet.
"""

import contextlib
import statistics
import sys
import time
from collections import defaultdict
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1]))
from by_hand import VERSION, is_green, until_green  # noqa: E402
from on_kubernetes import KubernetesInstallation, kubernetes  # noqa: E402
from rolling_restart import DOCUMENTS, count, fill  # noqa: E402
from statefulset import StatefulSet  # noqa: E402


class ByEsaas:
    def __init__(self, esaas: KubernetesInstallation) -> None:
        self.esaas = esaas
        self.placing: list[float] = []
        esaas.start()
        esaas.run("tenant", "create", "shop")

    def create(self) -> str:
        began = time.monotonic()
        self.esaas.run("cluster", "create", "search", "--tenant", "shop", "--nodes", "3", "--cpus-milli", "200", "--mem-mib", "512",
                       "--disk-mib", "1024")
        while not (nodes := self.esaas.nodes("search")) or not all("task" in node for node in nodes.values()):
            time.sleep(0.1)
        self.placing.append(time.monotonic() - began)
        return f"{nodes['data-0']['place']['address']}:9200"

    def restart(self) -> None:
        self.esaas.run("cluster", "restart", "search", "--wait", timeout=700)

    def delete(self) -> None:
        self.esaas.run("cluster", "delete", "search", "--confirm", "search", "--keep", "0s", "--wait")


def measure(side: ByEsaas | StatefulSet) -> dict[str, float]:
    began = time.monotonic()
    address = side.create()
    created = until_green(address, began)
    fill(address)
    time.sleep(5)  # both have seen it green
    began = time.monotonic()
    side.restart()
    restarted = time.monotonic() - began
    assert is_green(address) and count(address) == DOCUMENTS
    side.delete()
    return {"create to green": created, "rolling restart": restarted}


def main() -> None:
    rounds = int(sys.argv[2]) if len(sys.argv) > 2 else 3
    took: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    with kubernetes([VERSION]) as lab, contextlib.closing(
            KubernetesInstallation(sys.argv[1], lab, platform={"snapshot_storage_class": ""})) as esaas:
        ours = ByEsaas(esaas)
        sides: dict[str, ByEsaas | StatefulSet] = {"StatefulSet": StatefulSet(lab), "esaas": ours}
        for _ in range(rounds):
            for name, side in sides.items():
                for what, seconds in measure(side).items():
                    took[what][name].append(seconds)
                    print(f"  {name}: {what} in {seconds:.1f} s", flush=True)
    for what, by_side in took.items():
        for name, all_seconds in by_side.items():
            print(f"{what}, {name:11} median {statistics.median(all_seconds):.1f} s  (min {min(all_seconds):.1f}, "
                  f"max {max(all_seconds):.1f}, n {rounds})")
        print(f"{what}: ratio {statistics.median(by_side['esaas']) / statistics.median(by_side['StatefulSet']):.2f} (aim: at most 1.10)")
    print(f"of esaas's create, until machines and volumes are chosen: median {statistics.median(ours.placing):.1f} s")


main()
