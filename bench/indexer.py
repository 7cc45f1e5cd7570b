"""indexer.py ESAAS [LINES [ROUNDS]]: the indexer beside rsyslog, on one backlog in Kafka and one node of OpenSearch 2.19.1.

Each writes into a data stream of its own, in turns; a first round warms the engine up and does not count. The time runs from the
first tenth of the lines to the last line, so that neither start counts. Goal: 1.5 times rsyslog's rate.
"""

import contextlib
import re
import statistics
import sys
import time
from pathlib import Path

import by_hand  # noqa: F401  (it knows where the end-to-end tests' modules are)
from indexing import rsyslog_table, running_kafka
from installation import Installation, fetched_tool
from log_story import LogStory, log_lines, stream_template

PROGRAMS = {"indexer": ("esaas", "indexer.json"), "rsyslog": ("rsyslogd", "")}


def written(story: LogStory, stream: str) -> int:
    with contextlib.suppress(OSError, KeyError):
        return int(story.ask(f"/{stream}/_stats/indexing")["_all"]["primaries"]["indexing"]["index_total"])
    return 0


def moment_of(story: LogStory, stream: str, lines: int) -> tuple[float, int]:
    while (count := written(story, stream)) < lines:
        time.sleep(0.1)
    return time.monotonic(), count


def measure(story: LogStory, kind: str, stream: str, lines: int) -> tuple[float, int]:
    """Lines a second, and the peak memory in MiB."""
    story.esaas.run("cluster", "companion", "set", story.name, stream, "--kind", kind, "--kafka", "logs", "--topic", "app",
                    "--parameter", f"index={stream}")
    began, before = moment_of(story, stream, lines // 10)
    ended, _ = moment_of(story, stream, lines)
    status = Path(f"/proc/{story.esaas.companions(*PROGRAMS[kind])[0]}/status").read_text()
    assert story.count(stream) == lines
    story.esaas.wait("it is ready", lambda: not story.esaas.cluster(story.name).get("operation"))
    story.do("companion remove", stream)
    story.ask(f"/_data_stream/{stream}", method="DELETE")
    return (lines - before) / (ended - began), int(re.findall(r"VmHWM:\s+(\d+)", status)[0]) // 1024


def main(binary: str, lines: int = 200_000, rounds: int = 3) -> None:
    results: dict[str, list[tuple[float, int]]] = {kind: [] for kind in PROGRAMS}
    with contextlib.ExitStack() as stack:
        kafka = stack.enter_context(running_kafka())
        kafka.create_topic("app", 4)
        for first in range(0, lines, 100_000):
            kafka.produce("app", log_lines(min(100_000, lines - first), first))
        esaas = Installation(binary, "127.0.143.1", agents=2, version="opensearch 2.19.1", embedded_settings="mem_mib = 4096\n",
                             isolation=f'readable = ["{fetched_tool("companions")}"]')
        stack.callback(esaas.close)
        story = LogStory(esaas)
        story.begin(1, tables=[kafka.table("logs"), rsyslog_table()])
        turns = [(kind, f"{kind}{number}") for number in range(rounds + 1) for kind in PROGRAMS]
        story.declare(*(stream_template(stream, number_of_replicas=0) for _, stream in turns))
        for kind, stream in turns:
            results[kind].append(measure(story, kind, stream, lines))
    for kind, (_, *counted) in results.items():
        rates = [rate for rate, _ in counted]
        print(f"{kind:8} {statistics.median(rates):8,.0f} lines/s ({min(rates):,.0f} to {max(rates):,.0f}), "
              f"at most {max(peak for _, peak in counted)} MiB")


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
