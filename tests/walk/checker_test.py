"""The checker notices what it is there for, and excuses only what the product may lose."""

import itertools
import json
import unittest
import urllib.error

from checker import LOST_WRITES, PAGE, Ledger, Violation, check_documents, demand_exit


def lost_write(index, identifier, source, operation="index"):
    return {"operation": operation, "index": index, "id": identifier, "source": json.dumps(source)}


class Address:
    """Answers as an engine does."""

    def __init__(self):
        self.indices, self.lost, self.unavailable, self.scrolled = {}, [], set(), 0

    def document(self, index, identifier):
        if index not in self.indices or index in self.unavailable:
            kind = "no_shard_available_action_exception" if index in self.indices else "index_not_found_exception"
            return {"_id": identifier, "error": {"type": kind}}
        source = self.indices[index].get(identifier)
        return {"_id": identifier, "found": source is not None, "_source": source}

    def __call__(self, path, body):
        index, verb = path.split("/")[1:]
        if verb == "_mget":
            return {"docs": [self.document(index, each) for each in body["ids"]]}
        if not self.lost:
            raise urllib.error.HTTPError(path, 404, "Not Found", None, None)
        self.scrolled = self.scrolled + PAGE if verb == "scroll" else 0
        hits = [{"_source": each} for each in self.lost[self.scrolled:self.scrolled + PAGE]]
        return {"_scroll_id": "1", "_shards": {"failed": 0}, "hits": {"hits": hits}}


class Documents(unittest.TestCase):
    COUNT = 2 * PAGE + 1

    def setUp(self):
        self.ledger, self.address = Ledger(), Address()
        for index, number in itertools.product(("orders", "notes"), range(self.COUNT)):
            self.ledger.acknowledge(index, f"d{number}", {"number": number})
            self.address.indices.setdefault(index, {})[f"d{number}"] = {"number": number}
        self.orders = self.address.indices["orders"]

    def check(self):
        return check_documents(self.ledger, self.address)

    def violates(self, words):
        with self.assertRaisesRegex(Violation, words):
            self.check()

    def test_reads_everything(self):
        self.assertEqual(self.check(), 2 * self.COUNT)

    def test_notices_one_missing_document_on_the_last_page(self):
        del self.orders[f"d{2 * PAGE}"]
        self.violates(f"1 of orders, from d{2 * PAGE} ")

    def test_notices_a_changed_document(self):
        self.orders["d7"] = {"number": 8}
        self.violates("1 of orders, from d7 ")

    def test_notices_a_missing_index(self):
        del self.address.indices["notes"]
        self.violates(f"{self.COUNT} of notes")

    def test_a_shard_that_cannot_be_read_is_no_success(self):
        self.address.unavailable.add("notes")
        self.assertRaises(OSError, self.check)

    def test_a_deletion_excuses_its_index_only(self):
        self.ledger.confirm_deletion("notes")
        del self.address.indices["notes"]
        self.assertEqual(self.check(), self.COUNT)
        del self.orders["d1"]
        self.violates("1 of orders")

    def test_counted_lost_writes_are_excused(self):
        self.address.lost = [lost_write("orders", *each) for each in self.orders.items()]
        self.address.lost[0] = lost_write(LOST_WRITES, "record", self.address.lost[0])
        self.orders.clear()
        self.assertEqual(self.check(), self.COUNT)
        self.assertEqual(self.ledger.counts["counted as lost writes"], self.COUNT)

    def test_the_record_of_another_write_excuses_nothing(self):
        source = self.orders.pop("d1")
        self.address.lost = [lost_write("notes", "d1", source), lost_write("orders", "d2", source),
                             lost_write("orders", "d1", {}), lost_write("orders", "d1", source, "delete")]
        self.violates("1 of orders, from d1 ")


class Exits(unittest.TestCase):
    now = 0

    def demand(self, troubles, take_exits=lambda seconds: None):
        def sleep(seconds):
            self.now += seconds
        demand_exit(troubles, take_exits, patience=60, clock=lambda: self.now, sleep=sleep)

    def test_notices_a_state_without_exit(self):
        with self.assertRaisesRegex(Violation, "without exit.*op-7 is running"):
            self.demand(lambda: ["op-7 is running"])
        self.assertEqual(self.now, 61)

    def test_notices_a_circle(self):
        with self.assertRaisesRegex(Violation, "without exit"):
            self.demand(lambda: ["the node starts" if self.now % 20 < 10 else "the node has failed"])

    def test_an_exit_that_works_is_enough(self):
        troubles = ["op-7 is running"]
        self.demand(lambda: troubles, lambda seconds: troubles.clear() if seconds >= 30 else None)
        self.assertEqual(self.now, 31)

    def test_slow_progress_is_no_dead_end(self):
        self.demand(lambda: [f"node {number} is away" for number in range(self.now // 50, 4)])
        self.assertEqual(self.now, 200)


if __name__ == "__main__":
    unittest.main()
