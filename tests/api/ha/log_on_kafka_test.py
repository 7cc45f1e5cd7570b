"""log_on_kafka_test.py PROGRAM [ARGUMENT...]: runs a GoogleTest program beside a real Kafka broker."""

import os
import subprocess
import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "e2e"), str(TESTS / "lab/kafka")]

import kafka_lab  # noqa: E402
from installation import fetched_tool, free_port, java_home  # noqa: E402

with kafka_lab.broker(fetched_tool("kafka"), kafka_lab.java_of(java_home()), (free_port(), free_port())) as broker:
    sys.exit(subprocess.run(sys.argv[1:], env={**os.environ, "ESAAS_TEST_BROKER": broker.address}, check=False).returncode)
