"""log_platform_test.py ESAAS VERSION LINES: log lines from Kafka to their deletion, on a secured cluster with a warm tier.

The indexer, a node and the controller are killed while the data stream rolls over. Each line is found exactly once, and a person
finds the one error in the browser. Then the old indices are snapshotted and deleted, and their snapshots restored.
"""

import contextlib
import json
import os
import signal
import subprocess
import sys

from console_test import driver
from engines import named
from indexing import running_kafka
from installation import TOP, Installation
from killing import Killing
from log_story import LogStory, log_lines, stream_template

PASSWORD = "a password of the person on call"
ERROR = {"level": "error", "host": "web-3", "message": "payment gateway refused the connection <b>twice</b>"}


class Platform(LogStory):
    def kill_at(self, count, what, pids):
        self.wait_count("logs", count, timeout=600)
        os.kill(pids()[0], signal.SIGKILL)
        self.report(f"killed {what} at {self.count('logs')} lines")

    def index_through_kills(self, kafka, lines):
        kafka.produce("app", [json.dumps(ERROR), '{"n": "no number"}'])
        for first in range(0, lines, 100_000):
            kafka.produce("app", log_lines(min(100_000, lines - first), first))
        self.set_indexer("indexer", "app", "--count", "2", "--parameter", f"rate={lines // 150}")
        self.kill_at(lines // 6, "an indexer", lambda: self.esaas.companions("esaas", "indexer.json"))
        self.kill_at(lines // 3, "a node", lambda: [Killing(self.esaas, self.name).pids()["data-2"]])
        self.wait_count("logs", lines // 2, timeout=600)
        self.esaas.kill()
        self.esaas.start()
        self.report(f"killed the controller at {self.count('logs')} lines")
        self.kill_at(lines * 2 // 3, "an indexer", lambda: self.esaas.companions("esaas", "indexer.json"))
        self.esaas.wait("all is committed", lambda: kafka.lag("esaas.shop.search.indexer") == 0, timeout=900)
        self.esaas.wait("green again", lambda: self.ask("/_cluster/health")["status"] == "green", timeout=600)
        self.assert_each_once("logs", lines)
        assert self.count("rejected-logs") == 1
        self.report(f"each of {lines} lines is found once")

    def is_warm(self, index):
        return {shard["node"] for shard in self.ask(f"/_cat/shards/{index}?format=json")} == {"warm-0"}

    def find_the_error(self):
        (self.esaas.root / "password").write_text(PASSWORD)
        self.esaas.run("person", "create", "on-call", "--role", "operator:shop", "--role", "searcher:shop",
                       "--password-file", self.esaas.root / "password")
        setup = {"story": "log_search", "driver": driver(), "server": f"http://127.0.0.1:{self.esaas.port}", "language": "en",
                 "passwords": {"on-call": PASSWORD}, "pictures": os.environ.get("ESAAS_PICTURES", "console-pictures")}
        subprocess.run(["node", TOP / "tests/e2e/browser/run.mjs"], input=json.dumps(setup), text=True, check=True)

    def expire(self, old, lines):
        self.register("archive")
        expiry = ("--total-size", "1MiB", "--snapshot-to", "archive")
        preview = self.esaas.run("cluster", "lifecycle", "set", self.name, "logs", *expiry, "--confirm", self.name, "--dry-run").stdout
        assert old[0] in preview, preview
        self.rule("logs", *expiry)
        self.esaas.wait("the old indices are deleted", lambda: len(self.backing()) == 1, timeout=600)
        # More than `old` if the stream has rolled over since.
        snapshots = self.ask("/_snapshot/archive/_all")["snapshots"]
        assert set(old) <= {index for snapshot in snapshots for index in snapshot["indices"]}, snapshots
        self.report(f"{len(snapshots)} indices were snapshotted and deleted")
        for snapshot in snapshots:
            self.ask(f"/_snapshot/archive/{snapshot['snapshot']}/_restore?wait_for_completion=true",
                     {"indices": snapshot["indices"], "rename_pattern": r"\.ds-(.*)", "rename_replacement": "back-$1",
                      "index_settings": {"index.hidden": False}})
        self.assert_each_once("logs,back-*", lines)
        self.report("the snapshots have every deleted line")

    def backing(self):
        return [one["index_name"] for one in self.ask("/_data_stream/logs")["data_streams"][0]["indices"]]

    def live(self, kafka, lines):
        kafka.create_topic("app", 4)
        kafka.create_topic("web", 1)
        kafka.produce("web", ['203.0.113.9 - - [15/Jan/2026:17:00:00 +0800] "GET /orders HTTP/1.1" 502 157 "-" "curl/8.5.0"'])
        self.begin(3, "--warm", "1", tables=[kafka.table("logs")])
        assert self.authority
        self.declare(stream_template("logs", number_of_shards=2, number_of_replicas=1, refresh_interval="5s"))
        rollover = ("--rollover-size", f"{max(1, lines // 60_000)}MiB")
        self.rule("logs", *rollover)
        self.index_through_kills(kafka, lines)
        old = self.backing()[:-1]
        assert len(old) >= 2, old
        self.do("replicas", "0", old[0], "--confirm", self.name)
        self.rule("logs", *rollover, "--warm-after", "1s")
        self.esaas.wait("the oldest index is warm", lambda: self.is_warm(old[0]), timeout=300)
        self.report(f"{len(old)} rollovers; the oldest index is on the warm node")
        self.find_the_error()
        self.expire(old, lines)


def main():
    binary, version, lines = sys.argv[1:]
    with contextlib.ExitStack() as stack:
        kafka = stack.enter_context(running_kafka())
        esaas = Installation(binary, "127.0.141.1", agents=4, version=named(version), embedded_settings="mem_mib = 4096\n")
        stack.callback(esaas.close)
        Platform(esaas).live(kafka, int(lines))
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
