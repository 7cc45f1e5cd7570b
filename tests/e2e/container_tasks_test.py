"""container_tasks_test.py ESAAS: how containers of the embedded Mesos start and end, with a real Docker and shell commands."""

import contextlib
import os
import signal
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from images import DockerLab, Scheduler, Unavailable, wait_until
from installation import free_port, skip

ADDRESS = "127.0.62.41"


def command_lines():
    found = {}
    for entry in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            found[int(entry.name)] = (entry / "cmdline").read_text(errors="replace")
    return found


class ContainerTasks:
    def __init__(self, docker, scheduler, work):
        self.docker, self.scheduler, self.work = docker, scheduler, work

    def launch(self, task, command, image="base", environment=None):
        self.scheduler.launch(self.scheduler.offer(ADDRESS), task, command, environment,
                              container={"type": "DOCKER", "docker": {"image": image}})

    def start(self, task, preparation, **options):
        """Returns the task's folder."""
        self.launch(task, f"{preparation}; touch ready; while sleep 0.1; do :; done", **options)
        self.scheduler.status(task, "TASK_RUNNING", 60)
        (folder,) = self.work.glob(f"tasks/*/{task}")
        wait_until((folder / "sandbox/ready").exists, "the command runs", 30)
        return folder

    def expect_end(self, task, state, words):
        message = self.scheduler.status(task, state, 60)["message"]
        assert words in message, message
        assert not self.docker.containers(), "the container is not removed"
        print(f"{task}: {message}", flush=True)

    def test_exit_codes(self):
        self.launch("succeeds", "true")
        self.expect_end("succeeds", "TASK_FINISHED", "exited with status 0")
        self.launch("fails", "exit 3")
        self.expect_end("fails", "TASK_FAILED", "exited with status 3")

    def test_memory_limit(self):
        self.launch("greedy", "sleep 1; head -c 200M /dev/zero | tail >/dev/null")
        self.expect_end("greedy", "TASK_FAILED", "needed more than 32 MiB")

    def test_secret_and_graceful_stop(self):
        marker = os.urandom(8).hex()
        secret = f"-----BEGIN-----\n{marker} '$HOME' \"\\\n-----END-----\n"
        folder = self.start("secret", 'printf %s "$KEY"; trap "exit 7" TERM', environment={"KEY": secret})
        assert (folder / "sandbox/stdout").read_text() == secret
        assert marker not in self.docker.run("inspect", *self.docker.containers()) + "".join(command_lines().values())
        assert all((folder / name).stat().st_mode & 0o077 == 0 for name in ("spec", "container.sh"))
        self.scheduler.kill("secret", grace_s=30)
        self.expect_end("secret", "TASK_KILLED", "exited with status 7")

    def test_end_of_grace(self):
        self.start("deaf", "trap '' TERM")
        self.scheduler.kill("deaf", grace_s=0.5)
        self.expect_end("deaf", "TASK_KILLED", "signal Killed")

    def test_lost_supervisor(self):
        folder = self.start("orphan", "true")
        (pid,) = [pid for pid, line in command_lines().items() if f"task-supervisor\0{folder}\0" in line]
        os.kill(pid, signal.SIGKILL)
        wait_until(lambda: not Path(f"/proc/{pid}").exists(), "the supervisor is reaped", 10)
        assert self.docker.run("ps", "--quiet")
        self.scheduler.kill("orphan")
        self.expect_end("orphan", "TASK_KILLED", "signal Terminated")

    def test_missing_image(self):
        with socket.socket() as registry:  # bound but not listening: it refuses connections
            registry.bind((ADDRESS, 0))
            image = f"{ADDRESS}:{registry.getsockname()[1]}/missing:1"
            self.launch("missing", "true", image)
            self.expect_end("missing", "TASK_FAILED", f"{image} is not on this machine and cannot be pulled")

    def test_kill_during_pull(self):
        with socket.create_server((ADDRESS, 0)) as registry:  # never answers
            registry.settimeout(30)
            self.launch("pulling", "true", f"{ADDRESS}:{registry.getsockname()[1]}/slow:1")
            with registry.accept()[0]:
                self.scheduler.kill("pulling")
                self.expect_end("pulling", "TASK_KILLED", "killed before it started")

    def test_no_daemon(self):
        moved = self.docker.socket.rename(self.docker.root / "moved.sock")
        try:
            self.launch("alone", "true")
            message = self.scheduler.status("alone", "TASK_FAILED", 60)["message"]
        finally:
            moved.rename(self.docker.socket)
        assert "Cannot connect to the Docker daemon" in message, message


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def main():
    with contextlib.ExitStack() as stack:
        work = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="esaas-e2e-, ")))  # Docker splits at commas
        work.chmod(0o755)
        try:
            docker = stack.enter_context(DockerLab())
        except Unavailable as reason:
            skip(reason)
        port = free_port()
        mesos = stack.enter_context(subprocess.Popen(
            [sys.argv[1], "embedded-mesos", "--work-dir", work, "--listen", f"127.0.0.1:{port}", "--agents", "1",
             "--first-agent-address", ADDRESS], env=docker.environment))
        stack.callback(mesos.terminate)
        wait_until(lambda: is_listening(port), "the embedded Mesos listens", 30)
        tasks = ContainerTasks(docker, Scheduler(f"127.0.0.1:{port}", "boxes"), work)
        tests = [test for name, test in vars(ContainerTasks).items() if name.startswith("test_")]
        for test in tests:
            test(tasks)
    print(f"{len(tests)} passed, 0 failed")


if __name__ == "__main__":
    main()
