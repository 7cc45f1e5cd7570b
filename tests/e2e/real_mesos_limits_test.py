"""real_mesos_limits_test.py ESAAS: an operator follows `esaas doctor` until a real agent limits its tasks. The agent has the isolators
before its running node has the limits, and is reported until then."""

import contextlib
import os
import pathlib
import shlex

import real_mesos
from followers import Side
from installation import skip
from real_mesos import AgentSpec

CGROUPS = pathlib.Path("/sys/fs/cgroup")
CGROUP = f"esaas-limits-{os.getpid()}"


class Story:
    def __init__(self, esaas, lab):
        self.esaas, self.lab = esaas, lab

    def findings(self):
        return {one["check"]: one for one in self.esaas.json("doctor", check=False)}

    def gaps(self):
        agent, = self.esaas.json("agent", "list")
        return set(agent["not_enforced"]) & {"cpu", "memory", "disk", "sandbox"}

    def run(self):
        esaas, (agent,) = self.esaas, self.lab.agents
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "search").create_of(esaas.version, 1, "--disk-type", "mount")
        cluster.do("proxies", "--count", "1")
        assert {"cpu_limit", "memory_limit"} <= set(self.findings()) and self.gaps() == {"cpu", "memory"}, self.gaps()
        agent.kill()
        agent.flags.update(isolation="cgroups/cpu,cgroups/mem,filesystem/posix", cgroups_enable_cfs="true", cgroups_root=CGROUP)
        agent.start()
        self.lab.wait_ready()
        esaas.wait("its flags are read", lambda: not {"cpu_limit", "agents"} & set(self.findings()))
        assert self.gaps() == {"cpu", "memory"}
        for restart in self.findings()["unlimited_tasks"]["remedy"].split("; "):
            esaas.run(*shlex.split(restart)[1:], "--wait")
        esaas.wait("nothing is left to report", lambda: "unlimited_tasks" not in self.findings())
        assert not self.gaps()


def main():
    if os.getuid() != 0 or not (CGROUPS / "memory").is_dir():
        skip("it needs root and cgroups of version 1")
    try:
        real_mesos.main(Story, "127.0.67.251", [AgentSpec(disks=(("mount", 1024),))])
    finally:
        for top in CGROUPS.iterdir():
            for folder, _, _ in os.walk(top / CGROUP, topdown=False):
                with contextlib.suppress(OSError):  # some hierarchies have several names
                    os.rmdir(folder)


if __name__ == "__main__":
    main()
