"""What the stories of copies and standbys share: clusters of one node, their documents, and where a difference must show."""

import contextlib
import os
import re
import signal
import urllib.error

from copies_test import Copied
from documents import ask
from engines import document_type
from installation import Installation

ONE_SHARD = {"number_of_shards": 1, "number_of_replicas": 0}


@contextlib.contextmanager
def installed(binary, first_agent_address, *versions):
    """Not yet started. A story that ends well must leave a log that folds to the same state."""
    esaas = Installation(binary, first_agent_address=first_agent_address, version=versions[0], other_versions=versions[1:])
    try:
        yield esaas
        esaas.stop()
        assert "equal" in esaas.run("log", "fold", "--data-dir", esaas.data).stdout
    finally:
        esaas.close()
    print("1 passed, 0 failed")


def pair(esaas, source_version, target_version):
    """Starts the controller. Cluster a has one proxy, which is the address of both, and b is empty."""
    esaas.start()
    esaas.run("tenant", "create", "shop")
    source, target = Side(esaas, "a").create_of(source_version, 1), Side(esaas, "b").create_of(target_version, 1)
    source.do("proxies", "--count", "1")
    source.address = target.address = source.endpoint()
    return source, target


def operation_in(done):
    return re.search(r"op-\d+", done.stdout)[0]


def says(text, *phrases):
    """However the lines are broken."""
    lacking = [phrase for phrase in phrases if phrase not in " ".join(text.split())]
    assert not lacking, f"{lacking} is not in:\n{text}"


class Side(Copied):
    def __init__(self, esaas, name):
        super().__init__(esaas, name)
        self.address = None

    def create_of(self, version, nodes, *words, **options):
        self.kind = "_doc" if version.startswith("7.") else document_type(version)
        return super().create_of(version, nodes, *words, **options)

    def ask(self, path, body=None, method=None):
        """Its own node, wherever its address leads."""
        return ask(self.known[0], path, body, method, timeout=60)

    def create_index(self, index, mapping=None, **settings):
        mappings = {self.kind: mapping} if mapping and self.kind != "_doc" else mapping or {}
        self.ask(f"/{index}", {"settings": {**ONE_SHARD, **settings}, "mappings": mappings}, "PUT")

    def write(self, index, numbers, address=None):
        for number in numbers:
            ask(address or self.known[0], f"/{index}/{self.kind}/{number}", {"number": number}, "PUT", timeout=60)

    def fill(self, index, count, mapping=None, **settings):
        self.create_index(index, mapping, **settings)
        self.write(index, range(count))

    def count(self, index, query=None):
        """None while the index is missing, closed or not yet started."""
        try:
            self.ask(f"/{index}/_refresh", method="POST")
            return self.ask(f"/{index}/_count", query and {"query": query})["count"]
        except urllib.error.HTTPError:
            return None

    def wait_count(self, index, count):
        self.esaas.wait(f"{self.name} has {count} documents in {index}", lambda: self.count(index) == count)

    def is_green(self, index):
        try:
            return self.ask("/_cluster/health?level=indices")["indices"][index]["status"] == "green"
        except (OSError, KeyError):
            return False

    def kill_nodes(self, *words):
        """Those whose command line has the words. Returns when they are gone."""
        pids = set(self.esaas.processes(f"cluster.name={self.name}\0", *words))
        assert pids
        for pid in pids:
            os.kill(pid, signal.SIGKILL)
        self.esaas.wait("the nodes are gone", lambda: not pids & set(self.esaas.processes()))

    def holds(self):
        return {hold["rule"]: hold for hold in self.esaas.cluster(self.name)["holds"]}

    def show(self, *words):
        return self.esaas.run(*words, self.name).stdout

    def preview(self, verb, *words):
        return self.esaas.run("cluster", *verb.split(), self.name, *words, "--dry-run").stdout

    def is_blocked(self, source, *differences):
        """The copy ends without a switch, and says why in each place where its owner looks."""
        done = self.do(f"copy {source.name}", check=False)
        assert done.returncode == 1, done
        says(done.stdout, f"esaas cluster follower switch {self.name} --accept-differences", *differences)
        says(self.esaas.run("operation", "show", operation_in(done)).stdout, *differences)
        says(self.show("cluster", "following"), *differences)
        self.follows(source)
        assert ask(self.address, "/")["cluster_name"] == source.name
        return done.stdout

    def has_switched(self, source, done, *differences):
        """What differs is told again before the former source is released."""
        assert ask(self.address, "/")["cluster_name"] == self.name
        says(done.stdout, *differences)
        says(self.esaas.run("operation", "show", operation_in(done)).stdout, *differences)
        says(source.show("cluster", "following"), *differences)
        says(source.preview("release", "--confirm", source.name), *differences)
