"""Two controllers on one log in Kafka, for stories that are written for one: where they kill it, the other takes over."""

import os
import signal
import sys

from ha_controller import toml
from ha_story import QUICK
from installation import TOP, fetched_tool, free_port, java_home
from on_kubernetes import ADDRESS, KubernetesInstallation

sys.path.insert(0, str(TOP / "tests/lab/kafka"))
from kafka_lab import Cluster  # noqa: E402


class Pair(KubernetesInstallation):
    """`server` and `port` are the leader's. A `start` after a `kill` waits for the failover, and starts the next standby."""

    def __init__(self, *arguments, **options):
        super().__init__(*arguments, **options)
        self.kafka = Cluster(fetched_tool("kafka"), f"{java_home()}/bin/java", self.root / "kafka", [(ADDRESS, (29092, 29093), ())])
        self.kafka.start()
        key = self.root / "ha.key"
        key.touch(0o600)
        key.write_text(os.urandom(32).hex())
        text = (self.root / "esaas.toml").read_text()
        self.texts = {}
        for name, port, data in (("c0", self.port, self.data), ("c1", free_port(), self.root / "data-c1")):
            ha = {"name": name, "url": f"http://127.0.0.1:{port}", "key_file": str(key), "replication_factor": 1, **QUICK}
            self.texts[port] = (text.replace(f'"{self.data}"', f'"{data}"').replace(f'"127.0.0.1:{self.port}"', f'"127.0.0.1:{port}"')
                                + "[ha]\n" + toml(ha) + "[ha.kafka]\n" + toml({"brokers": self.kafka.addresses}))
        self.standby = None
        self.failovers = 0

    def start_at(self, port):
        self.port = port
        (self.root / "esaas.toml").write_text(self.texts[port])
        super().start()

    def start(self):
        if self.standby is None:
            self.start_at(self.port)
        else:
            self.server, self.port = self.standby
            self.failovers += 1
        self.wait("it leads", lambda: self.readiness().get("role") == "leader")
        leader = self.server, self.port
        self.start_at(next(port for port in self.texts if port != self.port))
        assert self.readiness()["role"] == "standby"
        self.standby = self.server, self.port
        self.server, self.port = leader
        print(f"          the controller at {self.port} leads, after {self.failovers} failovers", flush=True)

    def close(self):
        if self.standby is not None:
            self.standby[0].send_signal(signal.SIGKILL)
            self.standby[0].wait()
        self.kafka.kill()
        super().close()
