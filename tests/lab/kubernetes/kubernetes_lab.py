"""A real Kubernetes for a test: `enter_own_network()`, then `with KubernetesLab() as lab: lab.kubectl("get", "nodes")`."""

import contextlib
import http.client
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from kubernetes_api import Api, Refused
from machine import CGROUPS, IS_UNIFIED, NETWORK, WITH_THE_TEST, Machine, proxy_command, shell
from pod_image import IMAGE, own_programs, write_base_spec, write_images
from provisioner import Provisioner

TOP = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(TOP / "tests/lab/mesos"))
from mesos_lab import Unavailable, wait_until  # noqa: E402

ADDRESS, PORT = f"{NETWORK}.0.1", 26443
ENTERED = "ESAAS_KUBERNETES_LAB"


def enter_own_network():
    """Runs this program anew in a network without a way out, so whatever it downloads must be there before."""
    if ENTERED in os.environ:
        return
    if subprocess.run(["unshare", "--net", "--cgroup", "nft", "list", "ruleset"], capture_output=True, check=False).returncode != 0:
        raise Unavailable("Kubernetes needs root, namespaces and nftables: run it as root, outside of a chroot or container")
    if not os.access(CGROUPS / ("cgroup.subtree_control" if IS_UNIFIED else "memory"), os.W_OK):
        raise Unavailable(f"Kubernetes needs to write to {CGROUPS}: run it outside of a container")
    fetched = subprocess.run([TOP / ".ci/fetch-kubernetes"], stdout=subprocess.PIPE, text=True)
    if fetched.returncode == 77:
        raise Unavailable("there is no Kubernetes for this machine")
    fetched.check_returncode()
    environment = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    sys.stdout.flush()
    os.execvpe("unshare", ["unshare", "--net", sys.executable, "-B", *sys.argv], {**environment, ENTERED: fetched.stdout.strip()})


class KubernetesLab:
    """This process reaches every Pod and Service, and they reach `ADDRESS` and what `add_address` adds. Containers can read the
    paths in `shared` (a dict: inside, outside). `images` are archives that each machine imports; containers then get none of this
    machine's programs. Without machines nothing is scheduled or provisioned, so that a caller can stand in for that.
    `policies` is the folder of `.ci/fetch-policies`; without it network policies are not enforced."""

    def __init__(self, machines=3, shared=None, images=(), policies=None):
        self.enforces_policies = policies is not None
        self.programs = Path(os.environ[ENTERED])
        self.root = Path(tempfile.mkdtemp(prefix="esaas-kubernetes-"))
        self.root.chmod(0o755)
        folders = [self.programs / folder for folder in ("bin", "usr/bin", "usr/sbin")]
        self.environment = {"PATH": ":".join([*map(str, folders), os.environ["PATH"]]), "HOME": str(self.root)}
        if policies:
            self.environment["PATH"] += f":{policies}/bin:{policies}/sbin:{policies}/usr/sbin"
            libraries = f"{policies}/usr/lib/x86_64-linux-gnu"
            self.environment |= {"LD_LIBRARY_PATH": libraries, "XTABLES_LIBDIR": f"{libraries}/xtables"}
        self.authority, self.kubeconfig = self.root / "ca.crt", self.root / "admin.conf"
        self._signer = self._certificate("signer", "/CN=lab", "-addext", "keyUsage=keyCertSign")
        subprocess.run(["openssl", "x509", "-in", self._signer, "-out", self.authority], check=True)
        self.api = Api(ADDRESS, PORT, self.authority, self.identity("admin", "/O=system:masters/CN=admin", ADDRESS))
        self.volumes = self.root / "volumes"
        self.volumes.mkdir()
        self._provisioner = Provisioner(self.api, self.volumes)
        self._daemons = {}
        self.machines = {}
        for number in range(1, machines + 1):
            self.machines[f"n{number}"] = Machine(self, number, zone=f"z{(number - 1) % 3 + 1}")
        write_images(self.root / "images.tar", self.programs)
        write_base_spec(self.root / "base-spec.json", self.programs, {**({} if images else own_programs()), **(shared or {})})
        for image in images:
            (self.root / Path(image).name).symlink_to(image)

    def __enter__(self):
        try:
            self._start()
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(self, *_):
        self.close()

    def _certificate(self, name, subject, *more):
        """One file with the key."""
        file = self.root / f"{name}.pem"
        file.write_bytes(subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-days", "365", "-subj", subject,
             "-keyout", "-", *more], capture_output=True, check=True).stdout)
        return file

    def identity(self, name, subject, address):
        file = self._certificate(name, subject, "-CA", self._signer, "-addext", "basicConstraints=CA:FALSE",
                                 "-addext", f"subjectAltName=IP:{address},IP:{NETWORK}.128.1")
        self.write_kubeconfig(file.with_suffix(".conf"), {"client-certificate": str(file), "client-key": str(file)})
        return file

    def write_kubeconfig(self, file, user):
        cluster = {"server": f"https://{ADDRESS}:{PORT}", "certificate-authority": str(self.authority)}
        file.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "lab", "users": [{"name": "lab", "user": user}],
            "clusters": [{"name": "lab", "cluster": cluster}], "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}]}))
        file.chmod(0o600)

    def _start_daemon(self, *words):
        with open(self.root / f"{words[0]}.log", "ab") as log:
            self._daemons[words[0]] = subprocess.Popen([*WITH_THE_TEST, *words], env=self.environment, stdin=subprocess.DEVNULL,
                                                       stdout=log, stderr=log, start_new_session=True)

    def _start(self):
        shell(f"ip link set lo up; ip link add lab address 02:00:00:00:00:01 type bridge; ip address add {ADDRESS}/24 dev lab; "
              f"ip link set lab up; ip route add {NETWORK}.128.0/17 dev lab; echo 1 > /proc/sys/net/ipv4/ip_forward; "
              "[ ! -d /proc/sys/net/bridge ] || echo 0 > /proc/sys/net/bridge/bridge-nf-call-iptables")
        self._start_daemon("etcd", f"--data-dir={self.root}/etcd", "--logger=zap")
        self.start_api_server()
        for machine in self.machines.values():
            machine.start()
        common = (f"--kubeconfig={self.kubeconfig}", "--leader-elect=false", "--secure-port=0")
        if not self.machines:
            self._start_daemon("kube-controller-manager", *common, "--controllers=serviceaccount")
            return
        self._start_daemon("kube-scheduler", *common)
        self._start_daemon("kube-controller-manager", *common, f"--service-account-private-key-file={self._signer}",
                           f"--root-ca-file={self.authority}", f"--flex-volume-plugin-dir={self.root}/plugins-of-old",
                           "--node-monitor-grace-period=20s", "--pvclaimbinder-sync-period=2s")
        (self.root / "Corefile").write_text(f".:53 {{\nbind {ADDRESS}\nkubernetes cluster.local {{\nkubeconfig {self.kubeconfig} lab\n}}\n}}\n")
        self._start_daemon("coredns", f"-conf={self.root}/Corefile")
        self._provisioner.start()
        wait_until(lambda: len(self.ready_machines()) == len(self.machines), f"the machines are ready; see {self.root}", 180)
        self._start_daemon(*proxy_command(self.kubeconfig, "n1"))  # it serves here, and only needs a node's name

    def start_api_server(self):
        admin = self.root / "admin.pem"
        rule = {"level": "Metadata", "users": ["system:serviceaccount:search:esaas"], "omitStages": ["ResponseStarted", "ResponseComplete"]}
        (self.root / "audit.json").write_text(json.dumps({"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [rule]}))
        self._start_daemon(
            "kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", f"--bind-address={ADDRESS}", f"--advertise-address={ADDRESS}",
            f"--secure-port={PORT}", f"--service-cluster-ip-range={NETWORK}.128.0/17", "--authorization-mode=Node,RBAC",
            f"--tls-cert-file={admin}", f"--tls-private-key-file={admin}", f"--client-ca-file={self.authority}",
            f"--kubelet-client-certificate={admin}", f"--kubelet-client-key={admin}", "--kubelet-preferred-address-types=InternalIP",
            f"--audit-policy-file={self.root}/audit.json", f"--audit-log-path={self.root}/audit.log",
            "--service-account-issuer=lab", f"--service-account-key-file={self.authority}",
            f"--service-account-signing-key-file={self._signer}")

        def is_ready():
            with contextlib.suppress(OSError, Refused, http.client.HTTPException):
                return self.api.text("/readyz") == "ok"
        wait_until(is_ready, f"the API server is ready; see {self.root}", 180)

    def requests_of_the_controller(self):
        """All but its watches."""
        requests = map(json.loads, (self.root / "audit.log").read_text().splitlines())
        return [f"{one['verb']} {one['requestURI']}" for one in requests if one["verb"] != "watch"]

    def kill_api_server(self):
        self._daemons["kube-apiserver"].kill()
        self._daemons.pop("kube-apiserver").wait()

    def ready_machines(self):
        return [node["metadata"]["name"] for node in self.api.items("/api/v1/nodes") if not node["spec"].get("taints")
                and any(one["type"] == "Ready" and one["status"] == "True" for one in node["status"]["conditions"])]

    def add_address(self, address):
        shell(f"ip address add {address}/24 dev lab")

    def run(self, program, *words, check=True, **options):
        done = subprocess.run([program, f"--kubeconfig={self.kubeconfig}", *words], env=self.environment, capture_output=True,
                              text=True, timeout=900, **options)
        assert done.returncode == 0 or not check, f"{program} {words}: {done.stdout}{done.stderr}"
        return done

    def kubectl(self, *words, **options):
        return self.run("kubectl", *words, **options)

    def install_chart(self, values, release="esaas", chart=None):
        return self.run("helm", "upgrade", "--install", release, chart or TOP / "api/package/chart", "--namespace=search", "--create-namespace",
                        "--values=-", input=json.dumps({"image": IMAGE, **values}))

    def close(self):
        self._provisioner.stop()
        for machine in self.machines.values():
            machine.kill()
        for daemon in self._daemons.values():
            daemon.kill()
            daemon.wait()
        if os.environ.get("ESAAS_KEEP") != "1":
            shutil.rmtree(self.root, ignore_errors=True)
