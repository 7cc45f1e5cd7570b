"""ha_history_checker.py HISTORY: says what is wrong with a run of several controllers under faults; exit code 1 if anything is.

It imports nothing of the product or of the tests. HISTORY has one JSON object a line, told apart by `type`. Times are seconds
since 1970, of one clock.

    attempt   key, began, ended, status (null: no answer), rule, seq. The key is also the request's reason, which the log keeps
    read      controller, began, seq, may_lag: what the answer's headers said; it has every write that is older than that
    streamed  reader, seq, crc (CRC-32 of the event's text), in the order received; every reader begins at event 1
    stream    controller, status: a stream that was refused
    log       controller, events (their texts): each controller's at the end, up to the same event
    topic     messages (base64): the log's topic, read uncommitted; it may be missing
    machine   controller, address
    mesos     source, what, connected, at, and maybe answered: a request that reached the master
    cut       controller, parts, began, ended: a partition
    nodes     at, pids ({data folder: [pid]}), steady (the folders that always have a process)
    exit      controller, code, disk_removed: a process that ended by itself, or ended badly when it was told to
"""

import base64
import bisect
import collections
import hashlib
import itertools
import json
import math
import sys
import zlib
from datetime import datetime

CLOCK_SLACK = 0.05  # between the log's clock and the observer's


def is_acknowledged(attempt):
    return attempt["status"] in (200, 201, 202)


def is_refused(attempt):
    return attempt["status"] == 503 and attempt["rule"] == "no_leader"


def fields(message):
    """Of a protobuf message with only varints and strings: {number: [values]}."""
    found, at = collections.defaultdict(list), 0

    def varint():
        nonlocal at
        value = shift = 0
        while True:
            byte, at = message[at], at + 1
            value, shift = value | (byte & 127) << shift, shift + 7
            if byte < 128:
                return value

    while at < len(message):
        tag, value = varint(), varint()
        if tag & 7 == 2:
            value, at = message[at:at + value], at + value
        found[tag >> 3].append(value)
    return found


def topic_records(messages):
    """(seq, bytes, the controller that had claimed the topic) of each record in a whole batch."""
    writer, slices = None, []
    for message in messages:
        kinds = fields(base64.b64decode(message)[len("esl1"):])
        if kinds[1]:
            writer = b"".join(fields(kinds[1][0])[1]).decode()
            continue
        part = fields(kinds[2][0])
        first_seq, index, count = (sum(part[number]) for number in (1, 2, 3))
        slices = slices[:index] + part[4]
        if len(slices) == count:
            for place, record in enumerate(fields(b"".join(slices))[1]):
                yield first_seq + place, record, writer


class Checker:
    """Each `check_` method yields (rule, what)."""

    def __init__(self, records):
        self.of = collections.defaultdict(list)
        for record in records:
            self.of[record["type"]].append(record)
        self.texts = max((log["events"] for log in self.of["log"]), key=len, default=[])
        self.events = [json.loads(text) for text in self.texts]
        self.attempts = collections.defaultdict(list)
        for attempt in self.of["attempt"]:
            self.attempts[attempt["key"]].append(attempt)
        self.applied = collections.defaultdict(list)  # seqs by key
        for event in self.events:
            if key := event.get("operation_requested", {}).get("reason"):
                self.applied[key].append(event["seq"])
        self.starts = [event for event in self.events if "controller_started" in event]

    def violations(self):
        return [found for name in dir(self) if name.startswith("check_") for found in getattr(self, name)()]

    def check_evidence(self):
        for kind in ("streamed", "log", "mesos", "nodes"):
            if not self.of[kind]:
                yield "no_evidence", f"the history has no `{kind}`"
        if not any(map(is_acknowledged, self.of["attempt"])):
            yield "no_evidence", "nothing was acknowledged"
        for name in {each["controller"] for each in self.of["machine"]} - {log["controller"] for log in self.of["log"]}:
            yield "no_evidence", f"the history has no log of {name}"

    def check_writes(self):
        for key, attempts in self.attempts.items():
            seqs = self.applied.get(key, [])
            told = {attempt["seq"] for attempt in attempts if is_acknowledged(attempt)}
            if len(seqs) > 1:
                yield "repeated", f"{key} is in the events {seqs}"
            elif told and not seqs:
                yield "lost", f"{key} was acknowledged as event {told} and is not in the log"
            elif told and told != set(seqs):
                yield "wrong_answer", f"{key} is event {seqs[0]} and was acknowledged as {sorted(told)}"
            if seqs and all(map(is_refused, attempts)):
                yield "refused_but_applied", f"{key} only got no_leader and is event {seqs[0]}"
            for attempt in attempts:
                if not is_acknowledged(attempt) and attempt["status"] not in (None, 503, 504):
                    yield "unexpected_answer", json.dumps(attempt)
        for key in self.applied.keys() - self.attempts.keys():
            yield "invented", f"nobody sent {key}"

    def check_order(self):
        """A write took effect between its first attempt that was not refused and its first acknowledgement."""
        earliest_end = (math.inf, None)  # among the writes that the log has later
        for _, key in sorted(((seqs[0], key) for key, seqs in self.applied.items() if key in self.attempts), reverse=True):
            attempts = self.attempts[key]
            if earliest_end[0] < min((each["began"] for each in attempts if not is_refused(each)), default=-math.inf):
                yield "out_of_order", f"{earliest_end[1]} was acknowledged before {key} was sent, and follows it in the log"
            for attempt in filter(is_acknowledged, attempts):
                earliest_end = min(earliest_end, (attempt["ended"], key))

    def check_reads(self):
        acknowledged = sorted((each["ended"], each["seq"]) for each in self.of["attempt"] if is_acknowledged(each))
        newest = [0, *itertools.accumulate((seq for _, seq in acknowledged), max)]
        for read in self.of["read"]:
            due = newest[bisect.bisect(acknowledged, (read["began"] - read["may_lag"], 0))]
            if read["seq"] < due:
                yield "stale_read", f"event {due} is missing from {json.dumps(read)}"

    def check_operations(self):
        ends = collections.defaultdict(list)
        for event in self.events:
            if end := event.get("operation_finished"):
                ends[end["id"]].append(end["status"])
        for event in self.events:
            request = event.get("operation_requested")
            if request and "fulfilment" not in request and ends[request["id"]] != ["succeeded"]:
                yield "operation_failed", f"{request['id']} ended as {ends[request['id']]}"

    def check_logs(self):
        for log in self.of["log"]:
            if log["events"] != self.texts:
                same = next((at for at, text in enumerate(log["events"]) if text != self.texts[at]), len(log["events"]))
                yield "logs_differ", f"the log of {log['controller']} differs from event {same + 1} on"
        for place, event in enumerate(self.events, 1):
            if event["seq"] != place:
                yield "log_broken", f"event {event['seq']} is in place {place}"
                return

    def check_terms(self):
        term = 0
        for event in self.events:
            term += "controller_started" in event
            if event["leader_term"] != term:
                yield "terms_interleave", f"event {event['seq']} of term {event['leader_term']} is within term {term}"
                return

    def check_streams(self):
        last = collections.Counter()
        for got in self.of["streamed"]:
            reader, seq = got["reader"], got["seq"]
            if seq != last[reader] + 1:
                yield "stream_gap" if seq > last[reader] else "stream_repeats", f"{reader} got {seq} after {last[reader]}"
            if seq <= len(self.texts) and got["crc"] != zlib.crc32(self.texts[seq - 1].encode()):
                yield "stream_differs", f"{reader} got another event {seq} than the log has"
            last[reader] = seq
        for reader, seq in last.items():
            if seq < len(self.texts):
                yield "stream_gap", f"{reader} got nothing after {seq}"
        for refused in self.of["stream"]:
            if refused["status"] not in (503, 504):
                yield "unexpected_answer", json.dumps(refused)

    def check_topic(self):
        """An event names the hash of the record before it, so the topic's bytes can be compared with the log."""
        for topic in self.of["topic"]:
            count = 0
            for count, (seq, record, writer) in enumerate(topic_records(topic["messages"]), 1):
                if seq != count:
                    yield "topic_differs", f"the topic has event {seq} in place {count}"
                    return
                digest = hashlib.blake2b(record, digest_size=32).hexdigest()
                if seq < len(self.events) and self.events[seq]["prev_hash"] != digest:
                    yield "topic_differs", f"the topic has another event {seq} than the log"
                if seq <= len(self.events) and (leader := self.leader_of(self.events[seq - 1])) != writer:
                    yield "terms_interleave", f"event {seq} is of {leader}, and follows the claim of {writer}"
            if count < len(self.events):
                yield "topic_differs", f"the topic ends with event {count}, the log with {len(self.events)}"

    def leader_of(self, event):
        term = event["leader_term"]
        return self.starts[term - 1]["controller_started"]["controller"] if 0 < term <= len(self.starts) else None

    def sent_since(self, request, controller, answered):
        """The kernel sends again what a partition held back, so the first request of a connection after one may be as old as
        the partition. `answered`: when the request before it on its connection was."""
        return min([request["at"], *(max(cut["began"], request["connected"]) for cut in self.of["cut"]
                                     if cut["controller"] == controller and "mesos" in cut["parts"]
                                     and cut["began"] < request["at"] and max(request["connected"], answered) < cut["ended"])])

    def check_one_leader(self):
        """Each request to Mesos was sent within a term of its sender, and none follows a request of a later term."""
        names = {each["address"]: each["controller"] for each in self.of["machine"]}
        times = [datetime.fromisoformat(event["wall_at"].replace("Z", "+00:00")).timestamp() for event in self.starts]
        terms = list(zip([event["controller_started"]["controller"] for event in self.starts], times, [*times[1:], math.inf],
                         strict=False))
        newest, answered = 0, {}
        for request in sorted(self.of["mesos"], key=lambda each: each["at"]):
            name, connection = names.get(request["source"]), (request["source"], request["connected"])
            since = self.sent_since(request, name, answered.get(connection, 0))
            answered[connection] = request.get("answered", 0)
            own = [number for number, (leader, began, ended) in enumerate(terms)
                   if leader == name and began - CLOCK_SLACK <= request["at"] and since <= ended + CLOCK_SLACK]
            if since < request["at"] and own:
                continue
            if not own or own[-1] < newest:
                yield "two_leaders", f"{name} acted outside its terms: {json.dumps(request)}"
            else:
                newest = next(number for number in own if number >= newest)

    def check_nodes(self):
        pids = collections.defaultdict(set)
        missed = set()
        for sample in self.of["nodes"]:
            missed |= set(sample["steady"]) - sample["pids"].keys()
            for node, found in sample["pids"].items():
                pids[node] |= set(found)
        for node in sorted(missed | {node for node, found in pids.items() if len(found) > 1}):
            yield "node_restarted", f"{node} had the processes {sorted(pids[node])}" + (", and none" if node in missed else "")

    def check_exits(self):
        for end in self.of["exit"]:
            if end["code"] < 0 or not end["disk_removed"]:
                yield "controller_failed", json.dumps(end)

    def summary(self):
        answers = collections.Counter(f"{each['status'] or 'none'} {each['rule']}".strip() for each in self.of["attempt"])
        return (f"{len(self.attempts)} writes, {len(self.applied)} applied; answers: {dict(sorted(answers.items()))}\n"
                f"{len(self.events)} events in {len(self.starts)} terms, {len(self.of['log'])} logs, {len(self.of['streamed'])} "
                f"events streamed, {len(self.of['mesos'])} requests to Mesos, "
                f"the topic was {'' if self.of['topic'] else 'not '}read")


def main():
    with open(sys.argv[1]) as lines:
        checker = Checker(map(json.loads, lines))
    found = checker.violations()
    print(checker.summary())
    told = collections.Counter()
    for rule, what in found:
        told[rule] += 1
        if told[rule] <= 10:
            print(f"{rule}: {what}")
    print(f"violations: {dict(told) or 'none'}")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
