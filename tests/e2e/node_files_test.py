"""node_files_test.py ESAAS VERSION: declared files, the keystore and a restore drill, on real nodes.

A plugin prints the secure setting that its node has loaded, and has a filter of stop words that can be reloaded. On a secured
cluster, a script in the place of Kibana shows that the user, the certificates and the proxy's route work.
"""

import base64
import contextlib
import re
import sys
from pathlib import Path

from documents import ask
from engines import named, number, product
from installation import Installation
from log_story import LogStory
from probes import kibana_table, reloading_plugin

SECRETS = ("planted-$HOME-'value'", "second, with: 密钥")


class NodeFiles(LogStory):
    def synonyms(self, text, **options):
        (self.esaas.root / "words.txt").write_text(text, encoding="utf-16", newline="\r\n")
        large = {"kind": "file", "name": "large.txt", "body": {"text": "词典\n" * 25_000}}
        return self.declare({"kind": "file", "name": "words.txt", "body": {"from": "words.txt"}}, large, **options)

    def on_nodes(self, name):
        commands = [Path(f"/proc/{pid}/cmdline").read_text() for pid in self.esaas.processes(f"cluster.name={self.name}\0")]
        return [Path(re.search(r"path\.logs=([^\0]*)/logs", one)[1], "conf/analysis", name).read_text() for one in commands]

    def files(self):
        self.synonyms("tv, television\n")
        self.learn_addresses()
        places = ["/_template"]
        if self.esaas.version.startswith("8"):  # it refuses legacy templates beside this one
            self.ask("/_index_template/all", {"index_patterns": ["*"], "priority": 7}, "PUT")
            places.append("/_component_template")
        attempts = self.attempts()
        changed = self.synonyms("tv, telly\n")
        assert set(self.on_nodes("words.txt")) == {"tv, telly\n"} and set(self.on_nodes("large.txt")) == {"词典\n" * 25_000}
        self.esaas.run("undo", re.search(r"op-\d+", changed.stdout)[0], "--wait")
        assert set(self.on_nodes("words.txt")) == {"tv, television\n"} and self.attempts() == attempts
        self.esaas.wait("the parcels are gone", lambda: "esaas-files" not in str([self.ask(place) for place in places]))
        self.report("files reach the running nodes, and an undo takes them back")

    def create_goods(self, words):
        analysis = {"filter": {"words": words}, "analyzer": {"words": {"tokenizer": "standard", "filter": ["words"]}}}
        title = {"type": "text", "analyzer": "standard", "search_analyzer": "words"}
        self.ask("/goods", {"settings": {"analysis": analysis, "number_of_replicas": 0}, "mappings": {"properties": {"title": title}}}, "PUT")
        self.ask("/goods/_doc", {"title": "tv"})

    def real_synonyms(self):
        """The plugin by which OpenSearch reloads them is in no registry."""
        self.create_goods({"type": "synonym", "synonyms_path": "analysis/words.txt", "updateable": True})
        assert (self.count("goods", "title:television"), self.count("goods", "title:telly")) == (1, 0)
        assert "next opened" in self.synonyms("tv, telly\n").stdout
        self.do("indices close", "goods")
        self.do("indices open", "goods")
        assert (self.count("goods", "title:television"), self.count("goods", "title:telly")) == (0, 1)
        removed = self.declare(check=False)
        assert "Index goods uses file words.txt" in removed.stdout + removed.stderr, removed
        self.report("the engine reads the synonyms, and a file in use stays")

    def reload(self):
        self.create_goods({"type": "probe", "words_path": "analysis/words.txt"})
        assert self.count("goods", "title:tv") == 1
        self.synonyms("tv\n")
        assert self.count("goods", "title:tv") == 0
        broken = self.synonyms("broken\n", check=False)
        assert "a broken line" in broken.stdout + broken.stderr, broken
        self.esaas.wait("the earlier text is back", lambda: set(self.on_nodes("words.txt")) == {"tv\n"})
        self.report("a search analyzer is reloaded, and a broken file is taken back")

    def set_secret(self, value, key="probe.secret", **options):
        return self.do("keystore set", f"{key}={self.write(value)}", **options)

    def loaded(self):
        logs = [self.esaas.run("cluster", "logs", self.name, node, "--lines", "1000").stdout for node in self.attempts()]
        return {re.findall(r"PROBE (.*)", log)[-1][::-1] for log in logs}

    def keystore(self):
        attempts = self.attempts()
        unknown = self.set_secret("x", "no.such.setting", check=False)
        assert "unknown secure setting" in unknown.stdout + unknown.stderr and self.attempts() == attempts, unknown
        self.set_secret(SECRETS[0])
        assert self.loaded() == {SECRETS[0]}
        attempts = self.attempts()
        unusable = self.set_secret("unusable", check=False)
        assert "no such account" in unusable.stdout + unusable.stderr, unusable
        self.esaas.run("cluster", "keystore", "set", self.name, f"probe.secret={self.write(SECRETS[1])}")
        self.esaas.kill()
        self.esaas.start()
        self.esaas.wait("the nodes have the new value", lambda: self.loaded() == {SECRETS[1]})
        assert self.attempts() == attempts
        told = self.esaas.run("--at", str(self.esaas.cluster(self.name)["revision"]), "events", "--json").stdout
        assert "probe.secret" in told
        assert "planted" not in told and base64.b64encode(b"plante").decode() not in told
        self.report("a secret rotates without a restart, also across a crash of the controller")

    def write(self, value):
        (self.esaas.root / "value").write_text(value + "\n")
        return self.esaas.root / "value"

    def drill(self):
        self.ask("/orders", {"settings": {"number_of_replicas": 0}}, "PUT")
        for n in range(7):
            self.ask(f"/orders/{self.kind}", {"n": n})
        documents = 7 + self.count("goods")
        self.register("nightly")
        self.do("policies", "--snapshots-to", "nightly", "--every", "1h", "--drill-every", "1d", "--correct")
        self.esaas.wait("the drill begins", lambda: "drill" in self.esaas.cluster(self.name))
        self.esaas.kill()
        self.esaas.start()
        self.esaas.wait("the drill ends", lambda: self.esaas.cluster(self.name)["drill"].get("finished_at"), timeout=400)
        drill = self.esaas.cluster(self.name)["drill"]
        assert (drill["failure"], drill["documents"]) == ("", documents), drill
        self.esaas.wait("the twin is gone", lambda: len(self.esaas.json("cluster", "list")) == 1)
        author = self.esaas.json("audit", "--action", "policies")[0]["user"]
        steps = self.esaas.json("audit", "--user", author, "--cluster", self.name + "-drill")
        assert [(step["action"], step["via"]) for step in steps] == [
            (action, "drill") for action in ("delete", "restore_snapshot", "register_repository", "create")], steps
        print(self.esaas.run("cluster", "show", self.name).stdout)
        self.report("a drill has restored every document")

    def kibana(self):
        self.do("proxies", "--count", "1")
        self.do("kibana install", "--version", self.esaas.version)
        assert ask(self.endpoint(), "/_kibana/api/status", timeout=30)["cluster_name"] == self.name
        self.report("the proxy reaches Kibana's place over TLS, and its user the engine")


def main():
    binary, version = sys.argv[1], named(sys.argv[2])
    major = int(number(version).split(".")[0])
    with contextlib.ExitStack() as stack:
        esaas = Installation(binary, f"127.0.145.{20 * major + 10 * (product(version) == 'opensearch') + 1}", agents=4,
                             version=version, embedded_settings="mem_mib = 4096\n")
        stack.callback(esaas.close)
        story, has_keystore = NodeFiles(esaas), version != "2.3.3"
        plugin = f'[[{product(version)}.plugins]]\nname = "probe"\nuri = "file://{reloading_plugin(version, esaas.root)}"\n' if has_keystore else ""
        story.begin(1 if has_keystore else 2, tables=[plugin, kibana_table(esaas)])
        if has_keystore:
            story.do("plugin install", "probe")
            story.keystore()
        story.files()
        if product(version) == "opensearch":
            story.real_synonyms()
        elif has_keystore:
            story.reload()
        story.drill()
        if story.authority:
            story.kibana()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
