"""kafka_lag_test.py ESAAS READ_LAG: the lag reader against a real Kafka, over TLS with a password."""

import signal
import subprocess
import sys
import tempfile
import time

from indexing import KAFKA_PASSWORD, numbered, running_kafka


def check_offsets(kafka, read, eventually):
    kafka.create_topic("app", 3)
    eventually("lag 0 end 0 committed 0 partitions 3")
    for partition in (0, 1):
        kafka.produce("app", numbered(100), partition)
    assert read() == "lag 200 end 200 committed 0 partitions 3", "a group without commits"
    kafka.groups("--group", "one", "--topic", "app:0,1", "--reset-offsets", "--to-offset", 30, "--execute")
    assert read() == "lag 140 end 200 committed 60 partitions 3" and kafka.lag("one") == 140
    kafka.delete_records("app", partition=0, before=80)
    assert read() == "lag 90 end 200 committed 110 partitions 3", "a commit below the log's start"
    assert read("logs two app app none") == "lag 120 end 200 committed 80 partitions 3 unknown none"
    assert kafka.groups("--list").split() == ["one"], "it joins no group"
    assert read("logs one none") == "not_found: Kafka logs: there is no topic none", "it creates no topic"
    assert read("other one app").startswith("not_found")


def check_faults(kafka, read, eventually):
    well = eventually("partitions 3")
    kafka.password_file.write_text("wrong")
    eventually("Authentication failed")
    kafka.password_file.write_text(KAFKA_PASSWORD)
    eventually(well)
    kafka.broker.process.send_signal(signal.SIGSTOP)
    assert read().startswith("unavailable")
    kafka.broker.kill()
    assert read().startswith("unavailable")
    kafka.broker.start()
    eventually("end 200")  # a killed broker may forget where its log starts
    kafka.broker.kill()
    assert read().startswith("unavailable")


def main():
    with running_kafka(secured=True) as kafka, tempfile.NamedTemporaryFile("w") as config:
        print('data_dir = "unused"\n[mesos]\nembedded = true\n' + kafka.table("logs"), file=config, flush=True)
        with subprocess.Popen([sys.argv[2], config.name], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as reader:
            def read(question="logs one app"):
                began = time.monotonic()
                print(question, file=reader.stdin, flush=True)
                answer = reader.stdout.readline().strip()
                print(f"{time.monotonic() - began:6.3f} s  {answer}", flush=True)
                assert answer
                return answer

            def eventually(words):
                deadline = time.monotonic() + 90
                while words not in (said := read()):
                    assert time.monotonic() < deadline, words
                    time.sleep(0.5)
                return said

            def answer(question="logs one app"):
                """On a busy machine the broker can miss the reader's deadline of 3 s."""
                for _ in range(20):
                    if not (said := read(question)).startswith("unavailable"):
                        break
                return said

            check_offsets(kafka, answer, eventually)
            check_faults(kafka, read, eventually)
        assert reader.returncode == 0
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
