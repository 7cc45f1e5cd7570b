#!/usr/bin/env python3
"""record.py URL VERSION: plants problems in an empty throwaway node named data-0 and records fixtures/VERSION.jsonl."""
import json
import pathlib
import sys
import urllib.request

URL, VERSION = sys.argv[1:]
FIXTURES = pathlib.Path(__file__).parent / "fixtures"
IS_2X = VERSION.startswith("2.")


def ask(method, path, body=None):
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(URL + path, data, {"Content-Type": "application/json"}, method=method)
    with urllib.request.urlopen(request, timeout=60) as answer:
        return answer.read().decode().strip()


def create(name, settings, mappings=None):
    ask("PUT", f"/{name}?timeout=2s",
        {"settings": {"number_of_shards": 1, "number_of_replicas": 0, **settings}, "mappings": mappings or {}})


create("logs-2016.10.09", {"number_of_replicas": 2, "refresh_interval": "100ms", "translog.durability": "async"})
create("pinned", {"routing.allocation.require._name": "data-0"})
create("nowhere", {"routing.allocation.require.box": "gone"})
create("closed", {})
FIELDS = {"user": {"type": "nested", "properties": {"age": {"type": "long"}}}}
if IS_2X:
    create("odd", {"max_result_window": 1000000, "analysis.filter.grams.type": "nGram"},
           {"a": {"_source": {"enabled": False}, "_ttl": {"enabled": True}, "properties": FIELDS},
            "b": {"properties": FIELDS}})
else:
    FIELDS["title"] = {"type": "text", "fielddata": True, "fields": {"raw": {"type": "keyword"}}}
    create("odd", {"max_result_window": 1000000, "mapping.total_fields.limit": 4},
           {"_source": {"enabled": False}, "properties": FIELDS})
for number in range(3):
    ask("PUT", f"/pinned/{'a' if IS_2X else '_doc'}/{number}?refresh=true", {"n": number})
ask("GET", "/pinned/_search")
ask("POST", "/closed/_close")
ask("PUT", "/_cluster/settings", {"transient": {"cluster.routing.rebalance.enable": "none"}})
paths = (FIXTURES / "paths.txt").read_text().split()
if not IS_2X:
    paths = [path + "&expand_wildcards=open,hidden" if path.startswith("/_stats") else path for path in paths]
(FIXTURES / f"{VERSION}.jsonl").write_text("".join(ask("GET", path) + "\n" for path in paths))
