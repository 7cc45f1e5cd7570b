"""What every platform owes the controller (reconcilers/loop/platform.h), as users see it. The second argument names the platform:
embedded, mesos or kubernetes."""

import contextlib
import json
import os
import signal
import sys

import on_kubernetes
import real_mesos
from documents import ask
from installation import Installation
from kubernetes_story import KubernetesStory

# Each outcome, and the intent that has to be in the log before it.
INTENTS = {"place_reserved": "place_intended", "task_status_changed": "task_launch_intended", "place_released": "place_release_intended"}


class Contract(KubernetesStory):
    def node(self):
        return self.esaas.nodes(self.name)["data-0"]

    def home(self):
        return [self.node()["place"][part] for part in ("volume_id", "address", "http_port")]

    def check_data(self):
        self.wait_whole(1, "with its data")
        assert self.home() == self.first_home and ask(self.known[0], "/books/book/1", timeout=30)["found"]
        self.check_ledger()

    def a_place_outlives_a_crash_of_the_controller(self):
        self.esaas.run("tenant", "create", "shop")
        self.esaas.run("cluster", "create", self.name, "--tenant", "shop", "--nodes", "1", "--cpus-milli", "200", "--mem-mib", "512",
                       "--disk-mib", "1024")
        self.esaas.kill()
        self.esaas.start()
        self.wait_whole(1, "created")
        self.learn_addresses()
        self.first_home = self.home()
        ask(self.known[0], "/books", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}, "PUT", timeout=30)
        ask(self.known[0], "/books/book/1", {"title": "Emma"}, "PUT", timeout=30)

    def a_task_outlives_the_controller(self):
        attempts = self.attempts()
        self.esaas.kill()
        self.esaas.start()
        self.do("label", "seen=again")
        assert self.attempts() == attempts

    def an_end_is_reported_even_if_no_controller_saw_it(self):
        attempts = self.attempts()
        (pid,) = self.esaas.processes("data-0")
        self.esaas.kill()
        os.kill(pid, signal.SIGKILL)
        self.esaas.start()
        self.wait_restarted(attempts, ["data-0"], 1, "killed")

    def a_log_can_be_read(self):
        assert "started" in self.esaas.run("cluster", "logs", self.name, "data-0").stdout

    def a_stopped_node_keeps_its_place(self):
        self.do("suspend")
        assert not self.esaas.processes("data-0")
        self.do("resume")

    def a_lack_of_room_is_said(self):
        large = KubernetesStory(self.esaas, self.lab, "large")
        self.esaas.run("cluster", "create", "large", "--tenant", "shop", "--nodes", "1", "--cpus-milli", "64000")
        large.wait_said("waits_for_offer")
        large.do("delete", "--confirm", "large", "--keep", "0s")

    def a_release_leaves_nothing(self):
        self.do("delete", "--confirm", self.name, "--keep", "0s")
        self.esaas.wait("nothing is reserved", lambda: not self.esaas.json("ledger"))
        assert not self.esaas.processes("data-0")

    def intents_come_first(self):
        seen = set()
        lines = self.esaas.run("events", "--cluster", self.name, "--at", str(self.esaas.readiness()["durable_seq"]), "--json").stdout
        for event in map(json.loads, lines.splitlines()):
            node = event.get(event["kind"], {}).get("node")
            assert event["kind"] not in INTENTS or (INTENTS[event["kind"]], node) in seen, event
            seen.add((event["kind"], node))
        assert {kind for kind, _ in seen} >= set(INTENTS)

    def run(self):
        if self.esaas.server is None:
            self.esaas.start()
        for clause in (self.a_place_outlives_a_crash_of_the_controller, self.a_task_outlives_the_controller,
                       self.an_end_is_reported_even_if_no_controller_saw_it, self.a_log_can_be_read,
                       self.a_stopped_node_keeps_its_place, self.a_lack_of_room_is_said):
            clause()
            self.check_data()
            self.report(clause.__name__)
        self.a_release_leaves_nothing()
        self.intents_come_first()


if sys.argv[2] == "kubernetes":
    on_kubernetes.main(Contract, machines=1)
elif sys.argv[2] == "mesos":
    real_mesos.main(Contract, "127.0.143.11", agents=1)
else:
    with contextlib.closing(Installation(sys.argv[1], first_agent_address="127.0.143.31", agents=1)) as esaas:
        Contract(esaas, None).run()
    print("1 passed, 0 failed")
