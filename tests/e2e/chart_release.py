"""An installation that the Helm chart runs inside the lab's Kubernetes."""

import json
import os
import subprocess
import sys
from pathlib import Path

from installation import TOP, elasticsearch_archive, java_home

sys.path.insert(0, str(TOP / "tests/lab/mesos"))
from mesos_lab import wait_until  # noqa: E402

BINARY = Path(sys.argv[1]).resolve()
SHARED = {"/lab/bin/esaas": BINARY}


def engine_table(version):
    return f"""[[elasticsearch]]
version = "{version}"
uri = "file://{elasticsearch_archive(version)}"
java_home = "{java_home(version)}"
profile = "small"
"""


class Release:
    def __init__(self, lab, name, values, chart=None, binary=BINARY):
        self.lab, self.name, self.binary = lab, name, binary
        self.notes = lab.install_chart({"namespacePrefix": name, "plainHttp": True, "config": engine_table("2.3.3"),
                                        "platform": {"limits_cpu": False}, "resources": {"requests": {"cpu": "50m"}}, **values}, name, chart).stdout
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
        done = subprocess.run([self.binary, *words], env=environment, capture_output=True, text=True, timeout=400, check=False)
        assert done.returncode == 0 or not check, done.stdout + done.stderr
        return done

    def wait_answering(self):
        wait_until(lambda: "true" in self.esaas("platforms", "--json", check=False).stdout.partition('"connected"')[2][:8], "it answers", 120)

    def cluster(self, name):
        return json.loads(self.esaas("cluster", "show", name, "--json").stdout)
