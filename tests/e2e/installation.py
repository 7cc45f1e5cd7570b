"""One running esaas: a data directory, a configuration, the server, and the command line that talks to it."""

import contextlib
import getpass
import http.client
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from pathlib import Path

import engines
from slow_answers import SlowAnswers

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from ports import claim_addresses, free_port  # noqa: E402

TOP = Path(__file__).resolve().parents[2]
SKIPPED = 77
LAST_RELEASE = "8595d5b"
CRASHES = (-signal.SIGABRT, -signal.SIGBUS, -signal.SIGILL, -signal.SIGSEGV)

# Most stories hand their nodes files from anywhere, or ask the embedded Mesos themselves.
UNCONFINED = "confine = false"


def skip(reason):
    print(f"skipped: {reason}")
    sys.exit(SKIPPED)


def can_confine(*prefix):
    """Not in a chroot, nor in most containers."""
    words = [*prefix, "bwrap", "--unshare-user", "--unshare-pid", "--ro-bind", "/", "/", "--proc", "/proc", "true"]
    return subprocess.run(words, capture_output=True, check=False).returncode == 0


def elasticsearch_archive(version):
    named = os.environ.get("ESAAS_ELASTICSEARCH_ARCHIVE", "")
    if Path(named).name == f"elasticsearch-{version}.tar.gz":
        return named
    return str(fetched_tool("elasticsearch", version))


def fetched_tool(name, *arguments):
    """The path that .ci/fetch-NAME prints."""
    done = subprocess.run([TOP / f".ci/fetch-{name}", *arguments], stdout=subprocess.PIPE, text=True)
    if done.returncode == SKIPPED:  # it has printed why
        sys.exit(SKIPPED)
    done.check_returncode()
    return Path(done.stdout.strip())


def java_home(version=None):
    if version in engines.NEED_NEW_JAVA:
        return str(fetched_tool("java"))
    return str(fetched_tool("java", "17"))


class Installation:
    """Everything lives below `self.root`; `close` ends what was started, whatever the test left behind. The embedded Mesos is
    part of it, unless `master` (host:port) names a running one; what runs there is its owner's to end. The catalogue has
    `version` and `other_versions`, each with repositories below `self.repositories`. `isolation` has the keys of that table.
    With `unpacked`, nodes of 2.x start from the folder of .ci/fetch-unpacked, which is for stories that start many."""

    patience = 1  # the factor of every time limit

    def __init__(self, binary, first_agent_address=None, agents=5, version="2.3.3", master=None,
                 embedded_settings="", other_versions=(), isolation=UNCONFINED, limits=False, x_pack=False, unpacked=False,
                 profile="small"):
        # Who is told to stop cleans up all the same.
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
        self.binary = Path(binary).resolve()
        self.version, self.x_pack, self.unpacked, self.profile = version, x_pack, unpacked, profile
        # Tasks run as a user that is not root, and have to reach their sandboxes.
        self.root = Path(tempfile.mkdtemp(prefix="esaas-e2e-"))
        self.root.chmod(0o755)
        self.data = self.root / "data"
        self.repositories = self.root / "repositories"
        self.repositories.mkdir()
        self.repositories.chmod(0o777)
        self.port = free_port()
        self.server = None
        self.environment = {}  # of the server, besides this program's
        self.relay = None
        self.quick_clusters = set()  # names that the relay does not delay
        if delay := os.environ.get("ESAAS_SLOW_S"):
            self.slow_down(float(delay))
        user = "nobody" if os.getuid() == 0 else getpass.getuser()
        if master:
            which = f'embedded = false\nmaster = "http://{master}"'
            details = ""
        else:
            if first_agent_address:
                claim_addresses(first_agent_address, agents)
            which = "embedded = true"
            details = f"""[mesos.embedded_mesos]
port = 0
agents = {agents}
first_agent_address = "{first_agent_address}"
limits = {str(limits).lower()}
{embedded_settings}"""
        (self.root / "esaas.toml").write_text(f"""
data_dir = "{self.data}"
[http]
listen = "127.0.0.1:{self.port}"
[mesos]
{which}
task_user = "{user}"
{details}
[isolation]
{isolation}
{"".join(self.artifact(each) for each in (version, *other_versions))}""")

    def slow_down(self, delay):
        """Before `start`: each answer of an engine to the controller takes `self.relay.delay` seconds, and waits are longer."""
        self.relay = SlowAnswers(self.root / "relay", self.is_engine, delay)
        self.patience = 1 + int(delay) // 4

    def is_engine(self, host, port):
        for line in self.get("/v1/clusters")["items"]:
            cluster = self.get("/v1/clusters/" + line["name"])
            groups = {group["name"] for group in cluster["spec"]["node_groups"] if group["roles"][0] not in ("proxy", "kibana", "companion")}
            places = (node.get("place", {}) for node in cluster["nodes"] if node["group"] in groups)
            if any((place.get("address") or place.get("hostname"), place.get("http_port")) == (host, port) for place in places):
                return line["name"] not in self.quick_clusters
        return False

    def server_environment(self):
        environment = {**os.environ, **self.environment}
        if self.relay:
            library = self.binary.parents[1] / "tests/libthrough_relay.so"
            assert library.exists(), f"{library} is not built"
            environment.update(THROUGH_RELAY=self.relay.setting(), LD_PRELOAD=f"{library} {environment.get('LD_PRELOAD', '')}")
        return environment

    def artifact(self, version):
        """The catalogue's entry."""
        keys, archive = "", elasticsearch_archive(version)
        if self.unpacked and version in engines.CAN_BE_UNPACKED:
            home = fetched_tool("unpacked", version)
            keys, archive = f'directory = "{home}"\n', home / "licence.tar.gz"
        elif self.x_pack and version == engines.HAS_X_PACK:
            keys, archive = "security = true\n", fetched_tool("elasticsearch", version, "x-pack")
        elif version == engines.HAS_SECURITY_PLUGIN:
            keys = f'[[opensearch.plugins]]\nname = "opensearch-security"\nuri = "file://{fetched_tool("plugin", version)}"\n'
        elif engines.product(version) == "opensearch":
            keys = "security = false\n"
        return f"""[[{engines.product(version)}]]
version = "{engines.number(version)}"
uri = "file://{archive}"
java_home = "{java_home(version)}"
profile = "{self.profile}"
repository_root = "{self.repositories}"
{keys}"""

    def absent_kubernetes(self):
        """The table of a platform `kube` at a port on which nothing listens."""
        self.absent_server = socket.socket()
        self.absent_server.bind(("127.0.0.1", 0))
        (self.root / "kubeconfig").write_text(json.dumps({
            "current-context": "one", "contexts": [{"name": "one", "context": {"cluster": "one", "user": "one"}}],
            "clusters": [{"name": "one", "cluster": {"server": f"http://127.0.0.1:{self.absent_server.getsockname()[1]}"}}],
            "users": [{"name": "one", "user": {"token": "unused"}}]}))
        return '\n[[kubernetes]]\nname = "kube"\nkubeconfig = "kubeconfig"\nimage = "base:1"\nreaches = ["mesos"]\n'

    def start(self, ready=True):
        """Until it is ready; or, without `ready`, until it answers that it is not."""
        log = open(self.root / "esaas.log", "ab")
        self.server = subprocess.Popen([self.binary, "serve", "--config", self.root / "esaas.toml"],
                                       stdout=log, stderr=log, stdin=subprocess.DEVNULL,
                                       env=self.server_environment())
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            try:
                urllib.request.urlopen(f"http://127.0.0.1:{self.port}/readyz", timeout=2).read()
                return
            except OSError as problem:
                if not ready and isinstance(problem, urllib.error.HTTPError):
                    return
                if self.server.poll() is not None:
                    break
                time.sleep(0.05)
        raise AssertionError("esaas is not ready: " + (self.root / "esaas.log").read_text()[-2000:])

    def kill(self):
        """As a crash would."""
        self.server.send_signal(signal.SIGKILL)
        self.server.wait()
        assert not self.crash(), self.crash()

    def crash(self):
        """The end of the controller's log if it has crashed."""
        if self.server is None or self.server.poll() not in CRASHES:
            return ""
        return "the controller has crashed:\n" + (self.root / "esaas.log").read_text(errors="replace")[-2000:]

    def findings_in_tasks(self):
        """Of the sanitizers. A task that runs this program does not get their options, and is started again if it dies."""
        texts = (log.read_text(errors="replace") for log in self.data.glob("embedded-mesos/tasks/*/*/sandbox/stderr"))
        return "".join(text[-8000:] for text in texts if re.search(r"SUMMARY: \w+Sanitizer", text))

    def stop(self):
        self.server.send_signal(signal.SIGTERM)
        assert self.server.wait(timeout=60) == 0, "esaas did not end well"

    def readiness(self):
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/readyz", timeout=5) as answer:
                return json.loads(answer.read())
        except urllib.error.HTTPError as not_ready:
            return json.loads(not_ready.read())

    def run(self, *words, check=True, token_file=None, timeout=300):
        environment = dict(os.environ, ESAAS_SERVER=f"http://127.0.0.1:{self.port}",
                           ESAAS_TOKEN_FILE=str(token_file or self.data / "admin-token"))
        done = subprocess.run([self.binary, *words], env=environment, capture_output=True, text=True, timeout=timeout * self.patience)
        if check and done.returncode != 0:
            raise AssertionError(f"{' '.join(map(str, words))}: {done.returncode}\n{done.stdout}{done.stderr}")
        return done

    def json(self, *words, **options):
        return json.loads(self.run(*words, "--json", **options).stdout)

    def get(self, path):
        return self.send("GET", path)

    def send(self, method, path, body=None):
        return json.loads(self.read(path, method, body))

    def read(self, path, method="GET", body=None):
        headers = {"Authorization": "Bearer " + (self.data / "admin-token").read_text().strip(), "Content-Type": "application/json"}
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}{path}", body and json.dumps(body).encode(), headers, method=method)
        with urllib.request.urlopen(request, timeout=30 * self.patience) as answer:
            return answer.read()

    def cluster(self, name):
        """Stories ask this five times a second, which as a command would cost more processor time than their engines."""
        try:
            return self.get(f"/v1/clusters/{name}")
        except (OSError, http.client.HTTPException):
            return self.json("cluster", "show", name)  # it waits for a leader, and words the failure

    def nodes(self, name):
        return {node["name"]: node for node in self.cluster(name)["nodes"]}

    def wait(self, what, condition, timeout=120):
        deadline = time.monotonic() + timeout * self.patience
        while (asked := time.monotonic()) < deadline:
            if condition():
                return
            time.sleep(0.2 + min(time.monotonic() - asked, 1))  # a costly question is asked less often
        raise AssertionError(f"not within {timeout} s: {what}\n" + (self.root / "esaas.log").read_text()[-2000:] + self.reasons())

    def reasons(self):
        """What the controller says of its first clusters, for the message of a failure."""
        with contextlib.suppress(AssertionError, subprocess.TimeoutExpired):
            clusters = self.json("cluster", "list", timeout=10)
            return "".join(self.run("why", "cluster", one["name"], timeout=10).stdout for one in clusters[:5])
        return "The controller does not answer."

    def processes(self, *words):
        """Pids of the Java processes below this installation whose command line has all the words."""
        found = []
        for entry in Path("/proc").iterdir():
            if not entry.name.isdigit():
                continue
            try:
                line = (entry / "cmdline").read_bytes().decode(errors="replace")
            except OSError:
                continue
            if "java" in line.split("\0")[0] and str(self.root) in line and all(word in line for word in words):
                found.append(int(entry.name))
        return found

    def companions(self, program, word=""):
        """Pids of the processes of this program that run in this installation's sandboxes, and whose command has the word."""
        found = []
        for entry in Path("/proc").iterdir():
            try:
                line = (entry / "cmdline").read_bytes().decode(errors="replace") if entry.name.isdigit() else ""
                if Path(line.split("\0")[0]).name == program and word in line and str(self.root) in os.readlink(entry / "cwd"):
                    found.append(int(entry.name))
            except OSError:
                continue
        return found

    def close(self):
        if self.server is not None and self.server.poll() is None:
            self.kill()
        pid_file = self.data / "embedded-mesos/pid"
        if pid_file.exists():
            pid = int(pid_file.read_text())
            try:
                os.kill(pid, signal.SIGTERM)
                self.wait("the embedded Mesos ends", lambda: not Path(f"/proc/{pid}/cmdline").exists(), timeout=10)
            except ProcessLookupError:
                pass
        programs = ("haproxy", "node", "rsyslogd", "python3", "prometheus-elasticsearch-exporter", "sleep")
        for pid in self.processes() + self.companions("esaas", "indexer.json") + [pid for program in programs for pid in self.companions(program)]:
            with contextlib.suppress(ProcessLookupError):  # it ended by itself
                os.kill(pid, signal.SIGKILL)
        unnoticed = self.crash() + self.findings_in_tasks()
        if os.environ.get("ESAAS_KEEP") != "1":
            shutil.rmtree(self.root, ignore_errors=True)
        assert not unnoticed, unnoticed
