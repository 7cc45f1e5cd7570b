"""access_lists_test.py ESAAS: a master whose access lists hide one tenant's role, and refuse what reservations need.

On the master that ESAAS_MESOS_MASTER names. Nobody may view es-hidden, reserve for es-barred or make volumes for es-diskless;
the principals no-unreserve and no-destroy may not do what they are called after. What is hidden is not gone: its node has its
volume after a restart too. What is refused is told in the master's words and tried again after pauses that grow, and others
are served all the while. Elasticsearch is played by a script that sleeps.
"""

import datetime
import itertools
import json
import os
import signal
import sys
import tempfile
from pathlib import Path

from installation import Installation
from quota_test import VERSION, make_program
from refused_roles_test import RefusedRoles

# Of each tenant or principal: what is tried again and again, and the action that the master refuses.
REFUSALS = {
    "barred": ("place_intended", "RESERVE_RESOURCES"),
    "diskless": ("place_intended", "CREATE_VOLUME"),
    "no-destroy": ("place_release_intended", "DESTROY_VOLUME"),
    "no-unreserve": ("place_release_intended", "UNRESERVE_RESOURCES"),
}
LEAST_PAUSES = (0, 5, 10)  # seconds between one try and the next


def seconds(event):
    return datetime.datetime.fromisoformat(event["time_at"]).timestamp()


class Member(RefusedRoles):
    """One of the controllers on that master, with a cluster that nobody refuses anything."""

    def begin(self):
        self.esaas.start()
        self.esaas.run("tenant", "create", "served")
        self.create("served", "served")
        self.wait_running("served", "beside what is refused")

    def events(self, cluster, kind=None):
        now = datetime.datetime.now(datetime.timezone.utc).isoformat()
        kinds = ("--kind", kind) if kind else ()
        lines = self.esaas.run("--at", now, "events", "--cluster", cluster, *kinds, "--json").stdout.splitlines()
        return [json.loads(line) for line in lines]

    def end_process(self, name):
        """Of the script that plays Elasticsearch there; the node starts again."""
        task = self.task(name)["task_id"]
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            try:
                if task in os.readlink(process / "cwd") and (process / "cmdline").read_bytes() == b"sleep\x00100000\x00":
                    found.append(int(process.name))
            except OSError:
                continue
        assert found, f"the process of {task} is not to be found"
        for pid in found:
            os.kill(pid, signal.SIGKILL)
        self.wait_running(name, "started again", unlike=task)

    def delete(self, name):
        self.esaas.run("cluster", "delete", name, "--confirm", name, "--wait", "--timeout", "60")

    def check_refusal(self, who, cluster):
        kind, action = REFUSALS[who]
        count = len(LEAST_PAUSES) + 1

        def is_told():
            why = self.esaas.run("why", "cluster", cluster, check=False).stdout
            return f"no authorized to perform action {action}" in why.partition("\nheld\n")[2].partition("\nnext\n")[0]

        self.esaas.wait(f"{who}: {action} is tried {count} times", lambda: len(self.events(cluster, kind)) >= count, timeout=240)
        self.esaas.wait(f"{who}: the refusal of {action} is told", is_told)
        tries = [seconds(event) for event in self.events(cluster, kind)][:count]
        pauses = [after - before for before, after in itertools.pairwise(tries)]
        events = [event for event in self.events(cluster) if tries[0] <= seconds(event) < tries[-1]]
        self.report(f"{action} refused after pauses of {', '.join(f'{pause:.1f}' for pause in pauses)} s: {len(events)} events")
        # An offer that was declined meanwhile comes back up to 10 s later: each try may be late, and none is early.
        early = [pause for pause, least in zip(pauses, LEAST_PAUSES, strict=False) if pause < least - 0.1]
        assert not early, pauses
        assert len(events) <= 60, events


class AccessLists:
    def __init__(self, ours, others):
        self.ours = Member(ours)
        self.others = {name: Member(esaas) for name, esaas in others.items()}

    # --- hidden is not gone ---

    def hidden_line(self):
        [line] = self.ours.esaas.json("ledger", "--cluster", "hidden")
        return line

    def is_told(self):
        """Since the controller was last started."""
        log = (self.ours.esaas.root / "esaas.log").read_text().rpartition(" recovered ")[2]
        return any("mesos_hides_roles" in line and "es-hidden" in line for line in log.splitlines())

    def check_hidden(self, volume):
        self.ours.esaas.wait("it says that the role is hidden", self.is_told, timeout=30)
        line = self.hidden_line()
        assert line["status"] == "hidden" and line["place"] == volume and "view_roles" in line["why"], line

    def stay_hidden(self):
        [node] = self.ours.esaas.nodes("hidden").values()
        volume = node["place"]["volume_id"]
        self.check_hidden(volume)
        self.ours.report("the controller says that es-hidden is hidden, and so does its ledger")
        self.ours.esaas.stop()
        self.ours.esaas.start()
        self.check_hidden(volume)
        self.ours.end_process("hidden")
        self.check_hidden(volume)
        [node] = self.ours.esaas.nodes("hidden").values()
        assert node["place"]["volume_id"] == volume, node
        assert not self.ours.events("hidden", "place_failed")
        self.ours.report("restarted, the controller first and then the node: it has its volume")

    # --- what is refused ---

    def ask(self):
        self.ours.begin()
        for name in ("hidden", "barred", "diskless"):
            self.ours.esaas.run("tenant", "create", name)
            self.ours.create(name, name)
        for other in self.others.values():
            other.begin()
            other.create("leaves", "served")
            other.wait_running("leaves", "to be deleted")
            other.esaas.run("cluster", "delete", "leaves", "--confirm", "leaves")
        self.ours.wait_running("hidden", "which is not refused")

    def serve(self):
        """As if nothing were refused."""
        for member in (self.ours, *self.others.values()):
            member.end_process("served")
            member.create("later", "served")
            member.wait_running("later", "beside what is refused")
            member.esaas.run("ledger")  # what is given back in part is no loss, whatever the master's books lack
        self.ours.delete("later")
        self.ours.report("nodes of others start again, new ones have a place")

    def run(self):
        self.ask()
        self.serve()
        self.stay_hidden()
        for name in ("barred", "diskless"):
            self.ours.check_refusal(name, name)
        left = self.ours.esaas.json("ledger", "--status", "without_owner")
        assert not left, f"a refused volume has left its reservation behind: {left}"
        for name, other in self.others.items():
            other.check_refusal(name, "leaves")


def as_principal(name):
    """The master asks nobody for a secret, and believes it."""
    esaas = Installation(sys.argv[1], version=VERSION, master=os.environ["ESAAS_MESOS_MASTER"])
    credentials = esaas.root / "credentials"
    credentials.write_text(f"{name} unused\n")
    credentials.chmod(0o600)
    config = esaas.root / "esaas.toml"
    config.write_text(config.read_text().replace("[mesos]\n", f'[mesos]\ncredentials_file = "{credentials}"\n'))
    return esaas


def main():
    with tempfile.TemporaryDirectory(prefix="esaas-lists-") as folder:
        make_program(folder)
        installations = {name: as_principal(name) for name in ("esaas", "no-destroy", "no-unreserve")}
        try:
            others = dict(installations)
            AccessLists(others.pop("esaas"), others).run()
        finally:
            for esaas in installations.values():
                esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
