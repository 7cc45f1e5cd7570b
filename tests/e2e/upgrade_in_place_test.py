"""upgrade_in_place_test.py ESAAS SHIFTED_CLOCK: this version replaces a single controller of the last release, under writes.

The release runs a secured cluster with an indexer, a cluster with a standby, and a paused campaign, and has invoiced a past month.
No task restarts, all of that goes on, and what was billed keeps its bytes.
"""

import contextlib
import json
import struct
import sys
import time
from datetime import UTC, datetime, timedelta

from documents import Writer
from followers import Side, installed
from indexing import configure, numbered, running_kafka
from installation import LAST_RELEASE, fetched_tool

SECURED, PLAIN = "8.19.0", "2.3.3"
PRICES = {"currency": "EUR", "prices": {"cpu_hour_nanos": 20_000_000_000, "memory_gib_hour_nanos": 5_000_000_000,
                                        "storage_gib_hour_nanos": 100_000_000, "cluster_hour_nanos": 1_000_000_000}}
TERMS = {"customer": {"name": "Shop Ltd"}, "discount_percent": 10, "taxes": [{"name": "VAT", "percent": 19}]}


class Upgrade:
    def __init__(self, esaas, kafka, clock):
        self.esaas, self.kafka, self.clock = esaas, kafka, clock
        self.logs, self.source, self.standby = (Side(esaas, name) for name in ("logs", "search", "standby"))
        self.logs.data_group = "data"
        self.report = self.logs.report
        self.past = datetime.now(UTC).replace(day=1) - timedelta(days=1, hours=1)
        self.month = f"{self.past:%Y-%m}"

    def file_of(self, content):
        file = self.esaas.root / "input.json"
        file.write_text(json.dumps(content))
        return file

    def use_in_a_past_month(self):
        shift = self.esaas.root / "shift"
        ago_us = int((time.time() - self.past.timestamp()) * 1e6)
        shift.write_bytes(struct.pack("qq", -ago_us, 0))
        self.esaas.environment = {"LD_PRELOAD": self.clock, "SHIFTED_CLOCK": str(shift)}
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        self.esaas.run("prices", "publish", self.file_of(PRICES))
        self.esaas.run("bill", "terms", "set", "shop", self.file_of(TERMS), "--reason", "contract")
        self.source.create_of(PLAIN, 1)
        self.esaas.stop()
        with shift.open("r+b") as file:  # in place: the embedded Mesos has it mapped
            file.write(struct.pack("qq", 0, ago_us))  # the machine has slept until today
        self.esaas.start()
        self.invoice = self.esaas.json("bill", "close", "shop", self.month)["id"]

    def set_up(self):
        self.use_in_a_past_month()
        self.source.fill("documents", 0)
        self.standby.create_of(PLAIN, 1)
        self.esaas.run("cluster", "copy", "search", "standby", "--standby", "--wait")
        self.logs.create_of(SECURED, 1, mem_mib=1024)
        assert self.logs.authority
        self.logs.fill("documents", 0)
        self.logs.fill("logs", 0)
        self.kafka.create_topic("app", 2)
        self.logs.do("companion set", "indexer", "--kind", "indexer", "--kafka", "logs", "--topic", "app", "--parameter", "rate=50")
        self.campaign = self.esaas.json("campaign", "start", '{"label": {"labels": [{"key": "patched", "value": "yes"}]}}', "--all",
                                        "--canary", "logs", "--watch", "20s")["campaign_id"]
        self.esaas.wait("the canary is labelled", self.labelled)
        self.esaas.run("campaign", "pause", self.campaign)
        self.report("the release runs everything")

    def labelled(self):
        return [each.name for each in (self.logs, self.source, self.standby) if self.esaas.cluster(each.name).get("labels")]

    def tasks(self):
        pids = self.esaas.processes() + self.esaas.companions("esaas", "indexer.json")
        return sorted(pids), [each.attempts() for each in (self.logs, self.source, self.standby)]

    def billed(self):
        exports = [("export", "usage", "--format", name, "--month", self.month) for name in ("csv", "jsonl", "focus", "focus-1.1", "cloudevents")]
        bills = [("bill", "print", self.invoice), ("bill", "show", "--month", self.month, "-o", "csv")]
        return {words: self.esaas.run(*words).stdout for words in exports + bills}

    @contextlib.contextmanager
    def under_writes(self):
        writers = {each: Writer(each.addresses, pause=0.05, kind=each.kind) for each in (self.logs, self.source)}
        for writer in writers.values():
            writer.start()
        self.kafka.produce("app", numbered(2000))
        self.esaas.wait("the indexer writes", lambda: self.logs.count("logs"))
        yield
        self.kafka.produce("app", numbered(100, 2000))
        self.logs.wait_count("logs", 2100)
        for cluster, writer in writers.items():
            writer.stop()
            assert writer.acknowledged > 100 and not writer.failed and not writer.missing(cluster.known[0]), vars(writer)
            self.report(f"{cluster.name}: {writer.acknowledged} writes, none failed or missing")
        self.standby.wait_count("documents", writers[self.source].acknowledged)

    def replace_by(self, binary):
        self.esaas.stop()
        self.esaas.binary = binary
        plan = self.esaas.json("log", "replay", "--plan", "--data-dir", self.esaas.data, check=False)
        self.report(f"it would do: {[each['action'] for each in plan['actions']]}")
        self.esaas.start()

    def continue_campaign(self):
        assert self.esaas.json("campaign", "show", self.campaign)["campaign"]["status"] == "paused" and self.labelled() == ["logs"]
        self.esaas.run("campaign", "continue", self.campaign)
        self.esaas.run("campaign", "wait", self.campaign, "--timeout", "240")
        assert len(self.labelled()) == 3

    def run(self, release):
        current, self.esaas.binary = self.esaas.binary, release
        self.set_up()
        tasks, billed = self.tasks(), self.billed()
        assert len(tasks[0]) >= 4 and all("shop" in text for text in billed.values()), (tasks, billed)
        with self.under_writes():
            self.replace_by(current)
            self.continue_campaign()
            self.logs.set_user("added", "reader")
        assert self.tasks() == tasks, "a task was restarted"
        changed = {words: (text, billed[words]) for words, text in self.billed().items() if text != billed[words]}
        assert not changed, changed
        self.report("no task was restarted, and the past month has its bytes")
        self.standby.do("switch")
        self.logs.do("restart", "--group", "indexer")
        self.kafka.produce("app", numbered(100, 2100))
        self.logs.wait_count("logs", 2200)
        self.report("the standby has taken over, and this version's indexer goes on without a duplicate")
        self.esaas.stop()
        self.esaas.run("bill", "verify", self.invoice, "--data-dir", self.esaas.data)
        self.esaas.start()


def main():
    release = fetched_tool("earlier", LAST_RELEASE) / "esaas"
    with running_kafka() as kafka, installed(sys.argv[1], "127.0.189.11", PLAIN, SECURED) as esaas:
        configure(esaas, kafka.table("logs"))
        Upgrade(esaas, kafka, sys.argv[2]).run(release)


if __name__ == "__main__":
    main()
