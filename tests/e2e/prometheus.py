"""Debian's Prometheus and Alertmanager, configured from the packaged files, with every wait shortened to seconds."""

import json
import subprocess
import urllib.parse
import urllib.request

from installation import TOP, fetched_tool, free_port

PACKAGED = TOP / "api/package/monitoring"


class Monitoring:
    def __init__(self, esaas, stack):
        self.esaas, self.stack = esaas, stack
        self.programs = fetched_tool("monitoring", "--templates")
        self.prometheus, self.alertmanager = (f"127.0.0.1:{free_port()}" for _ in range(2))

    def table(self):
        return (f'[monitoring]\ninterval_s = 1\ninspection_interval_s = 5\nprometheus_url = "http://{self.prometheus}"\n'
                f'alertmanager_url = "http://{self.alertmanager}/"\n')

    def start(self):
        root = self.esaas.root
        self.esaas.run("token", "issue", "viewer", "--service", "alertmanager", "--out", root / "monitoring-token")
        changes = {": 30s": ": 1s", "for: 2m": "for: 2s", "127.0.0.1:9080": f"127.0.0.1:{self.esaas.port}",
                   "127.0.0.1:9093": self.alertmanager, "/etc/prometheus/esaas-token": root / "monitoring-token",
                   "/usr/share/esaas/monitoring": root}
        for file in PACKAGED.glob("*.yml"):
            text = file.read_text()
            for old, new in changes.items():
                text = text.replace(old, str(new))
            (root / file.name).write_text(text)
        self.serve("prometheus-alertmanager", self.alertmanager, "--config.file=alertmanager.yml", "--storage.path=alertmanager",
                   "--cluster.listen-address=")
        self.server = self.serve("prometheus", self.prometheus, "--config.file=prometheus.yml", "--storage.tsdb.path=prometheus")

    def serve(self, program, address, *flags):
        with open(self.esaas.root / f"{program}.log", "wb") as log:
            process = subprocess.Popen([self.programs / program, f"--web.listen-address={address}", *flags], cwd=self.esaas.root,
                                       stdout=log, stderr=log)
        self.stack.enter_context(process)
        self.stack.callback(process.kill)
        return process

    def value(self, query):
        with urllib.request.urlopen(f"http://{self.prometheus}/api/v1/query?query={urllib.parse.quote(query)}", timeout=30) as answer:
            return next((float(one["value"][1]) for one in json.load(answer)["data"]["result"]), None)

    def listed(self, what):
        """Alertmanager's alerts or silences."""
        with urllib.request.urlopen(f"http://{self.alertmanager}/api/v2/{what}", timeout=30) as answer:
            return json.load(answer)

    def lint(self, path):
        token = (self.esaas.root / "monitoring-token").read_text().strip()
        request = urllib.request.Request(f"http://127.0.0.1:{self.esaas.port}{path}", headers={"Authorization": f"Bearer {token}"})
        with urllib.request.urlopen(request, timeout=30) as answer:
            subprocess.run([self.programs / "promtool", "check", "metrics"], input=answer.read(), check=True)
