"""ha_standby_test.py ESAAS: three controllers from day to day. Backup, digests and the past; plans that differ; an outage of
Kafka; a copy with events that Kafka never had; all controllers replaced one by one under writes; a newer
version's message."""

import json
import shutil
import subprocess
import sys

from ha_clients import last_seq
from ha_lab import TOPIC, VERSION, LoopbackLab
from ha_story import QUICK, HaStory, changed, events, plan_differences, plans_pending, tenants, without_mesos
from installation import java_home


class Standbys(HaStory):
    def begin(self):
        self.backups = self.lab.root / "backups"
        self.backups.mkdir()
        for each in self.lab.controllers:
            each.more = f'[backup]\ndirectory = "{self.backups}"\n'
        self.lab.start_controllers()
        for each in self.standbys():  # they asked at the same time
            assert "seeded" in each.log.read_text(), each.end_of_log()
        standby = self.standbys()[0]
        standby.run("tenant", "create", "shop")
        standby.run("operation", "wait", standby.create_cluster("search", 1), "--timeout", 240)
        self.lab.wait("the standbys are to compare its plan", lambda: all(map(plans_pending, self.standbys())))
        self.pids = self.lab.node_pids()
        self.report("three controllers run a cluster")

    def keep_and_look_back(self):
        standby = self.standbys()[0]
        before = last_seq(self.lab.leader())
        standby.run("tenant", "create", "later")
        for each in self.lab.controllers:
            assert [tenant["name"] for tenant in each.json("--at", before, "tenant", "list")] == ["shop"]
        digests = self.lab.root / "digests.json"
        digests.write_text(json.dumps([standby.json("digest", "sign")]))
        standby.run("backup", "take", "--name", "one", "--secrets", "--wait")
        restored = self.lab.add_controller()
        self.lab.controllers.remove(restored)
        standby.run("restore", "--backups", self.backups, "--data-dir", restored.data)
        for data in (restored.data, *(each.data for each in self.lab.controllers)):
            standby.run("log", "verify", "--data-dir", data, "--digests", digests)
        standby.stop()
        for data in (restored.data, standby.data):
            assert "later" in standby.run("replay", "--data-dir", data).stdout
        standby.start()
        restored.launch()
        assert restored.process.wait(timeout=90) == 1, "a rollback must not be dropped in silence"
        assert "set a new ha.topic" in restored.log.read_text(), restored.end_of_log()
        with changed(restored, ha=None), without_mesos(restored):
            self.alone(restored, lambda: self.assert_signs(restored))
        self.report("--at, a digest, a backup that serves alone, log verify and replay")

    @staticmethod
    def assert_signs(controller):
        """With the key that was in Kafka."""
        assert tenants(controller) == {"shop", "later"}
        controller.run("digest", "sign")
        assert len({digest["public_key"] for digest in controller.json("digest", "list")}) == 1

    def alone(self, controller, action):
        """Without Mesos it is never ready."""
        controller.launch()
        try:
            self.lab.wait(f"{controller.name} answers", lambda: controller.run("tenant", "list", check=False).returncode == 0, 30)
            action()
            controller.stop()
        finally:
            controller.kill()

    def compare_plans(self):
        self.lab.wait("the standbys have compared every plan", lambda: not any(map(plans_pending, self.standbys())), 120)
        leader, standbys = self.lab.leader(), self.standbys()
        assert not events(leader, "plan_differed") and not any(map(plan_differences, self.lab.controllers))
        other_java = self.lab.root / "java"
        other_java.symlink_to(java_home())
        catalogues = (self.lab.catalogue.replace(java_home(), str(other_java)),
                      self.lab.catalogue.replace(f'version = "{VERSION}"', 'version = "2.4.6"'))
        for standby, catalogue in zip(standbys, catalogues, strict=True):
            standby.stop()
            with changed(standby, catalogue=catalogue):
                standby.start()
        self.lab.wait("both standbys can lead",
                      lambda: not any(each.get("problem") for each in leader.get("/v1/controllers")["items"]))
        operation = leader.create_cluster("second", 1)
        for standby, words in zip(standbys, ("Java", f"lacks version {VERSION}"), strict=True):
            self.lab.wait(f"{standby.name} tells of {words}", lambda name=standby.name, words=words: any(
                each["controller"] == name and words in each["what"] for each in events(leader, "plan_differed")), 40)
            assert plan_differences(standby) >= 1
        assert plan_differences(leader) == 0
        leader.run("operation", "wait", operation, "--timeout", 240)
        self.pids |= self.lab.node_pids()
        for standby in standbys:
            standby.stop()
            standby.start()
        self.report("equal controllers have equal plans; another Java and a missing version are an event and a metric")

    def lose_kafka(self):
        leader = self.lab.leader()
        self.lab.kafka.kill()
        under_way = leader.request("POST", "/v1/tenants", {"name": "under-way"})  # the term ends while it waits
        assert under_way.status == 503, under_way
        # Not to be ready is too little: between the end of its lease and its new role, a leader refuses reads too.
        self.lab.wait("all stand by", lambda: all(each.stands_by() for each in self.lab.controllers), 30)
        for each in self.lab.controllers:
            def change(controller=each):
                answer = controller.request("POST", "/v1/tenants", {"name": "never"})
                assert answer.status == 503 and int(answer.headers["Retry-After"]) > 0, (answer, answer.headers.items())
                return answer.rule == "no_leader"
            self.lab.wait("changes are refused", change, 10)
            assert tenants(each) == {"shop", "later"}
            assert each.get("/v1/clusters/search")["health"]["status"] == "green"
        self.lab.kafka.start()
        self.lab.leader().run("tenant", "create", "again")
        assert "never" not in tenants(self.lab.leader())
        self.report("without Kafka reads went on, and changes got 503 with Retry-After")

    def drop_a_tail(self):
        """Once where the topic has other events in its place, and once where the topic ends before it."""
        for is_overtaken in (True, False):
            copy = self.standbys()[0]
            copy.stop()
            (copy.data / "log/TOPIC").unlink()
            with changed(copy, ha=None), without_mesos(copy):
                self.alone(copy, lambda: copy.run("tenant", "create", "stray"))  # noqa: B023
            for number in range(10 if is_overtaken else 0):
                self.lab.leader().run("tenant", "create", f"meanwhile{number}")
            copy.start()
            [dropped] = self.lab.wait("the copy is dropped", lambda: list(copy.data.glob("log.dropped-*")), 30)  # noqa: B023
            assert f"kept_in={dropped}" in copy.log.read_text()
            copy.wait_ready()
            self.assert_same_logs()
            assert not any("stray" in tenants(each) for each in self.lab.controllers)
            shutil.rmtree(dropped)
        self.report("copies with events that Kafka never had were dropped")

    def replace_all(self):
        """The leader each time, by one with an empty disk."""
        replaced = set()
        with self.under_writes("search", "all were replaced under writes") as all_write:
            while len(replaced) < len(self.lab.controllers):
                leader = self.lab.leader()
                old = next(each for each in (leader, *self.lab.controllers) if each not in replaced)
                old.stop()
                shutil.rmtree(old.data)
                if old is leader:
                    why = events(self.lab.leader(), "controller_started")[-1]["why"]
                    assert why == f"{old.name} was stopped", why
                old.start()
                all_write()
                replaced.add(old)

    def meet_a_newer_version(self):
        """A message of a kind that this version does not know, as a newer leader might write it."""
        leader, standbys = self.lab.leader(), self.standbys()
        message = self.lab.root / "newer"
        message.write_bytes(b"esl1\x4a\x00")
        subprocess.run(["kcat", "-P", "-b", self.lab.kafka.addresses[0], "-t", TOPIC, "-p", "0", message], check=True, timeout=60)
        self.lab.wait("the standbys ask for an upgrade", lambda: leader.run("controllers").stdout.count("needs an upgrade") == 2)
        for number, each in enumerate(standbys):
            each.run("tenant", "create", f"newer{number}")
            assert f"newer{number}" in tenants(each), "a standby that has stopped following forwards reads"
        self.report("standbys that cannot read a newer log say so, and still serve")

    def run(self):
        self.begin()
        self.keep_and_look_back()
        self.compare_plans()
        self.lose_kafka()
        self.drop_a_tail()
        self.replace_all()
        self.meet_a_newer_version()
        assert self.lab.node_pids() == self.pids and len(self.pids) == 2, "a node was restarted"


if __name__ == "__main__":
    with LoopbackLab(sys.argv[1], "127.0.162.11", controllers=3, ha=QUICK) as lab:
        Standbys(lab).run()
    print("1 passed, 0 failed")
