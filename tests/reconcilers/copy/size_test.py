"""size_test.py DRIVER VERSION VERSION: the work of a pass follows the changes, and not the size of the cluster."""

import json
import random
import re
import sys

from contract_test import clear, create, delete, hosts, load, put, same, settle, uuids
from link import Link
from nodes import started
from resume_test import documents

DOCUMENTS = 40_000


class Ids:
    """A transport that counts the documents of `shop` in answers, and may change the source's statistics."""

    def __init__(self, source, statistics=lambda text: text):
        self.source, self.statistics, self.count = source, statistics, 0

    def __call__(self, node, method, path, body):
        status, text = node.send(method, path, body)
        self.count += text.count('"_index":"shop"')
        return status, self.statistics(text) if node is self.source and "/_stats" in path else text


def lagging(text):
    return re.sub(r'"global_checkpoint":(\d+)', lambda found: f'"global_checkpoint":{int(found[1]) - 200}', text)


def filled(driver, a, b, count, shards=1):
    create(a, "shop", {}, number_of_shards=shards)
    for first in range(0, count, 5000):
        load(a, "shop", range(first, min(count, first + 5000)))
    a.ask("POST", "/shop/_flush")
    link = Link(driver, a, b)
    link.call("pass")
    return link


def deletes_cost_their_number(driver, a, b):
    """Also for a new Copier, if the target can show that nobody wrote to it."""
    link = filled(driver, a, b, DOCUMENTS)
    numbers = iter(random.Random(1).sample(range(DOCUMENTS), 40))
    for each in (link, Link(driver, a, b) if b.api >= 7 else link):
        for _ in range(10):
            delete(a, str(next(numbers)))
            put(a, str(number := next(numbers)), {"n": -1})
            put(a, f"new{number}", {"n": 1})
        ids = Ids(a)
        result = each.call("pass", ids)
        same((result["written"], result["deleted"]), (20, 10))
        assert ids.count < 120, ids.count
    same(documents(b), documents(a))


def versions_that_no_scan_sees(driver, a, b):
    """Each step has to find its delete at once. While the checkpoint lags, no count of documents would."""
    link = filled(driver, a, b, 1000)
    ids = Ids(a, lagging)
    late = [lambda: put(a, "5?refresh=true", {"n": -1})]

    def updating(node, method, path, body):
        if node is a and "/_count?" in path and late:
            late.pop()()
        return ids(node, method, path, body)

    put(a, "above", {"n": 1})
    link.call("pass", updating)
    same(late, [])
    for name in ("5", "above"):
        delete(a, name)
        same(link.call("pass", ids)["deleted"], 1)
    settle(link)


def moved_primary(driver, a, b):
    """The passes before the move know the node by another id."""
    (own,) = a.ask("GET", "/_nodes/_local/name")["nodes"]
    link = filled(driver, a, b, 1000)
    for name, is_settled in (("1", True), ("2", False)):
        ids = Ids(a) if is_settled else Ids(a, lagging)

        def elsewhere(node, method, path, body, ids=ids):
            status, text = ids(node, method, path.replace("elsewhere", own), body)
            return status, text.replace(own, "elsewhere")

        link.call("pass", elsewhere)
        delete(a, name)
        ids = Ids(a)
        same(link.call("pass", ids)["deleted"], 1)
        assert ids.count < 10 if is_settled else ids.count > 1000, ids.count
    settle(link)


def damaged_map(driver, a, b):
    link = filled(driver, a, b, 1000)
    b.ask("POST", "/.esaas-copy/_refresh")
    (hit,) = b.ask("GET", "/.esaas-copy/_search?q=copy_range_start:0")["hits"]["hits"]
    delete(b, hit["_id"], ".esaas-copy")
    delete(a, "1")
    same(link.call("pass", Ids(a, lagging))["deleted"], 1)
    settle(link)


def only_changed_shards(driver, a, b):
    """A new Copier has no fingerprints, like one whose shards are too large for them."""
    filled(driver, a, b, 4000, shards=16)
    delete(a, "1")
    ids = Ids(a)
    same(Link(driver, a, b).call("pass", ids)["deleted"], 1)
    assert ids.count < 1500, ids.count
    same(documents(b), documents(a))


def receipts_of_billions(driver, a, b):
    create(a, "shop", {})
    put(a, "first?refresh=true", {"n": 1})
    link = Link(driver, a, b)
    link.call("pass", Ids(a, lambda text: text.replace('"count":1}', '"count":250000000}')))
    same(b.ask("GET", "/.esaas-copy")[".esaas-copy"]["settings"]["index"]["number_of_shards"], "3")
    load(a, "shop", range(1000))
    settle(link)
    b.ask("POST", "/.esaas-copy/_refresh")
    assert b.ask("GET", "/.esaas-copy/_count")["count"] < 40
    delete(a, "1")
    same(settle(link)["deleted"], 1)
    delete(a, "2")
    put(a, "3", {"n": -1})
    same(link.call("rescue", switch="1")["lost"], 2)


def answers_that_are_too_large(driver, a, b):
    def narrow(node, method, path, body):
        status, text = node.send(method, path, body)
        return (0, "") if text.count('"wide.') > 3 and "/_settings/" not in path else (status, text)

    for number in range(8):
        create(a, f"wide.{number}", {})
        put(a, "1", {"n": number}, f"wide.{number}")
    link = Link(driver, a, b)
    for _ in range(2):
        same(link.call("pass", narrow)["documents"], 8)
    same(set(uuids(b)), set(uuids(a)))


def block_that_lands_late(driver, a, b):
    """The master carries out the request of a stopped job after the block was lifted."""
    link = filled(driver, a, b, 1)
    link.call("block", indices=["shop"])
    tasks = [{}, {"n:1": {}}]

    def slow(node, method, path, body):
        if not path.startswith("/_tasks"):
            return node.send(method, path, body)
        a.ask("PUT", "/shop/_settings", {"index.blocks.write": True})
        return 200, json.dumps({"nodes": {"n": {"tasks": tasks.pop()}}})

    link.call("unblock", slow, indices=["shop"])
    same(tasks, [])
    put(a, "1", {"n": 1})


def pipelines_of_integrations(driver, a, b):
    managed = {"_meta": {"managed": True}}
    for name in ("enrich", "later", "unused"):
        a.ask("PUT", f"/_ingest/pipeline/{name}", {"processors": [], **managed})
    a.ask("PUT", "/_component_template/part", {"template": {"settings": {"default_pipeline": "later"}}, **managed})
    a.ask("PUT", "/_index_template/own", {"index_patterns": ["own-*"], "composed_of": ["part"]})
    create(a, "shop", {}, default_pipeline="enrich")
    obstacles = str(Link(driver, a, b).call("pass")["obstacles"])
    for path in ("_ingest/pipeline/enrich", "_ingest/pipeline/later", "_component_template/part"):
        assert (b.api >= 7 and b.send("GET", f"/{path}")[0] == 200) != (path in obstacles), (path, obstacles)
    assert "unused" not in obstacles


def steps(a):
    yield from (receipts_of_billions, answers_that_are_too_large, block_that_lands_late)
    if a.api < 6:
        yield only_changed_shards
    else:
        yield from (versions_that_no_scan_sees, moved_primary, damaged_map, deletes_cost_their_number)
    if a.api >= 7 and a.product == "elasticsearch":
        yield pipelines_of_integrations


if __name__ == "__main__":
    with started(sys.argv[2], hosts()[0]) as one, started(sys.argv[3], hosts()[1]) as other:
        for source, target in ((one, other), (other, one)):
            for step in steps(source):
                clear(source)
                clear(target)
                step(sys.argv[1], source, target)
