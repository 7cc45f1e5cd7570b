"""Machines of their own on one host: network namespaces joined by a bridge, each with its own name and hosts file.

    with Machines(3) as machines, MesosLab(3, machines=machines) as lab:
        subprocess.run([*machines.hosts[0].within, "getent", "hosts", "machine0"])     # 127.0.1.1

Every machine finds its own name at 127.0.1.1, as Debian writes it, and the others' at their addresses on the bridge. The
caller's thread, what it starts, and threads that it makes from then on are on the bridge too, at `machines.hub`, until the end
of `with`: from there everybody is reached, by address. There is no way out of the bridge, and no trace on the host: the
namespaces end with the processes that hold them, and those with the caller.

Needs root, iproute2 and a kernel with bridges; Unavailable says what is missing. Not thread-safe.
"""

import ctypes
import os
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from mesos_lab import Unavailable, wait_until

NETWORK = "10.77.0"  # within the namespaces only, so it clashes with nothing
CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)


@dataclass
class Host:
    name: str
    address: str
    holder: subprocess.Popen  # a process that only keeps the namespaces

    @property
    def within(self):
        """What to write before a command that is to run there."""
        return ["nsenter", f"--target={self.holder.pid}", "--net", "--mount", "--uts", "--"]

    def run(self, *command, **more):
        return subprocess.run([*self.within, *command], check=True, **more)


def enter_network(descriptor):
    if LIBC.setns(descriptor, CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "setns")


class Machines:
    def __init__(self, count):
        self.count = count
        self.hub = None
        self.hosts = []
        self._is_on_bridge = False  # the caller's thread

    def __enter__(self):
        self._before = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        self._folder = tempfile.TemporaryDirectory(prefix="esaas-machines-")
        try:
            self.hub = self._start("hub", f"{NETWORK}.1")
            self.hosts = [self._start(f"machine{number}", f"{NETWORK}.{11 + number}") for number in range(self.count)]
            self._join()
            for host in (self.hub, *self.hosts):
                self._name(host)
            hub = os.open(f"/proc/{self.hub.holder.pid}/ns/net", os.O_RDONLY)
            try:
                enter_network(hub)
                self._is_on_bridge = True
            finally:
                os.close(hub)
        except BaseException as error:
            self.close()
            if isinstance(error, (OSError, subprocess.CalledProcessError)):
                raise Unavailable(f"it needs root for network namespaces: {error}") from error
            raise
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        if self._is_on_bridge:  # who may make no namespaces may not enter his own either
            enter_network(self._before)
            self._is_on_bridge = False
        os.close(self._before)
        for host in (self.hub, *self.hosts):
            if host:
                host.holder.kill()
                host.holder.wait()
        self.hub, self.hosts = None, []
        self._folder.cleanup()

    @staticmethod
    def _start(name, address):
        own = os.readlink("/proc/self/ns/uts")
        holder = subprocess.Popen(["unshare", "--net", "--mount", "--uts", "setpriv", "--pdeathsig", "KILL", "sleep",
                                   "infinity"], stdin=subprocess.DEVNULL, start_new_session=True)

        def is_apart():
            if holder.poll() is not None:
                raise OSError("unshare was refused")
            return os.readlink(f"/proc/{holder.pid}/ns/uts") != own and Path(f"/proc/{holder.pid}/comm").read_text() == "sleep\n"

        wait_until(is_apart, f"{name} has namespaces of its own", 10)
        return Host(name, address, holder)

    def _join(self):
        """A cable from each machine to the switch in the hub."""
        self.hub.run("ip", "link", "add", "name", "switch", "type", "bridge")
        self._bring_up(self.hub, "switch")
        for number, host in enumerate(self.hosts):
            port = f"port{number}"
            self.hub.run("ip", "link", "add", "name", port, "type", "veth", "peer", "name", "eth0", "netns",
                         str(host.holder.pid))
            self.hub.run("ip", "link", "set", port, "master", "switch", "up")
            self._bring_up(host, "eth0")

    @staticmethod
    def _bring_up(host, device):
        host.run("ip", "address", "add", f"{host.address}/24", "dev", device)
        for each in ("lo", device):
            host.run("ip", "link", "set", each, "up")

    def _name(self, host):
        lines = ["127.0.0.1 localhost", f"127.0.1.1 {host.name}"]
        lines += [f"{each.address} {each.name}" for each in (self.hub, *self.hosts) if each is not host]
        hosts = Path(self._folder.name, host.name)
        hosts.write_text("\n".join(lines) + "\n")
        host.run("mount", "--bind", str(hosts), "/etc/hosts")
        host.run("hostname", host.name)
