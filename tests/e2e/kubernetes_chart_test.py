"""The Helm chart on a real Kubernetes: one controller on a volume, and then three on Kafka. Each installation runs a cluster with
its service account, and loses a Pod of its own without a node's restart. The single one also loses its claim."""

import contextlib
import json
import os
import sys

from chart_release import SHARED, Release, wait_until
from installation import TOP, fetched_tool, java_home
from on_kubernetes import ADDRESS, kubernetes

sys.path.insert(0, str(TOP / "tests/lab/kafka"))
from kafka_lab import Cluster  # noqa: E402

HOUSE_RULES = {"podLabels": {"team": "search"}, "podAnnotations": {"example.com/cost": "7"}, "nodeSelector": {"kubernetes.io/os": "linux"},
               "imagePullSecrets": [{"name": "registry"}], "tolerations": [{"key": "pool", "operator": "Exists"}], "tolerate": "all",
               "overlay": {"pod": {"metadata": {"labels": {"mesh": "true"}}}}}


def check_no_restart(release):
    release.wait_answering()
    cluster = release.cluster("shop")
    assert [(node["attempt"], node["task"]["joined"]) for node in cluster["nodes"]] == [(1, True)], cluster


def delete_pod(release, pod):
    release.kubectl("delete", pod)
    release.kubectl("wait", "--for=create", "--for=condition=Ready", pod, "--timeout=120s", check=False)
    release.wait_ready()


def run_a_cluster(release):
    release.wait_answering()
    release.esaas("tenant", "create", "shop")
    release.esaas("cluster", "create", "shop", "--tenant", "shop", "--nodes", "1", "--cpus-milli", "100", "--mem-mib", "512", "--wait")
    for pod in release.pods():
        delete_pod(release, pod)
    check_no_restart(release)


def check_house_rules(release):
    pod = json.loads(release.kubectl("get", "pod", "one-0", "--output=json").stdout)
    assert (pod["metadata"]["labels"]["team"], pod["metadata"]["annotations"]["example.com/cost"]) == ("search", "7")
    assert all(pod["spec"][key] == HOUSE_RULES[key] for key in ("nodeSelector", "imagePullSecrets"))
    assert HOUSE_RULES["tolerations"][0] in pod["spec"]["tolerations"]
    assert release.lab.kubectl("get", "pods", "--namespace=one-shop", "--selector=mesh=true", "--output=name").stdout
    assert release.notes.count("WARNING") == 1 and "no value tolerate," in release.notes, release.notes


def lose_claim(release):
    """Its volume stays, and the next Pod restores the newest backup once a person agrees."""
    def policies():
        volumes = (one["spec"] for one in release.lab.api.items("/api/v1/persistentvolumes"))
        return [one["persistentVolumeReclaimPolicy"] for one in volumes if one["claimRef"]["namespace"] == "search"]
    assert policies() == ["Retain"] * 2, policies()
    release.esaas("backup", "create", "--secrets", "--wait")
    release.kubectl("delete", "pvc", "data-one-0", "--wait=false")
    release.kubectl("delete", "pod/one-0")
    wait_until(lambda: "touch /tmp/restore" in release.kubectl("logs", "one-0", check=False).stdout, "it asks", 120)
    release.kubectl("exec", "one-0", "--", "touch", "/tmp/restore")
    release.wait_ready()
    check_no_restart(release)
    wait_until(lambda: policies() == ["Retain"] * 3, "the new volume is retained too", 60)


def main():
    jars = fetched_tool("kafka")
    with kubernetes(["2.3.3"], shared=SHARED) as lab:
        lab.kubectl("create", "namespace", "search")
        lab.kubectl("label", "namespace", "search", "pod-security.kubernetes.io/enforce=restricted")
        one = Release(lab, "one", HOUSE_RULES)
        run_a_cluster(one)
        check_house_rules(one)
        lose_claim(one)
        with contextlib.ExitStack() as stack:
            kafka = Cluster(jars, f"{java_home()}/bin/java", lab.root / "kafka", [(ADDRESS, (29092, 29093), ())])
            stack.callback(kafka.kill)
            kafka.start()
            lab.kubectl("--namespace=search", "create", "secret", "generic", "files", f"--from-literal=ha.key={os.urandom(32).hex()}")
            three = Release(lab, "three", {"controllers": 3, "filesSecret": "files", "kafka": {"brokers": kafka.addresses},
                                           "ha": {"replication_factor": 1}})
            run_a_cluster(three)
            three.esaas("cluster", "delete", "shop", "--confirm", "shop", "--keep", "0s", "--wait")
        # The other installation has a tenant and a cluster of the same names.
        check_no_restart(one)
    print("1 passed, 0 failed")


main()
