"""log_setup_test.py ESAAS: from a topic to a search and an alert in one command, on secured OpenSearch and Kafka 4 with client certificates."""

import contextlib
import datetime
import json
import sys

from indexing import running_kafka
from installation import Installation
from log_story import QUICK_SAMPLES, LogStory, log_lines, stream_template

# By format: lines, each with fields that it must get.
LINES = {
    "nginx": [('203.0.113.9 - anna [15/Jan/2026:17:00:00 +0800] "GET /orders?id=7 HTTP/1.1" 502 5000000000 "-" "curl/8.5.0"',
               {"http.response.status_code": 502, "url.original": "/orders?id=7", "@timestamp": "2026-01-15T09:00:00.000Z"}),
              ('2001:db8::1 - - [15/Jan/2026:09:00:00 +0000] "\\x16\\x03" 400 157 "-" "-"', {"source.address": "2001:db8::1"}),
              ("2026/01/15 09:00:00 [error] 31#31: *1 connect() failed", {"log.level": "error"}),
              ("no such line", {"tags": ["unparsed"]})],
    "java": [("2026-01-15 17:00:00.123 [main] ERROR com.shop.Pay - refused\n\tat com.shop.Pay.run(Pay.java:7)",
              {"log.level": "ERROR", "log.logger": "com.shop.Pay", "process.thread.name": "main"}),
             ("2026-01-15T17:00:00.123+08:00  WARN 7 --- [shop] [nio-8080-exec-1] c.shop.Cart : empty",
              {"log.level": "WARN", "log.logger": "c.shop.Cart", "process.pid": 7}),
             ("2026-01-15 17:00:00,123 INFO [pool-1] org.shop.Stock: counted", {"log.level": "INFO", "log.logger": "org.shop.Stock"})],
    "syslog": [("<34>1 2026-01-15T09:00:00.003Z db-1 su - ID47 - failed", {"host.hostname": "db-1", "@timestamp": "2026-01-15T09:00:00.003Z"}),
               ("Jan  5 09:00:00 db-2 sshd[812]: Accepted publickey", {"process.name": "sshd", "process.pid": 812})],
    "json": [(json.dumps({"log": json.dumps({"level": "error"})}), {"json.level": "error"}), ("123", {"tags": ["unparsed"]})]}


def at(document, path):
    for name in path.split("."):
        document = document.get(name, {})
    return document


def shipped(moment):
    """One error each, after the documentation of Filebeat, Fluent Bit, Vector, Logstash's two codecs and OpenTelemetry."""
    text = f"{moment:%Y-%m-%dT%H:%M:%S}.000Z"
    record = {"timeUnixNano": str(int(moment.timestamp()) * 10**9), "severityText": "ERROR", "body": {"stringValue": "an error"}}
    return [json.dumps(one) if isinstance(one, dict) else one for one in (
        {"@timestamp": text, "@metadata": {"beat": "filebeat"}, "message": "an error", "host": {"name": "web-1"},
         "log": {"offset": 0, "file": {"path": "/var/log/app.log"}}},
        {"@timestamp": moment.timestamp(), "log": "an error"},
        {"timestamp": text.replace(".000Z", ".000000123Z"), "message": "an error", "host": "web-2", "file": "/var/log/app.log"},
        {"@timestamp": text, "@version": "1", "message": "an error", "host": {"hostname": "web-3"}},
        f"{text} {{hostname=web-4}} an error",
        {"resourceLogs": [{"resource": {"attributes": [{"key": "host.name", "value": {"stringValue": "web-5"}}]},
                           "scopeLogs": [{"logRecords": [record, record]}]}]})]


class Setup(LogStory):
    def __init__(self, esaas, kafka):
        super().__init__(esaas)
        self.kafka = kafka

    def samples(self):
        for name, lines in LINES.items():
            self.kafka.create_topic(name, 1)
            self.kafka.produce(name, [line for line, _ in lines])
            sampled = self.as_searcher("indexer sample", "--kafka", "logs", "--topic", name, "--parse", name, "--json").stdout
            for (_, fields), item in zip(lines, json.loads(sampled), strict=True):
                assert {path: at(item["document"], path) for path in fields} == fields, item
        assert "logs/nginx" in self.esaas.run("audit", "--action", "read_documents").stdout
        self.report("the ready pipelines parse their lines")

    def create_indexer(self):
        words = ("nginx", "--kafka", "logs", "--topic", "nginx", "--parse", "nginx", "--delete-after", "30d", "--confirm", self.name)
        preview = self.esaas.run("cluster", "indexer", "create", self.name, *words, "--dry-run").stdout
        print(preview)
        assert "Not shown" in preview and "203.0.113.9" not in preview, "an administrator may not read documents"
        self.do("indexer create", *words)
        self.wait_counts("nginx", indexed=len(LINES["nginx"]))
        assert self.count("nginx-00*", "http.response.body.bytes:5000000000") == 1
        assert {one["status"] for one in self.esaas.json("cluster", "content", "show", self.name)["items"]} == {"applied"}
        self.report("one command has set up the template, the pipeline, the rule and the indexer")

    def duplicate_key(self):
        """The engine's pipeline fails the whole request for it."""
        good = [json.dumps({"message": f"good {n}"}) for n in range(200)]
        self.kafka.create_topic("app", 1)
        self.kafka.produce("app", [*good[:100], '{"message":"bad","a":1,"a":2}', *good[100:]])
        words = ("app", "--kafka", "logs", "--topic", "app", "--confirm", self.name)
        self.do("indexer create", *words, "--parse", "java")
        self.wait_counts("app", indexed=200, rejected=1)
        self.do("indexer create", *words, "--delete-after", "30d")
        assert self.esaas.get(f"/v1/clusters/{self.name}/definition")["companions"]["app"]["parameters"]["pipeline"] == "app"
        self.report("one message that a pipeline cannot read is rejected alone")
        self.ask("/app/_rollover", method="POST")
        self.ask("/app-000001", method="DELETE")
        for order in (("pause",), ("rewind", "--from", "1h"), ("retry",), ("resume",)):
            self.do(f"indexer {order[0]}", "app", *order[1:])
        self.wait_count("app", 200)
        self.do("companion remove", "app")
        self.report("a retry leaves a waiting rewind in force")

    def taken_name(self):
        self.ask("/taken/_doc?refresh=true", {"n": 1})
        assert self.do("indexer create", "taken", "--kafka", "logs", "--topic", "app", "--confirm", self.name, check=False).returncode
        self.wait_condition("indexer_stalled", "taken is no alias")
        assert self.count("taken") == 1
        self.do("companion remove", "taken")
        self.report("an indexer whose alias was refused writes nothing")

    def shippers(self):
        self.kafka.create_topic("mixed", 2)
        self.kafka.produce("mixed", shipped(datetime.datetime.now(datetime.UTC).replace(microsecond=0) - datetime.timedelta(hours=3)))
        self.do("indexer create", "mixed", "--kafka", "logs", "--topic", "mixed", "--confirm", self.name)
        self.wait_counts("mixed", indexed=6, rejected=0)
        assert self.count("mixed") == 7
        found = json.loads(self.as_searcher("search", "mixed-00*", "message:error", "--from", "4h", "--to", "2h", "--json").stdout)
        assert found["total"] == 7, found
        self.report("six shippers share one index, each at its own time")

    def alert(self):
        query = {"indices": "mixed-00*", "query": "message:error", "limit": 10}
        wrong = {"syntax": {"query": "a:("}, "absent": {"indices": "mxied-*"}, "timeless": {"time_field": "ts"}}
        self.patch({"content": {f"query/{name}": {**query, **members} for name, members in wrong.items()}})
        self.do("content set", "--merge", "--file", self.content_file({"kind": "query", "name": "errors", "body": query}))
        self.kafka.produce("mixed", ["an error"] * 10)
        self.esaas.wait("the query is a metric", lambda: 'query="errors"} 10' in self.metrics().partition("query_matches")[2])
        assert "query_above_limit" not in self.conditions()
        self.kafka.produce("mixed", ["an error"])
        self.wait_condition("query_above_limit", "matches 11 documents")
        failures = " ".join(one["message"] for one in self.esaas.get(f"/v1/conditions?cluster={self.name}")["items"] if one["type"] == "query_fails")
        for words in ("parse", "No index matches mxied-*", "ts is a date in none"):
            assert words in failures and "errors" not in failures, failures
        self.report("more than 10 errors in 5 minutes are a condition")

    def retry(self):
        """The role of a secured cluster's indexer has to scroll and delete."""
        self.kafka.produce("mixed", ['{"size": 1}'], 0)
        self.wait_counts("mixed", indexed=18)
        self.kafka.produce("mixed", ['{"size": "large"}'] * 2500)
        self.wait_counts("mixed", rejected=2500)
        self.ask("/mixed/_rollover", method="POST")
        self.do("indexer retry", "mixed")
        self.wait_counts("mixed", indexed=2518, rejected=0)
        assert (self.count("mixed", "size:large"), self.count("rejected-mixed")) == (2500, 0)
        self.report("what was rejected is retried")

    def odd_searches(self):
        assert "prefix queries" in self.as_searcher("search", "nginx-00*", "error http.response.status_code:5*").stderr
        assert self.as_searcher("search", "nginx-00*", "nowhere http.response.status_code:502").stderr.strip() == "0 of 0 documents"
        self.ask("/large", {"mappings": {"dynamic": False}}, "PUT")
        self.ask("/large/_doc?refresh=true", {"text": "x" * 20_000_000})
        assert "fields are left out" in self.as_searcher("search", "large").stderr
        self.report("a search says why it finds nothing, and survives a large document")

    def restore_beside(self):
        self.patch({"content": {"index_template/web": stream_template("web", number_of_replicas=0)["body"]}})
        for line in log_lines(3):
            self.ask("/web/_doc?refresh=true", {**json.loads(line), "@timestamp": "2026-01-15"})
        self.register("archive")
        self.do("snapshot create", "archive", "first", "web")
        assert "--prefix" in self.esaas.run("cluster", "snapshot", "restore", self.name, "archive", "first", "web", "--dry-run", check=False).stdout
        restored = self.do("snapshot restore", "archive", "first", "web", "--prefix", "old-")
        assert "1 primary shard is" in restored.stdout and (self.count("old-web"), self.count("web")) == (3, 3), restored
        self.report("a data stream is restored beside the one that takes the writes")

    def patch(self, patch):
        for operation in self.esaas.send("PATCH", f"/v1/clusters/{self.name}/definition", patch)["operations"]:
            self.esaas.run("operation", "wait", operation)

    def metrics(self):
        return self.esaas.read(f"/v1/clusters/{self.name}/metrics").decode()


def main():
    with contextlib.ExitStack() as stack:
        kafka = stack.enter_context(running_kafka(certified=True, version="4.1.0"))
        esaas = Installation(sys.argv[1], "127.0.146.1", agents=2, version="opensearch 2.19.1", embedded_settings="mem_mib = 4096\n")
        stack.callback(esaas.close)
        story = Setup(esaas, kafka)
        story.begin(1, tables=[kafka.table("logs"), QUICK_SAMPLES])
        assert story.authority
        for step in (story.samples, story.create_indexer, story.duplicate_key, story.taken_name, story.shippers, story.alert, story.retry,
                     story.odd_searches, story.restore_beside):
            step()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
