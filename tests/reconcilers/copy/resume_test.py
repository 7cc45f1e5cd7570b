"""resume_test.py DRIVER VERSION VERSION: a new Copier goes on where one left off, and misses nothing that happened meanwhile."""

import json
import sys

from contract_test import clear, create, delete, hosts, load, put, same
from link import Link
from nodes import Node, started

DOCUMENTS = 8000
PAGE = 100


class Reads:
    """A transport that counts the documents that come from the source, and that ends after so many."""

    def __init__(self, source, until=None):
        self.source, self.until, self.documents = source, until, 0

    def __call__(self, node, method, path, body):
        if self.until is not None and self.documents >= self.until:
            return 0, ""
        status, text = node.send(method, path, body)
        if node is self.source and "/_search" in path:
            self.documents += text.count('"_source":')
        return status, text


def documents(node, index="shop"):
    node.ask("POST", f"/{index}/_refresh")
    found, page = {}, node.ask("POST", f"/{index}/_search?scroll=1m", {"size": PAGE, "sort": "_doc"})
    while page["hits"]["hits"]:
        found |= {hit["_id"]: json.dumps(hit["_source"]) for hit in page["hits"]["hits"]}
        page = node.ask("POST", "/_search/scroll", {"scroll": "1m", "scroll_id": page["_scroll_id"]})
    return found


def lost(node):
    return {(each["operation"], each["id"]) for each in map(json.loads, documents(node, "esaas-lost-writes").values())}


def interrupted(driver, a, b):
    clear(a)
    clear(b)
    create(a, "shop", {}, number_of_shards=4, max_result_window=PAGE)
    load(a, "shop", range(DOCUMENTS))
    # The global checkpoint follows the writes, and a flush fixes the history of an old engine.
    a.ask("POST", "/shop/_flush")
    assert "error" in Link(driver, a, b).attempt("pass", Reads(a, until=DOCUMENTS * 7 // 8), shards_at_once=1)


def goes_on(driver, a, b):
    interrupted(driver, a, b)
    reads = Reads(a)
    same(Link(driver, a, b).call("pass", reads)["documents"], DOCUMENTS)
    assert "refresh_interval" not in str(b.ask("GET", "/shop/_settings"))
    assert 0 < reads.documents <= DOCUMENTS * 0.3, reads.documents
    same(documents(b), documents(a))
    reads = Reads(a)
    same(Link(driver, a, b).call("pass", reads)["documents"], DOCUMENTS)
    same(reads.documents, 0 if b.api >= 7 else DOCUMENTS)


def changes_meanwhile(driver, a, b):
    interrupted(driver, a, b)
    for number in range(0, 80, 2):
        put(a, str(number), {"n": -1})
        delete(a, str(number + 1))
        put(a, f"new{number}", {"n": 1})
    Link(driver, a, b).call("pass")
    same(documents(b), documents(a))
    # The same number of documents, so that no count notices it.
    delete(a, "100")
    put(a, "instead", {"n": 1})
    Link(driver, a, b).call("pass")
    same(documents(b), documents(a))
    put(b, "101", {"n": "7"})
    Link(driver, a, b).call("pass")
    same(documents(b), documents(a))
    assert ("index", "101") in lost(a), lost(a)


def receipts_of_a_first_copy(driver, a, b):
    """They are on sheets, and tell lost writes as exactly as the others."""
    clear(a)
    clear(b)
    create(a, "shop", {}, number_of_shards=2)
    load(a, "shop", range(500))
    link = Link(driver, a, b)
    link.call("pass")
    b.ask("POST", "/.esaas-copy/_refresh")
    assert b.ask("GET", "/.esaas-copy/_count")["count"] < 20
    first = documents(a)["1"].replace(", ", ",").replace(": ", ":")
    put(a, "1", {"n": -1})
    delete(a, "2")
    link.call("pass")
    put(a, "1", first)  # as its sheet has it
    put(a, "3", {"n": -1})
    delete(a, "4")
    put(b, "2", {"n": -2})  # the new leader's own
    put(b, "5", {"n": -2})
    delete(b, "6")
    same(link.call("rescue", switch="1")["lost"], 3)
    same(lost(b), {("index", "1"), ("index", "3"), ("delete", "4")})


def only_reads(driver, a, b):
    def reading(node, method, path, body):
        is_read = method == "GET" or any(word in path for word in ("/_search", "/_count", "/_mget", "/_refresh"))
        assert node is b or is_read, (method, path)
        return Node.send(node, method, path, body)

    clear(a)
    clear(b)
    create(a, "shop", {})
    load(a, "shop", range(10))
    link = Link(driver, a, b)
    link.call("pass", reading, is_foreign=True)
    put(b, "direct", {"n": 1})
    a.ask("PUT", "/shop/_settings", {"index.blocks.write": True})
    for _ in range(2):
        result = link.call("pass", reading, is_foreign=True)
        same((result["writable"], result["to_keep"]), ([], {}))
    same(documents(b), documents(a))
    same([json.loads(each)["id"] for each in documents(b, "esaas-direct-writes").values()], ["direct"])
    put(b, "not-blocked", {"n": 1})


if __name__ == "__main__":
    with started(sys.argv[2], hosts()[0]) as one, started(sys.argv[3], hosts()[1]) as other:
        for source, target in ((one, other), (other, one)):
            for step in (goes_on, changes_meanwhile, receipts_of_a_first_copy, only_reads):
                step(sys.argv[1], source, target)
