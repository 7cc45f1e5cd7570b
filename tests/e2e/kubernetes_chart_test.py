"""The Helm chart on a real Kubernetes: one controller on a volume, and then three on Kafka. Each installation runs a cluster with
its service account, and loses a Pod of its own without a node's restart."""

import contextlib
import json
import os
import subprocess
import sys
from pathlib import Path

from installation import TOP, elasticsearch_archive, fetched_tool, java_home
from on_kubernetes import ADDRESS, kubernetes

sys.path.insert(0, str(TOP / "tests/lab/kafka"))
from kafka_lab import Cluster  # noqa: E402
from mesos_lab import wait_until  # noqa: E402

BINARY = Path(sys.argv[1]).resolve()
ENGINE = f"""[[elasticsearch]]
version = "2.3.3"
uri = "file://{elasticsearch_archive("2.3.3")}"
java_home = "{java_home()}"
profile = "small"
"""


class Release:
    def __init__(self, lab, name, values):
        self.lab, self.name = lab, name
        lab.install_chart({"namespacePrefix": name, "plainHttp": True, "config": ENGINE, "platform": {"limits_cpu": False},
                           "resources": {"requests": {"cpu": "50m"}}, **values}, release=name)
        self.wait_ready()
        tokens = (self.kubectl("exec", pod, "--", "cat", "/var/lib/esaas/data/admin-token", check=False).stdout for pod in self.pods())
        self.token = lab.root / f"{name}.token"
        self.token.write_text(next(token for token in tokens if token))
        self.address = self.kubectl("get", "service", name, "--output=jsonpath={.spec.clusterIP}").stdout

    def kubectl(self, *words, **options):
        return self.lab.kubectl("--namespace=search", *words, **options)

    def pods(self):
        return self.kubectl("get", "pods", f"--selector=app.kubernetes.io/instance={self.name}", "--output=name").stdout.split()

    def wait_ready(self):
        done = self.kubectl("rollout", "status", f"statefulset/{self.name}", "--timeout=180s", check=False)
        assert done.returncode == 0, self.kubectl("describe", "pods").stdout + self.kubectl("logs", f"{self.name}-0", check=False).stdout

    def esaas(self, *words, check=True):
        environment = {**os.environ, "ESAAS_SERVER": f"http://{self.address}:9080", "ESAAS_TOKEN_FILE": str(self.token)}
        done = subprocess.run([BINARY, *words], env=environment, capture_output=True, text=True, timeout=400, check=False)
        assert done.returncode == 0 or not check, done.stdout + done.stderr
        return done

    def wait_answering(self):
        wait_until(lambda: "true" in self.esaas("platforms", "--json", check=False).stdout.partition('"connected"')[2][:8], "it answers", 120)

    def run_a_cluster(self):
        self.wait_answering()
        self.esaas("tenant", "create", "shop")
        self.esaas("cluster", "create", "shop", "--tenant", "shop", "--nodes", "1", "--cpus-milli", "100", "--mem-mib", "512", "--wait")
        for pod in self.pods():
            self.kubectl("delete", pod)
            self.kubectl("wait", "--for=create", "--for=condition=Ready", pod, "--timeout=120s")
            self.wait_ready()
        self.wait_answering()
        cluster = json.loads(self.esaas("cluster", "show", "shop", "--json").stdout)
        assert [(node["attempt"], node["task"]["joined"]) for node in cluster["nodes"]] == [(1, True)], cluster


def main():
    jars = fetched_tool("kafka")
    with kubernetes(["2.3.3"], shared={"/lab/bin/esaas": BINARY}) as lab:
        lab.kubectl("create", "namespace", "search")
        lab.kubectl("label", "namespace", "search", "pod-security.kubernetes.io/enforce=restricted")
        one = Release(lab, "one", {})
        one.run_a_cluster()
        with contextlib.ExitStack() as stack:
            kafka = Cluster(jars, f"{java_home()}/bin/java", lab.root / "kafka", [(ADDRESS, (29092, 29093), ())])
            stack.callback(kafka.kill)
            kafka.start()
            lab.kubectl("--namespace=search", "create", "secret", "generic", "files", f"--from-literal=ha.key={os.urandom(32).hex()}")
            three = Release(lab, "three", {"controllers": 3, "filesSecret": "files", "kafka": {"brokers": kafka.addresses},
                                           "ha": {"replication_factor": 1}})
            three.run_a_cluster()
            three.esaas("cluster", "delete", "shop", "--confirm", "shop", "--keep", "0s", "--wait")
        # The other installation has a tenant and a cluster of the same names.
        assert json.loads(one.esaas("cluster", "show", "shop", "--json").stdout)["nodes"][0]["attempt"] == 1
    print("1 passed, 0 failed")


main()
