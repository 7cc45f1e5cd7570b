"""stuck_thread_test.py ESAAS: the controller's thread stands still while the rest of its process runs. Alone, it fails both probes
until the thread goes on. Of two, the leader ends its term and begins anew."""

import contextlib
import ctypes
import os
import signal
import sys
from pathlib import Path

from ha_lab import LoopbackLab
from ha_story import QUICK, HaStory, changed, events, tenants
from installation import skip

PTRACE_SEIZE, PTRACE_INTERRUPT, WAIT_FOR_THREADS = 0x4206, 0x4207, 0x40000000
NOT_ALLOWED = 77


def hold(thread, held):
    """In a process of its own, whose end lets the thread go. It has to reap a thread that dies, or an exec would wait for that."""
    ptrace = ctypes.CDLL(None).ptrace
    ptrace.argtypes = [ctypes.c_long] * 4
    if ptrace(PTRACE_SEIZE, thread, 0, 0) != 0 or ptrace(PTRACE_INTERRUPT, thread, 0, 0) != 0:
        os._exit(NOT_ALLOWED)
    os.waitpid(thread, WAIT_FOR_THREADS)
    os.write(held, b"!")
    os.waitpid(thread, WAIT_FOR_THREADS)
    os._exit(0)


@contextlib.contextmanager
def stuck(controller):
    tasks = Path(f"/proc/{controller.process.pid}/task").iterdir()
    # The threads that it starts inherit its name.
    thread = min(int(task.name) for task in tasks if (task / "comm").read_text() == "controller\n")
    reader, writer = os.pipe()
    holder = os.fork()
    if holder == 0:
        hold(thread, writer)
    os.close(writer)
    try:
        if not os.read(reader, 1):
            skip("this user may not trace a process: run as root, or set kernel.yama.ptrace_scope to 0")
        yield
    finally:
        os.close(reader)
        os.kill(holder, signal.SIGKILL)
        os.waitpid(holder, 0)


def probes(controller):
    return [controller.request("GET", path).status for path in ("/healthz", "/readyz")]


class Stuck(HaStory):
    def begin(self):
        for each in self.lab.controllers:
            each.more = "[controller]\nstuck_after_s = 5\n"

    def alone(self):
        single = self.lab.controllers[0]
        with changed(single, ha=None, data=self.lab.root / "alone"):
            single.start()
            with stuck(single):
                self.lab.wait("both probes fail", lambda: probes(single) == [503, 503])
                assert single.request("GET", "/healthz").rule == "controller_stuck"
                self.lab.wait("it says so in its log", lambda: "controller_stuck" in single.log.read_text())
            self.lab.wait("both probes pass again", lambda: probes(single) == [200, 200])
            single.stop()
        self.report("a single controller fails its probes, and recovers with its thread")

    def one_of_two(self):
        self.lab.start_controllers()
        leader, (standby,) = self.lab.leader(), self.standbys()
        leader.run("tenant", "create", "before")
        lives, terms = leader.log.read_text().count(" standing_by "), len(events(leader, "controller_started"))
        with stuck(leader):
            # Either may win the election: the stuck one is back within a second.
            self.lab.wait("it begins anew", lambda: leader.log.read_text().count(" standing_by ") > lives)
            self.lab.wait("one leads", lambda: {leader.role(), standby.role()} == {"leader", "standby"})
            assert len(events(self.lab.leader(), "controller_started")) == terms + 1
        leader.run("tenant", "create", "after")
        assert tenants(standby) == {"before", "after"}
        self.assert_same_logs()
        self.report("a stuck leader ends its term, and a new one begins")


if __name__ == "__main__":
    with LoopbackLab(sys.argv[1], "127.0.171.11", controllers=2, agents=1, ha=QUICK) as lab:
        story = Stuck(lab)
        story.begin()
        story.alone()
        story.one_of_two()
    print("1 passed, 0 failed")
