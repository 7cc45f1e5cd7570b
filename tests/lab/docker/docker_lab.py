"""A private Docker daemon: `with DockerLab() as docker: docker.run("ps")`. It never uses the machine's own daemon."""

import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(TOP / "tests/lab/mesos"))
from mesos_lab import Unavailable, unmount_below, wait_until  # noqa: E402

CGROUPS = Path("/sys/fs/cgroup")


def cgroup_of(pid):
    """The path of the process's memory cgroup, in version 1 or 2."""
    paths = dict(line.split(":", 2)[1:] for line in Path(f"/proc/{pid}/cgroup").read_text().splitlines())
    return Path(paths.get("memory") or paths[""]).relative_to("/")


def memory_limit_mib(pid):
    old = CGROUPS / "memory" / cgroup_of(pid) / "memory.limit_in_bytes"
    return int((old if old.exists() else CGROUPS / cgroup_of(pid) / "memory.max").read_text()) >> 20


def programs():
    if os.getuid() != 0:
        raise Unavailable("a Docker daemon needs root")
    if Path("/sys/class/net/docker0").exists():
        raise Unavailable("another Docker daemon has the bridge docker0, which a daemon without a bridge would delete: stop it")
    fetched = subprocess.run([TOP / ".ci/fetch-docker"], stdout=subprocess.PIPE, text=True)
    fetched.check_returncode()
    return Path(fetched.stdout.strip())


class DockerLab:
    """`environment` leads a client to it. Everything below `cgroup` is removed with it."""

    def __init__(self):
        self.home = programs()
        self.root = Path(tempfile.mkdtemp(prefix="esaas-docker-"))
        self.client = self.home / "usr/bin/docker"
        self.socket = self.root / "docker.sock"
        self.environment = {"DOCKER_HOST": f"unix://{self.socket}", "DOCKER_CONFIG": str(self.root / "client"),
                            "PATH": f"{self.home}/usr/bin:{self.home}/usr/sbin:{os.environ['PATH']}"}
        # Below the caller's, so that its memory limit still applies. Version 2 allows no children beside processes.
        self.has_cgroups_v1 = (CGROUPS / "memory").is_dir()
        self.cgroup = (cgroup_of("self") if self.has_cgroups_v1 else Path()) / self.root.name
        self._hierarchies = list(CGROUPS.iterdir()) if self.has_cgroups_v1 else [CGROUPS]
        self._new_cgroup_parents = [top / parent for top in self._hierarchies for parent in self.cgroup.parents
                                    if not (top / parent).exists()]
        self._daemons = []

    def __enter__(self):
        try:
            self._start()
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(self, *_):
        self.close()

    def _start(self):
        root, containerd = self.root, self.root / "containerd.sock"
        (root / "containerd.toml").write_text(
            'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]\n')
        self._start_daemon(containerd.exists, "containerd", "--config", root / "containerd.toml", "--address", containerd,
                           "--root", root / "containerd", "--state", root / "containerd-state")
        (root / "daemon.json").write_text(json.dumps({
            "hosts": [f"unix://{self.socket}"], "data-root": root / "data", "exec-root": root / "exec",
            "pidfile": root / "pid", "deprecated-key-path": root / "key.json", "containerd": containerd, "group": "root",
            "bridge": "none", "iptables": False, "ip-forward": False, "ip-masq": False, "shutdown-timeout": 1,
            "exec-opts": ["native.cgroupdriver=cgroupfs"], "cgroup-parent": f"/{self.cgroup}"}, default=str))
        self._start_daemon(self.socket.exists, "dockerd", "--config-file", root / "daemon.json")
        try:
            self.run("import", self.home / "base.tar", "base")
            self.run("run", "--rm", "--network=host", "--memory=32m", "base", "true")
        except RuntimeError as error:
            raise Unavailable(f"Docker runs no container here: {error}\n{self._log('dockerd')}") from None

    def _start_daemon(self, is_ready, name, *arguments):
        with open(self.root / f"{name}.log", "ab") as log:
            daemon = subprocess.Popen([name, *arguments], env=self.environment, stdout=log, stderr=log,
                                      stdin=subprocess.DEVNULL, start_new_session=True)
        self._daemons.append(daemon)
        wait_until(lambda: is_ready() or daemon.poll() is not None, f"{name} listens", 60)
        if daemon.poll() is not None:
            raise Unavailable(f"{name} does not start here: {self._log(name)}")

    def _log(self, name):
        return (self.root / f"{name}.log").read_text()[-600:]

    def run(self, *arguments, timeout=300):
        done = subprocess.run([self.client, *arguments], env=self.environment, capture_output=True, text=True, timeout=timeout)
        if done.returncode != 0:
            raise RuntimeError(f"docker {arguments[0]}: {done.stdout}{done.stderr}")
        return done.stdout

    def build(self, image, instructions, archive=None):
        """On top of the base. The content of the archive's top folder is `program` in the build's context."""
        with tempfile.TemporaryDirectory(dir=self.root) as context:
            if archive:
                Path(context, "program").mkdir()
                subprocess.run(["tar", "-xf", archive, "--strip-components=1", "-C", f"{context}/program"], check=True)
            Path(context, "Dockerfile").write_text("\n".join(["FROM base", *instructions]))
            self.run("build", "--network=none", "--tag", image, context)

    def containers(self):
        """Those that have ended too."""
        return self.run("ps", "--all", "--quiet").split()

    def close(self):
        with contextlib.suppress(RuntimeError):  # there are none, or the daemon never started
            self.run("rm", "--force", *self.containers())
        for daemon in reversed(self._daemons):
            daemon.terminate()
            try:
                daemon.wait(timeout=30)
            except subprocess.TimeoutExpired:
                daemon.kill()
                daemon.wait()
        own = [folder for top in self._hierarchies for folder, _, _ in os.walk(top / self.cgroup, topdown=False)]
        for folder in own + self._new_cgroup_parents:
            with contextlib.suppress(OSError):  # some hierarchies have several names
                os.rmdir(folder)
        unmount_below(self.root)
        shutil.rmtree(self.root, ignore_errors=True)
