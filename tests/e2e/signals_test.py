"""signals_test.py ESAAS: real Kafka, rsyslog, Elasticsearch, Prometheus and Alertmanager. Messages arrive faster than they are
indexed, the alert arrives, an indexer is added, the lag falls and the alert ends. Then a silence, charts and a repair."""

import contextlib
import json
import re
import sys
import time

from cluster_story import ClusterStory
from documents import ask
from indexing import configure, numbered, rsyslog_table, running_kafka
from installation import Installation
from prometheus import Monitoring

ALERT = "EsaasKafkaLagHigh"
INDEXED_PER_S = 200  # by one indexer
PRODUCED_PER_S = 260


class Signals(ClusterStory):
    def __init__(self, esaas, stack):
        super().__init__(esaas, "search", "data")
        self.monitoring = Monitoring(esaas, stack)
        self.kafka = stack.enter_context(running_kafka())
        self.produced = 0

    def produce(self, count):
        self.kafka.produce("app", numbered(count, self.produced))
        self.produced += count

    def produce_until(self, what, condition):
        began, before = time.monotonic(), self.produced

        def step():
            time.sleep(0.5)
            self.produce(before + int((time.monotonic() - began) * PRODUCED_PER_S) - self.produced)
            return condition()
        self.esaas.wait(what, step, timeout=300)
        self.report(f"{what}; lag {self.lag()}")

    def lag(self):
        return self.esaas.json("top")["items"][0]["values"].get("lag")

    def alert(self):
        return next((one for one in self.esaas.json("alert", "list") if one["name"] == ALERT), None)

    def set_indexer(self, rate):
        self.do("companion set", "indexer", "--kind", "rsyslog", "--kafka", "logs", "--topic", "app", "--parameter", f"rate={rate}")

    def begin(self):
        self.kafka.create_topic("app", 4)
        configure(self.esaas, self.kafka.table("logs"), rsyslog_table(), self.monitoring.table())
        self.esaas.start()
        self.monitoring.start()
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 1)
        ask(self.known[0], "/logs", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}, "PUT", 30)
        self.set_indexer(INDEXED_PER_S)
        self.esaas.run("autoscale", "set", self.name, "indexer", "--min", "1", "--max", "2", "--lag", "10000", "--out-after", "30", "--act")
        self.esaas.wait("Prometheus has discovered the cluster", lambda: self.monitoring.value("esaas_cluster_kafka_lag_messages") == 0)

    def lag_rises_and_falls(self):
        self.produce(10_000)  # the packaged threshold
        self.produce_until("the alert is in the log", self.alert)
        assert ALERT in self.esaas.run("why", "cluster", self.name).stdout
        self.produce_until("an indexer is added", lambda: "indexer-1" in self.esaas.nodes(self.name))
        fired = self.alert()["seq"]
        self.produce_until("the alert ends", lambda: self.alert() is None)
        trace = self.esaas.run("trace", str(fired)).stdout
        print(trace)
        assert re.search(f"{ALERT} fired.*scales group indexer from 1 to 2.*indexer-1.*succeeded.*{ALERT} ended", trace, re.S)

    def silence(self):
        self.produce(20_000)
        self.esaas.wait("the alert is back", self.alert)
        self.esaas.run("alert", "silence", ALERT, "--cluster", self.name, "--reason", "backfill")
        self.esaas.wait("Alertmanager mutes it", lambda: any(one["status"]["silencedBy"] for one in self.monitoring.listed("alerts")))
        self.esaas.kill()
        self.esaas.start()
        assert self.alert()["silence"]["reason"] == "backfill"
        self.set_indexer(0)
        self.esaas.wait("the silenced alert ends", lambda: self.lag() == 0 and self.alert() is None, timeout=300)
        self.esaas.run("alert", "unsilence", ALERT, "--cluster", self.name)
        self.esaas.wait("the silence ends", lambda: [one["status"]["state"] for one in self.monitoring.listed("silences")] == ["expired"])
        query = {"size": 0, "aggs": {"n": {"terms": {"field": "n", "size": 0}}}}
        self.esaas.wait("every message is a document", lambda: len(
            ask(self.known[0], "/logs/_search", query, "POST", 60)["aggregations"]["n"]["buckets"]) == self.produced)
        self.report(f"a silence reaches Alertmanager and outlives a kill; all {self.produced} messages are indexed")

    def charts(self):
        for path in ("/metrics", f"/v1/clusters/{self.name}/metrics"):
            self.monitoring.lint(path)
        count = ask(self.known[0], "/_count")["count"]
        self.esaas.wait("Prometheus has the count of documents", lambda: self.monitoring.value("esaas_cluster_documents") >= count)
        for source in ("prometheus", "controller"):
            chart = self.esaas.json("top", self.name, "--from", "10m")
            highest = {one["name"]: max(value or 0 for value in one["values"]) for one in chart["series"]}
            print(self.esaas.run("top", self.name, "--from", "10m").stdout)
            assert chart["source"] == source and highest["lag"] > 10_000, chart
            assert all(highest[name] > 0 for name in ("index_rate", "index_latency", "cpu", "heap", "disk", "consume_rate")), highest
            self.monitoring.server.kill()

    def repair(self):
        def interval():
            return ask(self.known[0], "/logs/_settings")["logs"]["settings"]["index"]["refresh_interval"]
        self.do("indices settings", "logs", "--refresh-interval", "100ms")
        self.esaas.wait("the history has the finding", lambda: "refresh_too_often" in self.esaas.run("advice", "history", self.name).stdout)
        shown = self.esaas.run("advice", "show", self.name).stdout
        print(shown)
        finding = re.search(r"refresh_too_often-\w+", shown)[0]
        preview = self.esaas.run("advice", "apply", self.name, finding, "--dry-run", "--rehearse").stdout
        assert 'refresh_interval of logs becomes "1s"' in preview and "nothing to rehearse" in preview, preview
        assert interval() == "100ms"
        done = self.esaas.run("advice", "apply", self.name, finding, "--wait")
        assert interval() != "100ms" and finding not in self.esaas.run("advice", "show", self.name).stdout
        self.esaas.run("undo", re.search(r"op-\d+", done.stdout)[0], "--wait")
        assert interval() == "100ms"
        self.report("a finding is previewed, repaired and undone")

    def replay(self):
        self.esaas.stop()
        policy = self.esaas.root / "policy.json"
        policy.write_text(json.dumps({self.name: {"indexer": {"count_min": 1, "count_max": 4, "lag": 1000, "out_after_s": 10}}}))
        replayed = self.esaas.run("whatif", "--data-dir", self.esaas.data, "--autoscaling", policy).stdout
        advised = self.esaas.run("advice", "replay", "--data-dir", self.esaas.data).stdout
        print(replayed, advised)
        assert "indexer" in replayed and "refresh_too_often" in advised


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.92.11")
    with contextlib.ExitStack() as stack:
        stack.callback(esaas.close)
        story = Signals(esaas, stack)
        for step in (story.begin, story.lag_rises_and_falls, story.silence, story.charts, story.repair, story.replay):
            step()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
