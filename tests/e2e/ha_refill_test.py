"""ha_refill_test.py ESAAS KAFKA_VERSION [CASE...]: Kafka loses or endangers the log in one way after another. Each time the
controllers stop writing, keep their copies and say so, and `esaas log refill` brings back all that was acknowledged."""

import json
import shutil
import subprocess
import sys

from ha_controller import BROKEN
from ha_lab import TOPIC, LoopbackLab
from ha_story import QUICK, HaStory, gauge, refused, tenants

SHARED = f"{TOPIC}-shared"
KAFKA = {"log.retention.check.interval.ms": 500, "log.initial.task.delay.ms": 500}


class Refill(HaStory):
    def __init__(self, lab):
        super().__init__(lab)
        self.first, self.second = lab.controllers
        self.tenant_at = {}  # by the number of its event
        self.passwords, self.revoked = {}, []

    # --- what is acknowledged ---

    def write(self, controller=None):
        """A tenant, a password and a revoked token. Answers the tenant."""
        leader, number = controller or self.lab.leader(), len(self.revoked)
        name = f"t{number}"
        created = leader.request("POST", "/v1/tenants", {"name": name})
        assert created.status == 201, created
        assert self.tenant_at.setdefault(created.body["seq"], name) == name, "an event number was acknowledged twice"
        file = self.lab.root / "password"
        file.write_text(f"the password of person {number}\n")
        leader.run("person", "create", f"p{number}", "--role", f"viewer:{name}", "--password-file", file)
        self.passwords[f"p{number}"] = file.read_text().strip()
        token = self.lab.root / f"token{number}"
        leader.run("token", "issue", "viewer", "--tenant", name, "--out", token)
        leader.run("token", "revoke", next(each["token_id"] for each in leader.json("token", "list") if each.get("tenant") == name))
        self.revoked.append(token.read_text().split()[0])
        return name

    def assert_nothing_is_lost(self):
        leader = self.lab.leader()
        for each in self.lab.controllers:
            each.wait_ready()
            assert tenants(each) == set(self.tenant_at.values()), each.name
            assert each.request("GET", "/v1/tenants", headers={"Authorization": f"Bearer {self.revoked[-1]}"}).status == 401
            assert gauge(each, "esaas_ha_halted") == 0 and not list(each.data.glob("log.dropped-*"))
        for name, password in list(self.passwords.items())[-2:]:
            answer = leader.request("POST", "/v1/session", {"name": name, "password": password}, {"Authorization": None})
            assert answer.status == 200, (name, answer)
        self.write()
        self.assert_same_logs()

    # --- the controllers ---

    def await_halted_gauge(self, value, among=None):
        """Each controller checks the topics on its own schedule, so they change one after the other."""
        def has_value(controller):
            assert controller.is_running(), controller.end_of_log()
            try:
                return gauge(controller, "esaas_ha_halted") == value
            except (*BROKEN, AssertionError):  # it is between two roles
                return False

        for each in among or self.lab.controllers:
            self.lab.wait(f"esaas_ha_halted of {each.name} is {value}", lambda controller=each: has_value(controller))

    def await_halt(self, *words, among=None):
        self.await_halted_gauge(1, among)
        for each in among or self.lab.controllers:
            answer = self.lab.wait("changes are refused", lambda controller=each: (
                tried := controller.request("POST", "/v1/tenants", {"name": "never"})).status == 503
                and "stopped writing" in tried.body["detail"] and tried)
            assert answer.rule == "no_leader", answer
            shown = each.run("controllers").stdout
            assert "esaas log refill" in shown and (not words or any(word in shown for word in words)), shown
        print(shown, flush=True)

    def refill(self, *options, beside=None, check=True):
        done = (beside or self.second).run("log", "refill", "--config", (beside or self.second).config, *options, check=check)
        print(done.stderr + done.stdout, flush=True)
        return done

    def stop_all(self):
        for each in self.lab.controllers:
            each.stop()

    def launch_all(self):
        for each in self.lab.controllers:
            each.launch()

    def start_from_kafka_alone(self):
        """A controller with an empty disk and nobody to ask shows what Kafka really holds."""
        self.stop_all()
        shutil.rmtree(self.second.data)
        self.second.start()
        self.first.start()
        self.assert_nothing_is_lost()

    # --- the cases ---

    def begin(self):
        self.lab.start_controllers()
        self.write()

    def nothing_lost(self):
        assert json.loads(self.refill("--json").stdout) == {"refilled": False}
        self.assert_nothing_is_lost()

    def gone_back(self):
        self.lab.kafka.copy_disks()
        self.write()
        self.lab.kafka.go_back()
        self.await_halt()
        assert all(tenants(each) == set(self.tenant_at.values()) for each in self.lab.controllers)
        assert "verified" in self.refill().stdout
        self.assert_nothing_is_lost()
        self.start_from_kafka_alone()

    def gone_back_beside_a_short_copy(self):
        """The standby's copy fits the topic that went back. No secret is lost, so only the other copy tells."""
        [short], long = self.standbys(), self.lab.leader()
        short.stop()
        self.lab.kafka.copy_disks()
        self.tenant_at[long.request("POST", "/v1/tenants", {"name": "late"}).body["seq"]] = "late"
        long.kill()
        self.lab.kafka.go_back()
        self.launch_all()
        self.await_halt("ends at event")
        long.stop()
        short.stop()
        short.launch()
        self.await_halt(among=[short])
        refused(self.refill(beside=short, check=False), f"does not run: {long.name}")
        long.launch()
        self.await_halt()
        refused(self.refill("--from", short.name, check=False), f"{long.name} has a better copy")
        assert json.loads(self.refill("--json", beside=short).stdout)["from"] == long.name
        self.assert_nothing_is_lost()

    def secrets_lost(self):
        self.stop_all()
        self.lab.kafka.configure(SHARED, {"cleanup.policy": "delete", "retention.ms": 1})
        self.lab.wait("the shared topic is empty", lambda: not self.lab.kafka.brokers[0].offsets(SHARED))
        self.lab.kafka.configure(SHARED, {"cleanup.policy": "compact", "retention.ms": -1})
        shutil.rmtree(self.second.data)  # this one has no secrets to compare with
        self.second.launch()
        self.lab.wait("it misses them all the same", lambda: "has lost its secrets" in self.second.log.read_text())
        refused(self.refill(check=False), "has no secrets")
        self.first.launch()
        self.await_halt("secrets")
        assert f"of {self.first.name}," in self.refill().stdout
        self.assert_nothing_is_lost()
        self.start_from_kafka_alone()

    def secrets_with_another(self):
        """The chosen controller has all events, but was stopped when a password was set. Only before any other refill, after which
        a controller reads nothing while the gate is lost."""
        self.first.stop()
        self.write(self.lab.leader())
        self.second.stop()
        self.lab.kafka.topics("--delete", "--topic", SHARED)
        self.launch_all()
        self.await_halt("holds its secrets")
        self.refill("--from", self.first.name)
        self.assert_nothing_is_lost()
        self.start_from_kafka_alone()

    def reconfigured(self):
        self.lab.kafka.configure(TOPIC, {"retention.ms": 86_400_000, "flush.messages": 77})
        self.await_halt("retention.ms is 86400000")
        self.lab.kafka.configure(TOPIC, {"retention.ms": -1})
        self.await_halted_gauge(0)
        self.assert_nothing_is_lost()
        self.report("a setting that was corrected by hand needed no refill")
        self.lab.kafka.configure(TOPIC, {"retention.ms": 1})
        self.await_halt("retention.ms is 1 ")
        self.lab.wait("the topic is empty", lambda: not self.lab.kafka.brokers[0].offsets(TOPIC))
        self.first.stop()
        refused(self.first.run("log", "move", "--from-kafka", "--config", self.first.config, check=False), "esaas log refill")
        self.first.launch()
        self.await_halt("retention.ms is 1 ")
        assert "retention.ms from 1 to -1" in self.refill().stderr
        assert "flush.messages=77" in self.lab.kafka.topics("--describe", "--topic", TOPIC)
        self.assert_nothing_is_lost()
        self.start_from_kafka_alone()

    def partitions_added(self):
        for topic in (TOPIC, SHARED):
            self.lab.kafka.topics("--alter", "--topic", topic, "--partitions", 3)
        self.start_from_kafka_alone()

    def deleted(self):
        self.lab.kafka.topics("--delete", "--topic", f"{TOPIC},{SHARED}")
        self.await_halt("has no topic")
        self.first.stop()
        self.first.launch()
        self.await_halt("has no topic")
        assert f"created topic {SHARED}" in self.refill().stderr
        self.assert_nothing_is_lost()
        self.start_from_kafka_alone()

    def forked(self):
        """The only copy of the newest events is away while Kafka loses them, so the log goes on without them."""
        [short], long = self.standbys(), self.lab.leader()
        short.stop()
        self.lab.kafka.copy_disks()
        kept = self.write(long)
        long.kill()
        self.lab.kafka.go_back()
        short.start()
        short.run("tenant", "create", "other-branch")
        long.launch()
        self.await_halt("is not the one in the topic", "secrets")
        assert kept in tenants(long) and kept not in tenants(short)
        refused(self.refill(check=False), "--from NAME --accept-loss")
        self.refill("--from", long.name, "--accept-loss")
        [dropped] = self.lab.wait("the other branch is set aside", lambda: list(short.data.glob("log.dropped-*")))
        shutil.rmtree(dropped)
        self.assert_nothing_is_lost()
        self.start_from_kafka_alone()

    def stranger_in_the_group(self):
        """Members are ordered by their client's name, so this one gets the partition."""
        with subprocess.Popen(["kcat", "-b", self.lab.kafka.addresses[0], "-X", "client.id=console-consumer", "-G", TOPIC, TOPIC],
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as stranger:
            try:
                assert any(f"assigned: {TOPIC} [0]" in line for line in stranger.stderr)
                [standby], leader = self.standbys(), self.lab.leader()
                leader.kill()
                assert self.lab.leader() is standby and "claims_without_election" in standby.log.read_text()
                leader.start()
            finally:
                stranger.kill()
        self.assert_nothing_is_lost()


CASES = ["nothing-lost", "secrets-with-another", "gone-back", "gone-back-beside-a-short-copy", "stranger-in-the-group", "secrets-lost",
         "reconfigured", "partitions-added", "deleted", "forked"]

if __name__ == "__main__":
    esaas, kafka_version, *cases = sys.argv[1:]
    with LoopbackLab(esaas, "127.0.165.11", agents=1, ha=QUICK, version=None, kafka_settings=KAFKA,
                     kafka_version=kafka_version) as lab:
        story = Refill(lab)
        story.begin()
        for case in cases or CASES:
            getattr(story, case.replace("-", "_"))()
            story.report(case)
    print(f"{len(cases or CASES)} passed, 0 failed")
