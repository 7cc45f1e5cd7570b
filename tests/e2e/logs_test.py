"""logs_test.py ESAAS VERSION: declared content, the indexer, lifecycle rules, search and limits on a cluster of one node."""

import concurrent.futures
import contextlib
import datetime
import json
import re
import sys
import time
import urllib.error

from cluster_story import ClusterStory
from documents import ask
from engines import named, number, product
from indexing import running_kafka
from installation import Installation
from log_story import LogStory, log_lines, stream_template

ALIAS = {"kind": "alias", "name": "logs", "body": {"rollover": True}}


def dated(days_ago):
    return f"audit-{datetime.datetime.now(datetime.UTC) - datetime.timedelta(days=days_ago):%Y.%m.%d}"


class Logs(LogStory):
    def __init__(self, esaas):
        super().__init__(esaas)
        self.major = 7 if product(esaas.version) == "opensearch" else int(number(esaas.version).split(".")[0])
        if self.major == 7:
            self.kind = "_doc"  # the type that a template without types gives

    def template(self, **settings):
        patterns = {"index_patterns": ["logs-0*", "audit-*"]} if self.major >= 6 else {"template": "*"}
        mappings = {"properties": {"n": {"type": "long"}}}
        return {"kind": "template", "name": "small", "body": {**patterns, "settings": {"number_of_shards": 1, **settings},
                                                              "mappings": mappings if self.major >= 7 else {"events": mappings}}}

    def drifts(self):
        return {one["name"]: one.get("drift") for one in self.esaas.json("cluster", "content", "show", self.name)["items"]}

    def content(self):
        first = self.template(number_of_replicas=0)
        self.declare(first, ALIAS, {"kind": "alias", "name": "all", "body": {"indices": ["logs-0*"]}})
        assert self.drifts() == {"small": None, "logs": None, "all": None} and "logs-000001" in self.indices()
        changed = self.declare(self.template(number_of_replicas=0, refresh_interval="7s"), ALIAS)
        assert "7s" in str(self.ask("/_template/small"))
        self.esaas.run("undo", re.search(r"op-\d+", changed.stdout)[0], "--wait")
        assert "7s" not in str(self.ask("/_template/small"))
        self.ask("/_template/small", self.template(number_of_replicas=2)["body"], "PUT")
        assert self.drifts()["small"] == "differs in settings.index.number_of_replicas", self.drifts()
        self.do("content repair")
        refused = self.declare(self.template(number_of_shards="many"), ALIAS, check=False)
        assert (refused.returncode != 0 or self.major < 5) and (self.major < 5 or self.drifts()["small"] is None), refused
        self.declare(first, ALIAS)
        self.report("content is declared, undone and repaired")

    def indexer(self, kafka):
        kafka.produce("app", log_lines(10))
        self.set_indexer("indexer", "app")
        self.wait_count("logs", 10)
        kafka.produce("app", ['plain "text" \udcff', '{\n"message": "pretty"\n}', "{broken", '{"n": "no number"}', "\ufeff{}"])
        self.ask("/logs/_settings", {"index.blocks.write": True}, "PUT")
        kafka.produce("app", log_lines(29_990, 10))
        self.esaas.wait("a refusal is logged", lambda: "takes no writes" in self.esaas.run("cluster", "logs", self.name, "indexer-0").stdout)
        self.ask("/logs/_settings", {"index.blocks.write": False}, "PUT")
        self.wait_count("logs", 30_004)
        self.wait_count("rejected-logs", 1)
        [rejected] = [hit["_source"] for hit in self.ask("/rejected-logs/_search")["hits"]["hits"]]
        assert "no number" in rejected["document"] and "[n]" in rejected["reason"], rejected
        self.rule("logs", "--rollover-size", "1MiB", "--merge-after", "1s")
        self.esaas.wait("the alias rolls over", lambda: "logs-000002" in self.indices())
        self.report("a refused document is kept, a block loses nothing, and the alias has rolled over")
        self.do("companion remove", "indexer")
        kafka.groups("--reset-offsets", "--to-earliest", "--topic", "app", "--group", "esaas.shop.search.indexer", "--execute")
        kafka.produce("app", log_lines(100, 30_000))
        self.set_indexer("indexer", "app")
        self.wait_count("logs-*", 30_104)
        self.esaas.wait("all is committed", lambda: kafka.lag("esaas.shop.search.indexer") == 0)
        self.assert_each_once("logs-*", 30_100)
        self.report("messages that are read again after the rollover are not indexed twice")
        self.esaas.wait("the old index is merged", lambda: len(self.ask("/_cat/segments/logs-000001?format=json")) == 1)

    def streams(self, kafka):
        pipeline = {"kind": "pipeline", "name": "mark", "body": {"processors": []}}
        self.declare(self.template(number_of_replicas=0), ALIAS, pipeline, stream_template("web", number_of_replicas=0))
        assert not any(self.drifts().values()), self.drifts()
        kafka.produce("web", log_lines(100))
        self.set_indexer("web", "web", "--parameter", "index=web", "--parameter", "pipeline=mark")
        self.wait_count("web", 100)
        assert self.ask("/_data_stream/web")["data_streams"]
        self.report("a data stream is written through a pipeline")

    def unparsable(self, kafka):
        """Needs the processors of a complete build."""
        processors = [{"dissect": {"field": "message", "pattern": "%{app}|%{rest}"}}, {"grok": {"field": "rest", "patterns": ["^%{INT}$"]}},
                      {"fail": {"if": "ctx.rest == '0'", "message": "zero"}}, {"sort": {"field": "list", "if": "ctx.list != null"}},
                      {"set": {"field": "_index", "value": "{{app}}"}}]
        self.ask("/_ingest/pipeline/parse", {"processors": processors}, "PUT")
        bad = ["  at a.stack.Trace", "parsed|no write index is defined", "parsed|0", "Forbidden|1", "parsed-Capital|1",
               '{"message": "parsed|1", "list": [1, "a"]}']
        kafka.produce("lines", bad + ["parsed|1"] * 50)
        self.set_indexer("lines", "lines", "--parameter", "index=parsed", "--parameter", "pipeline=parse")
        self.wait_count("rejected-parsed", len(bad))
        kept = {hit["_source"]["error_type"]: hit["_source"]["document"] for hit in self.ask("/rejected-parsed/_search")["hits"]["hits"]}
        assert "parsed|0" in kept["fail_processor_exception"], kept
        kafka.produce("lines", ["parsed|2"] * 50)
        self.wait_count("parsed", 100)
        self.report("lines that a pipeline cannot parse are rejected, and the others go on")

    def lifecycle(self):
        old, young, undated = dated(40), dated(2), "audit-keys"
        for index in (old, young, dated(0), undated):
            self.ask(f"/{index}/{self.kind}?refresh=true", {"n": 1})
        self.register("archive")
        expiry = ("audit*", "--delete-after", "30d", "--snapshot-to", "archive")
        assert "confirm" in self.do("lifecycle set", *expiry, check=False).stderr
        self.rule(*expiry)
        self.wait_condition("policy_violated", f"are spared for now: {old}")
        assert old in self.indices()
        assert "would never apply" in self.do("lifecycle set", "audit-long", "--delete-after", "365d", check=False).stderr
        self.rule("audit-long", "--delete-after", "365d", "--before", "audit*")
        expiry += ("--spare-for", "0s")
        preview = self.esaas.run("cluster", "lifecycle", "set", self.name, *expiry, "--confirm", self.name, "--dry-run").stdout
        print(preview)
        assert old in preview and young not in preview, preview
        self.rule(*expiry)
        self.esaas.wait("the old index is deleted", lambda: old not in self.indices())
        assert {young, dated(0), undated} <= self.indices()
        [snapshot] = self.ask("/_snapshot/archive/_all")["snapshots"]
        self.do("snapshot restore", "archive", snapshot["snapshot"], old)
        shown = self.esaas.run("cluster", "lifecycle", "show", self.name).stdout
        print(shown)
        assert "it was restored" in shown and "has no date in its name" in shown and self.count(old) == 1
        assert re.search(r"rejected-logs .* no rule selects it", shown), shown
        self.do("snapshot restore", "archive", snapshot["snapshot"], old, "--prefix", "back-")
        assert self.count("back-" + old) == 1
        self.report("an old index is snapshotted and deleted, and spared once it is restored")

    def search(self):
        assert "searcher" in self.esaas.run("cluster", "search", self.name, "logs-*", check=False).stderr
        found = self.as_searcher("search", "logs-*", "n:77 host:web", "--from", "1h")
        print(found.stdout, found.stderr)
        assert "n=77 " in found.stdout and len(found.stdout.splitlines()) == 1, found
        answer = json.loads(self.as_searcher("search", "logs-*", "level:warn", "--from", "1h", "--json").stdout)
        assert answer["total"] == sum(one["count"] for one in answer["histogram"]["buckets"]) == 6020, answer["total"]
        assert json.loads(self.as_searcher("request", "GET", "/logs-*/_count").stdout)["count"] == 30_104
        assert "request that reads" in self.as_searcher("request", "POST", "/logs/_close", check=False).stderr
        audit = self.esaas.run("audit", "--action", "read_documents").stdout
        assert "logs-*" in audit and "level:warn" not in audit, audit
        self.report("a searcher reads documents, and the audit says so")

    def switches(self):
        """The rules go with the data, also to a standby that has older ones."""
        standby = ClusterStory(self.esaas, "standby").create_of(self.esaas.version, 1)
        standby.do("lifecycle set", "audit", "--delete-after", "1h", "--confirm", standby.name)
        self.do("copy", standby.name, "--standby")
        standby.do("switch", "--force", "--confirm", standby.name)
        new, former = (self.esaas.cluster(name)["spec"] for name in (standby.name, self.name))
        assert (new["lifecycle"], new["content"]) == (former["lifecycle"], former["content"])
        assert "it was restored" in self.esaas.run("cluster", "lifecycle", "show", standby.name).stdout
        self.report("a switch carries the rules, the content and what is spared")

    def limits(self):
        self.do("proxies", "--count", "1")
        proxy = self.endpoint()

        def status(value):
            try:
                ask(proxy, "/logs-*/_search", {"query": {"match": {"message": f"secret-{value}"}}}, timeout=60)
                return 200
            except urllib.error.HTTPError as refusal:
                return refusal.code

        def statuses():
            began = time.monotonic()
            with concurrent.futures.ThreadPoolExecutor(8) as pool:
                return list(pool.map(status, range(100))), time.monotonic() - began

        assert set(statuses()[0]) == {200}
        shown = self.esaas.run("cluster", "queries", self.name).stdout
        print(shown)
        assert '{"query":{"match":{"message":?}}}' in shown and "secret" not in shown, shown
        attempts = self.attempts()
        self.do("limit", "--rate", "5")
        time.sleep(2)  # the requests so far count too
        answered, seconds = statuses()
        assert 429 in answered and 0 < answered.count(200) <= 5 * (seconds + 2), (answered, seconds)
        self.do("limit", "--rate", "0", "--concurrent", "1")
        assert set(statuses()[0]) == {200, 429}
        self.do("limit", "--remove")
        assert set(statuses()[0]) == {200} and self.attempts() == attempts
        self.report("queries are grouped without their values, and limits apply without a restart")


def main():
    binary, version = sys.argv[1], named(sys.argv[2])
    with contextlib.ExitStack() as stack:
        kafka = stack.enter_context(running_kafka())
        kafka.create_topic("app", 1)
        esaas = Installation(binary, f"127.0.142.{10 * int(number(version)[0]) + 5 * (product(version) == 'opensearch') + 1}",
                             agents=2, version=version, embedded_settings="mem_mib = 4096\n", unpacked=True)
        stack.callback(esaas.close)
        story = Logs(esaas)
        story.begin(1, tables=[kafka.table("logs")])
        story.content()
        story.indexer(kafka)
        story.lifecycle()
        story.search()
        story.limits()
        if product(version) == "opensearch":  # the small builds of Elasticsearch have no data streams
            story.streams(kafka)
            if any(each["ingest"]["processors"] for each in story.ask("/_nodes/ingest")["nodes"].values()):
                story.unparsable(kafka)
        else:
            story.switches()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
