"""indexer_walk_test.py ESAAS SEED STEPS: two indexers under enforced limits, while their topic and their cluster are mistreated.

kcat reads each message beside them. From what it saw follow the accounts that they must show, and the documents that the cluster must have.
"""

import contextlib
import datetime
import json
import os
import random
import re
import signal
import subprocess
import sys
import time

from cluster_story import ClusterStory
from indexing import running_kafka
from installation import Installation
from log_story import QUICK_SAMPLES, LogStory

TOPIC, PARTITIONS = "app", 3
CODECS = ("none", "gzip", "snappy", "lz4", "zstd")
UNTIDY = ('plain "text" \udcff', "{broken", "[1]", '\ufeff{"message": "marked"}', '{"message": "cut \\ud83d"}', '{"message": "nul"}\0',
          '{"@timestamp": 1798793540.95, "log": "seconds"}', '{"message": "caf\udce9"}', "\n\n")
REFUSED = '{"n": "no number"}'


def template(takes_late):
    """Until the mapping takes it, a message with the field `late` is rejected."""
    properties = {"n": {"type": "long"}, "late": {"type": "string" if takes_late else "long"}}
    return {"kind": "template", "name": "logs", "body": {
        "template": "logs-0*", "settings": {"number_of_shards": 1, "number_of_replicas": 0}, "mappings": {"events": {"properties": properties}}}}


class Partition:
    """As kcat has seen it."""

    def __init__(self):
        self.messages, self.end, self.lost = {}, 0, 0

    def counts(self, mended):
        rejected = sum(value == REFUSED or ('"late"' in value and not mended) for value in self.messages.values())
        return {"earlier": 0, "indexed": len(self.messages) - rejected, "rejected": rejected, "lost": self.lost, "waiting": 0,
                "skipped": self.end - len(self.messages) - self.lost}


class Walk(LogStory):
    def __init__(self, esaas, kafka, seed):
        super().__init__(esaas)
        self.kafka, self.dice = kafka, random.Random(seed)
        self.partitions = [Partition() for _ in range(PARTITIONS)]
        self.former = []  # the partitions of deleted topics
        self.numbers, self.is_mended = 0, False
        self.began_at = datetime.datetime.now(datetime.UTC)

    # --- the messages ---

    def lines(self, count):
        self.numbers += count
        lines = [json.dumps({"n": n, "message": f"line {n}"}) for n in range(self.numbers - count, self.numbers)]
        odd = [*UNTIDY, REFUSED] + ([] if self.is_mended else ['{"late": "word"}'])
        for line in self.dice.sample(odd, self.dice.randrange(4)):
            lines.insert(self.dice.randrange(len(lines)), line)
        return lines

    def observe(self, number):
        partition = self.partitions[number]
        partition.messages |= self.kafka.read(TOPIC, number, partition.end)
        partition.end = self.kafka.end_of(TOPIC, number)

    def write(self, *options, number=None, count=None):
        number = self.dice.randrange(PARTITIONS) if number is None else number
        lines = self.lines(count or self.dice.choice((3, 200, 4000)))
        self.kafka.produce(TOPIC, lines, number, ("-z", self.dice.choice(CODECS), *options))
        self.observe(number)

    def commit_transaction(self):
        self.write("-X", "transactional.id=walk")

    def abort_transaction(self):
        """The next producer of its id aborts it."""
        number = self.dice.randrange(PARTITIONS)
        command = self.kafka.producer(TOPIC, number, "-X", "transactional.id=walk")
        with subprocess.Popen(command, stdin=subprocess.PIPE, text=True) as producer:
            producer.stdin.write('{"n": -1}\x1e' * 1000)
            producer.stdin.flush()
            time.sleep(2)
            producer.kill()
        self.write("-X", "transactional.id=walk", number=number)

    def tombstone(self):
        self.kafka.produce(TOPIC, ["key:"], 0, ("-K", ":", "-Z"))
        self.observe(0)

    # --- the mistreatments ---

    def pids(self):
        return self.esaas.companions("esaas", "indexer.json")

    def kill(self):
        number = self.dice.randrange(PARTITIONS)
        self.kafka.produce(TOPIC, self.lines(8000), number)
        time.sleep(self.dice.random() / 2)
        for pid in self.pids()[:1]:
            os.kill(pid, signal.SIGKILL)
        self.observe(number)

    def truncate(self):
        self.settle()
        self.do("indexer pause", "indexer")
        number = self.dice.randrange(PARTITIONS)
        partition = self.partitions[number]
        first = partition.end
        self.write(number=number, count=300)
        self.kafka.delete_records(TOPIC, number, first + 100)
        partition.lost += 100
        partition.messages = {offset: value for offset, value in partition.messages.items() if not first <= offset < first + 100}
        self.do("indexer resume", "indexer")
        self.wait_condition("messages_lost", f"{first + 99} of partition {number}")
        self.wait_logged_loss(number, first + 100)

    def wait_logged_loss(self, number, until):
        """`until` 0: the partition was replaced."""
        def ranges():
            now = datetime.datetime.now(datetime.timezone.utc).isoformat()
            lines = self.esaas.run("--at", now, "events", "--cluster", self.name, "--kind", "messages_lost", "--json").stdout.splitlines()
            return [one for line in lines for one in json.loads(line)["messages_lost"]["ranges"]]
        self.esaas.wait("the log has the loss", lambda: any(
            (one.get("partition", 0), int(one.get("first", 0)) + int(one.get("count", 0))) == (number, until) for one in ranges()))
        found = [(one.get("partition", 0), one["found_at"]) for one in ranges()]
        assert len(found) == len(set(found)), found

    def recreate(self):
        """While the indexers are stopped, so that a partition has passed their offset before their next fetch."""
        self.settle()
        stopped, passed = self.pids(), self.partitions[0].end + 50
        lines = self.lines(passed)
        for pid in stopped:
            os.kill(pid, signal.SIGSTOP)
        self.kafka.delete_topic(TOPIC)
        self.kafka.create_topic(TOPIC, PARTITIONS)
        self.kafka.produce(TOPIC, lines, 0)
        for pid in stopped:
            os.kill(pid, signal.SIGCONT)
        self.former += self.partitions
        self.partitions = [Partition() for _ in range(PARTITIONS)]
        self.observe(0)
        self.settle()
        assert "replaced or truncated" in str(self.account("indexer")["partitions"]), self.account("indexer")
        self.wait_logged_loss(0, 0)

    def roll_over(self):
        newest = max(index for index in self.indices() if index.startswith("logs-0"))
        following = f"logs-{int(newest[5:]) + 1:06}"
        self.ask(f"/{following}", method="PUT")
        self.ask("/_aliases", {"actions": [{"remove": {"index": newest, "alias": "logs"}}, {"add": {"index": following, "alias": "logs"}}]})

    def rewind(self):
        self.do("indexer rewind", "indexer", "--from", self.began_at.isoformat())

    def retry(self):
        self.do("indexer retry", "indexer")

    def mend(self):
        self.declare(template(takes_late=True), {"kind": "alias", "name": "logs", "body": {"rollover": True}})
        self.roll_over()
        self.is_mended = True
        self.retry()
        self.kill()

    def switch(self):
        successor = ClusterStory(self.esaas, "successor").create_of(self.esaas.version, 1)
        self.write()
        self.do("follower create", successor.name)
        self.known = successor.known
        self.write()

    # --- the check ---

    def settle(self):
        expected = [one.counts(self.is_mended) for one in self.partitions]

        def agrees():
            shown = self.account("indexer")
            return shown["status"] == "reading" and [one["counts"] for one in shown["partitions"]] == expected
        try:
            self.esaas.wait(f"the accounts are {expected}", agrees, 150)
        except AssertionError:
            self.wait_counts("indexer", timeout=1, indexed=-1)
        assert [one["end"] for one in self.account("indexer")["partitions"]] == [one.end for one in self.partitions]

    def check_documents(self):
        every = self.former + self.partitions
        counts = [one.counts(self.is_mended) for one in every]
        assert self.count("logs-0*") == sum(one["indexed"] for one in counts), (self.count("logs-0*"), counts)
        assert self.count("rejected-logs") == sum(one["rejected"] for one in counts), (self.count("rejected-logs"), counts)
        wanted = [int(found[1]) for one in every for value in one.messages.values() if (found := re.match(r'{"n": (\d+)', value))]
        buckets = self.ask("/logs-0*/_search", {"size": 0, "aggs": {"n": {"terms": {"field": "n", "size": 0}}}})["aggregations"]["n"]["buckets"]
        assert {one["key"]: one["doc_count"] for one in buckets} == dict.fromkeys(wanted, 1)

    def run(self, steps):
        self.kafka.create_topic(TOPIC, PARTITIONS)
        self.begin(1, tables=[self.kafka.table("logs"), QUICK_SAMPLES])
        self.declare(template(takes_late=False), {"kind": "alias", "name": "logs", "body": {"rollover": True}})
        self.set_indexer("indexer", TOPIC, "--count", "2")
        common = [self.write, self.commit_transaction, self.abort_transaction, self.tombstone, self.kill, self.roll_over]
        plan = [*common, self.truncate, self.recreate, self.rewind, self.retry, self.switch]
        plan += self.dice.choices(common, k=max(steps - len(plan), 0))
        self.dice.shuffle(plan)
        for step in (self.write, *plan, self.mend):
            step()
            self.report(step.__name__)
        self.settle()
        self.check_documents()
        print(self.esaas.run("cluster", "indexer", "show", self.name).stdout)

    def declare(self, *items, **options):
        """In the cluster that has the data."""
        leader = self.esaas.cluster(self.name).get("following", {}).get("source", self.name)
        return ClusterStory(self.esaas, leader).do("content set", "--file", self.content_file(*items), **options)


def main():
    binary, seed, steps = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
    with contextlib.ExitStack() as stack:
        kafka = stack.enter_context(running_kafka())
        esaas = Installation(binary, f"127.0.144.{seed % 20 * 10 + 1}", agents=2, embedded_settings="mem_mib = 4096\n", limits=True,
                             unpacked=True)
        stack.callback(esaas.close)
        Walk(esaas, kafka, seed).run(steps)
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
