"""streams_test.py DRIVER VERSION VERSION: data streams follow, switch, follow back and fail over between two real nodes."""

import sys

from contract_test import clear, hosts, same
from link import Link
from nodes import started

STREAM = "logs-web"
EXACT = '{"@timestamp":"2026-01-01T00:00:00Z", "z":1.10,"n":-7}'


def define(node, shards):
    template = {"settings": {"number_of_shards": shards, "number_of_replicas": 0, "default_pipeline": "mark"},
                "mappings": {"properties": {"n": {"type": "long"}}}}
    node.ask("PUT", "/_ingest/pipeline/mark", {"processors": []})
    node.ask("PUT", "/_index_template/web", {"index_patterns": [f"{STREAM}*"], "data_stream": {}, "priority": 500, "template": template})


def append(node, numbers):
    lines = (f'{{"create":{{"_id":"{n}"}}}}\n{{"@timestamp":"2026-01-01T00:00:00Z","n":{n}}}\n' for n in numbers)
    assert not node.ask("POST", f"/{STREAM}/_bulk", "".join(lines))["errors"]


def backing(node):
    return [one["index_name"] for one in node.ask("GET", f"/_data_stream/{STREAM}")["data_streams"][0]["indices"]]


def settings(node, key):
    return [node.ask("GET", f"/{name}/_settings?flat_settings=true")[name]["settings"][f"index.{key}"] for name in backing(node)]


def generations(node):
    """The ids and sources of each backing index that has documents."""
    node.ask("POST", f"/{STREAM}/_refresh")
    hits = (node.ask("GET", f"/{name}/_search?size=10000")["hits"]["hits"] for name in backing(node))
    return [{hit["_id"]: hit["_source"] for hit in own} for own in hits if own]


def settle(link, **terms):
    result = link.call("pass", **terms)
    same(generations(link.target), generations(link.source))
    return result


def replace(node, index, name, source):
    found = node.ask("GET", f"/{index}/_doc/{name}")
    node.ask("PUT", f"/{index}/_doc/{name}?if_seq_no={found['_seq_no']}&if_primary_term={found['_primary_term']}", source)


def first_copy(link):
    a, b = link.source, link.target
    define(a, 1)
    for generation in range(4):
        append(a, range(generation * 1000, generation * 1000 + (2500 if generation == 1 else 20)))
        a.ask("POST", f"/{STREAM}/_rollover")
        define(a, 2)
    a.ask("DELETE", f"/{backing(a)[2]}")
    a.ask("PUT", f"/{STREAM}/_create/exact", EXACT)
    result = settle(link)
    same((result["obstacles"], result["writable"]), ([], backing(a)))
    same(settings(b, "number_of_shards"), ["1", "1", "2", "2"])
    same(settings(b, "routing.allocation.exclude.esaas_origin"), settings(a, "creation_date"))
    assert EXACT in b.send("GET", f"/{backing(b)[-1]}/_doc/exact")[1]
    assert "esaas-copy-stream" not in str(b.ask("GET", "/_index_template"))
    same(link.call("parity")["obstacles"], [])
    same(link.call("compare", queries=[{"path": f"/{STREAM}/_search", "body": '{"sort":["n"]}'}])["differences"], [])


def changes(link):
    a, b = link.source, link.target
    oldest, newest = backing(a)[0], backing(a)[-1]
    replace(a, oldest, "1", EXACT)
    replace(a, newest, "exact", {"@timestamp": "2026-01-02T00:00:00Z", "new": True})
    a.ask("DELETE", f"/{oldest}/_doc/2")
    # As a write that was under way at the rollover.
    assert not a.ask("POST", f"/{oldest}/_bulk", f'{{"update":{{"_id":"late"}}}}\n{{"doc":{{}},"upsert":{EXACT}}}\n')["errors"]
    replace(a, oldest, "late", EXACT)
    append(a, [9000])
    a.ask("POST", f"/{STREAM}/_rollover")
    append(a, [9001])
    settle(link)
    assert EXACT in b.send("GET", f"/{backing(b)[0]}/_doc/late")[1]
    a.ask("DELETE", f"/{oldest}")
    b.ask("POST", f"/{STREAM}/_rollover")  # as its own lifecycle might
    append(a, [9002])
    same(settle(Link(link.driver, a, b))["to_keep"], {})
    a.ask("POST", f"/{backing(a)[0]}/_close")
    assert "closed" in link.attempt("pass")["detail"]
    a.ask("POST", f"/{backing(a)[0]}/_open?wait_for_active_shards=1")
    same(settle(link)["deleted"], 0)
    assert "esaas-lost-writes" not in a.ask("GET", "/_settings")


def empty_answers(link):
    """As from a master that has just restarted. Only "no such stream" deletes a copy."""
    a, b = link.source, link.target
    before = generations(b)
    for silent in (["metadata.data_stream"], ["metadata.data_stream", "/*?", "/_data_stream/"]):
        def transport(node, method, path, body, silent=silent):
            return (200, "{}") if node is a and any(part in path for part in silent) else node.send(method, path, body)

        assert "error" in Link(link.driver, a, b).attempt("pass", transport)
        same(generations(b), before)


def switch(link):
    a, b = link.source, link.target
    blocked = link.call("pass")["writable"]
    link.call("block", indices=blocked)
    same(a.send("POST", f"/{STREAM}/_doc", EXACT)[0], 403)
    same(settle(link)["writable"], [])
    append(b, [9003])
    same(link.call("rescue", switch="planned")["lost"], 0)
    link.call("unblock", indices=blocked)
    before = backing(a)
    back = Link(link.driver, b, a)
    result = settle(back)
    same((result["written"], result["to_keep"], backing(a)[:len(before)]), (1, {}, before))
    return back


def failover(link):
    a, b = link.source, link.target
    append(a, [9004])
    link.call("mark", switch="forced")
    for node, number in ((a, 9005), (b, 9006)):
        node.ask("POST", f"/{STREAM}/_rollover")
        append(node, [number])
    b.ask("DELETE", f"/{backing(b)[0]}")  # its retention goes on
    stranded = backing(a)[-1]
    same(link.call("rescue", switch="forced")["lost"], 2)
    records = [hit["_source"] for hit in b.ask("GET", "/esaas-lost-writes/_search")["hits"]["hits"]]
    same({(each["data_stream"], each["id"]) for each in records}, {(STREAM, "9004"), (STREAM, "9005")})
    back = Link(link.driver, b, a)
    append(b, [9004, 9005])  # a person repeats them
    same(settle(back)["to_keep"], {})
    assert stranded not in backing(a)
    a.ask("POST", f"/{STREAM}/_rollover")
    append(a, [9007])  # a client of the follower
    settle(back)
    b.ask("POST", "/esaas-lost-writes/_refresh")
    same(b.ask("GET", "/esaas-lost-writes/_search?q=switch:follower")["hits"]["hits"][0]["_source"]["id"], "9007")
    b.ask("DELETE", f"/_data_stream/{STREAM}")
    for _ in range(2):
        back.call("pass")
    same(a.send("GET", f"/_data_stream/{STREAM}")[0], 404)


def only_on_the_follower(link):
    a, b = link.source, link.target
    link.call("pass")
    append(b, [1])
    kept = link.call("pass")["to_keep"]
    same(list(kept), backing(b))
    append(a, [2])
    assert "restore or purge" in str(link.call("pass", kept=kept)["obstacles"])
    link.call("restore", indices=list(kept))
    settle(link)
    same([set(each) for each in generations(b)], [{"1", "2"}])
    for node in (a, b):
        node.ask("DELETE", f"/_data_stream/{STREAM}")
        clear(node)


def without_a_template(link):
    """As with Elastic's own templates, which are not copied."""
    a, b = link.source, link.target
    b.ask("DELETE", "/_index_template/web")
    a.ask("PUT", "/_index_template/web", {"index_patterns": [f"{STREAM}*"], "data_stream": {}, "priority": 500, "_meta": {"managed": True}})
    append(a, [1])
    assert "No template of the target" in str(settle(link)["notes"])
    b.ask("POST", f"/{STREAM}/_rollover")
    define(a, 1)
    settle(link)
    assert "esaas-copy-stream" not in str(b.ask("GET", "/_index_template"))


if __name__ == "__main__":
    with started(sys.argv[2], hosts()[0]) as one, started(sys.argv[3], hosts()[1]) as other:
        for source, target in ((one, other), (other, one)):
            forth = Link(sys.argv[1], source, target)
            first_copy(forth)
            changes(forth)
            empty_answers(forth)
            failover(switch(forth))
            clear(source)
            clear(target)
            only_on_the_follower(Link(sys.argv[1], source, target))
            without_a_template(Link(sys.argv[1], source, target))
            for each in (source, target):
                each.ask("DELETE", f"/_data_stream/{STREAM}")
                each.ask("DELETE", "/_index_template/web")
                clear(each)
