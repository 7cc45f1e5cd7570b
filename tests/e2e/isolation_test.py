"""isolation_test.py ESAAS embedded|real: a plugin and a companion of tenant a reach what belongs to b and to the controller, until the
installation is isolated as `esaas doctor` says. Then every attempt fails, and both clusters have their documents.
It all happens in a network of its own, so that the firewall's rules touch nothing else."""

import contextlib
import hashlib
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys

import own_network
import real_mesos
from documents import ask
from followers import Side, says
from gateway import Gateway
from installation import UNCONFINED, Installation
from probing_plugin import probing_plugin
from trespass import attempts_on, companions_outcomes, markers_in, offer_probing_companion, outcomes_of


class Story:
    def __init__(self, esaas, lab=None):
        self.esaas, self.is_embedded = esaas, lab is None
        self.plugins = esaas.root / "plugins"
        self.plugins.mkdir(mode=0o755)

    def run(self):
        with contextlib.ExitStack() as self.stack:
            self.tell()

    def tell(self):
        esaas = self.esaas
        self.jobs = esaas.root / "jobs"
        (self.jobs / "b").mkdir(parents=True)
        self.jobs.chmod(0o777)
        offer_probing_companion(esaas, folder_root=self.jobs)
        self.gateway = self.stack.enter_context(contextlib.closing(Gateway(esaas, "127.0.67.2")))
        esaas.start()
        for tenant in ("a", "b"):
            esaas.run("tenant", "create", tenant)
        self.a, self.b = (Side(esaas, name).create_of(esaas.version, 1, tenant=name[0]) for name in ("ant", "bee"))
        for cluster in (self.a, self.b):
            cluster.fill("orders", 10)
        self.b.do("snapshot register", "backups")
        self.plugin = probing_plugin(esaas.version, self.plugins)
        self.a.do("plugin install", "probe", "--uri", self.plugin, "--sha256", hashlib.sha256(self.plugin.read_bytes()).hexdigest(), "--no-rehearsal")
        outcomes = self.attempts()
        assert set(outcomes.values()) == {"worked"}, outcomes
        self.a.report(f"unconfined, all {len(outcomes)} attempts work")
        self.outsider = self.stack.enter_context(own_network.Outsider())
        assert self.outsider.reaches(self.b.known[0])

        self.agents_tell_their_limits()
        self.confine()
        outcomes = self.attempts()
        assert set(outcomes.values()) == {"failed"}, outcomes
        self.a.report(f"confined, all {len(outcomes)} attempts fail")
        assert not self.outsider.reaches(self.b.known[0])
        own_network.shell("nft flush ruleset")
        esaas.wait("the rules are back", lambda: not self.outsider.reaches(self.b.known[0]))
        self.rehearsal_is_confined_too()
        self.own_things_still_work()
        self.the_gateway_is_no_way_round()
        self.files_cannot_be_named()
        self.campaigns_stay_in_their_tenant()
        self.definitions_stay_in_their_tenant()
        self.conditions_stay_in_their_tenant()
        self.another_tenants_node_cannot_be_adopted()

    def attempts(self):
        """By attempt, what came of it in a new companion and on a new start of a's node."""
        self.b.learn_addresses()
        node = next(iter(self.b.ask("/_nodes/settings")["nodes"].values()))
        paths = node["settings"]["path"]
        pid = next(pid for pid in self.java_processes() if paths["logs"].encode() in pathlib.Path(f"/proc/{pid}/cmdline").read_bytes())
        folders = (paths["data"], pathlib.Path(paths["logs"]).parent, self.esaas.repositories / "b", self.jobs / "b", self.esaas.data)
        self.markers = markers_in(folders, os.stat(paths["logs"]))
        attempts = attempts_on(self.markers, pid, self.esaas.server.pid)
        attempts += [f"connect:{node['http_address']}", f"connect:{node['transport_address']}"]
        of_companion = {f"a companion's {attempt}": outcome for attempt, outcome in companions_outcomes(self.a, attempts).items()}
        if self.is_embedded:
            attempts.append(f"ask:http://127.0.0.1:{(self.esaas.data / 'embedded-mesos/port').read_text().strip()}/api/v1")
        self.a.do("configure", *(f"probe.attempts.{number}={attempt}" for number, attempt in enumerate(attempts)), "--no-rehearsal")
        return outcomes_of(self.a, "data-0", attempts) | of_companion

    @staticmethod
    def java_processes():
        return subprocess.run(["pgrep", "-x", "java"], capture_output=True, text=True, check=True).stdout.split()

    def findings(self, check):
        return [one for one in self.esaas.json("doctor", check=False) if one["check"] == check]

    def agents_tell_their_limits(self):
        """These have no isolators and ask for no credentials, and their clocks are this machine's."""
        says(self.esaas.run("agent", "list").stdout, "not enforced: cpu, memory, disk, processes, files, network")
        checks = {one["check"] for one in self.esaas.json("doctor", check=False)}
        expected = {"cpu_limit", "memory_limit", "disk_limit"} | (set() if self.is_embedded else {"masters", "access_lists", "agent_credentials"})
        assert expected <= checks and not {"agents", "clocks"} & checks, checks

    def confine(self):
        esaas = self.esaas
        says(self.findings("confinement")[0]["remedy"], "isolation.confine = true")
        before = {name: esaas.nodes(name)["data-0"]["task"]["task_id"] for name in ("ant", "bee")}
        esaas.stop()
        config = esaas.root / "esaas.toml"
        config.write_text(config.read_text().replace(UNCONFINED, f'confine = true\nfirewall = true\nreadable = ["{self.plugins}"]'))
        esaas.start()
        says(esaas.run("firewall", "--print", "--ports", "1-2").stderr, "--ports lacks")
        assert self.findings("firewall"), "rules that are only printed do not count"
        self.stack.enter_context(own_network.firewall(esaas))
        unconfined = self.findings("unconfined_tasks")
        assert [one["cluster"] for one in unconfined] == ["ant", "bee"] and not self.findings("confinement")
        assert before == {name: esaas.nodes(name)["data-0"]["task"]["task_id"] for name in before}, "nothing restarts by itself"
        operations = [re.search(r"op-\d+", esaas.run(*shlex.split(one["remedy"])[1:]).stdout)[0] for one in unconfined]
        esaas.kill()
        esaas.start()
        esaas.wait("the restarts end", lambda: all(esaas.json("operation", "show", one)["status"] == "succeeded" for one in operations))
        assert not self.findings("unconfined_tasks")

    def rehearsal_is_confined_too(self):
        says(self.a.preview("configure", "node.note=tried", "--rehearse"), "A node starts with this configuration.")
        assert [marker.read_text() for marker in self.markers] == ["secret"] * len(self.markers)

    def own_things_still_work(self):
        for cluster in (self.a, self.b):
            cluster.learn_addresses()
            cluster.wait_count("orders", 10)
        self.b.do("scale", "2")
        self.b.do("proxies", "--count", "1")
        self.esaas.wait("the proxy leads to the nodes", lambda: self.count_through_proxy() == 10)
        self.b.do("snapshot take", "backups", "first")
        assert list((self.esaas.repositories / "b").rglob("snap-first.dat"))

    def the_gateway_is_no_way_round(self):
        self.gateway.start()
        url = self.gateway.connection("bee")["url"]
        self.gateway.wait_served(url)
        assert list(companions_outcomes(self.a, [url.replace("http://", "connect:")]).values()) == ["failed"]

    def count_through_proxy(self):
        with contextlib.suppress(OSError):
            return ask(self.b.endpoint(), "/orders/_count")["count"]
        return None

    def files_cannot_be_named(self):
        for words, rule in ((("configure", f"pidfile={self.markers[0]}", "--dry-run", "--rehearse"), "own_files"),
                            (("configure", f"default.path.repo.0={self.esaas.repositories}"), "kept_by_controller"),
                            (("plugin install", "other", "--uri", self.esaas.data / "admin-token", "--sha256", "0" * 64), "readable_file")):
            refused = self.esaas.run("cluster", *words[0].split(), "ant", *words[1:], check=False)
            assert refused.returncode == 3 and rule in refused.stderr, refused

    def campaigns_stay_in_their_tenant(self):
        token = self.esaas.root / "token-of-a"
        self.esaas.run("token", "issue", "admin", "--tenant", "a", "--out", token)

        def start(request, *words):
            return self.esaas.run("campaign", "start", json.dumps(request), *words, "--watch", "0", "--wait", token_file=token, check=False)
        label = {"label": {"labels": [{"key": "reached", "value": "yes"}]}}
        assert start(label, "--all").returncode == 0
        says(start(label, "--cluster", "bee").stderr, "there is no cluster bee")
        says(start(label, "--tenant", "b").stderr, "there is no tenant b")
        assert [name for name in ("ant", "bee") if self.esaas.cluster(name).get("labels")] == ["ant"]
        plugin = {"name": "other", "uri": (self.esaas.data / "admin-token").as_uri(), "sha256": "0" * 64}
        repository = {"repository": "theirs", "location": str(self.esaas.repositories / "b")}
        for request in ({"install_plugin": {"plugin": plugin}}, {"register_repository": repository}):
            revision = self.esaas.cluster("ant")["revision"]
            refused = start(request, "--all")
            print(refused.stderr)
            assert refused.returncode != 0 and self.esaas.cluster("ant")["revision"] == revision, refused

    def another_tenants_node_cannot_be_adopted(self):
        token, url = self.esaas.root / "token-of-a", f"http://{self.b.known[0]}"
        says(self.esaas.run("cluster", "adopt", "mine", "--from", url, token_file=token, check=False).stderr, "take_over = true")
        says(self.esaas.run("cluster", "old-node", "list", "bee", token_file=token, check=False).stderr, "there is no cluster bee")

    def definitions_stay_in_their_tenant(self):
        token, file = self.esaas.root / "token-of-a", self.esaas.root / "definition.json"

        def apply(**definition):
            file.write_text(json.dumps(definition))
            return self.esaas.run("apply", "-f", file, "--yes", token_file=token, check=False)

        def definitions():
            return [self.esaas.run("cluster", "show", name, "-o", "yaml").stdout for name in ("ant", "bee")]
        assert apply(name="ant", labels={"defined": "yes"}).returncode == 0
        before = definitions()
        says(self.esaas.run("cluster", "show", "bee", "-o", "yaml", token_file=token, check=False).stderr, "there is no cluster bee")
        says(apply(name="bee", labels={"defined": "yes"}).stderr, "there is no cluster bee")
        says(apply(name="ant", tenant="b").stderr, "cannot be moved")
        plugin = {"name": "other", "uri": (self.esaas.data / "admin-token").as_uri(), "sha256": "0" * 64}
        says(apply(name="ant", labels={}, spec={"plugins": [plugin]}).stderr, "spec.plugins[0]")
        group = {"name": "more", "roles": ["data"], "count": 1, "settings": [{"key": "pidfile", "value": str(self.markers[0])}]}
        says(apply(name="ant", spec={"node_groups": [{"name": "data"}, group]}).stderr, "own_files")
        assert definitions() == before

    def conditions_stay_in_their_tenant(self):
        self.esaas.run("freeze", "create", "--cluster", "bee", "--for", "1m", "--reason", "a secret launch")
        says(self.esaas.run("why", "fleet").stdout, "bee")
        told = self.esaas.run("why", "fleet", "-o", "json", token_file=self.esaas.root / "token-of-a").stdout
        assert not any(word in told for word in ("bee", "secret launch", "unsafe_setup")), told


def main():
    own_network.enter("elasticsearch 2.3.3", "mesos")
    if sys.argv[2] == "real":
        real_mesos.main(Story, "127.0.67.211")
        return
    esaas = Installation(sys.argv[1], first_agent_address="127.0.67.201")
    try:
        Story(esaas).run()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
