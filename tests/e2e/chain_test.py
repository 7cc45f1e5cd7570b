"""chain_test.py ESAAS: clusters that go through every supported version, on the embedded Mesos: three nodes from 2.3.3 and
one node from 2.4.6, both to 7.17.28.

Each has an index with replicas and one without, settings that a later version does not know, and all its documents after each
step. Indices that are too old for the next version are named together, by the dry run and by the refusal, and are copied to new
ones as a user would. After each step a setting can be changed at once, and nothing of the upgrade is left in force. The
controller is killed with -9 in the middle of each step.
"""

import sys
import time

from documents import ask
from installation import Installation
from killing import Killing

VERSIONS = ["2.3.3", "2.4.6", "5.6.16", "6.8.23", "7.17.28"]
DOCUMENTS = 50

# Persistent settings of the cluster, and settings of an index, that the next version does not know.
CLUSTER_SETTINGS = {"2.4.6": {"indices.recovery.concurrent_streams": "4"},
                    "5.6.16": {"indices.store.throttle.type": "none", "script.max_compilations_per_minute": "40"}}
INDEX_SETTINGS = {"2.4.6": {"index.translog.flush_threshold_ops": "1000"}, "5.6.16": {"index.store.throttle.type": "none"},
                  "6.8.23": {"index.ttl.disable_purge": "true"}}


class Chain(Killing):
    def __init__(self, esaas, name, nodes, version):
        super().__init__(esaas, name)
        self.count, self.version = nodes, version
        self.indices = {}  # by what they are called in every version: what they are called now

    def ask(self, path, body=None, method=None):
        return ask(self.known[0], path, body, method, timeout=60)

    def create(self):
        self.esaas.run("cluster", "create", self.name, "--tenant", "shop", "--version", self.version, "--nodes", str(self.count),
                       "--cpus-milli", "500", "--mem-mib", "512", "--disk-mib", "1024", "--wait", "--timeout", "180")
        self.learn_addresses()
        self.add_index("safe", min(self.count - 1, 1))
        self.add_index("single", 0)
        for index in self.indices.values():
            for number in range(DOCUMENTS):
                self.ask(f"/{index}/document/{number}", {"number": number}, "PUT")
        self.report(f"{self.name}: {self.count} nodes of {self.version}, two indices")

    def add_index(self, called, replicas):
        name = f"{called}-{self.version}"
        self.ask(f"/{name}", {"settings": {"number_of_shards": 2, "number_of_replicas": replicas}}, "PUT")
        self.indices[called] = name

    def set_old_settings(self):
        for key, value in CLUSTER_SETTINGS.get(self.version, {}).items():
            self.esaas.run("cluster", "settings", self.name, "-p", f"{key}={value}", "--wait", "--timeout", "60")
        if self.version in INDEX_SETTINGS:
            for index in self.indices.values():
                self.ask(f"/{index}/_settings", INDEX_SETTINGS[self.version], "PUT")

    def wait_green(self):
        def is_green():
            health = self.esaas.cluster(self.name)["health"]
            return health["status"] == "green" and health["nodes"] == self.count
        self.esaas.wait(f"{self.name} is green", is_green, timeout=180)

    def words_for(self, target):
        confirmation = ["--confirm", self.name] if (self.version[0], target[0]) == ("2", "5") else []
        return ["cluster", "upgrade", self.name, target, *confirmation]

    def copy_old_indices(self, target):
        """The upgrade names all of them; then each goes into a new one and is deleted, and the upgrade begins at once."""
        old = [name for name in self.indices.values() if int(name.split("-")[1][0]) < max(int(target[0]) - 1, 5)]
        if int(target[0]) < 6 or not old:
            return
        shown = self.esaas.run(*self.words_for(target), "--dry-run").stdout
        refused = self.esaas.run(*self.words_for(target), "--wait", "--timeout", "60", check=False)
        for said in (shown, refused.stdout + refused.stderr):
            assert all(name in said for name in old), f"{old} are not in: {said}"
        assert refused.returncode != 0
        for called, name in list(self.indices.items()):
            found = self.ask(f"/{name}/_search?size={2 * DOCUMENTS}")["hits"]["hits"]
            self.add_index(called, min(self.count - 1, 1) if called == "safe" else 0)
            for document in found:
                self.ask(f"/{self.indices[called]}/document/{document['_id']}", document["_source"], "PUT")
            self.ask(f"/{name}", None, "DELETE")
        self.report(f"{self.name}: refused for {', '.join(old)}; copied")

    def begin_step(self, target):
        self.copy_old_indices(target)
        self.set_old_settings()
        self.wait_green()
        self.before = self.pids()
        self.step_began = time.monotonic()
        return self.esaas.json(*self.words_for(target))["operation_id"]

    def end_step(self, operation, target):
        self.esaas.run("operation", "wait", operation, "--timeout", "240")
        took = time.monotonic() - self.step_began
        self.version = target
        self.learn_addresses()
        numbers = [ask(address, "/", timeout=20)["version"]["number"] for address in self.known]
        assert numbers == [target] * self.count, numbers
        self.check_documents()
        self.check_settings(target)
        self.report(f"{self.name}: {target} after {took:.0f} s, {len(self.indices)} x {DOCUMENTS} documents there")

    def check_documents(self):
        for index in self.indices.values():
            self.ask(f"/{index}/_refresh", None, "POST")
            count = self.ask(f"/{index}/_count")["count"]
            assert count == DOCUMENTS, f"{self.name}: {count} of {DOCUMENTS} documents in {index}"

    def check_settings(self, target):
        """A user changes one of the cluster and one of each index without a thought of what the version before knew."""
        self.esaas.run("cluster", "settings", self.name, "-p", "indices.recovery.max_bytes_per_sec=50mb", "--wait", "--timeout", "60")
        for index in self.indices.values():
            self.ask(f"/{index}/_settings", {"index.refresh_interval": "2s"}, "PUT")
        def settings():
            seen = self.ask("/_cluster/settings?flat_settings=true")
            return {**seen["persistent"], **seen["transient"]}
        left = ("archived.", "cluster.routing.allocation.enable")
        self.esaas.wait("nothing of the upgrade is left", lambda: not [key for key, value in settings().items()
                                                                       if key.startswith(left) and value != "all"], timeout=15)
        if target == "6.8.23":
            assert settings()["script.max_compilations_rate"] == "40/1m", settings()


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.61.11", version=VERSIONS[0], other_versions=VERSIONS[1:])
    try:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        three, one = Chain(esaas, "three", 3, "2.3.3"), Chain(esaas, "one", 1, "2.4.6")
        three.create()
        one.create()
        for target in VERSIONS[1:]:
            steps = [(chain, chain.begin_step(target)) for chain in (three, one) if chain.version != target]
            three.in_step(three.before)
            three.kill_controller()
            for chain, operation in steps:
                chain.end_step(operation, target)
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
