"""failover.py ESAAS [--runs N] [--faults kill pause]: how long nobody acts after the leader gets kill -9 or SIGSTOP.

Three controllers with default settings, three Kafka brokers and a real Mesos with one Elasticsearch node, each in a network
namespace (needs root). Measured from the signal to the first change that a standby acknowledges, to a client that asks every
20 ms, and to the master's answer to the new leader's subscription, as a relay before the master sees it. Budget: 10 s.
"""

import argparse
import contextlib
import itertools
import math
import random
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests/e2e"))
from ha_controller import BROKEN, Controller  # noqa: E402
from ha_lab import NamespaceLab  # noqa: E402

PATIENCE = 60
KEYS = itertools.count()


def first_change(through: Controller) -> float:
    """When it was acknowledged."""
    key, deadline = str(next(KEYS)), time.monotonic() + PATIENCE
    while time.monotonic() < deadline:
        with contextlib.suppress(*BROKEN):
            answer = through.request("PATCH", "/v1/clusters/search/labels", {"labels": [{"key": "run", "value": key}]},
                                     {"Idempotency-Key": key})
            if answer.status == 202:
                return time.time()
        time.sleep(0.02)
    raise AssertionError(f"no change through {through.name} within {PATIENCE} s:\n{through.end_of_log()}")


def settled_leader(lab: NamespaceLab) -> Controller:
    leader = lab.leader()
    lab.wait("all standbys can lead", lambda: all(
        each["reaches_leader"] and not each.get("problem") for each in leader.get("/v1/controllers")["items"]))
    return leader


def fail_over(lab: NamespaceLab, fault: str, dice: random.Random) -> tuple[float, float]:
    """Seconds to the first change and to the subscription."""
    settled_leader(lab)
    time.sleep(dice.uniform(2, 4))  # at any phase of the heartbeats, and after the group has taken in who came back
    leader = settled_leader(lab)
    began = time.time()
    if fault == "kill":
        leader.kill()
    else:
        leader.pause()
        time.sleep(0.01)  # a signal takes a moment to stop all threads
    with ThreadPoolExecutor() as pool:
        changed = min(pool.map(first_change, [each for each in lab.controllers if each is not leader]))
    subscribed = lab.wait("a new subscription", lambda: [
        each["answered"] for each in lab.relay.requests
        if each["subscribes"] and each["at"] > began and each.get("status") == 200], PATIENCE)[0]
    if fault == "kill":
        leader.launch()
    else:
        leader.resume()
    lab.wait(f"{leader.name} stands by", lambda: leader.role() == "standby")
    return changed - began, subscribed - began


def figures(seconds: list[float]) -> str:
    p90 = sorted(seconds)[math.ceil(0.9 * len(seconds)) - 1]
    return f"median {statistics.median(seconds):5.2f} s   p90 {p90:5.2f} s   max {max(seconds):5.2f} s"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("esaas")
    parser.add_argument("--runs", type=int, default=50, help="of each fault")
    parser.add_argument("--faults", nargs="+", choices=("kill", "pause"), default=["kill", "pause"])
    options = parser.parse_args()
    dice = random.Random(1)
    with NamespaceLab(options.esaas, agents=1) as lab:
        lab.start_controllers()
        first = lab.controllers[0]
        first.run("tenant", "create", "shop")
        first.run("operation", "wait", first.create_cluster("search", 1), "--timeout", 240)
        pids = lab.node_pids()
        for fault in options.faults:
            runs = []
            for run in range(options.runs):
                runs.append(fail_over(lab, fault, dice))
                print(f"{fault} {run + 1}: {runs[-1][0]:.2f} s, {runs[-1][1]:.2f} s", file=sys.stderr, flush=True)
            print(f"{fault:5} {len(runs)} runs   first change   {figures([each[0] for each in runs])}")
            print(f"{fault:5} {len(runs)} runs   subscription   {figures([each[1] for each in runs])}", flush=True)
        assert lab.node_pids() == pids, "the node was restarted"


if __name__ == "__main__":
    main()
