"""full_disk_test.py ESAAS: another program fills the disk of the event log to the last byte, and later makes room again.

The data directory is on a small disk of its own, which only this test sees. Meanwhile reads and changes are asked for all the
time, nodes run on, and some of them die, which can not be logged: the controller has to come back as a reader by itself, and to
go on by itself. Elasticsearch is played by a script that sleeps.
"""

import contextlib
import json
import os
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
from pathlib import Path

from installation import Installation, skip
from quota_test import VERSION, make_program

DISK = "ESAAS_SMALL_DISK"  # where it is mounted
DISK_MIB = 32  # too few for RocksDB to take room for its log beforehand
RESERVE_MIB = 2
DYING = 6  # nodes that end while nothing can be logged


def run_on_small_disk():
    """This program once more, where a small disk is mounted that goes with it."""
    is_root = os.getuid() == 0
    private = ["unshare", "--mount"] if is_root else ["unshare", "--mount", "--map-root-user"]
    as_before = [] if is_root else ["unshare", "--user", f"--map-user={os.getuid()}", f"--map-group={os.getgid()}"]
    with tempfile.TemporaryDirectory(prefix="esaas-small-disk-") as place:
        mount = f'mount -t tmpfs -o size={DISK_MIB}m,mode=755,uid=$(id -u) none "$0" && exec "$@"'
        begin = [*private, "sh", "-c", mount, place, *as_before]
        tried = subprocess.run([*begin, "touch", f"{place}/file"], capture_output=True, text=True)
        if tried.returncode != 0:
            skip(f"it needs root, or user namespaces, to mount a disk: {tried.stderr.strip()}")
        return subprocess.run([*begin, sys.executable, *sys.argv], env={**os.environ, DISK: place}).returncode


class Asker(threading.Thread):
    """Asks for one thing after the other until it is to end."""

    def __init__(self, esaas):
        super().__init__(daemon=True)
        self.address = f"http://127.0.0.1:{esaas.port}"
        self.token = (esaas.data / "admin-token").read_text().strip()
        self.ended = threading.Event()

    def ask(self, path, body=None, key=None):
        """Status and text; nothing when no answer came."""
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        if key:
            headers["Idempotency-Key"] = key
        request = urllib.request.Request(self.address + path, body and json.dumps(body).encode(), headers)
        try:
            with urllib.request.urlopen(request, timeout=10) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as refused:
            return refused.code, refused.read().decode()
        except OSError:
            return None

    def run(self):
        while not self.ended.wait(0.01):
            self.step()

    def end(self):
        self.ended.set()
        self.join()


class Reads(Asker):
    def __init__(self, esaas):
        super().__init__(esaas)
        self.answered, self.wrong, self.last, self.longest = 0, [], time.monotonic(), 0.0

    def step(self):
        answer = self.ask("/v1/clusters")
        if answer is None:
            return
        if answer[0] != 200 or '"stays"' not in answer[1]:
            self.wrong.append(answer)
        now = time.monotonic()
        self.longest, self.last = max(self.longest, now - self.last), now
        self.answered += 1


class Changes(Asker):
    def __init__(self, esaas):
        super().__init__(esaas)
        self.asked, self.made, self.refused, self.unheard, self.wrong = 0, [], 0, [], []

    def step(self):
        self.asked += 1
        self.make(f"tenant-{self.asked}")

    def make(self, name):
        answer = self.ask("/v1/tenants", {"name": name}, key=name)
        if answer is None:
            self.unheard.append(name)
        elif answer[0] == 201:
            self.made.append(name)
        elif answer[0] == 503 and "free space" in answer[1]:
            self.refused += 1
        else:
            self.wrong.append(answer)


class FullDisk:
    def __init__(self, esaas, disk):
        self.esaas, self.filler = esaas, disk / "of-another-program"
        self.began = time.monotonic()

    def report(self, what):
        print(f"{time.monotonic() - self.began:6.1f} s  {what}", flush=True)

    def create(self, name, nodes):
        self.esaas.run("cluster", "create", name, "--tenant", "shop", "--version", VERSION, "--nodes", str(nodes),
                       "--cpus-milli", "100", "--mem-mib", "256", "--disk-mib", "256")

    def running(self, name):
        """The tasks of the nodes that run, by node."""
        tasks = {node: facts.get("task", {}) for node, facts in self.esaas.nodes(name).items()}
        return {node: task["task_id"] for node, task in tasks.items() if task.get("state") == "running"}

    def sleepers(self, name):
        """The processes that play the nodes of a cluster."""
        found = set()
        for entry in Path("/proc").iterdir():
            with contextlib.suppress(OSError):
                is_sleeper = entry.name.isdigit() and (entry / "cmdline").read_bytes() == b"sleep\x00100000\x00"
                place = os.readlink(entry / "cwd") if is_sleeper else ""
                if str(self.esaas.root) in place and f"/{name}." in place:
                    found.add(int(entry.name))
        return found

    def fill(self):
        """To the last byte, also what became free since."""
        with open(self.filler, "ab", buffering=0) as file:
            size = 1 << 20
            while size:
                try:
                    size = size if file.write(bytes(size)) else size // 2
                except OSError:
                    size //= 2

    def reads_only(self):
        with contextlib.suppress(OSError):
            return self.esaas.readiness()["mesos_problem"] == "disk_full"
        return False

    def all_sleepers(self):
        return [*self.sleepers("stays"), *self.sleepers("dies")]

    def lose_commit(self):
        """Nodes die until what is told of them finds no room in the log."""
        process = self.esaas.server.pid
        for _ in range(20):
            self.fill()
            for pid in self.sleepers("dies"):
                os.kill(pid, 9)
            with contextlib.suppress(AssertionError):
                self.esaas.wait("it reads only", self.reads_only, timeout=3)
                break
        assert self.reads_only(), self.esaas.readiness()
        assert self.esaas.server.poll() is None and self.esaas.server.pid == process
        assert "beginning_anew" in (self.esaas.root / "esaas.log").read_text()

    def check_refusal(self):
        refused = self.esaas.run("tenant", "create", "late", check=False)
        assert refused.returncode != 0 and "free space" in refused.stderr, refused
        with tempfile.NamedTemporaryFile("w", dir="/dev/shm") as password:
            print("a-password-for-tests", file=password, flush=True)
            refused = self.esaas.run("cluster", "proxy", "set", "stays", "--user", f"guest:{password.name}", check=False)
        assert refused.returncode != 0 and "space" in refused.stderr, f"a secret is refused as a change is: {refused}"
        assert self.esaas.json("tenant", "list"), "reads go on"

    def run(self):
        self.esaas.run("tenant", "create", "shop")
        self.create("stays", 1)
        self.create("dies", DYING)
        self.esaas.wait("all nodes run", lambda: len(self.running("stays")) + len(self.running("dies")) == 1 + DYING)
        stays = self.running("stays"), self.sleepers("stays")
        reads, changes = Reads(self.esaas), Changes(self.esaas)
        reads.start()
        changes.start()
        self.esaas.wait("changes are taken", lambda: len(changes.made) > 20)

        self.fill()
        self.esaas.wait("changes are refused", lambda: changes.refused > 20)
        self.report(f"the disk is full, after {len(changes.made)} tenants")
        self.lose_commit()
        self.check_refusal()
        self.report("a commit was lost, and the controller reads by itself")

        self.esaas.kill()
        self.esaas.start(ready=False)
        assert self.reads_only(), self.esaas.readiness()
        self.check_refusal()
        self.report("started anew on the full disk, it reads")
        made = len(changes.made)

        self.filler.unlink()
        self.esaas.wait("changes are taken again", lambda: len(changes.made) > made + 20)
        self.report("there is room, and changes are taken by themselves")
        reads.end()
        changes.end()
        self.check_end(reads, changes, stays)

    def check_end(self, reads, changes, stays):
        assert not reads.wrong and not changes.wrong, (reads.wrong[:3], changes.wrong[:3])
        self.report(f"{reads.answered} reads, the longest pause {reads.longest:.1f} s; {changes.refused} changes refused, "
                    f"{len(changes.unheard)} without an answer")
        for name in list(changes.unheard):  # whatever came of it: the same key gives the one answer
            changes.make(name)
        tenants = {tenant["name"] for tenant in self.tenants(reads)}
        assert tenants == {"shop", *changes.made}, tenants ^ {"shop", *changes.made}
        assert (self.running("stays"), self.sleepers("stays")) == stays, "the node that was left alone was touched"
        self.esaas.wait("the nodes that died run again", lambda: len(self.running("dies")) == DYING)
        self.esaas.stop()
        for command in ("verify", "fold"):
            self.esaas.run("log", command, "--data-dir", self.esaas.data)
        self.report("the log is whole, and nothing that was acknowledged is missing")

    @staticmethod
    def tenants(asker):
        cursor = ""
        while cursor is not None:
            page = json.loads(asker.ask(f"/v1/tenants?limit=500{cursor}")[1])
            yield from page["items"]
            cursor = f"&cursor={page['next_cursor']}" if page.get("next_cursor") else None


def main():
    if DISK not in os.environ:
        sys.exit(run_on_small_disk())
    disk = Path(os.environ[DISK])
    with tempfile.TemporaryDirectory(prefix="esaas-full-disk-") as folder:
        make_program(folder)
        esaas = Installation(sys.argv[1], first_agent_address="127.0.9.211", agents=DYING, version=VERSION)
        try:
            esaas.data.symlink_to(disk)
            (esaas.root / "mesos").mkdir()
            (disk / "embedded-mesos").symlink_to(esaas.root / "mesos")  # so that it has something to tell
            with open(esaas.root / "esaas.toml", "a") as config:
                config.write(f"[store]\nfree_space_reserve_mib = {RESERVE_MIB}\n")
            esaas.start()
            FullDisk(esaas, disk).run()
        finally:
            left = FullDisk(esaas, disk).all_sleepers()  # no Elasticsearch, which is what `close` looks for
            esaas.close()
            for pid in left:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, 9)
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
