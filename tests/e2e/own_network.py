"""A network and an /etc/subgid of a test's own, with the firewall and a second machine in that network."""

import contextlib
import os
import subprocess
import sys
import tempfile

from installation import can_confine, fetched_tool, skip

ENTERED = "ESAAS_TEST_HAS_OWN_NETWORK"
AS_A_TASK = ("unshare", "--net", "--mount", "setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")


def shell(command, *prefix):
    subprocess.run([*prefix, "sh", "-ec", command], check=True)


def enter(*downloads):
    """Runs this program anew, in namespaces that end with it. They reach no registry, so Java and `downloads` are fetched first."""
    if ENTERED not in os.environ:
        if not can_confine(*AS_A_TASK):
            skip("it needs root and namespaces: run it as root, outside of a chroot or container")
        for download in ("java 17", *downloads):
            fetched_tool(*download.split())
        os.environ[ENTERED] = "1"
        os.execvp("unshare", ["unshare", "--net", "--mount", sys.executable, "-B", *sys.argv])
    with tempfile.NamedTemporaryFile("w") as groups:
        print("nobody:1000000000:1000000000", file=groups, flush=True)
        shell(f"chmod 644 {groups.name}; mount --bind {groups.name} /etc/subgid; ip link set lo up")


@contextlib.contextmanager
def firewall(esaas):
    """For all agents of an installation that has tasks."""
    with subprocess.Popen([esaas.binary, "firewall", "--server", f"http://127.0.0.1:{esaas.port}", "--ports", "10000-32000",
                           "--token-file", esaas.data / "admin-token"]) as process:
        try:
            esaas.wait("the agents have their rules", lambda: all(one["check"] != "firewall" for one in esaas.json("doctor", check=False)))
            yield
        finally:
            process.terminate()


class Outsider:
    """A machine that is no agent. The agents' loopback addresses are routed to it."""

    def __enter__(self):
        self.process = subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.process.stdout.readline()
        self.there = ("nsenter", "--net", "--target", str(self.process.pid))
        ready = "ip address add 192.0.2.{1}/24 dev {0}; ip link set {0} up; echo 1 > /proc/sys/net/ipv4/conf/{0}/route_localnet"
        shell(f"ip link add inside type veth peer name outside netns {self.process.pid}; " + ready.format("inside", 1))
        shell(ready.format("outside", 2) + "; ip route add 127.0.0.0/8 via 192.0.2.1", *self.there)
        return self

    def __exit__(self, *_):
        self.process.communicate()

    def reaches(self, address):
        return subprocess.run([*self.there, "curl", "--silent", "--noproxy", "*", "--max-time", "20", "--output", os.devnull, str(address)], check=False).returncode == 0
