"""What a walk demands. It knows what clients were told and what a person confirmed, and it reads only at the cluster's address."""

import json
import threading
import time
import urllib.error
from collections import Counter

LOST_WRITES = "esaas-lost-writes"
PAGE = 500


class Violation(AssertionError):
    """The product broke a promise."""


class DocumentsMissing(Violation):
    """A walk can go on after this one."""


class Ledger:
    """The acknowledged documents of one address. Writers add to it while it is checked."""

    def __init__(self):
        self._lock = threading.Lock()
        self._documents = {}  # {index: {id: (source, when it was acknowledged)}}
        self.counts = Counter()

    def acknowledge(self, index, identifier, source):
        with self._lock:
            self._documents.setdefault(index, {})[identifier] = (source, time.strftime("%X"))
            self.counts["acknowledged"] += 1

    def confirm_deletion(self, index):
        """Returns {id: source} of what is no longer demanded."""
        with self._lock:
            documents = self._documents.pop(index, {})
            self.counts["deleted by a person"] += len(documents)
        return {identifier: source for identifier, (source, _) in documents.items()}

    def strike(self, index, identifier, why):
        with self._lock:
            del self._documents[index][identifier]
            self.counts[why] += 1

    def demanded(self):
        with self._lock:
            return {index: dict(documents) for index, documents in self._documents.items()}


def read_documents(ask, index, identifiers):
    """{id: source} of those that are found. OSError if a shard cannot say."""
    found = {}
    for first in range(0, len(identifiers), PAGE):
        for document in ask(f"/{index}/_mget", {"ids": identifiers[first:first + PAGE]})["docs"]:
            if document.get("found"):
                found[document["_id"]] = document["_source"]
            elif "error" in document and "index_not_found" not in json.dumps(document["error"]):
                raise OSError(f"{index}/{document['_id']} cannot be read: {document['error']}")
    return found


def read_lost_writes(ask):
    """{(index, id): source} of the writes that failovers counted."""
    try:
        ask(f"/{LOST_WRITES}/_refresh", {})
    except urllib.error.HTTPError as refusal:
        if refusal.code == 404:
            return {}
        raise
    counted = {}
    page = ask(f"/{LOST_WRITES}/_search?scroll=1m", {"size": PAGE, "sort": ["_doc"]})
    while True:
        if page["_shards"]["failed"]:
            raise OSError(f"{LOST_WRITES} cannot be read: {page['_shards']}")
        if not page["hits"]["hits"]:
            return counted
        for hit in page["hits"]["hits"]:
            record = hit["_source"]
            while record["index"] == LOST_WRITES and "source" in record:  # a second failover lost the record itself
                record = json.loads(record["source"])
            if record["operation"] == "index":
                counted[record["index"], record["id"]] = json.loads(record["source"])
        page = ask("/_search/scroll", {"scroll": "1m", "scroll_id": page["_scroll_id"]})


def check_documents(ledger, ask):
    """Returns how many were read. `ask(path, body)` posts to the address; its OSError passes, and leaves the ledger as it was."""
    read, absent = 0, []
    for index, documents in ledger.demanded().items():
        found = read_documents(ask, index, list(documents))
        read += len(found)
        absent += [(index, identifier, source, when) for identifier, (source, when) in documents.items()
                   if found.get(identifier) != source]
    counted = read_lost_writes(ask) if absent else {}
    missing = {}
    for index, identifier, source, when in absent:
        if counted.get((index, identifier)) == source:
            ledger.strike(index, identifier, "counted as lost writes")
        else:
            ledger.strike(index, identifier, "MISSING")  # reported once
            missing.setdefault(index, []).append(f"{identifier} at {when}")
    if missing:
        raise DocumentsMissing("acknowledged documents are missing or changed: " + "; ".join(
            f"{len(each)} of {index}, from {each[0]} to {each[-1]}" for index, each in missing.items()))
    return read


def demand_exit(troubles, take_exits, patience, clock=time.monotonic, sleep=time.sleep):
    """Until `troubles()`, a list of sentences, is empty. `take_exits(seconds)` is told how long nothing new has happened. A state
    has no exit if no new trouble appears, and none ends for the first time, for `patience` seconds: going in circles is no progress."""
    appeared, ended, progress_at = set(), set(), clock()
    while present := set(troubles()):
        if present - appeared or appeared - present - ended:
            progress_at = clock()
        appeared |= present
        ended |= appeared - present
        if clock() - progress_at > patience:
            raise Violation(f"a state without exit, unchanged for {patience} s: " + "; ".join(sorted(present)))
        take_exits(clock() - progress_at)
        sleep(1)
