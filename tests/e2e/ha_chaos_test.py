"""ha_chaos_test.py ESAAS [--faults N] [--seed S]: random faults (ha_faults.py) of three controllers and three Kafka brokers in
network namespaces, while clients write and read through all controllers and real operations run on a real Mesos.

A leader must be replaced while it is dead, paused or cut off, and after each fault all must be well again. Everything else is
judged by ha_history_checker.py. The seed fixes the faults, not the timing.
"""

import argparse
import base64
import collections
import contextlib
import io
import random
import shutil
import statistics
import subprocess
import sys
import time
from pathlib import Path

from documents import ask
from ha_clients import History, Labeller, NodeWatch, Operator, Poller, Reader, last_seq, own_log
from ha_faults import DEPOSING, OF_BROKERS, OF_CONTROLLERS, Faults
from ha_lab import TOPIC, NamespaceLab

STEADY, BUSY = "steady", "busy"
LEASE = 2.0
LEASES = {"pause_short": (0.1, 1.0), "pause_long": (1.0, 2.5)}  # for so many a fault lasts
PATIENCE = 60  # for a failover and for a recovery; how long they take on a quiet machine is for bench/failover.py


def schedule(count, dice):
    """Lists of one or two (kind, whom). Kinds are dealt from a deck, so that a short run has most of them too."""
    deck = []
    while count > 0:
        faults = []
        for _ in range(2 if count > 1 and dice.random() < 0.15 else 1):
            deck = deck or dice.sample(OF_CONTROLLERS + OF_BROKERS, len(OF_CONTROLLERS + OF_BROKERS))
            kind = deck.pop()
            whom = ("broker0", "broker1", "broker2") if kind in OF_BROKERS else ("leader",) * 4 + ("standby0", "standby1")
            faults.append((kind, dice.choice([each for each in whom if each not in dict(faults).values()])))
        count -= len(faults)
        yield faults


def read_topic(lab):
    command = ["kcat", "-C", "-e", "-q", "-b", ",".join(lab.kafka.addresses), "-t", TOPIC, "-o", "beginning",
               "-X", "isolation.level=read_uncommitted", "-f", "%S\\n%s"]
    raw = io.BytesIO(subprocess.check_output(command, timeout=120))
    return [base64.b64encode(raw.read(int(size))).decode() for size in iter(raw.readline, b"")]


class Chaos:
    def __init__(self, lab, seed):
        self.lab, self.seed = lab, seed
        self.dice = random.Random(seed)
        self.history = History(lab.root / "history.jsonl")
        self.faults = Faults(lab, self.history)
        self.began = time.monotonic()
        self.failovers = collections.defaultdict(list)
        # Those that keep to one controller are never held up by another, so they see a failover at once.
        self.writers = [Labeller(f"writer{number}", lab, self.history, seed, STEADY, through)
                        for number, through in enumerate([*([each] for each in lab.controllers), None, None])]
        self.readers = [Reader(f"reader{number}", lab, self.history, seed) for number in range(2)]
        self.pollers = [Poller(f"poller-{each.name}", lab, self.history, seed, [each]) for each in lab.controllers]
        self.operator = Operator("operator", lab, self.history, seed, BUSY)

    def report(self, what):
        print(f"{time.monotonic() - self.began:6.1f} s  {what}", flush=True)

    def prepare(self):
        self.lab.start_controllers()
        for each in self.lab.controllers:
            self.history.note("machine", controller=each.name, address=each.address)
        esaas = self.lab.controllers[-1]
        esaas.run("tenant", "create", "shop")
        for operation in [esaas.create_cluster(STEADY, 3), esaas.create_cluster(BUSY, 1)]:
            esaas.run("operation", "wait", operation, "--timeout", 240)
        place = esaas.json("cluster", "show", BUSY)["nodes"][0]["place"]
        [address] = [f"{each.address}:{place['http_port']}" for each in self.lab.machines.hosts
                     if place["hostname"] in (each.name, each.address)]
        ask(address, "/documents", {"settings": {"number_of_shards": 2, "number_of_replicas": 0}}, "PUT", timeout=30)
        self.watch = NodeWatch(self.lab, self.history, STEADY)
        assert len(self.watch.steady) == 3, self.watch.steady
        for client in (*self.writers, *self.readers, *self.pollers, self.operator, self.watch):
            client.start()
        self.report("the clusters run")

    def has_acknowledged(self, since, but=None):
        return any(began > since and name != but for writer in self.writers for name, began in writer.acknowledged.copy().items())

    def recover(self):
        """Answers the leader."""
        since = time.time()

        def leader_of_all():
            self.faults.supervise()
            roles = [each.role() for each in self.lab.controllers]
            if all(roles) and roles.count("leader") == 1 and self.has_acknowledged(since):
                return self.lab.controllers[roles.index("leader")]
        return self.lab.wait("all controllers are ready, and a write is acknowledged", leader_of_all, PATIENCE)

    def suffer(self, faults, leader):
        standbys = [each for each in self.lab.controllers if each is not leader]
        targets = {"leader": leader, **{f"standby{at}": each for at, each in enumerate(standbys)},
                   **{f"broker{at}": each for at, each in enumerate(self.lab.kafka.brokers)}}
        kind, whom = faults[0]
        # Some end before the failover does, at any step of it. A second fault may hit the successor.
        must_depose = self.dice.random() < 0.75 and len(faults) == 1 and whom == "leader" and kind in DEPOSING
        told = ", ".join(f"{kind} {whom} {getattr(targets[whom], 'name', '')}".strip() for kind, whom in faults)
        self.history.note("fault", what=told, at=time.time())
        self.report(told)
        with contextlib.ExitStack() as stack:
            for each, target in faults:
                stack.enter_context(self.faults.of(each, targets[target]))
                since = time.time()
                time.sleep(0 if must_depose else self.dice.uniform(*LEASES.get(each, (0.2, 2.2))) * LEASE)
            if must_depose:
                self.lab.wait(f"{leader.name} is replaced", lambda: self.has_acknowledged(since, but=leader.name), PATIENCE)
                self.failovers[kind].append(time.time() - since)

    def collect(self):
        for client in (self.operator, *self.writers, *self.pollers):
            client.stop()
        requests = list(self.lab.relay.requests)  # before the log, which then has their terms
        through = last_seq(self.lab.leader())
        for each in self.lab.controllers:
            self.history.note("log", controller=each.name, events=own_log(each, through))
        self.lab.wait("the readers have all events", lambda: all(each.seq >= through for each in self.readers), PATIENCE)
        for client in (*self.readers, self.watch):
            client.stop()
        for request in requests:
            self.history.note("mesos", **request)
        if shutil.which("kcat"):
            self.history.note("topic", messages=read_topic(self.lab))

    def run(self, count):
        self.prepare()
        for faults in list(schedule(count, self.dice)):
            self.suffer(faults, self.recover())
        self.recover()
        self.report(f"{count} faults, {self.operator.finished} real operations")
        self.collect()
        for kind, times in sorted(self.failovers.items()):
            print(f"{kind:26} {len(times):3} failovers, median {statistics.median(times):4.1f} s, longest {max(times):4.1f} s")
        sys.stdout.flush()
        checker = Path(__file__).with_name("ha_history_checker.py")
        assert subprocess.run([sys.executable, checker, self.history.path]).returncode == 0, f"seed {self.seed}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("esaas")
    parser.add_argument("--faults", type=int, default=13)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--history", help="a file to keep the history in")
    options = parser.parse_args()
    with NamespaceLab(options.esaas, ha={"lease_ms": int(LEASE * 1000), "session_timeout_ms": 3000}) as lab:
        chaos = Chaos(lab, options.seed)
        try:
            chaos.run(options.faults)
        finally:
            if options.history and chaos.history.path.exists():
                shutil.copy(chaos.history.path, options.history)
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
