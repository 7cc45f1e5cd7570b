"""contract_test.py DRIVER VERSION VERSION: follows, switches, follows back and fails over between two real nodes."""

import concurrent.futures
import itertools
import json
import os
import random
import sys
import threading
from typing import Any
from urllib.parse import quote

from link import Link, Transport
from nodes import Node, started

EXACT = '{"z":1.10, "raw":{"big":123456789012345678901234567890,"_source":{"s":"}\\"\\u00e9é"}},"a":1e2}'
PRETTY = '{\n  "n": 1\n}'
QUERIES = [
    {"path": "/_count"},
    {"path": "/shop/_search?q=tag:t1"},
    {"path": "/cheap/_search", "body": {"sort": ["n"], "from": 3}},
    {"path": "/shop/_search", "body": {"aggs": {"t": {"terms": {"field": "tag"}}, "s": {"sum": {"field": "n"}}}}},
]
REQUESTS_OF_A_PASS_MAX = 60


def same(actual: Any, expected: Any) -> None:
    assert actual == expected, f"{actual!r:.1000} instead of {expected!r:.1000}"


def create(node: Node, index: str, mapping: Any, **settings: Any) -> None:
    settings = {"number_of_shards": 1, "number_of_replicas": 0} | settings
    node.ask("PUT", f"/{index}", {"settings": settings, "mappings": {node.type: mapping} if node.api < 7 else mapping})
    node.ask("GET", f"/_cluster/health/{index}?wait_for_status=yellow")


def put(node: Node, name: str, body: Any, index: str = "shop") -> None:
    node.ask("PUT", f"/{index}/{type_of(node, index)}/{name}", body)


def delete(node: Node, name: str, index: str = "shop") -> None:
    node.ask("DELETE", f"/{index}/{type_of(node, index)}/{name}")


def type_of(node: Node, index: str) -> str:
    types = node.ask("GET", f"/{index}")[index]["mappings"] if node.api < 7 else []
    return next((name for name in types if name != "_default_"), node.type)


def load(node: Node, index: str, numbers: range) -> None:
    lines = (
        f'{{"index":{{"_id":"{n}"}}}}\n{{"n":{n},"tag":"t{n % 5}","text":"{f"word {n} " * 12}"}}\n' for n in numbers
    )
    assert not node.ask("POST", f"/{index}{'/item' if node.api < 7 else ''}/_bulk", "".join(lines))["errors"]


def uuids(node: Node) -> dict[str, str]:
    indices = node.ask("GET", "/_settings").items()
    return {k: v["settings"]["index"]["uuid"] for k, v in indices if not k.startswith(".")}


def content(node: Node) -> set[tuple[str, ...]]:
    node.send("POST", "/_refresh")
    hits = node.ask("GET", f"/{','.join(uuids(node))}/_search?size=10000")["hits"]["hits"]
    return {(h["_index"], h["_id"], h.get("_routing", ""), json.dumps(h["_source"])) for h in hits}


def settle(link: Link) -> Any:
    result = link.call("pass")
    expected = content(link.source)
    same(content(link.target) ^ expected, set())
    same(set(uuids(link.target)), set(uuids(link.source)))
    same(result["documents"], len(expected))
    return result


def first_copy(link: Link) -> None:
    a, b = link.source, link.target
    keyword = {"type": "string", "index": "not_analyzed"} if a.api == 2 else {"type": "keyword"}
    mapping = {"properties": {"tag": keyword, "raw": {"type": "object", "enabled": False}, "parts": {"type": "nested"}}}
    analysis = {"analyzer": {"own": {"type": "standard", "stopwords": ["a", "b"]}}}
    create(a, "shop", mapping, number_of_shards=2, gc_deletes="0s", refresh_interval="-1", analysis=analysis)
    load(a, "shop", range(2500))
    put(a, "exact", EXACT)
    put(a, quote("a/b é+", safe="") + "?routing=r%201", PRETTY)
    put(a, "moves?routing=0", {"parts": [{"n": 1}, {"n": 2}]})
    a.ask("PUT", "/shop/_alias/cheap", {"filter": {"range": {"n": {"lt": 100}}}})
    template = {"mappings": {a.type: mapping} if a.api < 7 else mapping}
    a.ask("PUT", "/_template/logs", template | {"template" if a.api < 6 else "index_patterns": "logs-*"})
    if a.api >= 7:
        a.ask("PUT", "/_ingest/pipeline/own", {"processors": []})
        a.ask("PUT", "/_index_template/own", {"index_patterns": ["own-*"], "template": template})
    for block in ("write", "read_only"):
        create(a, block, {})
        put(a, "1?refresh=true", {"n": 1}, block)
        a.ask("PUT", f"/{block}/_settings", {f"index.blocks.{block}": True})
    create(b, ".private", {})
    result = settle(link)
    same(result["writable"], ["shop"])
    assert EXACT in b.send("GET", "/shop/_search?q=_id:exact")[1]
    assert PRETTY in b.send("GET", "/cheap/_search?q=n:1")[1]
    assert b.ask("GET", "/_template/logs") and b.ask("GET", "/.private")
    if min(a.api, b.api) >= 7:
        assert b.ask("GET", "/_index_template/own") and b.ask("GET", "/_ingest/pipeline/own")
    link.call("pass")
    same((link.call("pass")["written"], link.requests), (0, 5))
    same(settle(Link(link.driver, a, b))["written"], 0)


def changes(link: Link) -> None:
    a, b = link.source, link.target
    put(a, "7?version=50&version_type=external", {"n": 50})
    delete(a, "8")
    result = settle(link)
    same((result["written"], result["deleted"]), (1, 1))
    assert a.api < 6 or link.bytes < 100_000, link.bytes
    same(b.ask("GET", f"/shop/{type_of(b, 'shop')}/7")["_version"], 50)
    for name in ("7", "9"):  # recreated with a lower and with the same version
        delete(a, name)
        a.ask("POST", "/shop/_refresh")
        put(a, name, {"grown": {"field": "x"}})
    for routing in range(3):
        delete(a, f"moves?routing={routing}")
        put(a, f"moves?routing={routing + 1}", {"n": 1})
        settle(link)
    same((link.call("pass")["written"], link.requests), (0, 5))  # its own writes were not taken for a client's
    delete(b, "10")
    for value in (1, "text"):
        a.send("DELETE", "/again")
        create(a, "again", {})
        put(a, "1", {"field": value}, "again")
        settle(link)
    a.ask("DELETE", "/again")
    a.ask("PUT", "/shop/_alias/again")
    settle(link)


def direct_writes(link: Link) -> None:
    a, b = link.source, link.target
    assert "esaas-lost-writes" not in uuids(a), "the source's own changes are no lost writes"
    for each in (link, Link(link.driver, a, b)):  # the second is a new controller's
        put(b, "stray", {"n": -1})
        put(b, "11", {"n": -2})
        put(b, quote("a/b é+", safe="") + "?routing=r%201", {"n": -3})
        put(a, "12", {"n": id(each)})
        assert any("directly" in note for note in each.call("pass")["notes"])
        settle(each)
        records = [hit["_source"] for hit in a.ask("GET", "/esaas-lost-writes/_search?q=switch:follower")["hits"]["hits"]]
        same({(one["index"], one["id"], one.get("routing"), one["source"]) for one in records},
             {("shop", "stray", None, '{"n": -1}'), ("shop", "11", None, '{"n": -2}'), ("shop", "a/b é+", "r 1", '{"n": -3}')})
        a.ask("DELETE", "/esaas-lost-writes")
        settle(each)
    settle(link)


def many_replicas(link: Link) -> None:
    """With two replicas, one node of Elasticsearch 2 would take no write."""
    a, b = link.source, link.target
    create(a, "spread", {})
    put(a, "1", {"n": 1}, "spread")
    a.ask("PUT", "/spread/_settings", {"index.number_of_replicas": 2})
    settle(link)
    same(b.ask("GET", "/spread/_settings")["spread"]["settings"]["index"]["number_of_replicas"], "1" if b.api < 5 else "2")
    a.ask("DELETE", "/spread")
    settle(link)


def faults(link: Link) -> None:
    a, b = link.source, link.target
    turns = itertools.count()

    def partial(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        if node is a and "/_search?" in path:
            return 200, '{"_shards":{"total":1,"successful":0},"hits":{"total":0,"hits":[]}}'
        return node.send(method, path, body)

    def busy(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        if "/shop/_bulk" in path and (turn := next(turns)) < 2:
            return [(429, ""), (200, '{"items":[{"index":{"status":429}}]}')][turn]
        return node.send(method, path, body)

    def narrow(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        status, text = node.send(method, path, body)
        return (0, "") if len(text) > 150_000 else (status, text)

    def resending(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        if path == "/_search/scroll":
            node.send(method, path, body)
        return node.send(method, path, body)

    before = content(b)
    put(a, "11", {"n": 0})
    same(link.attempt("pass", partial).get("error"), "unavailable")
    same(content(b), before)
    same(link.call("pass", busy)["written"], 1)
    put(b, "passing", {"n": 0})  # so that a new Copier has to read everything
    delete(b, "passing")
    fresh = Link(link.driver, a, b)
    assert "error" in fresh.attempt("pass", narrow)
    assert "error" in fresh.attempt("pass", resending)
    same(fresh.call("pass", narrow)["written"], 0)
    settle(link)


def moved_shard(link: Link) -> None:
    """The statistics name a node that the shard has left by the time of the search."""
    a = link.source
    (own,) = a.ask("GET", "/_nodes/_local/name")["nodes"]
    looks = itertools.count()

    def outdated(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        status, text = node.send(method, path, body)
        is_first = node is a and path.startswith("/_stats") and next(looks) == 0
        return status, text.replace(own, "x" * len(own)) if is_first else text

    put(a, "11", {"n": 1})
    same(link.call("pass", outdated)["troubles"], [])
    same(content(link.target) ^ content(a), set())


def refusals(link: Link) -> None:
    a = link.source

    def refused(why: str, path: str = "/bad") -> None:
        result = link.attempt("pass")
        assert (
            result.get("error") == "invalid_argument" and "bad" in result["detail"] and why in result["detail"]
        ), result
        a.ask("DELETE", path)

    create(a, "bad", {"_source": {"excludes": ["x"]}})
    refused("_source")
    create(a, "bad", {})
    a.ask("POST", "/bad/_close")
    refused("closed")
    if a.product == "opensearch" and link.target.api < 7:
        a.ask("PUT", "/_index_template/bad", {"index_patterns": ["bad"], "data_stream": {}})
        a.ask("PUT", "/_data_stream/bad")
        refused("data stream", "/_data_stream/bad")
        a.ask("DELETE", "/_index_template/bad")
    if a.api < 6:
        create(a, "bad", {})
        for name in ("item", "other"):
            a.ask("PUT", f"/bad/{name}/1", {"kind": name})
        if link.target.api < 6:
            settle(link)
        else:
            refused("several types")


def sealed_index(link: Link) -> None:
    a, b = link.source, link.target
    create(a, "sealed", {})
    a.ask("PUT", "/sealed/_settings", {"index.blocks.metadata": True})
    put(a, "11", {"n": 2})
    assert "sealed cannot be copied" in link.attempt("pass").get("detail", "")
    same(b.ask("GET", f"/shop/{type_of(b, 'shop')}/11")["_source"], {"n": 2})
    a.ask("PUT", "/sealed/_settings", {"index.blocks.metadata": False})
    a.ask("DELETE", "/sealed")
    settle(link)


def write_until_blocked(node: Node, writer: int, stop: threading.Event) -> None:
    chance, path = random.Random(writer), f"/shop/{type_of(node, 'shop')}/"
    while not stop.wait(0.005):
        name, body = str(chance.randrange(2400, 2600)), json.dumps({f"f{chance.randrange(9)}": chance.random()})
        status, text = (
            node.send("DELETE", path + name) if chance.random() < 0.3 else node.send("PUT", path + name, body)
        )
        if status == 403:
            return
        assert status in (200, 201, 404), text


def switch(link: Link) -> None:
    a, b = link.source, link.target
    stop = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        writers = [pool.submit(write_until_blocked, a, n, stop) for n in range(2)]
        try:
            for _ in range(4):
                writable = link.call("pass")["writable"]
                same(link.call("compare", queries=[QUERIES[0], *QUERIES[2:]])["differences"], [])
            for _ in range(2):
                link.call("block", indices=[*writable, "gone"])
            settle(link)
        finally:
            stop.set()
    for writer in writers:
        writer.result()
    same(link.call("compare", queries=QUERIES)["differences"], [])
    put(b, "new?refresh=true", {"tag": "t1", "later": "text"})
    differences = link.call("compare", queries=QUERIES)["differences"]
    assert len(differences) == 3 and "t1" not in str(differences), differences
    same(link.call("rescue", switch="planned")["lost"], 0)
    link.call("unblock", indices=[*writable, "write", "gone"])
    for node in (a, b):
        same(node.send("PUT", f"/write/{type_of(node, 'write')}/2", "{}")[0], 403)


def way_back(link: Link) -> None:
    before = uuids(link.target)
    # Besides the new one, only recreated documents are written: their version is higher on the new leader.
    assert 1 <= settle(link)["written"] < 210
    same(uuids(link.target), before)
    assert "esaas-lost-writes" not in uuids(link.source), "what the former leader brought is no direct write"
    link.source.ask("PUT", "/logs-1")
    put(link.source, "1", {"tag": "a b", "text": "c"}, "logs-1")
    link.source.ask("GET", "/_cluster/health?wait_for_status=yellow")
    settle(link)


def with_a_write_under_way(former: Node, name: str) -> Transport:
    """The engine lists the write once, and has carried it out when it is asked again."""
    looks = itertools.count()

    def transport(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        if node is former and path.startswith("/_tasks?"):
            look = next(looks)
            if look == 0:
                return 200, '{"nodes":{"n":{"tasks":{"n:1":{}}}}}'
            if look == 1:
                put(former, name, {"n": -1})
        return node.send(method, path, body)

    return transport


def failover(link: Link, first: int) -> None:
    former, leader = link.source, link.target
    changed, deleted, both, theirs, dropped = (str(first + n) for n in range(5))
    for name in (changed, both):
        put(former, name, {"n": -1})
    delete(former, deleted)
    for name in (both, theirs, f"own{first}"):
        put(leader, name, {"n": -2})
    delete(leader, dropped)
    transport = with_a_write_under_way(former, f"new{first}")
    for _ in range(2):
        same(link.call("rescue", transport, switch=str(first))["lost"], 4)
    hits = leader.ask("GET", f"/esaas-lost-writes/_search?q=switch:{first}")["hits"]["hits"]
    kept = {hit["_source"]["id"]: hit["_source"].get("source") for hit in hits}
    same(kept, {deleted: None} | dict.fromkeys([changed, both, f"new{first}"], '{"n": -1}'))


def direct_records(node: Node) -> set[tuple[str, str, str]]:
    node.ask("POST", "/esaas-lost-writes/_refresh")
    hits = node.ask("GET", "/esaas-lost-writes/_search?q=switch:follower&size=100")["hits"]["hits"]
    return {(hit["_source"]["index"], hit["_source"]["id"], hit["_source"]["source"]) for hit in hits}


def writes_before_the_first_pass(link: Link) -> None:
    """Clients still write to the former leader after its rescue: before the pass back, and while it runs."""
    former, leader = link.source, link.target
    for name in ("before", "during"):
        create(former, name, {})
        for number in "123":
            put(former, number, {"n": 0}, name)
    settle(link)
    same(link.call("rescue", switch="direct")["lost"], 0)
    for name in ("before", "during"):
        put(leader, "1", {"n": 1}, name)
        put(leader, "2", {"n": 1}, name)
    put(former, "2", {"n": -1}, "before")
    for node, value in ((former, -2), (leader, 2)):  # the index of a new day, made by both
        create(node, "tomorrow", {})
        put(node, "1", {"n": value}, "tomorrow")
    late = iter([lambda: put(former, "2", {"n": -3}, "during")])

    def transport(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        if node is leader and path.startswith("/during/_search"):
            next(late, lambda: None)()
        return node.send(method, path, body)

    back = Link(link.driver, leader, former)
    back.call("pass", transport)
    settle(back)
    same(direct_records(leader), {("before", "2", '{"n": -1}'), ("tomorrow", "1", '{"n": -2}'), ("during", "2", '{"n": -3}'),
                                  ("before", "1", '{"n": 0}')})  # the last cannot be told from a client's write


def index_made_anew(link: Link) -> None:
    """The switch blocked and copied an index of this name, but that was another one."""
    former = link.source
    create(former, "anew", {})
    settle(link)
    former.ask("DELETE", "/anew")
    create(former, "anew", {})
    put(former, "1", {"n": 1}, "anew")
    former.ask("PUT", "/anew/_settings", {"index.blocks.write": True})
    same(link.call("rescue", switch="anew")["lost"], 1)


def left_out_of_the_last_pass(link: Link) -> None:
    """A person accepts that a blocked index has a document which the target rejects."""
    former = link.source
    create(former, "picky", {})
    put(former, "1", {"n": 1}, "picky")
    link.call("pass")
    put(former, "2", {"n": 2}, "picky")
    link.call("block", indices=["picky"])

    def rejecting(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        return (200, '{"items":[{"index":{"status":400}}]}') if path.startswith("/picky/_bulk") else node.send(method, path, body)

    assert "rejects document 2" in str(link.call("pass", rejecting, goes_on=True)["troubles"])
    same(link.call("rescue", switch="picky")["lost"], 1)


def direct_write_that_breaks_the_mapping(link: Link) -> None:
    """The copy has to be made anew, and the client's document is kept first."""
    create(link.source, "mixed", {})
    put(link.source, "1", {"n": 1}, "mixed")
    settle(link)
    put(link.target, "own", {"m": 1}, "mixed")
    put(link.source, "2", {"m": "text"}, "mixed")
    link.call("pass")
    settle(link)
    same(direct_records(link.source), {("mixed", "own", '{"m": 1}')})


def direct_write_during_a_pass(link: Link) -> None:
    """Before whichever request of a pass a client writes to the follower, the next pass has kept the write."""
    a, b = link.source, link.target
    create(a, "busy", {})
    for number in range(REQUESTS_OF_A_PASS_MAX):
        put(a, str(number), {"n": 0}, "busy")
    settle(link)
    kept = set()

    def writing_before(request: int) -> Transport:
        def transport(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
            if link.requests == request:
                put(b, str(request), {"n": -1}, "busy")
            return node.send(method, path, body)
        return transport

    for request in range(REQUESTS_OF_A_PASS_MAX):
        put(a, "own", {"n": request}, "busy")
        link.call("pass", writing_before(request))
        if link.requests <= request:
            return
        kept.add(("busy", str(request), '{"n": -1}'))
        link.call("pass")
        same(kept ^ direct_records(a), set())
        settle(link)
    raise AssertionError("the end of a pass was not reached")


def copies_deleted_before_the_switch(link: Link) -> None:
    """A red follower cannot take over, so a person deletes its red indices. One of them is being copied anew."""
    former, leader = link.source, link.target
    for name in ("again", "gone", "later"):
        create(former, name, {})
        put(former, "1", {"n": 1}, name)
    settle(link)

    def no_documents(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        return (503, "{}") if path.startswith("/again/_bulk") else node.send(method, path, body)

    leader.ask("DELETE", "/again")
    assert link.call("pass", no_documents, goes_on=True)["troubles"]
    leader.ask("DELETE", "/gone")
    link.attempt("rescue", lambda node, *request: (503, "{}") if node is former else node.send(*request), switch="deleted")
    leader.ask("DELETE", "/later")
    same(link.call("rescue", switch="deleted")["lost"], 2)
    same(set(Link(link.driver, leader, former).call("pass", goes_on=True)["to_keep"]), {"gone"})
    assert "later" not in uuids(former), "its clients deleted it after the switch"


def red_former_source(link: Link) -> None:
    """The other indices are rescued meanwhile, and are read only once for each switch."""
    def unread(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        return (503, "{}") if path.startswith("/whole/_search") else node.send(method, path, body)

    former = link.source
    create(former, "whole", {})
    put(former, "1", {"n": 1}, "whole")
    former.ask("PUT", "/absent?wait_for_active_shards=0", {"settings": {"index.routing.allocation.require._name": "nobody"}})
    assert "shards of absent are" in str(link.attempt("rescue", switch="partly"))
    link.target.ask("POST", "/esaas-lost-writes/_refresh")
    same(link.target.ask("GET", "/esaas-lost-writes/_count")["count"], 1)
    assert "shards of absent are" in str(link.attempt("rescue", switch="undeleted"))
    former.ask("DELETE", "/absent")
    same(link.call("rescue", unread, switch="undeleted")["lost"], 1)


def records_that_never_started(link: Link) -> None:
    """Only then is a person told that the index can be deleted."""
    def red(node: Node, method: str, path: str, body: str) -> tuple[int, str]:
        return (408, "{}") if path.startswith("/_cluster/health/esaas-lost-writes") else node.send(method, path, body)

    link.target.ask("DELETE", "/esaas-lost-writes")
    for _ in range(2):
        refusal = link.attempt("rescue", red, switch="red")
    assert "so it is empty" in str(refusal), refusal
    link.target.ask("DELETE", "/esaas-lost-writes")
    same(link.call("rescue", switch="red")["lost"], 1)
    link.source.ask("PUT", "/anew/_settings", {"index.blocks.write": False})
    put(link.source, "2", {"n": 2}, "anew")
    same(link.call("rescue", red, switch="later")["lost"], 2)


def no_pass_into_the_leader(old: Link) -> None:
    """As a controller would try whose log is from before the switch."""
    before = content(old.target)
    for forgets in (False, True):  # after a detach only its missing receipts tell
        if forgets:
            kind = "_component_template" if old.target.api >= 8 else "_template"
            old.target.ask("DELETE", f"/{kind}/esaas-copy-leads")
        refusal = Link(old.driver, old.source, old.target).attempt("pass", has_receipts=forgets)
        assert "would erase its writes" in str(refusal), refusal
    same(content(old.target) ^ before, set())


def closed_indices(link: Link) -> None:
    a = link.source
    for name in ("soon", "late"):
        create(a, name, {})
        a.ask("PUT", f"/{name}/_alias/rolled")
        put(a, "1", {"n": 1}, name)
    for name, at_s, is_complete in (("soon", 110, True), ("late", 200, False)):
        link.call("pass", at_s=100, goes_on=True)
        a.ask("POST", f"/{name}/_close")
        for each in (link, Link(link.driver, a, link.target)):  # the second is a new controller's
            same(each.call("pass", at_s=at_s, goes_on=True)["complete"], is_complete)
    create(a, "next", {})
    a.ask("PUT", "/next/_alias/rolled")
    link.call("pass", goes_on=True)
    assert "rolled" in link.target.ask("GET", "/next/_alias")["next"]["aliases"], "closed indices hold back an alias"
    a.ask("DELETE", "/soon,late,next")
    settle(link)


def restored_mapping(link: Link) -> None:
    """A snapshot restore takes a mapping back, and the index keeps its uuid."""
    a, b = link.source, link.target
    create(a, "loose", {})
    put(a, "1", {"n": 1}, "loose")
    settle(link)
    b.ask("PUT", "/loose/_mapping" + (f"/{type_of(b, 'loose')}" if b.api < 7 else ""), {"dynamic": "strict"})
    settle(link)
    put(b, "2", {"other": 1}, "loose")
    a.ask("DELETE", "/loose")
    settle(link)


def name_of_a_data_stream(link: Link) -> None:
    """As Elastic's built-in templates do with logs-*-*."""
    a, b, index = link.source, link.target, "logs-app-2026.01.15"
    if b.product != "opensearch":  # the small builds of Elasticsearch have no data streams
        return
    create(a, index, {})
    put(a, "1", {"n": 1}, index)
    b.ask("PUT", "/_index_template/streams", {"index_patterns": ["logs-*-*"], "data_stream": {}, "priority": 100})
    settle(link)
    assert "esaas-copy-plain" not in str(b.ask("GET", "/_index_template"))
    b.ask("DELETE", "/_index_template/streams")
    a.ask("DELETE", f"/{index}")
    settle(link)


def read_only_before_a_refresh(link: Link) -> None:
    """Old engines refuse to refresh such an index, and its searches find nothing."""
    a, b = link.source, link.target

    def freeze(index: str) -> None:
        create(a, index, {}, number_of_shards=5, refresh_interval="-1")
        a.ask("GET", f"/_cluster/health/{index}?wait_for_status=green")
        load(a, index, range(40))
        a.ask("PUT", f"/{index}/_settings", {"index.blocks.read_only": True})

    freeze("copied")
    same(link.call("pass")["documents"], 40)
    same(b.ask("GET", "/copied/_count")["count"], 40)
    freeze("stranded")
    same(link.call("rescue", switch="frozen")["lost"], 40)
    Link(link.driver, b, a).call("restore", indices=["stranded"])
    same(b.send("PUT", f"/stranded/{type_of(b, 'stranded')}/40", "{}")[0], 403)
    for node, index in itertools.product((a, b), ("copied", "stranded")):
        node.ask("PUT", f"/{index}/_settings", {"index.blocks.read_only": False})


def block_of_a_close(link: Link) -> None:
    a, b = link.source, link.target
    for name in ("lifted", "stays"):
        create(a, name, {})
        put(a, "1", {"n": 1}, name)
    a.ask("PUT", "/lifted,stays/_settings", {"index.blocks.write": True})
    link.call("pass", goes_on=True)
    a.ask("POST", "/lifted,stays/_close")
    a.ask("PUT", "/lifted/_settings", {"index.blocks.write": False})
    link.call("pass", goes_on=True)
    for name, blocked in (("lifted", "false"), ("stays", "true")):
        same(b.ask("GET", f"/{name}/_settings")[name]["settings"]["index"]["blocks"]["write"], blocked)
    a.ask("DELETE", "/lifted,stays")
    settle(link)


def story(driver: str, a: Node, b: Node) -> None:
    link = Link(driver, a, b)
    for step in (first_copy, changes, direct_writes, many_replicas, faults, moved_shard, refusals, sealed_index,
                 closed_indices, block_of_a_close, restored_mapping, name_of_a_data_stream, switch):
        step(link)
    back = Link(driver, b, a)
    way_back(back)
    failover(back, 100)
    link = Link(driver, a, b)
    settle(link)
    failover(link, 200)
    no_pass_into_the_leader(link)
    for node in (a, b):
        clear(node)
    writes_before_the_first_pass(Link(driver, a, b))
    for node in (a, b):
        clear(node)
    index_made_anew(Link(driver, a, b))
    records_that_never_started(Link(driver, a, b))
    for step in (left_out_of_the_last_pass, direct_write_that_breaks_the_mapping, direct_write_during_a_pass,
                 read_only_before_a_refresh, copies_deleted_before_the_switch, red_former_source):
        for node in (a, b):
            clear(node)
        step(Link(driver, a, b))


def clear(node: Node) -> None:
    node.send("PUT", "/read_only/_settings", '{"index.blocks.read_only":false}')
    for name in (
        *uuids(node),
        ".private",
        ".esaas-copy",
        "_template/logs",
        "_template/esaas-copy-*",
        "_component_template/esaas-copy-*",
        "_index_template/own",
    ):
        node.send("DELETE", f"/{name}")


def hosts() -> tuple[str, str]:
    """Differ between runs, so that two checkouts can test at once."""
    first = 1 + os.getpid() % 50 * 2
    return f"127.0.61.{first}", f"127.0.61.{first + 1}"


if __name__ == "__main__":
    with started(sys.argv[2], hosts()[0]) as one, started(sys.argv[3], hosts()[1]) as other:
        story(sys.argv[1], one, other)
        clear(one)
        clear(other)
        story(sys.argv[1], other, one)
