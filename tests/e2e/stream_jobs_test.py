"""stream_jobs_test.py ESAAS flink|spark|storm: a tenant's job takes messages from Kafka into a cluster, confined, through kills
and an update. With ESAAS_MESOS_MASTER it runs on that Mesos."""

import contextlib
import hashlib
import json
import os
import signal
import subprocess
import sys
import zipfile
from pathlib import Path

from indexing import running_kafka
from installation import TOP, Installation, can_confine, fetched_tool, java_home, skip
from log_story import QUICK_SAMPLES, LogStory

# Flink's connector cannot read the answers of OpenSearch 2.
ENGINES = {"flink": "7.17.28", "spark": "opensearch 2.19.1", "storm": "opensearch 2.19.1"}
WORKERS = {"flink": ("--mem-mib", "1280"), "spark": ("--mem-mib", "1280")}
PARAMETERS = {"flink": ("checkpoint_s=3",), "spark": ("executor_mib=512",), "storm": ()}
MAIN_PROCESSES = {"flink": "StandaloneApplicationClusterEntryPoint", "spark": "SparkSubmit", "storm": "LocalCluster"}
WORKER_PROCESSES = {"flink": "TaskManagerRunner", "spark": "deploy.worker.Worker"}


def build_job(program, tools, folder):
    """One jar with the job and its connectors, as users build it."""
    folder.mkdir()
    paths = ":".join(f"{tools}/{path}/*" for path in ("home/lib", "home/jars", "connectors"))
    subprocess.run([f"{java_home()}/bin/javac", "-proc:none", "-nowarn", "-cp", paths, "-d", folder,
                    TOP / f"tests/lab/streams/{program.title()}Job.java"], check=True)
    entries = {one.name: one.read_bytes() for one in folder.iterdir()}
    for connector in (tools / "connectors").glob("*.jar"):
        with zipfile.ZipFile(connector) as jar:
            for name in jar.namelist():
                if name.startswith("META-INF/services/") and not name.endswith("/"):
                    entries[name] = entries.get(name, b"") + b"\n" + jar.read(name)
                else:
                    entries.setdefault(name, jar.read(name))
    with zipfile.ZipFile(folder / "job.jar", "w") as jar:
        for name, content in entries.items():
            jar.writestr(name, content)
    return folder / "job.jar"


class Job(LogStory):
    def __init__(self, esaas, kafka, program):
        super().__init__(esaas)
        self.kafka, self.program, self.written = kafka, program, 0
        self.tools = fetched_tool("streams", program)
        self.jar = build_job(program, self.tools, esaas.root / "artifacts")
        self.folders = esaas.root / "jobs"
        self.folders.mkdir()
        self.folders.chmod(0o777)
        self.mark = str(self.jar if program == "storm" else self.folders).encode()  # in the environment of this story's tasks

    def table(self):
        return f'[[companion]]\nname = "{self.program}"\nprogram = "{self.tools}/home"\nfolder_root = "{self.folders}"\n'

    def job_words(self, label, sha256=None):
        parameters = (f"artifact=file://{self.jar}", f"artifact_sha256={sha256 or hashlib.sha256(self.jar.read_bytes()).hexdigest()}",
                      f"main_class={self.program.title()}Job", f"arguments={label}", "index=orders", *PARAMETERS[self.program])
        return ("job", "--kind", self.program, "--kafka", "logs", "--topic", "orders", *(f"--parameter={one}" for one in parameters))

    def write(self, count=300):
        self.kafka.produce("orders", [json.dumps({"id": str(n), "text": "测试 Köln"}, ensure_ascii=False) for n in range(self.written, self.written + count)])
        self.written += count

    def wait_all(self, what):
        """Each message has an id of its own, so the count shows that none is missing."""
        try:
            self.wait_count("orders", self.written, timeout=400)
        except AssertionError:
            for node in self.esaas.nodes(self.name):
                if not node.startswith("data"):
                    print(node, self.esaas.run("cluster", "logs", self.name, node, "--lines", "150", check=False).stdout)
            raise
        assert self.count("orders") == self.written
        self.report(f"{what}: {self.written} of {self.written} messages")

    def processes(self, word):
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                words = (process / "cmdline").read_bytes().decode(errors="replace")
                if words.split("\0")[0].endswith("java") and word in words and self.mark in (process / "environ").read_bytes():
                    found.append(int(process.name))
        return found

    def wrong_checksum(self):
        self.esaas.run("cluster", "companion", "set", self.name, *self.job_words("first", "0" * 64))
        self.esaas.wait("the checksum is named", lambda: any("The artifact has the SHA-256" in one for one in self.conditions().values()), 180)
        self.report("a wrong artifact does not run")

    def start(self):
        self.kafka.create_topic("orders", 4)
        self.write()
        self.do("companion set", *self.job_words("first"))
        if self.program in WORKERS:
            words = ("workers", "--kind", f"{self.program}-worker", "--count", "2", "--parameter", "sibling=job")
            self.esaas.run("cluster", "companion", "set", self.name, *words, "--mem-mib", "768")
            self.esaas.wait("the size is named", lambda: any("needs at least 1024 MiB" in one for one in self.conditions().values()), 180)
            self.do("companion set", *words, *WORKERS[self.program])
        self.wait_all("the job runs")
        assert self.program not in WORKERS or len(self.processes(WORKER_PROCESSES[self.program])) == 2
        (main,) = self.processes(MAIN_PROCESSES[self.program])
        assert not Path("/proc", str(main), "root", *self.esaas.root.parts[1:], "esaas.toml").exists(), "it is not confined"

    def kill(self, words, what):
        self.write()
        before = self.processes(words[self.program])
        # Flink's workers go on for a while without their manager, so only their successors show that it has resumed.
        gone = set(self.processes("") if words is MAIN_PROCESSES else before[:1])
        os.kill(before[0], signal.SIGKILL)
        self.write()
        self.esaas.wait(f"new processes after {what}",
                        lambda: not gone & set(self.processes("")) and len(self.processes(words[self.program])) == len(before), 300)
        self.write()
        self.wait_all(what)

    def update(self):
        """The label shows which version has written a document. It is one argument, and looks like an option of Flink's."""
        before = set(self.processes(""))
        self.do("companion set", *self.job_words("'-s second' --host elsewhere"))
        self.esaas.wait("the former job has ended", lambda: not before & set(self.processes("")), 300)
        self.write()
        self.wait_all("the job is updated")
        assert 300 <= self.count("orders", "label:second") <= self.written - 300, "it did not resume where it was"

    def run(self):
        self.begin(1, tables=[self.kafka.table("logs"), self.table(), QUICK_SAMPLES])
        if self.authority:
            self.do("settings", "-p", "compatibility.override_main_response_version=true")
        self.wrong_checksum()
        self.start()
        if self.program in WORKERS:
            self.kill(WORKER_PROCESSES, "a worker is killed")
        self.kill(MAIN_PROCESSES, "the job is killed")
        self.update()
        self.do("delete", "--confirm", self.name)


def main():
    program = sys.argv[2]
    if not can_confine():
        skip("this machine cannot confine tasks")
    os.environ["JAVA_HOME"] = java_home()
    with contextlib.ExitStack() as stack:
        kafka = stack.enter_context(running_kafka())
        esaas = Installation(sys.argv[1], f"127.0.{147 + list(ENGINES).index(program)}.1", agents=3, version=ENGINES[program],
                             master=os.environ.get("ESAAS_MESOS_MASTER"), isolation="confine = true",
                             embedded_settings="mem_mib = 6144\ncpus_milli = 4000\ndisk_mib = 16384\n")
        stack.callback(esaas.close)
        file = esaas.root / "esaas.toml"
        file.write_text(file.read_text().replace("confine = true", f'confine = true\nreadable = ["{esaas.root}/artifacts"]'))
        Job(esaas, kafka, program).run()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
