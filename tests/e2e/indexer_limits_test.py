"""indexer_limits_test.py ESAAS: no message stops those behind it, and no backlog exhausts an indexer of the default size."""

import contextlib
import datetime
import json
import re
import subprocess
import sys
from pathlib import Path

from indexing import running_kafka
from installation import Installation
from log_story import QUICK_SAMPLES, LogStory, log_lines

UNANALYZED = {"kind": "template", "name": "all", "body": {
    "template": "*", "settings": {"number_of_shards": 1, "number_of_replicas": 0}, "mappings": {"_default_": {
        "properties": {"n": {"type": "long"}},
        "dynamic_templates": [{"words": {"match_mapping_type": "string", "mapping": {"type": "string", "index": "not_analyzed"}}}]}}}}


class Limits(LogStory):
    def __init__(self, esaas, kafka):
        super().__init__(esaas)
        self.kafka = kafka

    def rejections(self, index):
        self.ask(f"/rejected-{index}/_refresh", method="POST")
        return {hit["_source"]["error_type"]: hit["_source"] for hit in self.ask(f"/rejected-{index}/_search")["hits"]["hits"]}

    def produce_file(self, topic, text, codec):
        """kcat reads long messages slowly from a pipe."""
        (file := self.esaas.root / "message").write_text(text)
        subprocess.run([*self.kafka.producer(topic, 0, "-z", codec, "-X", "message.max.bytes=200000000"), file], check=True, timeout=120)

    def large_messages(self):
        self.kafka.create_topic("large", 1)
        self.kafka.produce("large", [json.dumps({"n": "no number", "text": "x" * 40_000})])
        self.produce_file("large", "a" * 120_000_000, "zstd")
        self.produce_file("large", "b" * 30_000_000, "gzip")
        self.kafka.produce("large", log_lines(5))
        self.set_indexer("large", "large", "--parameter", "index=large")
        self.wait_counts("large", indexed=5, rejected=3)
        kept = self.rejections("large")
        assert kept["too_large"]["document"] == "b" * 65_536 and "unreadable" in kept, list(kept)
        assert len(kept["mapper_parsing_exception"]["document"]) > 40_000
        self.wait_condition("messages_rejected", "rejected messages: 3")
        self.do("companion remove", "large")
        self.report("messages of 40 KB, 30 MB and 120 MB are set aside")

    def closed_day(self):
        past = datetime.datetime.now(datetime.UTC) - datetime.timedelta(days=2)
        old = f"days-{past:%Y.%m.%d}"
        self.ask(f"/{old}/events?refresh=true", {"n": -1})
        self.do("index close", old)
        self.kafka.create_topic("days", 1)
        self.kafka.produce_at("days", b'{"n": 100}', past)
        self.kafka.produce("days", log_lines(10))
        self.set_indexer("days", "days", "--parameter", "index=days", "--parameter", "dated=daily")
        self.wait_counts("days", indexed=10, rejected=1)
        assert "index_closed_exception" in self.rejections("days")
        self.do("index open", old)
        self.do("indexer retry", "days")
        self.wait_counts("days", indexed=11, rejected=0)
        assert (self.count(old), self.count("rejected-days")) == (2, 0)
        self.report("a late message for a closed day is set aside, and retried")

    def stall(self):
        today = f"days-{datetime.datetime.now(datetime.UTC):%Y.%m.%d}"
        self.ask(f"/{today}/_settings", {"index.blocks.write": True}, "PUT")
        self.kafka.produce("days", log_lines(10, 10))
        self.wait_condition("indexer_stalled", "takes no writes")
        assert "takes no writes" in self.esaas.run("why", "cluster", self.name).stdout
        self.ask(f"/{today}/_settings", {"index.blocks.write": False}, "PUT")
        self.wait_counts("days", indexed=21)
        assert "indexer_stalled" not in self.conditions()
        self.do("companion remove", "days")
        self.report("a stall is shown with its reason, and ends with it")

    def backlog(self):
        """600 MB that take less than 3 MB in Kafka."""
        self.kafka.create_topic("backlog", 8)
        line = json.dumps({"text": ["the same words again " * 10] * 48})
        for partition in range(8):
            self.kafka.produce("backlog", [line] * 7500, partition, ("-z", "zstd", "-X", "linger.ms=200"))
        self.ask("/backlog", {"mappings": {"events": {"_all": {"enabled": False}, "dynamic": False}}}, "PUT")
        self.set_indexer("backlog", "backlog", "--parameter", "index=backlog")
        self.wait_counts("backlog", timeout=600, indexed=60_000)
        assert self.attempts()["backlog-0"] == 1
        [pid] = self.esaas.companions("esaas", "indexer.json")
        peak = int(re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) // 1024
        self.report(f"a backlog of 600 MB took at most {peak} MiB")


def main():
    with contextlib.ExitStack() as stack:
        kafka = stack.enter_context(running_kafka())
        esaas = Installation(sys.argv[1], "127.0.145.1", agents=2, embedded_settings="mem_mib = 4096\n", limits=True, unpacked=True)
        stack.callback(esaas.close)
        story = Limits(esaas, kafka)
        story.begin(1, tables=[kafka.table("logs"), QUICK_SAMPLES])
        story.declare(UNANALYZED)
        for step in (story.large_messages, story.closed_day, story.stall, story.backlog):
            step()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
