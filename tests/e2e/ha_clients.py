"""Clients of several controllers, which note in a history what they sent and got. ha_history_checker.py has its format."""

import contextlib
import itertools
import json
import os
import random
import re
import threading
import time
import zlib

from documents import Client
from ha_controller import BROKEN


class History:
    """For any thread."""

    def __init__(self, path):
        self.path = path
        self._lock = threading.Lock()

    def note(self, kind, **record):
        with self._lock, open(self.path, "a") as file:
            file.write(json.dumps({"type": kind, **record}) + "\n")


def event_texts(connection, answer):
    """(seq, JSON text) of a stream's whole events, until it ends. Raises one of BROKEN."""
    with contextlib.closing(connection):
        seq = text = None
        while line := answer.readline().decode():
            if line.startswith("id: "):
                seq = int(line[4:])
            elif line.startswith("data: "):
                text = line[6:-1]
            elif line == "\n" and text:
                yield seq, text
                text = None


def open_stream(controller, after, timeout):
    connection = controller.connect(timeout)
    connection.request("GET", "/v1/events", headers={"Authorization": controller.lab.authorization, "Last-Event-ID": str(after)})
    return connection, connection.getresponse()


def last_seq(controller):
    return int(controller.request("GET", "/v1/tenants").headers["ESaaS-Log-Seq"])


def own_log(controller, through):
    """The texts of the events in its own copy."""
    def opened():
        connection, answer = open_stream(controller, 0, 30)
        if answer.status == 200 and answer.headers["ESaaS-Controller"] == controller.name:
            return connection, answer
        connection.close()

    stream = event_texts(*controller.lab.wait(f"{controller.name} answers from its own copy", opened, 30))
    return [text for _, text in itertools.islice(stream, through)]


class ControllerClient(Client):
    """Each request goes to any controller, or to any of `through`."""

    def __init__(self, name, lab, history, seed, through=None):
        super().__init__()
        self.through = through or lab.controllers
        self.name, self.lab, self.history = name, lab, history
        self.random = random.Random(f"{seed} {name}")
        self.keys = (f"{name}-{number}" for number in itertools.count())
        self.acknowledged = {}  # by leader: when the newest attempt began that it acknowledged

    def attempt(self, key, method, path, body):
        """Answers "done", "refused" or "unknown", and the answer's body."""
        controller, began, answer = self.random.choice(self.through), time.time(), None
        with contextlib.suppress(*BROKEN):
            answer = controller.request(method, path, {**body, "reason": key}, {"Idempotency-Key": key},
                                        timeout=self.random.choice((1, 1, 1, 5)))
        is_done = answer is not None and answer.status < 300
        self.history.note("attempt", key=key, controller=controller.name, began=began, ended=time.time(),
                          status=answer and answer.status, rule=answer.rule if answer else "",
                          seq=answer.body["seq"] if is_done else None, problem=answer and not is_done and answer.body or None)
        if not is_done:
            return "refused" if answer and answer.rule == "no_leader" else "unknown", None
        self.acknowledged[answer.headers["ESaaS-Controller"]] = began
        return "done", answer.body


class Labeller(ControllerClient):
    """Sets a label again and again: each time is an event, so one that is applied twice shows. It gives up some writes that
    were refused, which must then never be applied, and repeats some that were acknowledged, also much later."""

    def __init__(self, name, lab, history, seed, cluster, through=None):
        super().__init__(name, lab, history, seed, through)
        self.path = f"/v1/clusters/{cluster}/labels"
        self.done = []

    def write(self, key):
        return self.attempt(key, "PATCH", self.path, {"labels": [{"key": self.name, "value": key}]})[0]

    def run(self):
        key = next(self.keys)
        while not self._stopping.wait(self.random.uniform(0.02, 0.2)):
            outcome = self.write(key)
            if outcome == "done":
                self.done.append(key)
                if self.random.random() < 0.1:
                    self.write(self.random.choice(self.done[-50:]))
            if outcome == "done" or self.random.random() < (0.5 if outcome == "refused" else 0.05):
                key = next(self.keys)


class Operator(ControllerClient):
    """Real operations on a cluster of one node, one after the other. When it is stopped, it sees the last one to its end."""

    def __init__(self, name, lab, history, seed, cluster):
        super().__init__(name, lab, history, seed)
        self.cluster = cluster
        self.finished = 0

    def changes(self):
        for number in itertools.count(20):
            yield "POST", "scale", {"group": "data", "count": 2}
            yield "PUT", "replicas", {"replicas": 1}
            yield "PUT", "settings", {"persistent": [{"key": "indices.recovery.max_bytes_per_sec", "value": f"{number}mb"}]}
            yield "PUT", "replicas", {"replicas": 0, "confirm": self.cluster}
            yield "POST", "scale", {"group": "data", "count": 1}

    def has_ended(self, operation):
        with contextlib.suppress(*BROKEN):
            answer = self.random.choice(self.through).request("GET", f"/v1/operations/{operation}", timeout=1)
            return answer.status == 200 and answer.body["status"] in ("succeeded", "failed", "cancelled")

    def run(self):
        for method, what, body in self.changes():
            if self._stopping.wait(self.random.uniform(0, 4)):
                return
            key, path = next(self.keys), f"/v1/clusters/{self.cluster}/{what}"
            accepted = self.lab.wait(f"{key} is accepted", lambda: self.attempt(key, method, path, body)[1], 180)  # noqa: B023
            self.lab.wait(f"{accepted} ends", lambda: self.has_ended(accepted["operation_id"]), 300)  # noqa: B023
            self.finished += 1


class Reader(ControllerClient):
    """Follows the events from the first on, at one controller until that fails, falls silent or has had its turn."""

    seq = 0

    def run(self):
        while not self._stopping.wait(0.05):
            with contextlib.suppress(*BROKEN):
                self.follow(self.random.choice(self.through), time.monotonic() + self.random.uniform(1, 20))

    def follow(self, controller, until):
        connection, answer = open_stream(controller, self.seq, timeout=self.random.choice((1, 6)))
        if answer.status != 200:
            self.history.note("stream", controller=controller.name, status=answer.status, at=time.time(),
                              problem=answer.read().decode())
            connection.close()
            return
        for self.seq, text in event_texts(connection, answer):
            self.history.note("streamed", reader=self.name, controller=controller.name, seq=self.seq,
                              crc=zlib.crc32(text.encode()))
            if time.monotonic() > until or self._stopping.is_set():
                return


class Poller(ControllerClient):
    """Notes how current answers say they are. A leader's must have everything. A standby counts its lag from when it read a
    heartbeat, which may have been on its way for a lease."""

    def run(self):
        lease = self.lab.ha["lease_ms"] / 1000
        while not self._stopping.wait(0.2):
            began = time.time()
            with contextlib.suppress(*BROKEN):
                said = self.random.choice(self.through).request("GET", "/v1/tenants", timeout=0.5).headers
                if said["ESaaS-Role"] == "leader" or "ESaaS-Lag-Ms" in said:
                    may_lag = 0 if said["ESaaS-Role"] == "leader" else int(said["ESaaS-Lag-Ms"]) / 1000 + lease
                    self.history.note("read", controller=said["ESaaS-Controller"], role=said["ESaaS-Role"], began=began,
                                      seq=int(said["ESaaS-Log-Seq"]), may_lag=may_lag)


class NodeWatch(Client):
    """Which processes Elasticsearch has, by /proc. Those of the cluster `steady` are there from now on."""

    def __init__(self, lab, history, steady):
        super().__init__()
        self.lab, self.history = lab, history
        self.steady = [folder for folder in self.pids() if folder.startswith(f"{steady}.")]

    def pids(self):
        found = {}
        for pid, line in self.lab.node_pids().items():
            found.setdefault(volume_of(line), []).append(pid)
        return found

    def run(self):
        is_last = False
        while not is_last:
            is_last = self._stopping.wait(1)
            self.history.note("nodes", at=time.time(), pids=self.pids(), steady=self.steady)


def volume_of(line):
    """The name of its volume, which a node keeps over restarts and a new node of the same name does not."""
    path = re.search(r"-Des\.path\.data=([^\0]+)", line)[1]
    return next((part for part in os.path.realpath(path).split("/") if ".volume-" in part))
