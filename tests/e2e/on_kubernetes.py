"""Runs a test on a real Kubernetes (tests/lab/kubernetes), with the account that the chart makes; or says why it cannot."""

import contextlib
import json
import sys
from pathlib import Path

import engines
from installation import TOP, Installation, elasticsearch_archive, fetched_tool, java_home, skip

sys.path.insert(0, str(TOP / "tests/lab/kubernetes"))
from kubernetes_lab import ADDRESS, IMAGE, NETWORK, KubernetesLab, Refused, Unavailable, enter_own_network  # noqa: E402
from mesos_lab import AgentSpec, MesosLab  # noqa: E402
from pod_image import BARE_IMAGE  # noqa: E402

__all__ = ["ADDRESS", "BARE_IMAGE", "IMAGE", "NETWORK", "KubernetesLab", "Refused"]

NAMESPACE = "esaas-shop"
PODS = f"/api/v1/namespaces/{NAMESPACE}/pods"


class KubernetesInstallation(Installation):
    """Its platform `kube` has these keys besides the usual ones. Without a `master` there is no Mesos."""

    def __init__(self, binary, lab, master=None, platform=None, **options):
        super().__init__(binary, master=master or "unused:1", **options)
        self.lab = lab
        lab.install_chart({"controllers": 0})
        self.renew_token()
        lab.write_kubeconfig(self.root / "kubeconfig", {"tokenFile": "token"})
        keys = {"name": "kube", "kubeconfig": "kubeconfig", "image": IMAGE, "snapshot_storage_class": "network", "snapshot_gib": 1,
                "limits_cpu": False, "admitted_networks": [f"{NETWORK}.0.0/24"], **(platform or {})}
        file = self.root / "esaas.toml"
        text = file.read_text()
        if not master:
            text = text[:text.index("[mesos]")] + text[text.index("[isolation]"):]
        file.write_text(text + "\n[[kubernetes]]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in keys.items()))

    def renew_token(self):
        (self.root / "token").write_text(self.lab.kubectl("--namespace=search", "create", "token", "esaas", "--duration=8h").stdout)

    def pods(self, cluster, namespace=NAMESPACE):
        """Of tasks, by the name of their node."""
        found = self.lab.api.items(f"/api/v1/namespaces/{namespace}/pods?labelSelector=esaas/purpose=task,esaas/cluster={cluster}")
        tasks = {node.get("task", {}).get("task_id"): name for name, node in self.nodes(cluster).items()}
        return {tasks[task]: pod for pod in found if (task := pod["metadata"]["annotations"]["esaas/task"]) in tasks}

    def reasons(self):
        return super().reasons() + self.lab.kubectl("get", "pods,pvc,pv", "--all-namespaces", "--output=wide", check=False).stdout


@contextlib.contextmanager
def kubernetes(versions, machines=3, with_mesos=False, shared=None, images=(), enforces_policies=False):
    """The lab, whose Pods can read the archives and the Java of these engines."""
    archives = [elasticsearch_archive(version) for version in versions]
    archives += [fetched_tool("plugin", version) for version in versions if version == engines.HAS_SECURITY_PLUGIN]
    archives += [home for home in map(java_home, versions) if not home.startswith("/usr/")]
    if with_mesos:
        fetched_tool("mesos")
    policies = fetched_tool("policies") if enforces_policies else None
    try:
        enter_own_network()
    except Unavailable as reason:
        skip(reason)
    with KubernetesLab(machines, {**{Path(one): Path(one) for one in archives}, **(shared or {})}, images, policies) as lab:
        yield lab


def mesos_beside(lab, agents=4):
    for number in range(agents):
        lab.add_address(f"{NETWORK}.0.{101 + number}")
    environment = {"PATH": "/usr/sbin:/usr/bin", "LD_PRELOAD": str(lab.root / "generous_limits.so"), "ASAN_OPTIONS": "verify_asan_link_order=0"}
    return MesosLab([AgentSpec(cpus=4, mem_mib=2048, disk_mib=4096) for _ in range(agents)], first_agent_address=f"{NETWORK}.0.101",
                    agent_flags={"executor_environment_variables": json.dumps(environment)})


def main(story, versions=("2.3.3",), machines=3, with_mesos=False, platform=None, installation=KubernetesInstallation):
    """`story(esaas, lab).run()` with the binary that the command line names."""
    with contextlib.ExitStack() as stack:
        lab = stack.enter_context(kubernetes(versions, machines, with_mesos))
        master = stack.enter_context(mesos_beside(lab, max(machines, 4))).master.endpoint if with_mesos else None
        esaas = installation(sys.argv[1], lab, master, platform, version=versions[0], other_versions=versions[1:])
        stack.callback(esaas.close)
        esaas.start()
        story(esaas, lab).run()
    print("1 passed, 0 failed")
