"""What the stories and the bench of the log platform share: declared content, lifecycle rules, indexers and searches."""

import contextlib
import json

from cluster_story import ClusterStory
from documents import ask
from indexing import configure

QUICK_SAMPLES = "[monitoring]\ninterval_s = 2\n"
LEVELS = ("info", "info", "info", "warn", "debug")


def log_lines(count, first=0):
    """Of about 200 bytes. Each has its number."""
    return [json.dumps({"n": n, "level": LEVELS[n % 5], "host": f"web-{n % 7}",
                        "message": f"GET /orders/{n * 7919 % 100003} answered 200 in {n % 997} ms for customer {n % 10007} "
                                   "with agent Mozilla/5.0 (X11; Linux x86_64) Firefox/128.0"})
            for n in range(first, first + count)]


def stream_template(name, **settings):
    properties = {"n": {"type": "long"}, "level": {"type": "keyword"}, "host": {"type": "keyword"}, "message": {"type": "text"}}
    return {"kind": "index_template", "name": name,
            "body": {"index_patterns": [name], "data_stream": {}, "priority": 500,
                     "template": {"settings": settings, "mappings": {"properties": properties}}}}


class LogStory(ClusterStory):
    def __init__(self, esaas):
        super().__init__(esaas, "search", "data")
        self.searcher = esaas.root / "searcher"

    def begin(self, nodes, *words, tables=()):
        configure(self.esaas, *tables)
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        self.do("create", "--tenant", "shop", "--version", self.esaas.version, "--nodes", str(nodes), "--cpus-milli", "500",
                "--mem-mib", "1536", "--disk-mib", "2048", *words)
        self.sign_in()
        self.searcher.write_text(self.esaas.json("token", "issue", "searcher", "--tenant", "shop")["token"])
        self.report("the cluster runs")

    def ask(self, path, body=None, method=None):
        return ask(self.known[0], path, body, method, timeout=120)

    def content_file(self, *items):
        file = self.esaas.root / "content.json"
        file.write_text(json.dumps({"items": items}))
        return file

    def declare(self, *items, **options):
        return self.do("content set", "--file", self.content_file(*items), **options)

    def rule(self, indices, *words):
        return self.do("lifecycle set", indices, *words, "--confirm", self.name)

    def register(self, repository):
        self.do("snapshot register", repository, self.esaas.repositories / "shop" / self.name / repository)

    def set_indexer(self, name, topic, *words, kind="indexer"):
        self.do("companion set", name, "--kind", kind, "--kafka", "logs", "--topic", topic, *words)

    def account(self, name):
        return next(one for one in self.esaas.get(f"/v1/clusters/{self.name}/indexers")["items"] if one["name"] == name)

    def wait_counts(self, name, timeout=120, **counts):
        """Until the indexer has nothing more to do, and its account has these sums."""
        def has_them():
            shown = self.account(name)
            return shown["status"] == "reading" and {"waiting": 0, **counts}.items() <= shown["counts"].items()
        try:
            self.esaas.wait(f"{name} has {counts}", has_them, timeout)
        except AssertionError:
            logs = (self.esaas.run("cluster", "logs", self.name, node, check=False) for node in self.esaas.nodes(self.name) if name in node)
            print(self.account(name), *(log.stdout for log in logs))
            raise

    def conditions(self):
        return {one["type"]: one["message"] for one in self.esaas.get(f"/v1/conditions?cluster={self.name}")["items"]}

    def wait_condition(self, kind, words=""):
        self.esaas.wait(f"the condition {kind}", lambda: any(words in said for one, said in self.conditions().items() if one == kind))

    def indices(self):
        path = "/_cat/indices?format=json&h=index"
        try:
            lines = self.ask(path)
        except OSError:  # 2.x fails if an index is deleted while it collects the answer
            lines = self.ask(path)
        return {line["index"] for line in lines}

    def count(self, indices, query="*"):
        with contextlib.suppress(OSError):
            self.ask(f"/{indices}/_refresh", method="POST")
            return self.ask(f"/{indices}/_count?q={query}")["count"]
        return 0

    def wait_count(self, indices, count, timeout=120):
        self.esaas.wait(f"{count} documents in {indices}", lambda: self.count(indices) >= count, timeout)

    def assert_each_once(self, indices, count):
        """Lines 0 to count - 1. Each number is asked for, since a lost and a repeated line would give the right sum."""
        assert self.count(indices, "n:*") == count, self.count(indices, "n:*")
        for first in range(0, count, 50_000):
            found = self.ask(f"/{indices}/_search?filter_path=aggregations.n.buckets.doc_count", {
                "size": 0, "query": {"range": {"n": {"gte": first, "lt": first + 50_000}}},
                "aggs": {"n": {"terms": {"field": "n", "size": 50_000}}}})["aggregations"]["n"]["buckets"]
            assert [one["doc_count"] for one in found] == [1] * min(50_000, count - first), f"from line {first} on"

    def as_searcher(self, verb, *words, check=True):
        return self.esaas.run("cluster", *verb.split(), self.name, *words, token_file=self.searcher, check=check)
