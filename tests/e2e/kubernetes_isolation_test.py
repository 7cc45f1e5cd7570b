"""On one machine of a real Kubernetes, a companion of tenant a reaches no file, process or credential of b or of the controller, and
a's token neither sees nor moves b's cluster. Network policies keep other namespaces from a's nodes, and not from its proxies."""

import os
import sys
from pathlib import Path

from killing import Killing
from kubernetes_story import KubernetesStory
from on_kubernetes import KubernetesInstallation, kubernetes
from trespass import attempts_on, companions_outcomes, markers_in, offer_probing_companion


def try_files_and_processes(esaas, lab, ant):
    volumes = [Path(one["spec"]["local"]["path"]) for one in lab.api.items("/api/v1/persistentvolumes")
               if one["spec"]["claimRef"]["namespace"] == "esaas-b"]
    assert len(volumes) == 2, "its data and its snapshots"
    pid = Killing(esaas, "bee").pids()["data-0"]
    markers = markers_in([*volumes, esaas.data], os.stat(f"/proc/{pid}"))
    attempts = [*attempts_on(markers, pid, esaas.server.pid), "read:/sandbox/data/marker", f"read:{esaas.repositories}/b/marker",
                "read:/var/run/secrets/kubernetes.io/serviceaccount/token"]
    outcomes = companions_outcomes(ant, [*attempts, "read:/launch/start"])
    assert outcomes == {**dict.fromkeys(attempts, "failed"), "read:/launch/start": "worked"}, outcomes


def try_connections(esaas, lab, bee):
    bee.do("proxy set", "--count", "1")
    nodes = esaas.nodes("bee")

    def reaches(source, target):
        cluster, namespace = source, f"esaas-{source[0]}"
        pod = esaas.pods(cluster, namespace)["data-0"]["metadata"]["name"]
        return lab.kubectl(f"--namespace={namespace}", "exec", pod, "--", "curl", "--silent", "--max-time", "3", f"http://{target}/",
                           check=False).returncode == 0
    node = nodes["data-0"]["place"]["address"] + ":9200"
    esaas.wait("its Service answers another tenant", lambda: reaches("ant", "bee.esaas-b.svc:9200"))
    assert (reaches("bee", node), reaches("ant", node)) == (True, False)


def try_requests(esaas):
    token = esaas.root / "token-of-a"
    esaas.run("token", "issue", "admin", "--tenant", "a", "--out", token)
    for words in (("nodes", "bee"), ("logs", "bee", "data-0"), ("move", "bee", "--to", "kube", "--dry-run", "--rehearse")):
        assert "there is no cluster bee" in esaas.run("cluster", *words, token_file=token, check=False).stderr, words


def keep_the_firewall_of_agents(esaas):
    """A node that waits for a machine has no address. That must not keep an agent from renewing everybody's rules."""
    esaas.run("cluster", "scale", "ant", "2")
    esaas.wait("it has a place", lambda: "place" in esaas.nodes("ant").get("data-1", {}))
    address = esaas.nodes("ant")["data-0"]["place"]["address"]
    rules = esaas.run("firewall", "--print")
    assert address in rules.stdout and not rules.stderr, rules
    assert address in esaas.run("cluster", "nodes", "ant").stdout


def main():
    with kubernetes(["2.3.3"], machines=1, enforces_policies=True) as lab:
        esaas = KubernetesInstallation(sys.argv[1], lab)
        try:
            offer_probing_companion(esaas)
            esaas.start()
            clusters = {name: KubernetesStory(esaas, lab, name) for name in ("ant", "bee")}
            for name, cluster in clusters.items():
                esaas.run("tenant", "create", name[0])
                cluster.create_of(esaas.version, 1, tenant=name[0])
            try_files_and_processes(esaas, lab, clusters["ant"])
            try_connections(esaas, lab, clusters["bee"])
            try_requests(esaas)
            keep_the_firewall_of_agents(esaas)
        finally:
            esaas.close()
    print("1 passed, 0 failed")


main()
