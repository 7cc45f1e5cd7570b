"""What tests of indexers share: a real Kafka, and the configuration that lets rsyslog consume it.

    with running_kafka() as kafka:
        configure(esaas, kafka.table("logs"), rsyslog_table())    # before esaas.start()
        kafka.create_topic("app", partitions=4)
        kafka.produce("app", numbered(1000))
"""

import contextlib
import json
import shutil
import socket
import struct
import subprocess
import sys
import time
import zlib

from installation import TOP, fetched_tool, free_port, java_home, skip

sys.path.insert(0, str(TOP / "tests/lab/kafka"))
import kafka_lab  # noqa: E402

PRODUCE, CREATE_TOPICS, DELETE_TOPICS, DELETE_RECORDS = 0, 19, 20, 21
KAFKA_PASSWORD = "planted-$HOME-'kafka'-`id`"


def numbered(count, first=0):
    return [json.dumps({"n": n}) for n in range(first, first + count)]


def configure(esaas, *tables):
    with open(esaas.root / "esaas.toml", "a") as file:
        file.write("\n" + "\n".join(tables))


def rsyslog_table():
    return f'[[companion]]\nname = "rsyslog"\nprogram = "{fetched_tool("companions")}/usr/sbin/rsyslogd"\n'


class Kafka:
    def __init__(self, broker):
        self.broker = broker
        self.password_file = broker.root / "password"
        self.password_file.write_text(KAFKA_PASSWORD + "\n")

    def table(self, name, tenants=("*",)):
        """Of the listener with TLS and a password, if there is one."""
        secured = self.broker.secured
        text = f'[[kafka]]\nname = "{name}"\nbrokers = ["{(secured or self.broker).address}"]\ntenants = {json.dumps(tenants)}\n'
        if secured and secured.protocol == "SSL":
            text += (f'security_protocol = "ssl"\nca_file = "{secured.certificates}/ca.pem"\n'
                     f'certificate_file = "{secured.certificates}/keystore.pem"\n')
        elif secured:
            text += (f'security_protocol = "sasl_ssl"\nca_file = "{secured.certificates}/ca.pem"\n'
                     f'sasl_mechanism = "SCRAM-SHA-512"\nsasl_username = "{secured.user}"\npassword_file = "{self.password_file}"\n')
        return text

    def tool(self, main, *arguments):
        """One of Kafka's own programs."""
        done = kafka_lab.run_java(self.broker.java, self.broker.jars, main, "--bootstrap-server", self.broker.address,
                                  *arguments, timeout=120)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def groups(self, *arguments):
        """Kafka's tool for consumer groups. By default it gives up after 5 s, and it ends with 0 when it has failed."""
        said = self.tool("kafka.admin.ConsumerGroupCommand", "--timeout", 100_000, *arguments)
        assert "command failed" not in said, said
        return said

    def exchange(self, key, version, body):
        """One request. Kafka's own tools take seconds to start, and some are not in its jars."""
        request = struct.pack(">hhih", key, version, 1, 0) + body
        with socket.create_connection(("127.0.0.1", self.broker.port), timeout=90) as connection, connection.makefile("rb") as stream:
            connection.sendall(struct.pack(">i", len(request)) + request)
            return stream.read(struct.unpack(">i", stream.read(4))[0])

    def change_topic(self, key, version, topic, rest):
        """The error code."""
        answer = self.exchange(key, version, struct.pack(f">ih{len(topic)}s", 1, len(topic), topic.encode()) + rest)
        return struct.unpack(">h", answer[-4:-2] if key == CREATE_TOPICS else answer[-2:])[0]

    def create_topic(self, topic, partitions):
        deadline = time.monotonic() + 60
        while code := self.change_topic(CREATE_TOPICS, 2, topic, struct.pack(">ihiii?", partitions, 1, 0, 0, 60_000, False)):
            assert time.monotonic() < deadline, f"error {code}"
            time.sleep(0.5)

    def delete_topic(self, topic):
        assert self.change_topic(DELETE_TOPICS, 1, topic, struct.pack(">i", 60_000)) == 0

    def delete_records(self, topic, partition, before):
        assert self.change_topic(DELETE_RECORDS, 0, topic, struct.pack(">iiqi", 1, partition, before, 60_000)) == 0

    def producer(self, topic, partition, *options):
        """The command; it reads messages that each end in a record separator."""
        return ["kcat", "-P", "-b", self.broker.address, "-m", "60", "-t", topic, "-p", str(partition), "-D", "\x1e",
                "-X", "sticky.partitioning.linger.ms=0", *options]

    def produce(self, topic, messages, partition=-1, options=()):
        """Each to a partition by chance, unless one is named."""
        subprocess.run(self.producer(topic, partition, *options), input="\x1e".join(messages) + "\x1e", text=True,
                       errors="surrogateescape", check=True, timeout=120)

    def produce_at(self, topic, value, moment):
        """To partition 0, with a timestamp, which kcat cannot set: one message in Kafka's format 1."""
        body = struct.pack(">bbqii", 1, 0, int(moment.timestamp() * 1000), -1, len(value)) + value
        messages = struct.pack(">qiI", 0, len(body) + 4, zlib.crc32(body)) + body
        self.end_of(topic, 0)  # it waits for the partition's leader
        answer = self.exchange(PRODUCE, 2, struct.pack(f">hiih{len(topic)}siii", 1, 60_000, 1, len(topic), topic.encode(), 1, 0,
                                                       len(messages)) + messages)
        assert answer[-22:-20] == b"\0\0", answer

    def end_of(self, topic, partition):
        said = subprocess.run(["kcat", "-Q", "-b", self.broker.address, "-m", "60", "-t", f"{topic}:{partition}:-1"],
                              capture_output=True, text=True, check=True, timeout=120)
        return int(said.stdout.split()[-1])

    def read(self, topic, partition, first):
        """By offset, the beginnings of the committed messages that have a value."""
        said = subprocess.run(["kcat", "-C", "-e", "-q", "-b", self.broker.address, "-m", "60", "-t", topic, "-p", str(partition),
                               "-o", str(first), "-f", "%o %S %s\x1e"], capture_output=True, check=True, timeout=120)
        messages = (one.decode(errors="replace").split(" ", 2) for one in said.stdout.split(b"\x1e")[:-1])
        return {int(offset): value[:200] for offset, size, value in messages if int(size) >= 0}

    def lag(self, group):
        """As Kafka's own tool sees it: only partitions with a commit count."""
        lines = map(str.split, self.groups("--describe", "--group", group).splitlines())
        return sum(int(words[5]) for words in lines if words[:1] == [group] and words[5].isdigit())


@contextlib.contextmanager
def running_kafka(secured=False, certified=False, version="3.6.2"):
    if not shutil.which("kcat"):
        skip("kcat is not installed: run .ci/setup")
    kind = kafka_lab.Certified if certified else kafka_lab.Secured
    listener = kind(free_port(), "esaas", KAFKA_PASSWORD) if secured or certified else None
    with kafka_lab.broker(fetched_tool("kafka", version), kafka_lab.java_of(java_home()), (free_port(), free_port()), listener) as broker:
        yield Kafka(broker)
