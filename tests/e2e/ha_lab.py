"""Several controllers on one log in real Kafka, and a Mesos that runs real Elasticsearch.

    with NamespaceLab(binary, controllers=3) as lab:     # or LoopbackLab
        lab.start_controllers()
        lab.cut(lab.leader(), "kafka")

The end of `with` ends all that was started. ESAAS_KEEP=1 keeps the folder with all logs, and so does a failure.
"""

import contextlib
import getpass
import os
import secrets
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from ha_controller import Controller, toml
from installation import TOP, claim_addresses, elasticsearch_archive, fetched_tool, free_port, java_home, skip
from mesos_relay import MesosRelay

sys.path[:0] = [str(TOP / "tests/lab/kafka"), str(TOP / "tests/lab/mesos")]
import kafka_lab  # noqa: E402
from mesos_lab import AgentSpec, MesosLab, Unavailable  # noqa: E402
from namespaces import Machines  # noqa: E402

VERSION = "2.3.3"
TOPIC = "esaas-log"


class Lab:
    """`ha`: keys of every controller's [ha]. `kafka_settings`: of every broker. `version`: the catalogue's only one, or None.
    `secured`: a listener of kafka_lab.py."""

    def __init__(self, binary, controllers, brokers, agents, ha=None, kafka_settings=None, version=VERSION, secured=None,
                 kafka_version="3.6.2"):
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # who is told to stop cleans up all the same
        self.counts = controllers, brokers, agents
        self.binary, self.ha, self.kafka_settings = Path(binary).resolve(), ha or {}, kafka_settings
        self.jars, self.java = fetched_tool("kafka", kafka_version), kafka_lab.java_of(java_home())
        self.catalogue = "" if version is None else "[[elasticsearch]]\n" + toml(
            {"version": version, "uri": f"file://{elasticsearch_archive(version)}", "java_home": java_home(version),
             "profile": "small"})
        self.task_user = "nobody" if os.getuid() == 0 else getpass.getuser()
        self.secured, self.controllers = secured, []
        self.authorization = None
        self._started = contextlib.ExitStack()

    def __enter__(self):
        self.root = Path(tempfile.mkdtemp(prefix="esaas-ha-"))
        self.root.chmod(0o755)  # tasks have to reach their sandboxes
        self.key_file, self.token_file = self.root / "ha.key", self.root / "admin-token"
        self.key_file.touch(0o600)
        self.key_file.write_text(secrets.token_hex(32) + "\n")
        try:
            self._start(*self.counts)
        except BaseException as error:
            self.__exit__(None if isinstance(error, Unavailable) else type(error))
            if isinstance(error, Unavailable):
                skip(error)
            raise
        return self

    def __exit__(self, failure, *_):
        for controller in self.controllers:
            controller.kill()
        self._started.close()
        for pid in self.node_pids():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        if os.environ.get("ESAAS_KEEP") == "1" or (failure and issubclass(failure, Exception)):
            print(f"the logs are kept in {self.root}", flush=True)
        else:
            shutil.rmtree(self.root, ignore_errors=True)

    def _start_kafka(self, places):
        self.kafka = kafka_lab.Cluster(self.jars, self.java, self.root, places, self.kafka_settings, self.secured)
        self._started.callback(self.kafka.kill)
        self.kafka.start()

    def add_controller(self, machine=None):
        """Not started yet."""
        self.controllers.append(Controller(self, f"c{len(self.controllers)}", machine, free_port()))
        return self.controllers[-1]

    def start_controllers(self):
        """On empty topics. The first one leads."""
        first, *others = self.controllers
        first.start()
        self.wait("the first controller leads", lambda: first.role() == "leader")
        self.take_token(first)
        for each in others:
            each.launch()
        for each in others:
            each.wait_ready()

    def take_token(self, controller):
        """The first leader's, which outlives its disk."""
        shutil.copy(controller.data / "admin-token", self.token_file)
        self.authorization = "Bearer " + self.token_file.read_text().split()[0]

    def leader(self, timeout=90, among=None):
        return self.wait("a controller leads",
                         lambda: next((each for each in among or self.controllers if each.role() == "leader"), None), timeout)

    def wait(self, what, condition, timeout=120):
        """Answers the condition's first true value."""
        deadline = time.monotonic() + timeout
        while not (value := condition()):
            if time.monotonic() > deadline:
                logs = "\n".join(f"{each.name}: {each.end_of_log()}" for each in self.controllers)
                raise AssertionError(f"not within {timeout} s: {what}\n{logs}")
            time.sleep(0.1)
        return value

    def node_pids(self):
        """{pid: command line} of this lab's Elasticsearch."""
        found = {}
        for entry in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                line = (entry / "cmdline").read_bytes().decode(errors="replace")
                if line.split("\0")[0].endswith("java") and "org.elasticsearch" in line and f"{self.root}/" in line:
                    found[int(entry.name)] = line
        return found


class LoopbackLab(Lab):
    """Needs no root: all on loopback, with `esaas embedded-mesos`."""

    def __init__(self, binary, first_agent_address, controllers=2, brokers=1, agents=3, **options):
        super().__init__(binary, controllers, brokers, agents, **options)
        self.first_agent_address = first_agent_address

    def _start(self, controllers, brokers, agents):
        if self.catalogue:  # without an engine, no task listens
            claim_addresses(self.first_agent_address, agents)
        self.master = f"127.0.0.1:{free_port()}"
        with open(self.root / "mesos.log", "ab") as log:
            mesos = subprocess.Popen([self.binary, "embedded-mesos", "--work-dir", self.root / "mesos", "--listen", self.master,
                                      "--agents", str(agents), "--first-agent-address", self.first_agent_address,
                                      "--agent-mem", "4096", "--task-user", self.task_user],
                                     stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        self._started.callback(mesos.wait)
        self._started.callback(mesos.kill)
        self._start_kafka([("127.0.0.1", (free_port(), free_port()), ()) for _ in range(brokers)])
        for _ in range(controllers):
            self.add_controller()


class NamespaceLab(Lab):
    """Needs root. Each controller, broker and agent is a machine of its own (namespaces.py). The caller, the real Mesos master
    and the `relay` through which controllers reach it are at their hub."""

    PARTS = ("kafka", "mesos", "controllers", "clients")

    def __init__(self, binary, controllers=3, brokers=3, agents=3, **options):
        if not shutil.which("nft"):
            skip("there is no nft (nftables): run .ci/setup")
        super().__init__(binary, controllers, brokers, agents, **options)

    def _start(self, controllers, brokers, agents):
        self.machines = self._started.enter_context(Machines(agents + brokers + controllers))
        hosts = self.machines.hosts
        if subprocess.run([*hosts[0].within, "nft", "add table ip partition"], capture_output=True).returncode != 0:
            raise Unavailable("this kernel has no nftables")
        # The master is patient: agents on a busy machine are not what is tried here.
        self.mesos = self._started.enter_context(MesosLab(
            [AgentSpec() for _ in range(agents)], root=self.root / "mesos", machines=self.machines,
            master_flags={"agent_ping_timeout": "15secs", "max_agent_ping_timeouts": 5}))
        self.relay = MesosRelay(self.machines.hub.address, (self.mesos.master.address, self.mesos.master.port))
        self._started.callback(self.relay.close)
        self.master = self.relay.endpoint
        self._start_kafka([(host.address, (9092, 9093), host.within) for host in hosts[agents:agents + brokers]])
        for host in hosts[agents + brokers:]:
            self.add_controller(host)

    def cut(self, controller, *parts):
        """Drops all packets between it and these of PARTS, until the next call; without parts it heals. "mesos" includes the
        agents, and so Elasticsearch."""
        hub, relay_port = self.master.split(":")
        machines = {"kafka": [each.host for each in self.kafka.brokers], "mesos": [each.address for each in self.mesos.agents],
                    "controllers": [each.address for each in self.controllers if each is not controller], "clients": []}
        matches = [f"ip FARaddr {address}" for part in parts for address in machines[part]]
        matches += [f"ip FARaddr {hub} tcp FARport {relay_port}"] * ("mesos" in parts)
        matches += [f"ip FARaddr {hub} tcp NEARport {controller.port}"] * ("clients" in parts)
        script = "flush ruleset\nadd table ip partition\n"
        for hook, far, near in (("input", "s", "d"), ("output", "d", "s")):
            script += f"add chain ip partition {hook} {{ type filter hook {hook} priority 0; }}\n"
            script += "".join(f"add rule ip partition {hook} {match.replace('FAR', far).replace('NEAR', near)} drop\n"
                              for match in matches)
        controller.machine.run("nft", "-f", "-", input=script, text=True)
