"""ha_move_test.py ESAAS: an installation with a cluster moves its log into Kafka, gets a standby, loses its leader in the
middle of an operation, and moves back. Each way to do it wrongly is refused. Keys, passwords and nodes outlast all of it."""

import sys

from ha_lab import LoopbackLab
from ha_story import QUICK, HaStory, changed, events, refused, refuses_to_serve, tenants, without_mesos

CLIENT = "127.0.161.99"
PASSWORDS = {"ada": "set before the log was moved", "bob": "set while the log is in Kafka"}


class Move(HaStory):
    def __init__(self, lab):
        super().__init__(lab)
        self.first, self.second = lab.controllers

    @staticmethod
    def move(controller, direction):
        return controller.run("log", "move", direction, "--config", controller.configure(), check=False)

    def add_person(self, controller, name):
        file = self.lab.root / "password"
        file.write_text(PASSWORDS[name] + "\n")
        controller.run("person", "create", name, "--role", "viewer:shop", "--password-file", file)

    @staticmethod
    def label(controller):
        answer = controller.request("PATCH", "/v1/clusters/search/labels", {"labels": [{"key": "team", "value": "a"}]},
                                    {"Idempotency-Key": "before-the-move"})
        assert answer.status == 202, answer
        return answer.body

    def assert_nothing_is_lost(self, controller):
        for name, password in PASSWORDS.items():
            for tried, status in ((password, 200), ("not the password at all", 401)):
                answer = controller.request("POST", "/v1/session", {"name": name, "password": tried}, {"Authorization": None})
                assert answer.status == status, (name, answer)
        assert (again := self.label(controller)) == {**self.labelled, "replayed": True}, again
        assert self.pids.items() <= self.lab.node_pids().items(), "a node was restarted"

    def begin_embedded(self):
        with changed(self.first, ha=None):
            self.first.start()
        self.lab.take_token(self.first)
        self.first.run("tenant", "create", "shop")
        self.first.run("operation", "wait", self.first.create_cluster("search", 1), "--timeout", 240)
        self.add_person(self.first, "ada")
        self.labelled, self.pids = self.label(self.first), self.lab.node_pids()
        assert len(self.pids) == 1
        self.report("an embedded installation has a cluster")

    def move_wrongly(self):
        first, second = self.first, self.second
        refused(self.move(first, "--to-kafka"), "another process has locked the log")
        first.stop()
        refuses_to_serve(first, "log move --to-kafka")
        self.lab.kafka.topics("--create", "--topic", "forgetful", "--partitions", 2, "--config", "retention.ms=60000")
        with changed(first, ha={**first.ha, "topic": "forgetful"}):
            refused(self.move(first, "--to-kafka"), "partitions", "retention.ms")
        with changed(first, ha={**first.ha, "key_file": self.key_file("short")}):
            refused(self.move(first, "--to-kafka"), "key_file")
        taken = self.lab.root / "taken"
        with changed(first, ha={**first.ha, "topic": "taken"}), changed(second, ha={**second.ha, "topic": "taken"}, data=taken):
            with without_mesos(second):
                second.launch()
            self.lab.wait("another installation leads", (taken / "admin-token").exists)
            refused(self.move(first, "--to-kafka"), f"controller {second.name} runs")
            second.stop()
            refused(self.move(first, "--to-kafka"), "has events that this log does not have")
        self.report("refused: a running server or controller, [ha] before the move, a bad key, an unsafe topic, another's topic")

    def key_file(self, key):
        file = self.lab.root / "other.key"
        file.touch(0o600)
        file.write_text(key + "\n")
        return str(file)

    def move_in(self):
        moved = self.move(self.first, "--to-kafka")
        assert moved.returncode == 0, moved
        refused(self.move(self.first, "--to-kafka"), "already")
        with changed(self.first, ha=None):
            refuses_to_serve(self.first, "log move --from-kafka")
        with changed(self.second, ha={**self.second.ha, "key_file": self.key_file("another" * 8)}):
            refuses_to_serve(self.second, "key_file")
        self.first.launch()
        self.lab.leader()
        self.second.start()
        assert f"seeded from={self.first.name}" in self.second.log.read_text(), self.second.end_of_log()
        self.assert_same_logs()
        self.report("the log is in Kafka, and a standby is seeded; refused: a second move, a copy without [ha], another key")

    def use_the_standby(self):
        standby = self.second
        self.lab.wait("the standby is current", lambda: standby.request("GET", "/v1/tenants").headers["ESaaS-Role"] == "standby")
        for number in range(20):
            written = standby.request("POST", "/v1/tenants", {"name": f"t{number}"}, source=CLIENT)
            assert written.status == 201 and written.headers["ESaaS-Controller"] == self.first.name, written
            read = standby.request("GET", "/v1/tenants")
            assert f"t{number}" in [tenant["name"] for tenant in read.body["items"]], read
            assert int(read.headers["ESaaS-Log-Seq"]) >= written.body["seq"], read
            assert read.headers["ESaaS-Role"] == "standby" and "ESaaS-Lag-Ms" in read.headers, read.headers.items()
        [entry] = [entry for entry in standby.json("audit") if entry.get("tenant") == "t19"]
        assert entry["address"] == CLIENT, entry
        for controller in self.lab.controllers:
            for forged in ("192.0.2.1", "192.0.2.1 " + "0" * 64, "controller", "controller " + "0" * 64):
                answer = controller.request("POST", "/v1/tenants", {"name": "forged"}, {"ESaaS-Peer": forged})
                assert answer.status == 403, (forged, answer)
        assert "forged" not in tenants(self.first)
        self.add_person(standby, "bob")
        self.report("the standby forwards with the client's address and reads what was written; a forged ESaaS-Peer is refused")

    def fail_over(self):
        operation = self.first.json("cluster", "scale", "search", 2)["operation_id"]
        pids = self.lab.wait("the new node starts", lambda: len(found := self.lab.node_pids()) == 2 and found)
        self.first.kill()
        assert self.second.get(f"/v1/operations/{operation}")["status"] == "running"
        self.second.run("--server", f"{self.first.url},{self.second.url}", "tenant", "create", "during")  # it waits for a leader
        self.second.run("operation", "wait", operation, "--timeout", 240)
        self.pids = pids
        self.assert_nothing_is_lost(self.second)
        started = events(self.second, "controller_started")[-1]
        assert started["controller"] == self.second.name and self.first.name in started["why"], started
        self.report(f"an operation went on over a failover ({started['why']})")

    def move_out(self):
        """Into the directory of the one that was killed, which is behind."""
        refused(self.move(self.first, "--from-kafka"), f"controller {self.second.name} runs")
        self.second.run("tenant", "create", "last")
        self.second.stop()
        moved = self.move(self.first, "--from-kafka")
        assert moved.returncode == 0, moved
        refuses_to_serve(self.second, "moved out", f"by controller {self.first.name}")
        refused(self.move(self.second, "--from-kafka"), f"controller {self.first.name} has moved the log out", "--again")
        with changed(self.first, ha=None):
            self.first.start()
        assert "last" in tenants(self.first)
        self.first.run("tenant", "create", "alone")
        self.assert_nothing_is_lost(self.first)
        self.first.stop()
        self.first.run("log", "verify", "--data-dir", self.first.data)
        self.report("the log is embedded again")
        self.second.run("log", "move", "--from-kafka", "--again", "--config", self.second.configure())
        replayed = self.second.run("replay", "--data-dir", self.second.data).stdout
        assert "last" in replayed and "alone" not in replayed, replayed
        self.report("a second controller gets the log only with --again, as it was at the move")

    def run(self):
        self.begin_embedded()
        self.move_wrongly()
        self.move_in()
        self.use_the_standby()
        self.fail_over()
        self.move_out()


if __name__ == "__main__":
    with LoopbackLab(sys.argv[1], "127.0.161.11", ha=QUICK) as lab:
        Move(lab).run()
    print("1 passed, 0 failed")
