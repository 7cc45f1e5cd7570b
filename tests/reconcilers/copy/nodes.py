"""A single real node of any engine, on a loopback address."""

import contextlib
import http.client
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any

CI = pathlib.Path(__file__).resolve().parents[3] / ".ci"
PORT = 23961
NOBODY = 65534
JVM = "-Xms320m -Xmx320m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xverify:none -Dlog4j2.disable.jmx=true"


class Node:
    def __init__(self, version: str, host: str) -> None:
        self.version, self.host = version, host
        self.product = "opensearch" if version.startswith("opensearch") else "elasticsearch"
        self.major = int(version.split("-")[-1].split(".")[0])
        # The major version of Elasticsearch whose API it has.
        self.api = 7 if self.product == "opensearch" else self.major
        self.type = "item" if self.api < 7 else "_doc"

    def send(self, method: str, path: str, body: str = "") -> tuple[int, str]:
        with contextlib.closing(http.client.HTTPConnection(self.host, PORT, timeout=60)) as connection:
            connection.request(method, path, body.encode(), {"Content-Type": "application/json"})
            answer = connection.getresponse()
            return answer.status, answer.read().decode()

    def ask(self, method: str, path: str, body: Any = "") -> Any:
        status, text = self.send(method, path, body if isinstance(body, str) else json.dumps(body))
        assert status < 300, (self.version, method, path, text)
        return json.loads(text)

    def is_ready(self) -> bool:
        try:
            return self.send("GET", "/_cluster/health?wait_for_status=yellow")[0] == 200
        except OSError:
            return False


def fetch(script: str, *arguments: str) -> str:
    done = subprocess.run([CI / script, *arguments], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode == 77:  # it has printed why it skips
        sys.exit(77)
    done.check_returncode()
    return done.stdout.strip()


def configure(node: Node, home: pathlib.Path) -> dict[str, str]:
    """Writes the node's configuration and returns its environment."""
    settings = {
        "network.host": node.host,
        "http.port": PORT,
        "transport.tcp.port" if node.api < 7 else "transport.port": PORT + 1,
        "cluster.routing.allocation.disk.threshold_enabled": "false",
    }
    settings |= {"node.local": "true"} if node.api == 2 else {"discovery.type": "single-node"}
    if (home / "modules/x-pack-security").exists():
        settings["xpack.security.enabled"] = "false"
    (home / f"config/{node.product}.yml").write_text("".join(f"{k}: {v}\n" for k, v in settings.items()))
    options = [*JVM.split(), f"-Djava.io.tmpdir={home}/tmp"]
    has_agent = (home / "agent").exists()
    if has_agent:
        options += ["-javaagent:agent/opensearch-agent.jar", "--add-opens=java.base/java.nio=ALL-UNNAMED"]
    (home / "config/jvm.options").write_text("\n".join(options) + "\n")
    (home / "tmp").mkdir()
    java = fetch("fetch-java") if has_agent or node.api >= 9 else fetch("fetch-java", "17")
    return (
        {"PATH": os.environ["PATH"], "LANG": "C.UTF-8", "ES_GC_OPTS": JVM if node.api == 2 else ""}
        | dict.fromkeys(["JAVA_HOME", "ES_JAVA_HOME", "OPENSEARCH_JAVA_HOME"], java)
        | dict.fromkeys(["ES_TMPDIR", "OPENSEARCH_TMPDIR"], f"{home}/tmp")
    )


@contextlib.contextmanager
def started(version: str, host: str) -> Iterator[Node]:
    node = Node(version, host)
    archive = fetch("fetch-elasticsearch", version)
    with tempfile.TemporaryDirectory(prefix="esaas-copy-") as folder:
        home = pathlib.Path(folder)
        subprocess.run(["tar", "xzf", archive, "--strip-components=1", "-C", home], check=True)
        environment = configure(node, home)
        command = ["setpriv", "--pdeathsig=TERM"]
        if os.getuid() == 0:
            subprocess.run(["chown", "-R", f"{NOBODY}:{NOBODY}", home], check=True)
            command += [f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups"]
        command += ["bash", f"{home}/bin/{node.product}"]
        with (home / "output").open("w") as log:
            process = subprocess.Popen(command, cwd=home, env=environment, stdout=log, stderr=log, process_group=0)
        try:
            deadline = time.monotonic() + 240
            while not node.is_ready():
                assert process.poll() is None and time.monotonic() < deadline, (home / "output").read_text()[-3000:]
                time.sleep(0.3)
            yield node
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
