"""What happens in the machine of booted_test.py, as root: the package as it comes, the embedded Mesos's limits on cgroup v2, and a real
agent that `esaas-agent` has prepared."""

import contextlib
import functools
import hashlib
import http.server
import json
import os
import re
import subprocess
import sys
import threading
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("e2e", "lab/mesos")]
from cluster_story import ClusterStory  # noqa: E402
from installation import Installation  # noqa: E402
from mesos_lab import MesosLab, wait_until  # noqa: E402
from scheduler import Scheduler  # noqa: E402
from trespass import attempts_on, markers_in, outcomes_of  # noqa: E402

CONFIG, PLUGIN, CGROUPS = Path("/etc/esaas/esaas.toml"), Path("/opt/probe.zip"), Path("/sys/fs/cgroup")
PLUGIN_PORT = 8099
# The lab's agent becomes the unit that the package has settings for.
AS_THE_UNIT = ["sh", "-c", 'exec systemd-run --unit mesos-agent --pipe $(env | sed -n "s/^\\(MESOS\\|LIBPROCESS\\)\\([^=]*\\)=.*/-E \\1\\2/p") "$@"', "sh"]


def shell(command):
    done = subprocess.run(["sh", "-ec", command], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout.strip()


class Service(Installation):
    """The controller that systemd runs."""

    def __init__(self):
        self.binary, self.port, self.version = Path("/usr/bin/esaas"), 9080, "2.3.3"
        self.root, self.data = Path("/"), Path("/var/lib/esaas")
        (self.root / "esaas.log").touch()

    def wait_ready(self):
        self.wait("the service answers", lambda: self.run("tenant", "list", check=False).returncode == 0)
        for tenant in "ab":
            self.run("tenant", "create", tenant)

    def checks(self):
        return {one["check"] for one in self.json("doctor", check=False)}

    def create(self, name, attempts=(), plugins=()):
        settings = [{"key": f"probe.attempts.{number}", "value": attempt} for number, attempt in enumerate(attempts)]
        group = {"name": "data", "roles": ["master", "data"], "count": 1, "settings": settings,
                 "resources": {"cpus_milli": 1000, "mem_mib": 512, "disk_mib": 1024}}
        definition = self.root / "cluster.json"
        definition.write_text(json.dumps({"name": name, "tenant": name[0], "spec": {"version": self.version, "node_groups": [group], "plugins": plugins}}))
        cluster = ClusterStory(self, name)
        cluster.do("create", "--file", definition)
        cluster.learn_addresses()
        return cluster

    def trespass(self):
        """Of what a's plugin tries on b and on the controller: the verbs that work, and the pid of b's node."""
        b = self.create("bee")
        node, = self.processes("cluster.name=bee")
        sandbox = Path(f"/proc/{node}/cwd").resolve()
        markers = markers_in((sandbox, (sandbox / "data").resolve(), self.data), sandbox.stat())
        attempts = attempts_on(markers, node, shell("systemctl show --value -p MainPID esaas"))
        attempts += [f"read:{self.data}/admin-token", f"connect:{b.known[0]}", "read:/etc/passwd"]
        plugin = {"name": "probe", "uri": f"http://127.0.0.1:{PLUGIN_PORT}/{PLUGIN.name}", "sha256": hashlib.sha256(PLUGIN.read_bytes()).hexdigest()}
        a = self.create("ant", attempts, [plugin])
        outcomes = outcomes_of(a, "data-0", attempts)
        assert outcomes.pop("read:/etc/passwd") == "worked"
        worked = [attempt.partition(":")[0] for attempt, outcome in outcomes.items() if outcome == "worked"]
        print(f"of {len(outcomes)} attempts these work: {worked}")
        return worked, node


def the_package_as_it_comes(esaas):
    shell("dpkg --install /esaas.deb; install -d -o esaas /var/lib/esaas/archives; cp /opt/elasticsearch-*.tar.gz /var/lib/esaas/archives")
    esaas.wait_ready()
    worked, node = esaas.trespass()
    checks = esaas.checks()
    assert worked == ["connect"] and "cluster_security" in checks and "confinement" not in checks, checks
    shell("systemctl restart esaas")
    esaas.wait("the cluster is known again", lambda: esaas.run("cluster", "show", "bee", check=False).returncode == 0)
    assert esaas.processes("cluster.name=bee") == [node]
    shell("systemctl stop esaas; systemctl kill --signal KILL esaas || :; mv /var/lib/esaas /var/lib/esaas.first")
    print("as it comes: tasks are confined, doctor tells of the open network, and nodes outlive the service")


def limits_on_cgroup_v2():
    work, address = Path("/var/lib/embedded"), "127.0.0.11"
    work.mkdir()
    (work / "limits").touch()
    shell(f"systemd-run --unit embedded -p KillMode=process esaas embedded-mesos --work-dir {work} --agents 1")
    wait_until(lambda: subprocess.run(["curl", "-s", "127.0.0.1:5050/health"], capture_output=True, check=False).returncode == 0, "Mesos listens", 60)
    scheduler = Scheduler("127.0.0.1:5050", "limited")
    for task in ("one", "two"):
        scheduler.launch(scheduler.offer(address), task, "while :; do :; done")
        scheduler.status(task, "TASK_RUNNING", 120)
    # After a login has ended, systemd takes back the controllers that only that needed.
    shell("systemd-run --wait -p CPUWeight=50 -p AllowedCPUs=0 true; systemctl daemon-reload")
    groups = [CGROUPS / Path(f"/proc/{pid}/cgroup").read_text().strip().removeprefix("0::/") for pid in shell("pgrep -f '^sh -c while'").split()]
    assert sorted((group / "cpuset.cpus.effective").read_text() for group in groups) == ["0\n", "1\n"], groups
    for group in groups:
        assert (group / "cpu.max").read_text() == "10000 100000\n"
        wait_until(lambda group=group: re.search(r"nr_throttled [1-9]", (group / "cpu.stat").read_text()), "it is slowed down", 60)
    for task in ("one", "two"):
        scheduler.kill(task)
        scheduler.status(task, "TASK_KILLED", 60)
    scheduler.launch(scheduler.offer(address), "greedy", "head -c 200M /dev/zero | tail >/dev/null")
    message = scheduler.status("greedy", "TASK_FAILED", 300)["message"]
    assert "needed more than 32 MiB" in message and not any(group.exists() for group in groups), message
    shell("systemctl stop embedded")
    print("cgroup v2: busy tasks are slowed down, each on a core of its own, and a greedy one is killed")


def a_prepared_agent(esaas):
    shell("dpkg --install /esaas-agent.deb")
    assert shell("sysctl -n vm.max_map_count") == "262144"
    lab = MesosLab(master_flags={"agent_ping_timeout": "30secs"}, agent_flags={"executor_registration_timeout": "5mins"})
    agent, = lab.agents
    agent.within = AS_THE_UNIT
    lab.start()
    config = CONFIG.read_text().replace("embedded = true", f'embedded = false\nmaster = "http://{lab.master.endpoint}"')
    CONFIG.write_text(config.replace("/var/lib/esaas/archives", "file:///opt") + "[isolation]\nconfine = true\nfirewall = true\n")
    shell("systemctl start esaas")
    esaas.wait_ready()
    esaas.run("token", "issue", "viewer", "--service", "firewall", "--out", "/etc/esaas-agent/token")
    shell(f"""echo 'FIREWALL_OPTIONS="--address {agent.address}"' >>/etc/default/esaas-agent; systemctl restart esaas-firewall""")
    worked, node = esaas.trespass()
    checks = esaas.checks()
    assert not worked and not checks & {"firewall", "confinement", "unconfined_tasks", "cluster_security"}, checks
    limits = Path(f"/proc/{node}/limits").read_text()
    assert re.search(r"open files +65536", limits) and re.search(r"locked memory +unlimited", limits), limits
    assert Path(f"/proc/{node}").owner() == "esaas"
    shell("dpkg --remove esaas-agent")
    assert "esaas" not in shell("nft list tables")
    print("a prepared agent: nodes have its user and limits, its firewall's unit keeps tenants apart, and its removal takes the rules")


def main():
    print("Linux", os.uname().release)
    plugins = http.server.ThreadingHTTPServer(("127.0.0.1", PLUGIN_PORT), functools.partial(http.server.SimpleHTTPRequestHandler, directory=PLUGIN.parent))
    threading.Thread(target=plugins.serve_forever, daemon=True).start()
    esaas = Service()
    with contextlib.ExitStack() as on_failure:
        on_failure.callback(lambda: print(shell("journalctl --no-pager --lines 30"), esaas.reasons()))
        the_package_as_it_comes(esaas)
        limits_on_cgroup_v2()
        a_prepared_agent(esaas)
        on_failure.pop_all()
    print("3 passed, 0 failed")


if __name__ == "__main__":
    main()
