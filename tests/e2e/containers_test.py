"""containers_test.py ESAAS embedded|docker|mesos: OpenSearch 2.19.1 and HAProxy from images, on the embedded Mesos or on a real
one with its Docker containerizer or its own.

The cluster has one node, so its documents can only come back from that node's volume. The firewall runs, in a network of the
test's own, except with Mesos's own containerizer.
"""

import contextlib
import os
import pwd
import shutil
import signal
import sys
from pathlib import Path

import own_network
from cluster_story import ClusterStory
from documents import ask
from followers import says
from images import HAPROXY, DockerLab, ImageInstallation, Unavailable, build_images, is_alive, lab_with, memory_limit_mib
from installation import skip
from trespass import attempts_on, companions_outcomes, markers_in, offer_probing_companion

ADDRESSES = {"embedded": "127.0.62.11", "docker": "127.0.62.21", "mesos": "127.0.62.31"}
DOCUMENTS = 50
MEM_MIB = 768
EXECUTOR_MIB = 32  # a real agent adds this to the limit
FIRST_NETWORK_GROUP = 10**9
WAIT = ("--wait", "--timeout", "280")


class Containers(ClusterStory):
    def __init__(self, esaas, docker, lab, kind):
        super().__init__(esaas, "boxed", "data")
        self.docker, self.lab, self.kind = docker, lab, kind
        self.proxy = None

    def node(self):
        return self.esaas.nodes(self.name)["data-0"]

    def pids(self, program):
        """Of this program in the test's containers."""
        found = []
        for entry in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if (entry / "comm").read_text().strip() == program and self.docker.root.name in (entry / "cgroup").read_text():
                    found.append(int(entry.name))
        return list(filter(is_alive, found))

    def wait_for_documents(self, index="documents"):
        def are_there():
            with contextlib.suppress(OSError):
                return ask(self.proxy, f"/{index}/_count")["count"] == DOCUMENTS
            return False
        self.esaas.wait("the proxy serves all documents", are_there)

    def create(self):
        self.esaas.run("tenant", "create", "shop")
        if self.kind == "mesos":  # as the manual advises
            (self.esaas.repositories / "shop").mkdir()
            shutil.chown(self.esaas.repositories / "shop", "nobody")
        self.esaas.run("cluster", "create", self.name, "--tenant", "shop", "--version", self.esaas.version, "--nodes", "1",
                       "--cpus-milli", "500", "--mem-mib", str(MEM_MIB), "--disk-mib", "1024", *WAIT)
        self.esaas.run("cluster", "proxies", self.name, "--count", "1", *WAIT)
        assert self.attempts()["data-0"] <= 2 and self.attempts()["proxy-0"] == 1, self.attempts()
        self.proxy = self.esaas.json("cluster", "endpoints", self.name)[0]["url"].removeprefix("http://")
        ask(self.proxy, "/documents", {"settings": {"number_of_replicas": 0}}, "PUT", timeout=60)
        for number in range(DOCUMENTS):
            ask(self.proxy, f"/documents/_doc/{number}", {"number": number}, "PUT", timeout=60)
        self.wait_for_documents()
        self.report(f"created and written to through the proxy; attempts: {self.attempts()}")

    def inspect(self):
        (java,), (haproxy,) = self.pids("java"), self.pids("haproxy")
        for pid in (java, haproxy):
            status = dict(line.split(":", 1) for line in Path(f"/proc/{pid}/status").read_text().splitlines())
            assert set(status["Uid"].split()) == {str(pwd.getpwnam("nobody").pw_uid)}, status
            assert int(status["CapEff"], 16) == 0 and "0" not in (status["Gid"] + status["Groups"]).split(), status
            assert not Path(f"/proc/{pid}", "root").samefile("/"), "it runs on the agent's file system"
            assert not Path(f"/proc/{pid}", "root", f"proc/{os.getpid()}").exists(), "it sees the agent's processes"
            assert (int(status["Gid"].split()[0]) >= FIRST_NETWORK_GROUP) == (self.kind != "mesos"), status
        (self.esaas.repositories / "bank").mkdir()
        assert os.listdir(Path(f"/proc/{java}", "root", *self.esaas.repositories.parts[1:])) == ["shop"]
        assert MEM_MIB <= memory_limit_mib(java) <= MEM_MIB + EXECUTOR_MIB, memory_limit_mib(java)
        for node, words in (("data-0", "version[2.19.1-SNAPSHOT]"), ("proxy-0", "elasticsearch/es1")):
            log = self.esaas.run("cluster", "logs", self.name, node, "--lines", "1000").stdout
            assert words in log, log
        self.report("user, processes, snapshots, memory limit and logs are the task's")

    def another_tenant_tries(self):
        """From an image. Only the firewall stops its connections."""
        esaas = self.esaas
        (java,), place = self.pids("java"), self.node()["place"]
        sandboxes = (self.lab.root.glob("*/*/slaves/*/frameworks/*/executors/*data-0*/runs/latest") if self.lab
                     else esaas.data.glob("embedded-mesos/tasks/*/*data-0*/sandbox"))
        sandbox, = (one.resolve() for one in sandboxes if (one / "data").exists())
        volume, = (self.lab.root if self.lab else esaas.data).glob(f"**/volumes/**/{place['volume_id']}")
        markers = markers_in((volume, sandbox, esaas.repositories / "shop", esaas.data), sandbox.stat())
        connections = [f"connect:{address}" for address in (self.proxy, *(f"{place['hostname']}:{place[port]}" for port in ("http_port", "transport_port")))]
        others = self.of_a_new_tenant()
        own = [f"connect:{others.known[0]}", "read:/etc/passwd"]
        outcomes = companions_outcomes(others, attempts_on(markers, java, esaas.server.pid) + connections + own)
        worked = {attempt for attempt, outcome in outcomes.items() if outcome == "worked"}
        assert worked == {*own, *(connections if self.kind == "mesos" else ())}, outcomes
        for agent in esaas.json("agent", "list"):
            assert ("network" in agent["not_enforced"]) == (self.kind == "mesos"), agent
        others.do("delete", "--confirm", others.name)
        for marker in markers:
            marker.unlink()
        self.report(f"of another tenant's {len(outcomes) - len(own)} attempts, {len(worked) - len(own)} work")

    def of_a_new_tenant(self):
        """Without its snapshot folder Mesos's own containerizer refuses the first launch, and the second only makes the folder."""
        self.esaas.run("tenant", "create", "post")
        mail = ClusterStory(self.esaas, "mail")
        mail.do("create", "--tenant", "post", "--version", self.esaas.version, "--nodes", "1",
                "--cpus-milli", "500", "--mem-mib", str(MEM_MIB), "--disk-mib", "1024")
        mail.learn_addresses()
        assert mail.attempts()["data-0"] == (3 if self.kind == "mesos" else 1) and (self.esaas.repositories / "post").owner() == "nobody"
        return mail

    def firewall_would_need_docker(self):
        config = self.esaas.root / "esaas.toml"
        self.esaas.stop()
        config.write_text(config.read_text().replace("firewall = false", "firewall = true"))
        self.esaas.start()
        says(self.esaas.run("doctor", check=False).stdout, "The firewall needs Docker to run images")

    def heal(self):
        before = self.node()
        (java,) = self.pids("java")
        os.kill(java, signal.SIGKILL)
        self.esaas.wait("the next attempt", lambda: self.node()["attempt"] > before["attempt"])
        self.wait_for_documents()
        assert self.node()["attempt"] == before["attempt"] + 1 and self.node()["place"] == before["place"], self.node()
        self.report("killed, and healed on the same volume")

    def outlive_mesos(self):
        before = self.pids("java"), self.pids("haproxy"), self.attempts()
        self.esaas.kill()
        if not self.lab:
            pid = int((self.esaas.data / "embedded-mesos/pid").read_text())
            os.kill(pid, signal.SIGKILL)
            self.esaas.wait("the embedded Mesos ends", lambda: not is_alive(pid))
        elif "docker" not in self.lab.agents[0].flags:  # which cannot recover the lab's stand-in for its executor
            self.lab.agents[0].kill()
            self.lab.agents[0].start()
            self.lab.wait_ready()
        self.esaas.start()
        self.snapshot()
        assert (self.pids("java"), self.pids("haproxy"), self.attempts()) == before
        self.report("the containers outlived the restarts")

    def snapshot(self):
        self.esaas.run("cluster", "snapshot", "register", self.name, "nightly", *WAIT)
        self.esaas.run("cluster", "snapshot", "take", self.name, "nightly", "first", *WAIT)
        assert list((self.esaas.repositories / "shop").rglob("snap-*.dat")), "the snapshot is not on the host"
        self.report("a snapshot is in the host's folder")

    def restart(self):
        """With a new setting, so that a rehearsal runs in a container too."""
        before = self.pids("java")
        self.esaas.run("cluster", "configure", self.name, "thread_pool.write.queue_size=321", *WAIT)
        self.wait_for_documents()
        assert self.pids("java") != before
        outputs = (self.lab.root.glob("*/*/slaves/*/frameworks/*/executors/*/runs/latest/stdout") if self.lab
                   else self.esaas.data.glob("embedded-mesos/tasks/*/*/sandbox/stdout"))
        assert any("] closed" in each.read_text() for each in outputs), "the node had no time to stop"
        ask(self.proxy, "/_snapshot/nightly/first/_restore",
            {"indices": "documents", "rename_pattern": ".+", "rename_replacement": "restored"}, "POST", timeout=60)
        self.wait_for_documents("restored")
        self.report("stopped gracefully and restarted; the new container restores the snapshot")

    def run(self):
        offer_probing_companion(self.esaas, HAPROXY)
        self.esaas.start()
        self.create()
        with contextlib.nullcontext() if self.kind == "mesos" else own_network.firewall(self.esaas):
            for step in (self.inspect, self.another_tenant_tries, self.heal, self.outlive_mesos, self.restart, self.delete):
                step()
        if self.kind == "mesos":
            self.firewall_would_need_docker()
        self.esaas.wait("no container is left",
                        lambda: not (self.docker.containers() or self.pids("java") or self.pids("haproxy")))
        self.report("deleted: no container is left")


def main():
    binary, kind = sys.argv[1:]
    own_network.enter("docker", "mesos", "elasticsearch opensearch-2.19.1", "plugin opensearch-2.19.1")
    with contextlib.ExitStack() as stack:
        try:
            docker = stack.enter_context(DockerLab())
            build_images(docker)
            lab = None if kind == "embedded" else stack.enter_context(lab_with(kind, docker, ADDRESSES[kind]))
        except Unavailable as reason:
            skip(reason)
        esaas = ImageInstallation(binary, first_agent_address=ADDRESSES[kind], agents=2, master=lab and lab.master.endpoint,
                                  isolation=f"confine = true\nfirewall = {str(kind != 'mesos').lower()}")
        stack.callback(esaas.close)
        esaas.environment.update(docker.environment)
        Containers(esaas, docker, lab, kind).run()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
