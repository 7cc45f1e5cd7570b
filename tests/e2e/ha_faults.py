"""The faults of the chaos test. Each is a context manager: it begins with `with`, and is repaired at its end."""

import contextlib
import shutil
import signal
import time

from ha_lab import NamespaceLab

PARTITIONS = {"kafka": ("kafka",), "mesos": ("mesos",), "controllers": ("controllers",),
              "all_but_clients": ("kafka", "mesos", "controllers"), "everything": NamespaceLab.PARTS}
# A leader has to be replaced while one of these lasts.
DEPOSING = ("kill", "terminate", "pause_long", "wipe_stopped", "wipe_running", *(f"cut_from_{name}" for name in PARTITIONS))
OF_CONTROLLERS = (*DEPOSING, "pause_short")
OF_BROKERS = ("kill_broker", "pause_broker")


class Faults:
    def __init__(self, lab, history):
        self.lab, self.history = lab, history
        self.without_disk = set()  # processes

    def of(self, kind, target):
        if kind.startswith("cut_from_"):
            return self.cut(target, PARTITIONS[kind.removeprefix("cut_from_")])
        return getattr(self, "pause" if kind.startswith("pause") else kind)(target)

    def note_exit(self, controller):
        self.history.note("exit", controller=controller.name, code=controller.process.returncode, at=time.time(),
                          disk_removed=controller.process in self.without_disk, log=controller.end_of_log()[-400:])

    def supervise(self):
        """As systemd would."""
        for controller in self.lab.controllers:
            if not controller.is_running():
                self.note_exit(controller)
                controller.launch()

    def _kill(self, controller):
        controller.kill()
        if controller.process.returncode != -signal.SIGKILL:
            self.note_exit(controller)

    @contextlib.contextmanager
    def kill(self, controller):
        self._kill(controller)
        yield
        controller.launch()

    @contextlib.contextmanager
    def terminate(self, controller):
        controller.process.terminate()
        yield
        if controller.process.wait(timeout=60) != 0:
            self.note_exit(controller)
        controller.launch()

    @contextlib.contextmanager
    def wipe_stopped(self, controller):
        self._kill(controller)
        shutil.rmtree(controller.data, ignore_errors=True)
        yield
        controller.launch()

    @contextlib.contextmanager
    def wipe_running(self, controller):
        """It may go on with the files that it has open, or end; then it is started again."""
        self.without_disk.add(controller.process)
        shutil.rmtree(controller.data, ignore_errors=True)
        yield

    @contextlib.contextmanager
    def pause(self, target):
        target.process.send_signal(signal.SIGSTOP)
        yield
        target.process.send_signal(signal.SIGCONT)

    @contextlib.contextmanager
    def cut(self, controller, parts):
        began = time.time()
        self.lab.cut(controller, *parts)
        yield
        healing = time.time()
        self.lab.cut(controller)
        self.history.note("cut", controller=controller.name, parts=parts, began=began, ended=healing)

    @contextlib.contextmanager
    def kill_broker(self, broker):
        """The next faults meet it while it starts."""
        broker.kill()
        yield
        broker.launch()
