"""companions_test.py ESAAS STORY VERSION: companions beside a cluster of one node. Each story is a method of Companions."""

import contextlib
import hashlib
import os
import re
import socket
import subprocess
import sys
import tarfile
import urllib.error
import urllib.request
from pathlib import Path

from cluster_story import ClusterStory
from documents import Secured, ask
from engines import named
from images import AS_PUBLISHED, DockerLab, Unavailable
from indexing import KAFKA_PASSWORD, configure, numbered, rsyslog_table, running_kafka
from installation import Installation, fetched_tool, free_port, skip

EXPORTER = "prometheus-elasticsearch-exporter"
GROUP = "esaas.shop.search.indexer"
PAGE = """[[companion]]
name = "page"
uri = "file://ARCHIVE"
sha256 = "SHA256"
command = 'exec sh serve.sh'
health = "tcp"
ready_after_s = 1
engines = ["elasticsearch 2.3"]
parameters = [{name = "title", pattern = ".*"}]
files = [{name = "page.json", template = '{"title": "{{parameter.title}}", "urls": {{urls}} }'}]
"""
SERVE = """if [ "$ESAAS_PARAMETER_TITLE" = broken ]; then echo 'ERROR: no such title' >&2; exit 1; fi
exec python3 -m http.server --bind "$ESAAS_HOST" "$ESAAS_PORT"
"""
TALKATIVE = """[[companion]]
name = "talkative"
command = 'echo "ERROR: cannot log in with $ESAAS_PASSWORD and $ESAAS_KAFKA_PASSWORD." >&2; exit 1'
access = "monitor"
kafka = true
[[companion]]
name = "guesser"
command = 'echo "ERROR: is it $ESAAS_PARAMETER_GUESS?" >&2; exit 1'
parameters = [{name = "guess", pattern = ".*"}]
"""


def status(*request):
    try:
        ask(*request, timeout=30)
        return 200
    except urllib.error.HTTPError as error:
        return error.code


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Companions(ClusterStory):
    def __init__(self, esaas, stack):
        super().__init__(esaas, "search", "data")
        self.stack = stack
        self.exporter_table = f'[[companion]]\nname = "exporter"\nprogram = "{fetched_tool("monitoring") / EXPORTER}"\n'

    def begin(self, *tables):
        configure(self.esaas, *tables)
        self.esaas.start()
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 1)
        self.report("the cluster runs")

    def begin_with_kafka(self, *tables, secured=False):
        kafka = self.stack.enter_context(running_kafka(secured))
        kafka.create_topic("app", 4)
        self.begin(kafka.table("logs", ["shop"]), kafka.table("private", ["bank"]), rsyslog_table(), *tables)
        return kafka

    def set(self, name, kind, *words, wait=True, check=True):
        waiting = ["--wait", "--timeout", "120"] if wait else []
        return self.esaas.run("cluster", "companion", "set", self.name, name, "--kind", kind, *words, *waiting, check=check)

    def set_indexer(self, *words, **options):
        return self.set("indexer", "rsyslog", "--kafka", "logs", "--topic", "app", *words, **options)

    def listed(self):
        return {one["name"]: one for one in self.esaas.json("cluster", "companion", "list", self.name)}

    def healthy(self, name):
        return [one["address"] for one in self.listed()[name]["instances"] if one["healthy"]]

    def undo(self, done):
        self.esaas.run("undo", re.search(r"op-\d+", done.stdout)[0], "--wait", "--timeout", "120")

    def count(self, query="*"):
        with contextlib.suppress(OSError):
            return ask(self.known[0], f"/logs/_count?q={query}")["count"]
        return 0

    def wait_count(self, count):
        self.esaas.wait(f"{count} documents", lambda: self.count() >= count, timeout=90)

    def check_exporter(self, *words):
        self.set("metrics", "exporter", *words)
        with urllib.request.urlopen(f"http://{self.healthy('metrics')[0]}/metrics", timeout=30) as answer:
            metrics = answer.read().decode()
        assert 'elasticsearch_cluster_health_number_of_nodes{cluster="search"} 1' in metrics, metrics[:3000]
        self.report("the exporter shows the cluster")

    def check_graphite(self):
        home, root, port = fetched_tool("companions"), self.esaas.root / "carbon", free_port()
        root.mkdir()
        (root / "storage-schemas.conf").write_text("[all]\npattern = .*\nretentions = 1s:1m\n")
        (root / "carbon.conf").write_text(
            f"[cache]\nSTORAGE_DIR = {root}\nLOCAL_DATA_DIR = {root}\nCONF_DIR = {root}\nENABLE_TAGS = False\n"
            f"LINE_RECEIVER_INTERFACE = 127.0.0.1\nLINE_RECEIVER_PORT = {port}\nPICKLE_RECEIVER_PORT = 0\n"
            f"CACHE_QUERY_INTERFACE = 127.0.0.1\nCACHE_QUERY_PORT = {free_port()}\n")
        carbon = self.stack.enter_context(subprocess.Popen(
            ["/usr/bin/python3", "-BWignore", home / "usr/bin/carbon-cache", f"--config={root}/carbon.conf", "--nodaemon", "start"],
            env={**os.environ, "PYTHONPATH": f"{home}/usr/lib/python3/dist-packages", "GRAPHITE_ROOT": str(root)},
            stdout=subprocess.DEVNULL))
        self.stack.callback(carbon.kill)
        self.esaas.wait("carbon listens", lambda: listens(port), timeout=30)
        self.set("bridge", "graphite", "--parameter", f"address=127.0.0.1:{port}")
        for metric in ("health/status", "nodes/data-0/jvm/mem/heap_used_percent"):
            self.esaas.wait(f"carbon has {metric}", (root / f"es/search/{metric}.wsp").exists, timeout=30)
        self.report("carbon has stored the cluster's metrics")

    # --- the stories ---

    def indexer(self):
        """A slow indexer leaves its backlog in Kafka, and loses nothing when it is scaled and updated."""
        kafka = self.begin_with_kafka()
        assert "may use logs" in self.set("indexer", "rsyslog", "--kafka", "private", "--topic", "app", check=False).stderr
        assert "from 0 to 1 instances" in self.set_indexer("--dry-run", wait=False).stdout
        kafka.produce("app", ['plain "text" \udcff', '{\n"message": "pretty"\n}', "{broken", *numbered(5000)])
        kafka.produce("web", numbered(5000, 5000))
        self.set_indexer("--topic", "web", "--parameter", "rate=50")
        self.wait_count(100)
        assert self.count() < 5000 and kafka.lag(GROUP) > 0
        self.report("the backlog waits in Kafka")
        self.do("scale", "2", "--group", "indexer")
        attempts = self.attempts()
        self.esaas.kill()
        self.esaas.start()
        assert len(self.healthy("indexer")) == 2
        self.set_indexer("--topic", "web")
        assert self.attempts() == {name: attempt + name.startswith("indexer") for name, attempt in attempts.items()}
        self.wait_count(10003)
        distinct = {"size": 0, "aggs": {"n": {"terms": {"field": "n", "size": 10000}}}}
        self.esaas.wait("no message is missing", lambda: len(
            ask(self.known[0], "/logs/_search", distinct, timeout=30)["aggregations"]["n"]["buckets"]) == 10000, timeout=30)
        assert all(self.count(f"message:{word}") for word in ("plain", "pretty", "broken"))
        self.report(f"scaled and updated: {self.count()} documents of 10003 messages")
        self.do("companion remove", "indexer")
        assert not self.listed() and not self.esaas.companions("rsyslogd") and kafka.lag(GROUP) == 0

    def catalogue(self):
        """The other built-in kinds, and one from an archive through a broken update."""
        script, archive = self.esaas.root / "serve.sh", self.esaas.root / "page.tar.gz"
        script.write_text(SERVE)
        with tarfile.open(archive, "w:gz") as tar:
            tar.add(script, script.name)
        self.begin(self.exporter_table, self.esaas.artifact("2.4.6"),
                   PAGE.replace("ARCHIVE", str(archive)).replace("SHA256", hashlib.sha256(archive.read_bytes()).hexdigest()))
        self.check_exporter("--preemptible")
        assert self.esaas.nodes(self.name)["metrics-0"]["place"]["revocable"]["cpus_milli"] > 0
        self.check_graphite()
        self.set("proxy", "haproxy")
        assert ask(self.healthy("proxy")[0], "/")["cluster_name"] == self.name
        title = """it's "$(echo x)" `echo y` \\ {{url}} END_OF_FILE 日志"""
        page = {"title": title, "urls": [f"http://{self.known[0]}"]}
        for count in (1, 2):
            self.set("page", "page", "--count", str(count), "--parameter", f"title={title}")
            broken = self.set("page", "page", "--parameter", "title=broken", wait=False)
            self.esaas.wait("the failure is explained", lambda: "no such title" in str(self.listed()["page"]))
            assert [ask(address, "/page.json") for address in self.healthy("page")] == [page]
            if count == 1:  # the undo of a correction skips the broken definition too
                broken = self.set("page", "page", "--parameter", "title=broken", "--constraint", "hostname unique", wait=False)
            self.undo(broken)
            assert [ask(address, "/page.json") for address in self.healthy("page")] == [page] * count
            self.report(f"of {count} instances, one served through a broken update")
        assert "companion_works_with_engine" in self.do("upgrade", "2.4.6", check=False).stderr
        self.undo(self.do("companion remove", "page"))
        self.do("restart", "--group", "metrics")
        assert "starting" in self.esaas.run("cluster", "logs", self.name, "metrics-0").stdout.lower()
        file = self.esaas.root / "clusters.yaml"
        file.write_text("clusters: [{name: search, tenant: shop, spec: {node_groups: [{name: data, count: 1}]}}]")
        self.esaas.run("apply", "-f", file)
        print(*(self.esaas.run("cluster", "companion", *words).stdout for words in (["kinds"], ["list", self.name])), sep="")
        self.do("companion remove", "proxy")
        assert {name: one["healthy"] for name, one in self.listed().items()} == {"metrics": 1, "bridge": 1, "page": 2}
        assert "page-" in self.esaas.run("export", "usage", "--format", "csv").stdout
        self.do("delete", "--confirm", self.name)
        assert not self.esaas.companions(EXPORTER) + self.esaas.companions("python3")

    def following(self):
        """An indexer follows the address to a copy, and moves there when its own cluster is released."""
        kafka = self.begin_with_kafka()
        self.set_indexer("--parameter", "rate=50")
        kafka.produce("app", numbered(100))
        self.wait_count(100)
        copy = ClusterStory(self.esaas, "next", "data").create_of(self.esaas.version, 1)
        kafka.produce("app", numbered(1400, 100))
        switched = self.do("copy", "next").stdout
        assert "Neither cluster has proxies, so point the clients to next." in switched, switched
        self.known = copy.known
        self.wait_count(1500)
        self.report("no message was lost in the switch")
        self.do("release", "--confirm", self.name)
        self.do("delete", "--confirm", self.name)
        self.name = copy.name
        self.do("scale", "2", "--group", "indexer")
        kafka.produce("app", numbered(100, 1500))
        self.wait_count(1600)
        ask(self.known[0], "/logs/_settings", {"index.blocks.write": True}, "PUT")
        kafka.produce("app", numbered(400, 1600))
        self.esaas.wait("a refusal is logged", lambda: "refused: 403" in self.esaas.run("cluster", "logs", self.name, "indexer-0").stdout,
                        timeout=30)
        ask(self.known[0], "/logs/_settings", {"index.blocks.write": False}, "PUT")
        self.wait_count(2000)
        self.report(f"nor while the index refused writes: {self.count()} documents of 2000 messages")

    def check_printed_passwords(self):
        added = self.set("talk", "talkative", "--kafka", "logs", "--topic", "app", wait=False)
        masked = "cannot log in with [redacted] and [redacted]."
        self.esaas.wait("the failure is explained", lambda: "cannot log in" in str(self.listed()["talk"]))
        assert masked in str(self.listed()["talk"])
        self.esaas.wait("its log is masked", lambda: masked in self.esaas.run("cluster", "logs", self.name, "talk-0", check=False).stdout)
        self.undo(added)
        self.report("passwords that a companion prints are masked")

    def check_guesses_are_not_confirmed(self):
        added = self.set("guess", "guesser", "--parameter", f"guess={KAFKA_PASSWORD}", wait=False)
        self.esaas.wait("the guess is logged", lambda: "is it" in str(self.listed()["guess"]))
        assert "[redacted]" not in str(self.listed()["guess"])
        self.undo(added)

    def secured(self):
        """TLS and passwords towards both Kafka and the cluster. The indexer's user may only write its index."""
        kafka = self.begin_with_kafka(self.exporter_table, TALKATIVE, secured=True)
        self.set_indexer()
        kafka.produce("app", numbered(100))
        self.wait_count(100)
        written = Path(f"/proc/{self.esaas.companions('rsyslogd')[0]}/cwd/rsyslog.conf").read_text()
        user, password = re.search(r'uid="(.*?)" pwd="(.*?)"', written).groups()
        indexer = Secured(self.known[0], self.authority, user, password)
        assert status(indexer, "/logs/_doc", {"n": -1}) == 200
        for request in (("/logs/_search",), ("/other/_doc", {"n": 1}), ("/logs", None, "DELETE")):
            assert status(indexer, *request) == 403, request
        self.check_exporter()
        self.check_graphite()
        self.check_printed_passwords()
        self.do("companion remove", "indexer")
        self.esaas.wait("its user is deleted", lambda: status(indexer, "/_cluster/health") == 401)
        last = self.esaas.cluster(self.name)["revision"]
        told = self.esaas.run("--at", str(last), "events", "--json").stdout + (self.esaas.root / "esaas.log").read_text()
        assert "imkafka" in told and password not in told and KAFKA_PASSWORD[:8] not in told
        self.check_guesses_are_not_confirmed()

    def image(self):
        """The exporter from an image."""
        try:
            docker = self.stack.enter_context(DockerLab())
        except Unavailable as reason:
            skip(reason)
        archive = self.esaas.root / "exporter.tar"
        with tarfile.open(archive, "w") as tar:
            tar.add(fetched_tool("monitoring") / EXPORTER, f"top/{EXPORTER}")
        docker.build("exporter:1", ["COPY program /usr/bin", *AS_PUBLISHED], archive)
        self.esaas.environment.update(docker.environment)
        self.begin('[[companion]]\nname = "exporter"\nimage = "exporter:1"\n')
        self.check_exporter()
        assert len(docker.containers()) == 1
        self.do("companion remove", "metrics")


def main():
    binary, story, version = sys.argv[1:]
    number = ["indexer", "catalogue", "following", "image", "secured"].index(story) + version.startswith("opensearch")
    with contextlib.ExitStack() as stack:
        esaas = Installation(binary, f"127.0.123.{10 * number + 1}", agents=2, version=named(version),
                             embedded_settings="mem_mib = 4096\nrevocable_cpus_milli = 500\n",
                             isolation=f'readable = ["{fetched_tool("companions")}"]')
        stack.callback(esaas.close)
        getattr(Companions(esaas, stack), story)()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
