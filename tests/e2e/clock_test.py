"""clock_test.py ESAAS SHIFTED_CLOCK: the machine's clock is set a day ahead, back, and behind, while clusters run.

Nothing waits for the clock, no node is started anew, and as soon as the clock is right the log tells when everything
happened and how long it was in use. Then a node dies while no controller runs: its use has ended when it died.
SHIFTED_CLOCK is the library that shifts the clock of esaas and of its embedded Mesos.
"""

import json
import os
import struct
import sys
import time
from datetime import datetime, timezone
from pathlib import Path

from installation import Installation
from sinks_test import Receiver

DAY = 86400


def moment(text):
    return datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def is_between(logged, before, after):
    """The log's clock follows the wall clock to within a second."""
    return before - 1 <= logged <= after + 1


class Clocks:
    def __init__(self, esaas, library):
        self.esaas = esaas
        self.shift = esaas.root / "shift"
        self.shift.write_bytes(struct.pack("q", 0))
        esaas.environment = {"LD_PRELOAD": library, "SHIFTED_CLOCK": str(self.shift)}
        self.installed = time.time()
        self.created = {}  # by cluster: the moments before and after its creation
        self.began = time.monotonic()

    def report(self, what):
        print(f"{time.monotonic() - self.began:6.1f} s  {what}", flush=True)

    def lives(self):
        return (self.esaas.root / "esaas.log").read_text().count("clock_was_set")

    def set_clock(self, seconds):
        """Until the controller has noticed it, and serves again."""
        lives = self.lives()
        with self.shift.open("r+b") as file:  # in place: it is mapped
            file.write(struct.pack("q", seconds * 1_000_000))
        self.esaas.wait("the controller has noticed it", lambda: self.lives() > lives, timeout=20)
        self.esaas.wait("it is ready", lambda: self.is_ready(), timeout=30)

    def is_ready(self):
        try:
            return self.esaas.readiness().get("mesos_connected")
        except OSError:
            return False

    def create(self, name):
        asked = time.time()
        self.esaas.run("cluster", "create", name, "--tenant", "shop", "--version", self.esaas.version, "--nodes", "1",
                       "--cpus-milli", "500", "--mem-mib", "512", "--disk-mib", "1024", "--wait", "--timeout", "90")
        self.created[name] = (asked, time.time())

    def intervals(self):
        lines = self.esaas.run("export", "usage", "--format", "jsonl").stdout.splitlines()
        return [json.loads(line) for line in lines]

    def first_use(self):
        return next(each for each in self.intervals() if each["cluster"] == "one" and each["kind"] == "cpu")

    def check_log(self):
        now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
        times = [moment(json.loads(line)["time_at"])
                 for line in self.esaas.run("--at", now, "--json", "events", timeout=60).stdout.splitlines()]
        assert times == sorted(times), "the log's times are not in order"
        assert is_between(times[0], self.installed, self.created["one"][0]) and times[-1] <= time.time(), (times[0], times[-1])

    def check_use(self):
        """Of each cluster, from its creation until now."""
        asked = time.time()
        used = {each["cluster"]: each for each in self.intervals() if each["kind"] == "cluster"}
        assert used.keys() == self.created.keys(), used
        for name, created in self.created.items():
            assert is_between(moment(used[name]["from"]), *created), (name, created, used[name])
            assert is_between(moment(used[name]["to"]), asked, time.time()), (name, asked, used[name])

    def check_no_restart(self):
        for name in self.created:
            assert [node["attempt"] for node in self.esaas.nodes(name).values()] == [1], self.esaas.nodes(name)

    def check_sink(self):
        """A thread that times its wait by the shifted clock would sleep for a day."""
        hook = Receiver(seed=1)
        self.esaas.run("sink", "set", "hook", "--webhook", hook.url, "--kind", "tenant_created")
        self.esaas.run("tenant", "create", "late")
        self.esaas.wait("a new sink delivers", hook.events, timeout=30)

    def die_while_away(self):
        [node] = self.esaas.processes("cluster.name=one")
        self.esaas.kill()
        time.sleep(2)
        died = time.time()
        os.kill(node, 9)
        self.esaas.wait("the agent has seen its end", lambda: not Path(f"/proc/{node}").exists())
        gone = time.time()
        time.sleep(8)  # an outage that must not be billed
        self.esaas.start()
        self.esaas.wait("the node runs again",
                        lambda: [each["attempt"] for each in self.esaas.nodes("one").values()] == [2], timeout=60)
        # Until Mesos has told of all, a file ends where the controller did.
        self.esaas.wait("its end is known", lambda: not self.first_use()["open"], timeout=10)
        first = self.first_use()
        assert is_between(moment(first["to"]), died, gone), (first, died, gone)

    def run(self):
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        self.create("one")
        self.report("a cluster")
        self.set_clock(DAY)
        self.create("two")
        self.check_sink()
        self.report("a day ahead: another one is green")
        self.set_clock(0)
        self.create("three")
        self.check_log()
        self.check_use()
        self.report("the clock is right again, and so is the log")
        self.set_clock(-3 * 3600)
        self.create("four")
        self.set_clock(0)
        self.check_log()
        self.check_use()
        self.check_no_restart()
        self.report("three hours behind and back: no node was started anew, and each was used as long as it was there")
        self.die_while_away()
        self.report("a node died while no controller ran: it was used until then")


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.9.201")
    try:
        Clocks(esaas, sys.argv[2]).run()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
