"""What the stories of several controllers on loopback share."""

import contextlib
import json
import socket
import time

from ha_clients import last_seq, own_log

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
