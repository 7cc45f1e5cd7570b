"""What the stories of several controllers on loopback share."""

import contextlib
import json
import re
import socket
import time

from ha_clients import History, Labeller, last_seq, own_log
from ha_history_checker import Checker

QUICK = {"lease_ms": 2000, "session_timeout_ms": 3000}


def refused(done, *words):
    assert done.returncode != 0 and all(word in done.stdout + done.stderr for word in words), done


def refuses_to_serve(controller, *words):
    refused(controller.run("serve", "--config", controller.configure(), check=False, timeout=60), *words)


@contextlib.contextmanager
def changed(controller, **settings):
    """Of its configuration, for a while."""
    before = {name: getattr(controller, name) for name in settings}
    vars(controller).update(settings)
    yield
    vars(controller).update(before)


@contextlib.contextmanager
def without_mesos(controller):
    """Its master is a port that is taken, and at which nobody listens."""
    with socket.socket() as dead:
        dead.bind(("127.0.0.1", 0))
        with changed(controller, master=f"127.0.0.1:{dead.getsockname()[1]}"):
            yield


def events(controller, kind):
    """Their payloads, from its own copy."""
    return [event[kind] for event in map(json.loads, own_log(controller, last_seq(controller))) if kind in event]


def tenants(controller):
    return {tenant["name"] for tenant in controller.get("/v1/tenants")["items"]}


def gauge(controller, name):
    return float(re.search(rf"^{name}\S* (\S+)", controller.get("/metrics"), re.MULTILINE)[1])


def plan_differences(controller):
    return gauge(controller, "esaas_ha_plan_differences")


def plans_pending(controller):
    return gauge(controller, "esaas_ha_plans_pending")


class HaStory:
    def __init__(self, lab):
        self.lab = lab
        self.began = time.monotonic()

    def report(self, what):
        print(f"{time.monotonic() - self.began:6.1f} s  {what}", flush=True)

    def standbys(self):
        leader = self.lab.leader()
        return [each for each in self.lab.controllers if each is not leader]

    def assert_same_logs(self):
        through = last_seq(self.lab.leader())
        first, *others = (own_log(each, through) for each in self.lab.controllers)
        assert len(first) == through and all(other == first for other in others), "the logs differ"

    @contextlib.contextmanager
    def under_writes(self, cluster, what):
        """Yields a function that waits until each writer has had a new write acknowledged. The history is checked at the end."""
        history = History(self.lab.root / "history.jsonl")
        writers = [Labeller(f"writer{number}", self.lab, history, 1, cluster) for number in range(3)]
        for writer in writers:
            writer.start()

        def all_write():
            since = time.time()
            self.lab.wait("all write", lambda: all(max(each.acknowledged.values(), default=0) > since for each in writers))

        yield all_write
        for writer in writers:
            writer.stop()
        through = last_seq(self.lab.leader())
        for each in self.lab.controllers:
            history.note("log", controller=each.name, events=own_log(each, through))
        checker = Checker(map(json.loads, history.path.read_text().splitlines()))
        found = [*checker.check_writes(), *checker.check_order(), *checker.check_logs(), *checker.check_terms()]
        assert not found, found
        self.report(f"{what}: {checker.summary().splitlines()[0]}")
