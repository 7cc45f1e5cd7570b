"""The history checker accepts a good history, and names each violation that is put into it."""

import base64
import hashlib
import json
import unittest
import zlib
from datetime import datetime, timezone

from ha_history_checker import Checker


def field(number, value):
    """Protobuf, for numbers and lengths below 128."""
    return bytes([number << 3, value]) if isinstance(value, int) else bytes([number << 3 | 2, len(value)]) + value


def message(kind, body):
    return base64.b64encode(b"esl1" + field(kind, body)).decode()


def claim(controller):
    return message(1, field(1, controller.encode()))


def batch(seq, record=None, count=1):
    whole = field(1, record or f"record {seq}".encode())
    slices = [whole] if count == 1 else [whole[:3], whole[3:]]
    return [message(2, field(1, seq) + field(2, index) + field(3, count) + field(4, each)) for index, each in enumerate(slices)]


def started(controller, at):
    return {"controller_started": {"controller": controller}, "wall_at": datetime.fromtimestamp(at, timezone.utc).isoformat()}


def write(key):
    return {"operation_requested": {"id": key, "reason": key, "fulfilment": {}}}


def attempt(key, began, status, seq=None, rule=""):
    return {"type": "attempt", "key": key, "began": began, "ended": began + 1, "status": status, "rule": rule, "seq": seq}


def request(source, at, connected, answered=None):
    return {"type": "mesos", "source": source, "what": "POST /api/v1/scheduler", "connected": connected, "at": at,
            "answered": answered or at}


class HistoryCheckerTest(unittest.TestCase):
    """`a` leads from 100, `b` from 110, and `a` again from 120."""

    def setUp(self):
        self.payloads = [started("a", 100), write("first"), started("b", 110), write("second"),
                         {"operation_requested": {"id": "op", "reason": "scale"}}, started("a", 120),
                         {"operation_finished": {"id": "op", "status": "succeeded"}}]
        self.attempts = [attempt("first", 101, 202, 2), attempt("refused", 105, 503, rule="no_leader"),
                         attempt("unknown", 106, None), attempt("second", 107, 503, rule="outcome_unknown"),
                         attempt("second", 111, 202, 4), attempt("scale", 113, 202, 5), attempt("first", 121, 202, 2)]
        self.streamed = [1, 2, 3, 4, 5, 6, 7]
        self.topic = [claim("a"), *batch(1), *batch(2, count=2), batch(3, b"never finished", count=2)[0], claim("b"),
                      *batch(3), *batch(4), *batch(5), claim("a"), *batch(6), *batch(7)]
        self.others = [{"type": "machine", "controller": name, "address": name.upper()} for name in "ab"]
        self.others += [request("A", 101, 100), request("B", 111, 110), request("A", 121, 120), self.nodes([7])]

    @staticmethod
    def nodes(pids):
        return {"type": "nodes", "at": 100, "pids": {"node": pids} if pids else {}, "steady": ["node"]}

    def history(self):
        texts, term = [], 0
        for seq, payload in enumerate(self.payloads, 1):
            term += "controller_started" in payload
            before = hashlib.blake2b(f"record {seq - 1}".encode(), digest_size=32).hexdigest()
            texts.append(json.dumps({"seq": seq, "leader_term": term, "prev_hash": before, **payload}))
        return [*({"type": "log", "controller": name, "events": list(texts)} for name in "ab"), *self.attempts, *self.others,
                *({"type": "streamed", "reader": "r", "seq": seq, "crc": zlib.crc32(texts[seq - 1].encode())}
                  for seq in self.streamed), *([{"type": "topic", "messages": self.topic}] if self.topic else [])]

    def expect(self, *rules, history=None):
        self.assertEqual({rule for rule, _ in Checker(history or self.history()).violations()}, set(rules))

    def cut(self, began, ended, parts=("mesos",)):
        self.others.append({"type": "cut", "controller": "a", "parts": parts, "began": began, "ended": ended})

    def test_a_good_history(self):
        self.expect()
        self.topic = None
        self.expect()

    def test_missing_evidence(self):
        for kind in ("streamed", "mesos", "nodes"):
            self.expect("no_evidence", history=[each for each in self.history() if each["type"] != kind])
        self.expect("no_evidence", history=self.history()[1:])

    def test_a_lost_write(self):
        self.attempts.append(attempt("gone", 108, 202, 3))
        self.expect("lost")

    def test_a_repeated_write(self):
        self.payloads.append(write("second"))
        self.streamed.append(8)
        self.topic += batch(8)
        self.expect("repeated")

    def test_another_answer_to_the_same_key(self):
        self.attempts.append(attempt("first", 122, 202, 7))
        self.expect("wrong_answer")

    def test_a_refused_write_that_was_applied(self):
        self.attempts[3:5] = [attempt("second", 107, 503, rule="no_leader")]
        self.expect("refused_but_applied")

    def test_a_write_of_unknown_outcome_may_be_applied(self):
        del self.attempts[4]
        self.expect()

    def test_a_write_that_nobody_sent(self):
        del self.attempts[3:5]
        self.expect("invented")

    def test_an_answer_that_no_fault_excuses(self):
        self.attempts.append(attempt("unknown", 109, 401))
        self.expect("unexpected_answer")
        self.attempts.pop()
        self.others.append({"type": "stream", "controller": "a", "status": 400})
        self.expect("unexpected_answer")

    def test_the_order_of_real_time(self):
        self.attempts[5] = attempt("scale", 106.5, 202, 5)
        self.expect()  # at the same time as `second`
        self.attempts[3]["rule"] = "no_leader"
        self.expect("out_of_order")

    def test_a_read_that_is_older_than_it_says(self):
        for seq, may_lag, rules in ((4, 0, ()), (3, 0, ["stale_read"]), (3, 2, ()), (1, 2, ["stale_read"])):
            self.expect(*rules, history=[*self.history(), {"type": "read", "began": 113, "seq": seq, "may_lag": may_lag}])

    def test_an_operation_that_fails_or_never_ends(self):
        for end in ({"operation_finished": {"id": "op", "status": "failed"}}, {}):
            self.payloads[-1] = end
            self.expect("operation_failed")

    def test_logs_that_differ(self):
        for change in (list.pop, list.reverse):
            history = self.history()
            change(history[1]["events"])
            self.expect("logs_differ", history=history)

    def test_a_hole_in_all_logs(self):
        self.payloads[0]["seq"], self.topic = 0, None
        self.expect("log_broken")

    def test_streams(self):
        for self.streamed, rule in (([1, 2, 4, 5, 6, 7], "stream_gap"), ([1, 2, 3], "stream_gap"),
                                    ([1, 2, 2, 3, 4, 5, 6, 7], "stream_repeats")):
            self.expect(rule)

    def test_a_streamed_event_that_the_log_lost(self):
        history = self.history()
        next(each for each in history if each["type"] == "streamed")["crc"] += 1
        self.expect("stream_differs", history=history)

    def test_an_event_of_an_earlier_term(self):
        self.payloads[3]["leader_term"], self.topic = 1, None
        self.expect("terms_interleave")

    def test_an_event_after_the_claim_of_another(self):
        self.topic.insert(7, claim("a"))
        self.expect("terms_interleave")

    def test_topics_that_differ(self):
        good = self.topic
        for self.topic in (good[:-1], good + batch(7), [good[0], *batch(1, b"other"), *good[2:]]):
            self.expect("topic_differs")

    def test_a_deposed_leader_that_acts(self):
        self.others.append(request("A", 110.5, 100))
        self.expect("two_leaders")

    def test_a_leader_that_acts_before_its_term(self):
        self.others.append(request("B", 109, 109))
        self.expect("two_leaders")

    def test_requests_that_interleave_within_the_slack_of_clocks(self):
        self.others += [request("B", 110.01, 110), request("A", 110.02, 100)]
        self.expect("two_leaders")

    def test_a_partition_delays_one_request_of_a_connection(self):
        self.cut(105, 114)
        self.others.append(request("A", 115, 100))
        self.expect()
        self.others.append(request("A", 116, 100))
        self.expect("two_leaders")

    def test_a_partition_excuses_no_new_connection(self):
        self.cut(105, 114)
        self.others.append(request("A", 115, 114.5))
        self.expect("two_leaders")

    def test_other_partitions_excuse_nothing(self):
        self.cut(105, 114, parts=("kafka",))
        self.cut(112, 114)
        self.others.append(request("A", 115, 100))
        self.expect("two_leaders")

    def test_a_node_with_another_process_or_none(self):
        for pids in ([8], [7, 8], []):
            self.expect("node_restarted", history=[*self.history(), self.nodes(pids)])

    def test_a_controller_may_only_end_for_its_disk_and_never_crash(self):
        for code, disk_removed, rules in ((1, True, ()), (1, False, ["controller_failed"]), (-11, True, ["controller_failed"])):
            self.expect(*rules, history=[*self.history(), {"type": "exit", "code": code, "disk_removed": disk_removed}])


if __name__ == "__main__":
    unittest.main()
