#!/usr/bin/env python3
"""with_kafka.py BROKERS PROGRAM [ARGUMENT...]: runs a bench beside a Kafka of so many brokers on loopback, whose addresses
it finds in ESAAS_BENCH_KAFKA."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[1]
sys.dont_write_bytecode = True
sys.path[:0] = [str(TOP / "tests/e2e"), str(TOP / "tests/lab/kafka")]
import kafka_lab  # noqa: E402
from installation import fetched_tool, java_home  # noqa: E402

FIRST_PORT = 24900
# Kafka's defaults: the lab's short time-outs would drop a broker that only waits for a core.
SETTINGS = {"broker.session.timeout.ms": 9000, "broker.heartbeat.interval.ms": 2000, "replica.lag.time.max.ms": 30000}


def main(brokers: int, command: list[str]) -> int:
    jars, java = fetched_tool("kafka"), kafka_lab.java_of(java_home())
    kafka_lab.JAVA_OPTIONS += ["-Xms512m", "-Xmx512m"]
    places = [("127.0.0.1", (FIRST_PORT + 2 * at, FIRST_PORT + 2 * at + 1), ()) for at in range(brokers)]
    with tempfile.TemporaryDirectory(prefix="esaas-kafka-") as root:
        cluster = kafka_lab.Cluster(jars, java, root, places, SETTINGS)
        try:
            cluster.start()
            environment = {**os.environ, "ESAAS_BENCH_KAFKA": ",".join(cluster.addresses)}
            return subprocess.run(command, env=environment, check=False).returncode
        finally:
            cluster.kill()


if __name__ == "__main__":
    if len(sys.argv) < 3 or not sys.argv[1].isdigit() or int(sys.argv[1]) == 0:
        sys.exit(__doc__)
    sys.exit(main(int(sys.argv[1]), sys.argv[2:]))
