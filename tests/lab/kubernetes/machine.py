"""A Kubernetes node: containerd, the kubelet and kube-proxy in namespaces and cgroups of their own. As a program, it is process 1
in there."""

import contextlib
import json
import os
import resource
import socket
import subprocess
import sys
import time
from pathlib import Path

from pod_image import PAUSE

CGROUPS = Path("/sys/fs/cgroup")
HIERARCHIES = ("blkio", "cpu", "cpuacct", "cpuset", "devices", "freezer", "memory", "pids", "systemd")
IS_UNIFIED = (CGROUPS / "cgroup.controllers").exists()  # cgroup v2
NETWORK = "10.42"
WITH_THE_TEST = ("setpriv", "--pdeathsig", "KILL")
# The kubelet would set these for the whole computer.
SYSCTLS = {"vm/overcommit_memory": 1, "vm/panic_on_oom": 0, "kernel/panic": 10, "kernel/panic_on_oops": 1,
           "kernel/keys/root_maxkeys": 1_000_000, "kernel/keys/root_maxbytes": 25_000_000}


def shell(script, *prefix):
    subprocess.run([*prefix, "sh", "-ec", script], check=True)


def parent_cgroups():
    """Those of the caller, so that its limits still apply. In version 2 a cgroup with processes cannot give controllers to its
    children, so there it is the root."""
    if IS_UNIFIED:
        return [CGROUPS]
    own = dict(line.split(":")[1:] for line in Path("/proc/self/cgroup").read_text().splitlines())
    return [CGROUPS / name / path.lstrip("/") for name in HIERARCHIES for names, path in own.items()
            if name in names.removeprefix("name=").split(",")]


def delegate_controllers():
    (CGROUPS / "cgroup.subtree_control").write_text(" ".join(f"+{name}" for name in (CGROUPS / "cgroup.controllers").read_text().split()))


def proxy_command(kubeconfig, name):
    return ["kube-proxy", f"--kubeconfig={kubeconfig}", f"--hostname-override={name}", "--proxy-mode=nftables",
            f"--cluster-cidr={NETWORK}.0.0/17", "--conntrack-max-per-core=0", "--conntrack-tcp-timeout-established=0",
            "--conntrack-tcp-timeout-close-wait=0", "--oom-score-adj=0", "--healthz-bind-address=", "--metrics-bind-address="]


class Machine:
    def __init__(self, lab, number, zone):
        self.lab, self.number, self.name = lab, number, f"n{number}"
        self.address, self.pods = f"{NETWORK}.0.{10 + number}", f"{NETWORK}.{number}.0/24"
        self.home = lab.root / self.name
        self._process = None
        self._cgroups = [parent / f"{lab.root.name}-{self.name}" for parent in parent_cgroups()]
        for folder in ("lib", "log", "cni"):
            (self.home / folder).mkdir(parents=True)
        self._configure(lab.identity(self.name, f"/O=system:nodes/CN=system:node:{self.name}", self.address), zone)

    def _configure(self, identity, zone):
        lab = self.lab
        ipam = {"type": "host-local", "subnet": self.pods, "routes": [{"dst": "0.0.0.0/0"}]}
        bridge = {"type": "bridge", "bridge": "pods", "isGateway": True, "hairpinMode": True, "ipam": ipam}
        (self.home / "cni/lab.conflist").write_text(json.dumps({"cniVersion": "1.0.0", "name": "lab", "plugins": [bridge]}))
        cri = 'plugins."io.containerd.grpc.v1.cri"'
        (self.home / "containerd.toml").write_text(f"""version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[{cri}]
sandbox_image = "{PAUSE}"
restrict_oom_score_adj = true
disable_apparmor = true
[{cri}.cni]
bin_dir = "{lab.programs}/usr/lib/cni"
conf_dir = "{self.home}/cni"
[{cri}.containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
base_runtime_spec = "{lab.root}/base-spec.json"
""")
        (self.home / "kubelet.json").write_text(json.dumps({
            "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "address": self.address, "healthzPort": 0,
            "tlsCertFile": identity, "tlsPrivateKeyFile": identity, "authentication": {"x509": {"clientCAFile": lab.authority}},
            "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock", "failCgroupV1": False, "failSwapOn": False,
            "protectKernelDefaults": True, "oomScoreAdj": 0, "maxOpenFiles": resource.getrlimit(resource.RLIMIT_NOFILE)[1],
            "makeIPTablesUtilChains": False, "resolvConf": "", "clusterDNS": [f"{NETWORK}.0.1"], "clusterDomain": "cluster.local",
            "volumePluginDir": "/var/lib/kubelet/plugins-of-old",
            "imageGCHighThresholdPercent": 100, "evictionHard": {"memory.available": "1Mi"}, "nodeLeaseDurationSeconds": 12},
            default=str))
        (self.home / "commands.json").write_text(json.dumps([
            ["kubelet", f"--config={self.home}/kubelet.json", f"--kubeconfig={identity.with_suffix('.conf')}",
             f"--node-ip={self.address}", f"--node-labels=topology.kubernetes.io/zone={zone}"],
            proxy_command(lab.kubeconfig, self.name),
            *([["policies", str(lab.kubeconfig), self.name, f"{NETWORK}.128.0/17"]] if lab.enforces_policies else [])]))

    def start(self):
        """After `kill`, it is a reboot."""
        if IS_UNIFIED:
            delegate_controllers()
        for group in self._cgroups:
            group.mkdir(exist_ok=True)
            for limit in () if IS_UNIFIED else group.parent.glob("cpuset.[cm][pe][um]s"):
                (group / limit.name).write_text(limit.read_text())
        join = "".join(f"echo $$ > {group}/cgroup.procs; " for group in self._cgroups)
        with open(self.home / "machine.log", "ab") as log:
            self._process = subprocess.Popen(
                [*WITH_THE_TEST, "sh", "-ec", join + 'exec "$@"', "-", "unshare", "--net", "--mount", "--uts", "--ipc", "--cgroup",
                 "--pid", "--kill-child", "--mount-proc", sys.executable, "-B", __file__, self.home],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, env=self.lab.environment, start_new_session=True)
        assert self._process.stdout.readline(), (self.home / "machine.log").read_text()
        shell(f"ip link add {self.name} type veth peer name eth0 netns {self._process.pid}; ip link set {self.name} master lab up; "
              f"ip route replace {self.pods} via {self.address}; ip neighbour flush dev lab")
        shell(f"ip link set lo up; ip address add {self.address}/24 dev eth0; ip link set eth0 up; "
              f"ip route add default via {NETWORK}.0.1", "nsenter", "--net", "--target", str(self._process.pid))
        if IS_UNIFIED:  # the process that has made the namespaces would keep the machine from delegating its controllers
            (self._cgroups[0] / "system").mkdir(exist_ok=True)
            (self._cgroups[0] / "system/cgroup.procs").write_text(str(self._process.pid))
        self._process.stdin.close()

    def cut_off(self, is_cut=True):
        shell(f"ip link set {self.name} {'nomaster' if is_cut else 'master lab'}")

    def kill(self):
        """As a power cut would."""
        if self._process is None:
            return
        subprocess.run(["ip", "link", "delete", self.name], capture_output=True, check=False)
        self._process.kill()
        self._process.wait()
        self._process = None
        for _ in range(300):  # the kernel ends the others one by one
            for folder in (folder for group in self._cgroups for folder, _, _ in os.walk(group, topdown=False)):
                with contextlib.suppress(OSError):
                    os.rmdir(folder)
            if not any(group.exists() for group in self._cgroups):
                return
            time.sleep(0.1)


def mount_cgroups():
    """The machine's own become the root."""
    shell(f"umount --recursive {CGROUPS}; mount -t {'cgroup2' if IS_UNIFIED else 'tmpfs'} cgroups {CGROUPS}")
    if IS_UNIFIED:
        (CGROUPS / "system/cgroup.procs").write_text("1")
        delegate_controllers()
        return
    for names in (line.split(":")[1] for line in Path("/proc/self/cgroup").read_text().splitlines()):
        for name in set(names.removeprefix("name=").split(",")) & set(HIERARCHIES):
            shell(f"mkdir {CGROUPS}/{name}; mount -t cgroup -o {'none,' * names.startswith('name=')}{names} cgroup {CGROUPS}/{name}")


def isolate(home):
    socket.sethostname(home.name)
    mount_cgroups()
    shell(f"mount -t tmpfs run /run; mount --bind {home}/lib /var/lib; mount --bind {home}/log /var/log")
    for folder in ("vm", "kernel"):
        shell(f"mount --bind -o ro /proc/sys/{folder} /proc/sys/{folder}")
    for name, value in SYSCTLS.items():
        stand_in = Path("/run", name.replace("/", "."))
        stand_in.write_text(f"{value}\n")
        shell(f"mount --bind {stand_in} /proc/sys/{name}")
    shell("mount --make-rshared /")


def boot(home):
    print(flush=True)
    sys.stdin.read()  # until the network is there
    isolate(home)

    def start(*words):
        with open(home / f"{words[0]}.log", "ab") as log:
            return subprocess.Popen(words, stdout=log, stderr=log)

    start("containerd", f"--config={home}/containerd.toml")
    while not Path("/run/containerd/containerd.sock").exists():
        time.sleep(0.05)
    for archive in sorted(home.parent.glob("*.tar")):
        start("ctr", "--namespace=k8s.io", "images", "import", archive).wait()
    commands = json.loads((home / "commands.json").read_text())
    daemons = [start(*words) for words in commands]
    while True:
        ended, _ = os.wait()
        for number, daemon in enumerate(daemons):
            if daemon.pid == ended:  # it may need what another has not made yet, such as the machine's Node
                time.sleep(1)
                daemons[number] = start(*commands[number])


if __name__ == "__main__":
    boot(Path(sys.argv[1]))
