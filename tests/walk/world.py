"""The installation that a walk acts on, as an administrator sees it. Steps choose by this view; the checker never uses it."""

import contextlib
import http.client
import itertools
import json
import subprocess
import time
import urllib.error
import urllib.request
from dataclasses import dataclass
from typing import Callable

from checker import Violation
from cluster_story import PASSWORD, USER
from engines import HAS_SECURITY_PLUGIN

TENANT, REPOSITORY = "shop", "backups"
ANSWER_SECONDS = 60
REFUSED_BY_SERVER, NO_SERVER = 3, 4  # exit codes


class NotNow(Exception):
    """The step does not apply to the present state, and has done nothing."""


class Refused(Exception):
    """The product or the engine said no."""


@dataclass
class Fault:
    """`end()` is repeated until it raises no OSError, NotNow or Refused."""

    subject: str
    end: Callable
    steps_left: int
    pause_steps: int  # after an end that failed


def need(condition):
    if not condition:
        raise NotNow
    return condition


def pick(dice, choices):
    return dice.choice(need(list(choices)))


def data_nodes(cluster):
    return [node for node in cluster["nodes"] if node["group"] in ("data", "extra")]


def count_of(cluster, group="data"):
    return sum(each["count"] for each in cluster["spec"]["node_groups"] if each["name"] == group)


def stage_of(cluster):
    return cluster.get("following", {}).get("stage")


class World:
    def __init__(self, esaas, lab, journal, engines, kubernetes=None):
        """`lab` is the Mesos. One of the two platforms may be None."""
        self.esaas, self.lab, self.journal, self.engines = esaas, lab, journal, engines
        self.kubernetes = kubernetes
        self.gateway = None  # with one, the first service's clients know only its URL
        self.old = self.old_url = None  # the first service's cluster, if it was started without ESaaS
        self._urls = {}  # by cluster, each read once
        self.services = []
        self.clusters = {}  # by name, as of the last look
        self.faults = []  # those in force
        self.disks = {}  # {subject: a file system that can be filled}
        self.operations = []  # that steps began
        self.shaken = {}  # {cluster: (how, when)} of the last unplanned stop of one of its nodes
        self.given_up = set()  # clusters of which a person gave up a node since the last settling
        self.used = set()  # clusters that have had documents
        self.numbers = itertools.count(1)
        self.password_file = esaas.root / "password"
        self.password_file.write_text(PASSWORD + "\n")
        self._authorities = {}

    # --- the controller ---

    def is_faulty(self, subject):
        return any(fault.subject == subject for fault in self.faults)

    def get(self, path):
        """None for 404. A controller that runs has to answer, unless it begins anew because its disk is full."""
        need(not self.is_faulty("controller"))
        token = (self.esaas.data / "admin-token").read_text().strip()
        request = urllib.request.Request(f"http://127.0.0.1:{self.esaas.port}{path}", headers={"Authorization": f"Bearer {token}"})
        try:
            with urllib.request.urlopen(request, timeout=ANSWER_SECONDS) as answer:
                return json.loads(answer.read())
        except (OSError, http.client.HTTPException) as failure:
            if getattr(failure, "code", None) == 404:
                return None
            need(not self.is_faulty("log disk") or self.esaas.server.poll() is not None)
            said = failure.read().decode() if isinstance(failure, urllib.error.HTTPError) else ""
            raise Violation(f"GET {path}: {failure!r} {said}; exit code of the controller: {self.esaas.server.poll()}") from None

    def request(self, *words):
        """One command, without waiting for its operation. Returns the operation's id, if it has one."""
        need(not self.is_faulty("controller"))
        line = "esaas " + " ".join(map(str, words))
        try:
            done = self.esaas.run(*map(str, words), "--json", check=False, timeout=ANSWER_SECONDS)
        except subprocess.TimeoutExpired:
            raise Violation(f"{line}: no answer within {ANSWER_SECONDS} s") from None
        said = " ".join(done.stderr.split())
        if done.returncode == 0:
            answer = json.loads(done.stdout) if done.stdout.startswith("{") else {}
            self.journal.note(f"  {line} -> {answer.get('operation_id', 'done')}")
            return answer.get("operation_id")
        self.journal.note(f"  {line} -> {said}")
        if said and (done.returncode == REFUSED_BY_SERVER or (done.returncode == NO_SERVER and self.is_faulty("log disk"))):
            raise Refused(said)
        raise Violation(f"{line}: exit code {done.returncode}: {said}")

    def change(self, verb, cluster, *words):
        """A request about one cluster, which later steps may cancel or undo."""
        operation = self.request("cluster", *verb.split(), cluster["name"], *words)
        if operation:
            self.operations.append(operation)
        return operation

    def open_operations(self):
        return self.get("/v1/operations?status=open")["items"]

    def kept(self, cluster):
        return (self.get(f"/v1/clusters/{cluster['name']}/kept") or {}).get("items", [])

    def look(self):
        """Reads the clusters, and tells the clients where the proxies are. Without a controller the last look stays."""
        with contextlib.suppress(NotNow):
            shown = [self.get(f"/v1/clusters/{name}") for service in self.services for name in service.members]
            self.clusters = {each["name"]: {**each, "phase": "deleted"} if "deleted" in each and each["phase"] == "suspended" else each
                             for each in shown if each}
            for service in self.services:
                if service.front not in self.clusters:
                    raise Violation(f"{service.front} is gone, and nobody deleted it for good")
                service.members = [name for name in service.members if name in self.clusters]
                front = self.clusters[service.front]
                service.addresses = [self.reach(service, front, url) for url in self.urls_of(service, front)]
        for cluster in self.clusters.values():
            for hold in cluster["holds"]:
                if hold["rule"] in ("planning_failed", "planning_hung"):
                    raise Violation(f"{cluster['name']} is set aside: {hold['why']}")

    def urls_of(self, service, front):
        """Only the scheme of a gateway's URL may change, with security."""
        own = [each["url"] for each in front["endpoints"]]
        if not own or not self.gateway or service is not self.services[0]:
            return own
        if front["name"] not in self._urls:
            connection = self.get(f"/v1/clusters/{front['name']}/connection")
            need(connection["is_lasting"])
            self._urls[front["name"]] = connection["url"].split("://")[1]
        return [own[0].split("://")[0] + "://" + self._urls[front["name"]]]

    def reach(self, service, cluster, endpoint):
        """Clients keep the authority that they were given."""
        def authority():
            if cluster["name"] not in self._authorities:
                need(not self.is_faulty("controller") and not self.is_faulty("log disk"))
                self._authorities[cluster["name"]] = self.esaas.run("cluster", "ca", cluster["name"]).stdout
            return self._authorities[cluster["name"]]
        return service.reach(endpoint, authority)

    def renew_authority(self, cluster):
        """Clients get the file with both authorities, if there is one."""
        trusted = self.esaas.run("cluster", "ca", cluster["name"], check=False).stdout
        need(trusted.count("BEGIN") == 2)
        self._authorities[cluster["name"]] = trusted

    def node_address(self, service, cluster):
        """Of a node that has joined, past the proxies."""
        place = need([node["place"] for node in data_nodes(cluster) if node.get("task", {}).get("joined")])[0]
        scheme = "https" if cluster["spec"].get("security") else "http"
        return self.reach(service, cluster, f"{scheme}://{place['address']}:{place['http_port']}")

    # --- the clusters of a service ---

    def members(self, service):
        return [self.clusters[name] for name in service.members if name in self.clusters]

    def leader(self, service):
        front = self.clusters[service.front]
        return need(self.clusters.get(front["following"]["source"])) if "following" in front else front

    def followers(self, service):
        return [each for each in self.members(service) if stage_of(each) not in (None, "released")]

    def spares(self, service):
        """Those that serve nobody and follow nobody."""
        leader = self.leader(service)
        return [each for each in self.members(service) if each is not leader and not stage_of(each)]

    def create(self, service, version, nodes, is_secured):
        name = f"{service.name}-{next(self.numbers)}"
        plain = [] if is_secured else ["--no-security"]
        service.members.append(name)  # also if the answer is lost
        return name, self.request("cluster", "create", name, "--tenant", TENANT, "--version", version, "--nodes", nodes,
                                  "--cpus-milli", 250, "--mem-mib", self.memory_of(version), "--disk-mib", 256, *plain)

    def memory_of(self, version):
        """Only Kubernetes holds a node to it."""
        return (256 if version.startswith("2.") else 512) * (2 if self.kubernetes else 1)

    @staticmethod
    def has_security(version):
        return version == HAS_SECURITY_PLUGIN or version.startswith(("8.", "9."))

    def set_client_user(self, name):
        return self.request("cluster", "user", "set", name, USER, "--role", "admin", "--password-file", self.password_file)

    # --- faults in force ---

    def begin_fault(self, subject, end, steps, pause_steps=0):
        self.faults.append(Fault(subject, end, steps, pause_steps))

    def end_faults(self, every=False):
        """Those whose steps are over."""
        for fault in list(self.faults):
            fault.steps_left -= 1
            if every or fault.steps_left < 0:
                fault.steps_left = fault.pause_steps
                with contextlib.suppress(OSError, NotNow, Refused):
                    fault.end()
                    self.faults.remove(fault)
                    self.journal.note(f"  the fault of {fault.subject} ends")

    def shake(self, clusters, how):
        for cluster in clusters:
            self.shaken[cluster["name"]] = (how, time.monotonic())
