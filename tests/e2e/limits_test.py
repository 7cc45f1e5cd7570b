"""limits_test.py ESAAS: on the embedded Mesos a node gets the processor time, memory, disk and processes that are billed, and no
more. A full volume stops its own node's writes, and takes them again when it has grown. `agent list`, the metrics and `esaas doctor`
say what is not enforced."""

import base64
import hashlib
import os
import pathlib
import re
import sys
import time
import urllib.error
import urllib.request

from followers import Side, says
from installation import Installation, can_confine, skip
from probing_plugin import probing_plugin

VOLUME_MIB = 256


def limited_installation(binary, first_agent_address):
    """Not yet started; its `plugins` folder is one that confined tasks can read."""
    if os.getuid() != 0 or not can_confine() or not os.access("/dev/loop-control", os.W_OK):
        skip("it needs root, namespaces and loop devices: run it as root, outside of a chroot or container")
    esaas = Installation(binary, first_agent_address=first_agent_address, agents=2, isolation="readable = [PLUGINS]", limits=True)
    esaas.plugins = esaas.root / "plugins"
    esaas.plugins.mkdir(mode=0o755)
    config = esaas.root / "esaas.toml"
    config.write_text(config.read_text().replace("PLUGINS", f'"{esaas.plugins}"'))
    return esaas


def install_probe(cluster):
    plugin = probing_plugin(cluster.esaas.version, cluster.esaas.plugins)
    cluster.do("plugin install", "probe", "--uri", plugin, "--sha256", hashlib.sha256(plugin.read_bytes()).hexdigest(), "--no-rehearsal")


def cpu_seconds(pid):
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


class Story:
    def __init__(self, esaas):
        self.esaas = esaas
        esaas.start()
        esaas.run("tenant", "create", "shop")
        self.a = Side(esaas, "ant").create_of(esaas.version, 1)
        self.a.fill("orders", 10)

    def gaps(self):
        self.checks = {one["check"] for one in self.esaas.json("doctor", check=False)}
        return {kind for agent in self.esaas.json("agent", "list") for kind in agent.get("not_enforced", [])}

    def processors_and_processes(self):
        assert self.gaps() == {"network"} and not any(check.endswith("_limit") for check in self.checks), self.checks
        install_probe(self.a)
        self.a.do("configure", "probe.attempts.0=threads:4200", "--no-rehearsal")
        says(self.esaas.run("cluster", "logs", "ant", "data-0", "--lines", "200").stdout, "PROBE threads:4200 failed")
        self.a.do("configure", "probe.attempts.0=spin:1", "--no-rehearsal")
        pid, = self.esaas.processes("cluster.name=ant")
        began, used = time.monotonic(), cpu_seconds(pid)
        self.esaas.wait("the node has spun for a while", lambda: cpu_seconds(pid) > used + 2)
        cores = (cpu_seconds(pid) - used) / (time.monotonic() - began)
        assert cores < 0.55, cores
        self.a.report(f"4,200 threads are refused, and a spinning node of 0.5 cores uses {cores:.2f}")

    def sandbox(self):
        self.a.do("configure", "probe.attempts.0=room:5000", "probe.attempts.1=room:100", "probe.attempts.2=babble:200", "--no-rehearsal")
        says(self.esaas.run("cluster", "logs", "ant", "data-0", "--lines", "200").stdout,
             "PROBE room:5000 failed", "PROBE room:100 worked", "PROBE babble:200 worked")
        output = max(self.esaas.data.glob("embedded-mesos/tasks/*/*/sandbox/stderr"), key=lambda one: one.stat().st_size)
        self.esaas.wait("its old output is dropped", lambda: output.stat().st_blocks * 512 <= 128 << 20 < output.stat().st_size)
        self.a.do("configure", "probe.attempts.0=", "probe.attempts.1=", "probe.attempts.2=", "--no-rehearsal")
        says(self.a.preview("configure", "node.note=tried", "--rehearse"), "A node starts with this configuration.")
        self.a.report("its sandbox has no room for 5,000 MiB, and of 200 MiB of output the old part is dropped")

    def disk(self):
        b = Side(self.esaas, "bee")
        b.do("create", "--tenant", "shop", "--version", self.esaas.version, "--nodes", "1", "--cpus-milli", "1000", "--mem-mib", "512",
             "--disk-mib", str(VOLUME_MIB))
        b.kind = self.a.kind
        b.learn_addresses()
        b.create_index("blobs", {"properties": {"blob": {"type": "binary"}}})
        acknowledged = 0
        try:
            while acknowledged <= VOLUME_MIB:
                b.ask(f"/blobs/{b.kind}/{acknowledged}", {"blob": base64.b64encode(os.urandom(3 << 18)).decode()}, "PUT")
                acknowledged += 1
        except (urllib.error.HTTPError, TimeoutError):
            pass
        assert 20 < acknowledged < VOLUME_MIB, acknowledged
        image, = self.esaas.data.glob("embedded-mesos/agents/*/volumes/*/bee.*")
        assert image.stat().st_blocks * 512 <= (VOLUME_MIB + 1) << 20
        self.a.learn_addresses()
        self.a.write("orders", range(10, 20))
        self.a.wait_count("orders", 20)
        self.a.report(f"a volume of {VOLUME_MIB} MiB is full after {acknowledged} documents of 1 MiB, and its neighbour writes on")
        self.esaas.wait("its shard has failed", lambda: self.esaas.cluster("bee")["health"]["status"] == "red")
        b.do("resize", "--disk-mib", "1024")
        b.learn_addresses()
        self.esaas.wait("all documents are there", lambda: (b.count("blobs") or 0) >= acknowledged)
        b.write("blobs", [1000])
        self.a.report("it has grown, has all its documents, and takes writes")
        b.delete()
        self.esaas.wait("its volume is destroyed", lambda: not list(self.esaas.data.glob("embedded-mesos/agents/*/volumes/*/bee.*")))

    def memory(self):
        self.esaas.run("cluster", "configure", "ant", "probe.attempts.0=hoard:600", "--no-rehearsal")
        self.esaas.wait("the node is killed", lambda: "Memory limit exceeded" in self.esaas.run("why", "cluster", "ant").stdout)
        self.a.do("resize", "--mem-mib", "1536")
        self.a.do("configure", "probe.attempts.0=", "--no-rehearsal")
        self.a.report("a node of 512 MiB that takes 600 is killed, the reason is told, and more memory helps")

    def without_limits(self):
        """The volume is still an image, and its data is there."""
        esaas = self.esaas
        esaas.stop()
        config = esaas.root / "esaas.toml"
        config.write_text(config.read_text().replace("limits = true", "limits = false"))
        esaas.start()
        self.a.do("restart")
        self.a.learn_addresses()
        self.a.wait_count("orders", 20)
        assert self.gaps() == {"cpu", "memory", "disk", "network"} and {"cpu_limit", "memory_limit", "disk_limit"} <= self.checks
        says(esaas.run("agent", "list").stdout, "not enforced: cpu")
        token = (esaas.data / "admin-token").read_text().strip()
        metrics = urllib.request.Request(f"http://127.0.0.1:{esaas.port}/metrics", headers={"Authorization": f"Bearer {token}"})
        assert re.search(r'esaas_agents_not_enforcing\{what="cpu"\} 1', urllib.request.urlopen(metrics).read().decode())


def main():
    esaas = limited_installation(sys.argv[1], "127.0.67.221")
    try:
        story = Story(esaas)
        story.processors_and_processes()
        story.sandbox()
        story.memory()
        story.disk()
        story.without_limits()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
