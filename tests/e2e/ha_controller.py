"""One `esaas serve` among several on a log in Kafka (ha_lab.py): its configuration, its process, and requests to it."""

import http.client
import json
import os
import signal
import ssl
import subprocess
from dataclasses import dataclass

from installation import can_confine

BROKEN = (OSError, http.client.HTTPException)  # what a request without a whole answer raises


@dataclass
class Answer:
    status: int
    headers: http.client.HTTPMessage
    body: object  # JSON, or else text

    @property
    def rule(self):
        return self.body.get("rule", "") if isinstance(self.body, dict) else ""


def toml(table):
    return "".join(f"{key} = {json.dumps(value)}\n" for key, value in table.items())


class Controller:
    """`machine`: a Host of namespaces.py, or None on loopback. `binary`, `ha` (None: no such table), `kafka`, `master`,
    `catalogue` and `more` (further tables) may be changed between two starts. In a secured lab it speaks TLS, with the broker's
    certificate."""

    def __init__(self, lab, name, machine, port):
        self.lab, self.name, self.machine, self.port = lab, name, machine, port
        self.address = machine.address if machine else "127.0.0.1"
        self.certificates = lab.secured and lab.secured.certificates
        self.url = f"http{'s' if self.certificates else ''}://{self.address}:{port}"
        self.data, self.config, self.log = (lab.root / f"{name}{end}" for end in ("", ".toml", ".log"))
        self.ha = {"name": name, "url": self.url, "key_file": str(lab.key_file),
                   "replication_factor": len(lab.kafka.brokers), **lab.ha}
        self.master, self.catalogue, self.more = lab.master, lab.catalogue, ""
        self.binary, self.kafka = lab.binary, {"brokers": lab.kafka.addresses}
        self.process = None

    def configure(self):
        text = toml({"data_dir": str(self.data)})
        text += "[http]\n" + toml({"listen": f"{self.address}:{self.port}", "allow_plain_remote": bool(self.machine)})
        if self.certificates:
            text += "[http.tls]\n" + toml({"certificate_file": str(self.certificates / "broker.pem"),
                                           "key_file": str(self.certificates / "broker.key")})
        text += "[mesos]\n" + toml({"master": f"http://{self.master}", "task_user": self.lab.task_user})
        if not can_confine():
            text += "[isolation]\nconfine = false\n"
        if self.ha is not None:
            text += "[ha]\n" + toml(self.ha) + "[ha.kafka]\n" + toml(self.kafka)
        self.config.write_text(text + self.catalogue + self.more)
        return self.config

    # --- the process ---

    def launch(self):
        assert not self.is_running(), f"{self.name} runs already"
        within = self.machine.within if self.machine else []
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([*within, self.binary, "serve", "--config", self.configure()], stdout=log,
                                            stderr=log, stdin=subprocess.DEVNULL)

    def start(self, timeout=90):
        self.launch()
        self.wait_ready(timeout)

    def wait_ready(self, timeout=90):
        def is_ready():
            assert self.is_running(), f"{self.name} has ended with {self.process.returncode}:\n{self.end_of_log()}"
            return self.role()
        self.lab.wait(f"{self.name} is ready", is_ready, timeout)

    def is_running(self):
        return self.process is not None and self.process.poll() is None

    def kill(self):
        """As a crash would."""
        if self.process is not None:
            self.process.kill()
            self.process.wait()

    def stop(self):
        self.process.terminate()
        code = self.process.wait(timeout=60)
        assert code == 0, f"{self.name} has ended with {code}:\n{self.end_of_log()}"

    def pause(self):
        self.process.send_signal(signal.SIGSTOP)

    def resume(self):
        self.process.send_signal(signal.SIGCONT)

    def end_of_log(self):
        return self.log.read_text(errors="replace")[-1500:] if self.log.exists() else ""

    # --- requests ---

    def connect(self, timeout, source=None):
        options = {"timeout": timeout, "source_address": source and (source, 0)}
        if not self.certificates:
            return http.client.HTTPConnection(self.address, self.port, **options)
        trusted = ssl.create_default_context(cafile=self.certificates / "ca.pem")
        return http.client.HTTPSConnection(self.address, self.port, context=trusted, **options)

    def request(self, method, path, body=None, headers=None, timeout=30, source=None):
        """As the admin, from the address `source`; a header that is None is left out. Raises one of BROKEN."""
        headers = {"Authorization": self.lab.authorization, "Content-Type": None if body is None else "application/json",
                   **(headers or {})}
        connection = self.connect(timeout, source)
        try:
            connection.request(method, path, None if body is None else json.dumps(body),
                               {name: value for name, value in headers.items() if value is not None})
            answer = connection.getresponse()
            text = answer.read().decode()
        finally:
            connection.close()
        is_json = text and answer.headers.get_content_type().endswith("json")
        return Answer(answer.status, answer.headers, json.loads(text) if is_json else text)

    def get(self, path, **options):
        answer = self.request("GET", path, **options)
        assert answer.status == 200, f"{self.name}{path}: {answer.status} {answer.body}"
        return answer.body

    def role(self, timeout=1):
        """"leader", "standby", or "alone" without [ha]; None unless it is ready."""
        try:
            answer = self.request("GET", "/readyz", headers={"Authorization": None}, timeout=timeout)
        except BROKEN:
            return None
        return (answer.body.get("role") or "alone") if answer.status == 200 else None

    def stands_by(self):
        """Whether it is ready or not."""
        try:
            return self.request("GET", "/readyz").headers["ESaaS-Role"] == "standby"
        except BROKEN:
            return False

    def run(self, *words, check=True, timeout=300):
        environment = dict(os.environ, ESAAS_SERVER=self.url, ESAAS_TOKEN_FILE=str(self.lab.token_file))
        if self.certificates:
            environment["ESAAS_CA_FILE"] = str(self.certificates / "ca.pem")
        done = subprocess.run([self.binary, *map(str, words)], env=environment, capture_output=True, text=True,
                              timeout=timeout)
        assert not check or done.returncode == 0, f"{' '.join(map(str, words))}: {done.returncode}\n{done.stdout}{done.stderr}"
        return done

    def json(self, *words, **options):
        return json.loads(self.run(*words, "--json", **options).stdout)

    def create_cluster(self, name, nodes, tenant="shop"):
        """Of small nodes. Answers the operation."""
        return self.json("cluster", "create", name, "--tenant", tenant, "--nodes", nodes, "--cpus-milli", 500, "--mem-mib", 512,
                         "--disk-mib", 1024)["operation_id"]
