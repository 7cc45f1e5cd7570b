"""ha_versions_test.py ESAAS [COMMIT]: this version beside that one, or the first one that knew [ha]. An upgrade as the manual has it
and the way back, under writes; each version leads, follows, forwards to and seeds the other. Past usage keeps its bytes."""

import shutil
import sys
from datetime import UTC, datetime

from ha_clients import last_seq, own_log
from ha_lab import LoopbackLab
from ha_story import QUICK, HaStory, events, plan_differences, plans_pending
from installation import fetched_tool

FIRST_WITH_HA = "2976dd3750a2"


class Versions(HaStory):
    def __init__(self, lab, commit):
        super().__init__(lab)
        self.commit, self.old, self.new = commit, fetched_tool("earlier", commit) / "esaas", lab.binary

    def replace(self, controller, binary, wipe=False):
        controller.stop()
        controller.binary = binary
        if wipe:
            shutil.rmtree(controller.data)
            controller.log.unlink()
        controller.start()
        assert not wipe or "seeded" in controller.log.read_text(), controller.end_of_log()
        self.wait_until_all_can_lead()

    def wait_until_all_can_lead(self):
        self.lab.wait("all can lead",
                      lambda: not any(each.get("problem") for each in self.lab.leader().get("/v1/controllers")["items"]))

    def compare_plans(self, standby, created):
        through = last_seq(self.lab.leader())
        own_log(standby, through)
        if standby.binary == self.new:
            # Plans are compared when a cluster is quiet, which the one under writes never is.
            self.lab.wait("the standby has compared the other plans", lambda: plans_pending(standby) == 1, 120)
            return
        # The earlier standby gives no sign that it has compared, so its program is asked about its copy of the log.
        standby.stop()
        planned = standby.json("plan", "--data-dir", standby.data, check=False)  # it exits with 1 if it would act
        assert planned["last_seq"] >= through and planned["moments_at_rest"] > 0, planned
        # The one intended difference: this version stores no quorum for a single master, because a second one would inherit it.
        intended = [(created, "set_minimum_master_nodes")] if self.commit == FIRST_WITH_HA else []
        assert [(each["cluster"], each["action"]) for each in planned["actions"]] == intended, planned
        standby.start()
        self.wait_until_all_can_lead()

    def work_together(self, cluster):
        """A standby of the other version forwards a creation, and would have planned it the same."""
        leader = self.lab.leader()
        other = next(each for each in self.standbys() if each.binary != leader.binary)
        other.run("operation", "wait", other.create_cluster(cluster, 1), "--timeout", 240)
        self.pids |= self.lab.node_pids()
        self.compare_plans(other, cluster)
        assert self.lab.leader() is leader
        assert not events(leader, "plan_differed") and not any(map(plan_differences, self.lab.controllers))
        versions = {each["name"]: each["version"] for each in other.get("/v1/controllers")["items"]}
        assert versions[leader.name] != versions[other.name], versions
        self.report(f"{versions[leader.name]} leads and {versions[other.name]} stands by")

    def run(self):
        first, second, third = self.lab.controllers
        for each in self.lab.controllers:
            each.binary, each.more = self.old, "[store]\nsnapshot_events = 100\n"
        self.lab.start_controllers()
        began = datetime.now(UTC)
        first.run("tenant", "create", "shop")
        first.run("operation", "wait", first.create_cluster("search", 1), "--timeout", 240)
        self.pids = self.lab.node_pids()
        export = ("export", "usage", "--format", "csv", "--from", f"{began:%FT%TZ}", "--to", f"{datetime.now(UTC):%FT%TZ}")
        usage = first.run(*export).stdout
        assert "search" in usage, usage
        with self.under_writes("search", "there and back") as all_write:
            self.replace(second, self.new, wipe=True)
            self.replace(third, self.new)
            self.work_together("second")
            first.stop()
            assert self.lab.leader().binary == self.new
            first.start()
            self.replace(first, self.new)
            assert all(each.run(*export).stdout == usage for each in self.lab.controllers)
            self.replace(first, self.old, wipe=True)
            self.work_together("third")
            for each in (second, third):
                each.kill()
            assert self.lab.leader() is first
            all_write()
            for each in (second, third):  # on the copies and snapshots that the new version wrote
                each.binary = self.old
                each.start()
            all_write()
        versions = [each["version"] for each in events(first, "controller_started")]
        assert versions[0] == versions[-1] and len(set(versions)) == 2, versions
        assert self.lab.node_pids() == self.pids and len(self.pids) == 3, "a node was restarted"


if __name__ == "__main__":
    with LoopbackLab(sys.argv[1], "127.0.163.11", controllers=3, ha=QUICK) as lab:
        Versions(lab, *sys.argv[2:] or [FIRST_WITH_HA]).run()
    print("1 passed, 0 failed")
