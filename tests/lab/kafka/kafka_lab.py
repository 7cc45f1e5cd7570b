"""Kafka in KRaft mode, on jars that .ci/fetch-kafka fetched, and Kafka's own console consumer: one broker on loopback, maybe
with a second listener over TLS for a user with a password, or a cluster of several, maybe on machines of their own."""

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

JAVA_OPTIONS = ["-Xms128m", "-Xmx160m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSSX",
                "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"]  # the jars are pinned by their checksums


def run_java(java, jars, main, *arguments, **options):
    return subprocess.run([java, *JAVA_OPTIONS, "-cp", f"{jars}/*", main, *map(str, arguments)], capture_output=True,
                          text=True, **options)


def make_certificates(folder):
    """An authority `ca.pem`, and `keystore.pem` with a key and a certificate of 127.0.0.1 that it has signed."""
    folder.mkdir()

    def openssl(*arguments):
        subprocess.run(["openssl", *arguments], cwd=folder, check=True, capture_output=True)

    (folder / "names").write_text("subjectAltName=IP:127.0.0.1\n")
    openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "ca.key", "-out", "ca.pem", "-days", "2", "-subj",
            "/CN=test authority", "-addext", "keyUsage=keyCertSign")
    openssl("req", "-newkey", "rsa:2048", "-nodes", "-keyout", "broker.key", "-out", "broker.csr", "-subj", "/CN=broker")
    openssl("x509", "-req", "-in", "broker.csr", "-CA", "ca.pem", "-CAkey", "ca.key", "-CAcreateserial", "-days", "2",
            "-extfile", "names", "-out", "broker.pem")
    (folder / "keystore.pem").write_text((folder / "broker.key").read_text() + (folder / "broker.pem").read_text())
    return folder


class Secured:
    """A listener that takes `user` by SCRAM-SHA-512 and by PLAIN, over TLS."""

    protocol = "SASL_SSL"

    def __init__(self, port, user, password):
        self.port, self.user, self.password = port, user, password
        self.certificates = None

    @property
    def address(self):
        return f"127.0.0.1:{self.port}"

    def properties(self, root):
        self.certificates = make_certificates(root / "certificates")
        modules = "org.apache.kafka.common.security"
        return f"""
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT
ssl.keystore.type=PEM
ssl.keystore.location={self.certificates}/keystore.pem
listener.name.sasl_ssl.sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config={modules}.scram.ScramLoginModule required;
listener.name.sasl_ssl.plain.sasl.jaas.config={modules}.plain.PlainLoginModule required user_{self.user}="{self.password}";
"""


class Certified(Secured):
    """A listener that takes any client with a certificate of its authority, such as `keystore.pem`."""

    protocol = "SSL"

    def properties(self, root):
        self.certificates = make_certificates(root / "certificates")
        return f"""
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT
ssl.keystore.type=PEM
ssl.keystore.location={self.certificates}/keystore.pem
ssl.truststore.type=PEM
ssl.truststore.location={self.certificates}/ca.pem
ssl.client.auth=required
"""


class Broker:
    """`ports`: of the broker, and of its controller. Its data lives below `root`, across kills and starts. `within` is written
    before its command: the machine that has the address `host`. `settings` replace those of a broker that is alone."""

    def __init__(self, jars, java, root, ports, secured=None, host="127.0.0.1", within=(), settings=None):
        self.jars, self.java, self.root, self.secured = jars, java, Path(root), secured
        self.host, self.within = host, within
        self.port, controller_port = ports
        self.process = None
        self.root.mkdir(parents=True, exist_ok=True)
        self.properties = self.root / "server.properties"
        listeners = f"PLAINTEXT://{self.address}" + (f",{secured.protocol}://{secured.address}" if secured else "")
        # One partition, so that what is read is in the order in which it was written.
        self.properties.write_text(f"""
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@{host}:{controller_port}
listeners={listeners},CONTROLLER://{host}:{controller_port}
advertised.listeners={listeners}
controller.listener.names=CONTROLLER
log.dirs={self.root}/log
num.partitions=1
auto.create.topics.enable=true
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
log.cleaner.dedupe.buffer.size=8388608
group.initial.rebalance.delay.ms=0
broker.session.timeout.ms=1500
broker.heartbeat.interval.ms=300
""" + (secured.properties(self.root) if secured else "") + "".join(f"{k}={v}\n" for k, v in (settings or {}).items()))
        user = ["--add-scram", f"SCRAM-SHA-512=[name={secured.user},password={secured.password}]"] if secured else []
        formatted = run_java(java, jars, "kafka.tools.StorageTool", "format", "--cluster-id", "MkU3OEVBNTcwNTJENDM2Qg",
                             "--config", self.properties, *user)
        assert formatted.returncode == 0, formatted.stdout + formatted.stderr

    @property
    def address(self):
        return f"{self.host}:{self.port}"

    def start(self):
        self.launch()
        self.wait_listening()

    def launch(self):
        with open(self.root / "output", "ab") as output:
            self.process = subprocess.Popen([*self.within, self.java, *JAVA_OPTIONS, "-cp", f"{self.jars}/*", "kafka.Kafka",
                                             self.properties], stdout=output, stderr=output, stdin=subprocess.DEVNULL)

    def wait_listening(self):
        deadline = time.monotonic() + 120
        while time.monotonic() < deadline:
            with socket.socket() as probe:
                if probe.connect_ex((self.host, self.port)) == 0:
                    return
            if self.process.poll() is not None:
                break
            time.sleep(0.1)
        said = (self.root / "output").read_text()[-3000:]
        raise AssertionError(f"Kafka does not listen on {self.address}; its exit code is {self.process.poll()}. {said}")

    def kill(self):
        """As a crash would."""
        if self.process is not None and self.process.poll() is None:
            self.process.send_signal(signal.SIGKILL)
            self.process.wait()

    def fall_silent(self, seconds):
        """It keeps its connections, and answers nothing."""
        self.process.send_signal(signal.SIGSTOP)
        time.sleep(seconds)
        self.process.send_signal(signal.SIGCONT)

    def offsets(self, topic):
        """Of the messages in partition 0, committed or not."""
        read = subprocess.run(["kcat", "-C", "-e", "-q", "-b", self.address, "-m", "60", "-t", topic, "-p", "0", "-f", "%o\n", "-X",
                               "isolation.level=read_uncommitted"], capture_output=True, check=True, timeout=120)
        return [int(offset) for offset in read.stdout.split()]

    def messages(self, topic):
        """All that the topic holds: headers, key and value of each message, in order."""
        count = len(self.offsets(topic))  # or the consumer would know of the end only by a silence, which a busy machine has too
        if count == 0:
            return []
        read = run_java(self.java, self.jars, "kafka.tools.ConsoleConsumer", "--bootstrap-server", self.address, "--topic",
                        topic, "--from-beginning", "--max-messages", count, "--property", "print.headers=true", "--property",
                        "print.key=true", "--property", "key.separator=\t", timeout=120)
        messages = []
        for line in read.stdout.splitlines():
            headers, key, value = line.split("\t", 2)
            messages.append((dict(header.split(":", 1) for header in headers.split(",")), key, value))
        return messages


class Cluster:
    """A broker for each of `places`: (host, ports, within). Each also votes in KRaft. Topics have as many replicas as there are
    brokers, two of which must be in sync. The time-outs are those of an operator who wants a dead broker replaced in seconds.
    `secured` is the first broker's."""

    def __init__(self, jars, java, root, places, settings=None, secured=None):
        self.jars, self.java = jars, java
        replicas, in_sync = len(places), min(len(places), 2)
        common = {
            "controller.quorum.voters": ",".join(f"{at + 1}@{host}:{ports[1]}" for at, (host, ports, _) in enumerate(places)),
            "auto.create.topics.enable": "false",
            "default.replication.factor": replicas, "min.insync.replicas": in_sync,
            "offsets.topic.replication.factor": replicas,
            "transaction.state.log.replication.factor": replicas, "transaction.state.log.min.isr": in_sync,
            "transaction.state.log.num.partitions": 1,
            "broker.session.timeout.ms": 3000, "broker.heartbeat.interval.ms": 500, "replica.lag.time.max.ms": 5000,
            "group.min.session.timeout.ms": 2000,
            **(settings or {}),
        }

        def make(at):
            host, ports, within = places[at]
            return Broker(jars, java, Path(root, f"broker{at}"), ports, None if at else secured, host, within,
                          settings={**common, "node.id": at + 1})

        with ThreadPoolExecutor() as pool:
            self.brokers = list(pool.map(make, range(replicas)))

    @property
    def addresses(self):
        return [each.address for each in self.brokers]

    def start(self):
        """All at once: none listens before a majority votes."""
        for each in self.brokers:
            each.launch()
        for each in self.brokers:
            each.wait_listening()

    def kill(self):
        for each in self.brokers:
            each.kill()

    def _tool(self, main, *arguments):
        done = run_java(self.java, self.jars, main, "--bootstrap-server", ",".join(self.addresses), *arguments, timeout=120)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def topics(self, *arguments):
        """kafka-topics.sh"""
        is_in_tools = any(Path(self.jars).glob("kafka-tools-4*"))
        return self._tool("org.apache.kafka.tools.TopicCommand" if is_in_tools else "kafka.admin.TopicCommand", *arguments)

    def configure(self, topic, settings):
        """kafka-configs.sh"""
        self._tool("kafka.admin.ConfigCommand", "--alter", "--topic", topic, "--add-config",
                   ",".join(f"{name}={value}" for name, value in settings.items()))

    def copy_disks(self):
        """As a power failure would leave them, for `go_back`."""
        for each in self.brokers:
            each.process.send_signal(signal.SIGSTOP)
        for each in self.brokers:
            shutil.rmtree(each.root / "earlier", ignore_errors=True)
            subprocess.run(["cp", "-a", "--sparse=always", each.root / "log", each.root / "earlier"], check=True)
        for each in self.brokers:
            each.process.send_signal(signal.SIGCONT)

    def go_back(self):
        """Restarts on the copies of the disks."""
        self.kill()
        for each in self.brokers:
            shutil.rmtree(each.root / "log")
            (each.root / "earlier").rename(each.root / "log")
        self.start()


@contextlib.contextmanager
def broker(jars, java, ports, secured=None):
    with tempfile.TemporaryDirectory(prefix="esaas-kafka-") as root:
        one = Broker(jars, java, root, ports, secured)
        try:
            one.start()
            yield one
        finally:
            one.kill()


def java_of(home):
    return os.path.join(home, "bin/java")
