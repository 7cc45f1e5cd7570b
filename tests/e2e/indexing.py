"""What tests of indexers share: a real Kafka, and the configuration that lets rsyslog consume it.

    with running_kafka() as kafka:
        configure(esaas, kafka.table("logs"), rsyslog_table())    # before esaas.start()
        kafka.create_topic("app", partitions=4)
        kafka.produce("app", numbered(1000))
"""

import contextlib
import json
import shutil
import subprocess
import sys

from installation import TOP, fetched_tool, free_port, java_home, skip

sys.path.insert(0, str(TOP / "tests/lab/kafka"))
import kafka_lab  # noqa: E402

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
        if secured:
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

    def create_topic(self, topic, partitions):
        self.tool("kafka.admin.TopicCommand", "--create", "--topic", topic, "--partitions", partitions)

    def produce(self, topic, messages, partition=-1):
        """Each to a partition by chance, unless one is named."""
        subprocess.run(["kcat", "-P", "-b", self.broker.address, "-t", topic, "-p", str(partition), "-D", "\x1e",
                        "-X", "sticky.partitioning.linger.ms=0"], input="\x1e".join(messages) + "\x1e", text=True,
                       errors="surrogateescape", check=True, timeout=120)

    def lag(self, group):
        """As Kafka's own tool sees it: only partitions with a commit count."""
        lines = map(str.split, self.groups("--describe", "--group", group).splitlines())
        return sum(int(words[5]) for words in lines if words[:1] == [group] and words[5].isdigit())


@contextlib.contextmanager
def running_kafka(secured=False):
    if not shutil.which("kcat"):
        skip("kcat is not installed: run .ci/setup")
    listener = kafka_lab.Secured(free_port(), "esaas", KAFKA_PASSWORD) if secured else None
    with kafka_lab.broker(fetched_tool("kafka"), kafka_lab.java_of(java_home()), (free_port(), free_port()), listener) as broker:
        yield Kafka(broker)
