"""hung_plan_test.py ESAAS: the plan of one cluster never ends. That cluster is set aside, also after a restart, and the others go
on. To make it hang, the function that plans suspended clusters is overwritten with an endless loop in the running process."""

import platform
import subprocess
import sys
from pathlib import Path

from followers import Side, installed, says
from installation import skip

ENDLESS_LOOP = {"x86_64": b"\xeb\xfe", "aarch64": b"\x00\x00\x00\x14"}
PLANNER = "::reconcile_suspended(esaas::reconcile::View const&, esaas::reconcile::Draft&)"


def make_suspensions_hang(esaas):
    symbols = subprocess.run(["nm", "--demangle", esaas.binary], stdout=subprocess.PIPE, text=True, check=True).stdout
    (offset,) = (int(line.split()[0], 16) for line in symbols.splitlines() if line.endswith(PLANNER))
    process = Path(f"/proc/{esaas.server.pid}")
    base = next(int(line.split("-")[0], 16) for line in (process / "maps").read_text().splitlines() if line.endswith(str(esaas.binary)))
    try:
        with open(process / "mem", "r+b", buffering=0) as memory:
            memory.seek(base + offset)
            memory.write(ENDLESS_LOOP[platform.machine()])
    except PermissionError:
        skip("this user may not trace a process: run as root, or set kernel.yama.ptrace_scope to 0")


def main():
    with installed(sys.argv[1], "127.0.67.141", "2.3.3") as esaas:
        with open(esaas.root / "esaas.toml", "a") as config:
            config.write("[controller]\nstuck_after_s = 5\n")
        esaas.start()
        esaas.run("tenant", "create", "shop")
        hung, other = Side(esaas, "hung"), Side(esaas, "other")
        for cluster in (hung, other):
            cluster.create_of("2.3.3", 1)
            cluster.learn_addresses()
            cluster.fill("orders", 3)

        make_suspensions_hang(esaas)
        esaas.run("cluster", "suspend", "hung", check=False)  # the answer may be lost with the process
        esaas.wait("the watchdog names the cluster", lambda: "controller_stuck" in (esaas.root / "esaas.log").read_text())
        esaas.wait("it is set aside", lambda: "planning_hung" in esaas.run("cluster", "show", "hung", check=False).stdout)
        says(esaas.run("why", "cluster", "hung").stdout, "esaas cluster resume --planning hung")
        assert hung.count("orders") == 3, "its node runs on"
        hung.report("a cluster whose plan hangs is set aside")

        esaas.kill()
        esaas.start()
        make_suspensions_hang(esaas)
        esaas.run("cluster", "scale", "other", "2", "--wait")
        assert "planning_hung" in hung.holds()
        assert other.count("orders") == 3
        other.report("after a restart with the same fault, another cluster grows")

        esaas.kill()
        esaas.start()
        esaas.run("cluster", "reinstate", "hung")
        esaas.run("cluster", "suspend", "hung", "--wait", check=False)  # refused if the first request was logged
        esaas.wait("it is suspended", lambda: esaas.cluster("hung")["phase"] == "suspended" and not hung.holds())
        esaas.run("cluster", "resume", "hung", "--wait")
        hung.learn_addresses()
        hung.wait_count("orders", 3)
        hung.report("once the fault is gone, it is reinstated with its documents")


if __name__ == "__main__":
    main()
