"""A random walk through all operations and faults on the real program, real engines and a real Mesos or Kubernetes, under writes."""

import argparse
import contextlib
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

sys.path[1:1] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("e2e", "lab/mesos")]
import engines  # noqa: E402
import old_nodes  # noqa: E402
import on_kubernetes  # noqa: E402
from checker import Violation  # noqa: E402
from gateway import Gateway  # noqa: E402
from installation import UNCONFINED, Installation, can_confine, skip  # noqa: E402
from journal import Journal  # noqa: E402
from mesos_lab import AgentSpec, MesosLab, Unavailable, make_file_system  # noqa: E402
from old_cluster import OldCluster  # noqa: E402
from operations import JOB_KINDS  # noqa: E402
from service import DOUBLE, SINGLE, Service  # noqa: E402
from settling import Settling  # noqa: E402
from steps import take_step  # noqa: E402
from world import REPOSITORY, TENANT, World  # noqa: E402

AGENTS, DISK_MIB = 5, 256
# An agent is unreachable after 8 s. Ended sandboxes, each with an unpacked engine, are removed after 10 minutes.
MASTER_FLAGS = {"agent_ping_timeout": "2secs", "max_agent_ping_timeouts": 4}
AGENT_FLAGS = {"gc_delay": "10mins", "executor_reregistration_timeout": "5secs"}


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--steps", type=int, default=100)
    parser.add_argument("--settle-every", type=int, default=50, metavar="STEPS")
    parser.add_argument("--pause", type=float, default=0.5, metavar="SECONDS", help="between steps; more for engines that start slowly")
    parser.add_argument("--engines", nargs="+", type=engines.named, default=["2.3.3", "2.4.6"], help="the first is that of the start")
    parser.add_argument("--nodes", nargs="+", type=int, default=[3, 1], help="at the start; one address for each number")
    parser.add_argument("--without", nargs="+", default=[], metavar="STEP", help="leave out steps whose names begin so")
    parser.add_argument("--first-agent-address", default="127.0.71.11")
    parser.add_argument("--kubernetes", action="store_true", help="in place of Mesos")
    parser.add_argument("--machines", type=int, default=AGENTS, help="with --kubernetes; with 3 none is spare")
    parser.add_argument("--moves", action="store_true", help="with --kubernetes: a Mesos beside it, and moves between the two")
    parser.add_argument("--adopted", action="store_true", help="on Mesos: the first cluster begins outside, and moves in and out")
    parser.add_argument("--go-on", action="store_true", help="after a loss of documents, walk on and fail in the end")
    parser.add_argument("--stay", action="store_true", help="after a failure, leave everything running until SIGTERM")
    return parser.parse_args()


def mount_disks(world):
    """Small ones in memory, for each agent's volumes and for the log."""
    disks = {f"disk {agent.address}": world.lab.root / agent.name / "work/volumes" for agent in world.lab.agents}
    disks["log disk"] = world.lab.root / "log"
    try:
        for folder in disks.values():
            make_file_system(folder, DISK_MIB)
    except Unavailable as reason:
        return world.journal.note(f"this walk fills no disks: {reason}")
    world.disks = disks
    world.esaas.data.symlink_to(disks["log disk"])
    with open(world.esaas.root / "esaas.toml", "a") as config:
        config.write("[store]\nfree_space_reserve_mib = 16\n")


def isolate(world):
    """As `esaas doctor` advises."""
    if not can_confine():
        world.journal.note("this walk confines no tasks: the machine has no user namespaces")
    keys = f'confine = {str(can_confine()).lower()}\nsecrets_url = "http://127.0.0.1:{world.esaas.port}"'
    config = world.esaas.root / "esaas.toml"
    config.write_text(config.read_text().replace(UNCONFINED, keys))


def begin(world, sizes):
    version, asked = world.engines[0], []
    world.esaas.start()
    if world.gateway:
        world.gateway.start()
    world.request("tenant", "create", TENANT)
    for number, nodes in enumerate(sizes):
        service = Service(chr(ord("a") + number))
        world.services.append(service)
        service.front = old_nodes.adopt(world, service) if world.old and not number else world.create(service, version, nodes, world.has_security(version))[0]
        world.used.add(service.front)
        asked.append(world.request("cluster", "proxies", service.front, "--count", 1))
    for operation in asked:
        world.esaas.run("operation", "wait", operation, timeout=600)
    for service in world.services:
        if world.has_security(version):
            world.esaas.run("operation", "wait", world.set_client_user(service.front))
        world.request("cluster", "snapshot", "register", service.front, REPOSITORY)
    world.look()
    world.esaas.wait("the first address answers", lambda: not Settling.at_address(world.services[0], lambda service: service.ask("/") and []))
    for service in world.services:
        for index, replicas in ((SINGLE, 0), (DOUBLE, 1)):
            service.ask(f"/{index}", {"settings": {"number_of_shards": 2, "number_of_replicas": replicas}}, "PUT", timeout=60)
        for writer in service.writers:
            writer.start()


def walk(world, options):
    for number in range(1, options.steps + 1):
        world.look()
        take_step(world, options.seed, number, options.without)
        world.end_faults()
        time.sleep(options.pause)
        if number % options.settle_every == 0 or number == options.steps:
            losses = len(world.journal.losses)
            Settling(world).run()
            if len(world.journal.losses) > losses:
                if not options.go_on or number == options.steps:
                    break
                keep_evidence(world)
    if world.journal.losses:
        raise Violation("; ".join(world.journal.losses))


def finish(world):
    """The last exit: everything can be deleted, and then the platform holds nothing."""
    esaas = world.esaas
    for service in world.services:
        service.stop_writers()
    for cluster in sorted(world.clusters.values(), key=lambda cluster: "following" not in cluster):
        name = cluster["name"]
        esaas.run("cluster", "unprotect", name, "--wait", check=False)
        if "following" in cluster and world.gateway:  # its address ends, and is not inherited
            esaas.run("cluster", "proxies", name, "--count", "0", "--wait", check=False)
        esaas.run("cluster", "delete", name, "--now", "--confirm", name, "--wait", "--timeout", str(240 * esaas.patience))
    if world.kubernetes:
        held = ("get", "pods,services,pvc,secrets,pdb", "--all-namespaces", "--selector=esaas/cluster", "--output=name")
        esaas.wait("Kubernetes holds nothing", lambda: not world.kubernetes.kubectl(*held).stdout)
    if world.lab:
        esaas.wait("Mesos holds nothing", lambda: not world.lab.reservations() and not world.lab.tasks())
    esaas.stop()
    assert "equal" in esaas.run("log", "fold", "--data-dir", esaas.data).stdout


def keep_evidence(world):
    """The event log, and the logs of the controller, Mesos and the tasks."""
    folder = Path(tempfile.mkdtemp(prefix="esaas-walk-"))
    print(world.esaas.reasons())
    with contextlib.suppress(OSError, subprocess.SubprocessError):
        root = (world.lab or world.kubernetes).root
        for log in (world.esaas.root / "esaas.log", *root.glob("*.log")):
            shutil.copy(log, folder)
        for log in root.glob("agent*/*/slaves/*/frameworks/*/executors/*/runs/latest/std*"):
            shutil.copy(log, folder / f"{log.parents[2].name}.{log.name}")
        shutil.copytree(world.esaas.data, folder / "data", ignore=shutil.ignore_patterns("of-another-program"))
        # Last, because the kubelet may remove one meanwhile.
        for log in world.kubernetes.root.glob("n*/log/pods/*/main/*.log") if world.kubernetes else ():
            shutil.copy(log, folder / f"{log.parents[1].name}.{log.name}")
    world.journal.note(f"the logs are in {folder}")


def run(world, options):
    with open(world.esaas.root / "esaas.toml", "a") as config:
        config.write(JOB_KINDS)
    if options.adopted:
        world.old = OldCluster(world.esaas.root, options.engines[0], "127.0.188", masters=0, data=options.nodes[0])
        world.old_url = world.old.allow(world.esaas)
    try:
        begin(world, options.nodes)
        walk(world, options)
        finish(world)
    except BaseException as failure:  # also when it is told to stop
        world.journal.note(f"FAILED: {failure!r}")
        keep_evidence(world)
        if options.stay and isinstance(failure, Exception):
            world.journal.note(f"ESAAS_SERVER=http://127.0.0.1:{world.esaas.port} ESAAS_TOKEN_FILE={world.esaas.data}/admin-token")
            signal.pause()
        raise
    finally:
        if world.old:
            world.old.close()
        world.journal.summary(sum((service.ledger.counts for service in world.services), Counter()))


def walk_on_kubernetes(options, journal):
    with contextlib.ExitStack() as stack:
        lab = stack.enter_context(on_kubernetes.kubernetes(options.engines, options.machines, options.moves))
        mesos = stack.enter_context(on_kubernetes.mesos_beside(lab, AGENTS)) if options.moves else None
        esaas = on_kubernetes.KubernetesInstallation(options.program, lab, mesos and mesos.master.endpoint, mesos and {"reaches": ["mesos"]},
                                                     version=options.engines[0], other_versions=options.engines[1:])
        stack.callback(esaas.close)
        run(World(esaas, mesos, journal, options.engines, kubernetes=lab), options)


def walk_on_mesos(options, journal):
    try:
        lab = MesosLab([AgentSpec(cpus=4, mem_mib=4096, disk_mib=4096) for _ in range(AGENTS)], master_flags=MASTER_FLAGS,
                       agent_flags=AGENT_FLAGS, first_agent_address=options.first_agent_address)
    except Unavailable as reason:
        skip(reason)
    with contextlib.closing(lab), contextlib.closing(Installation(
            options.program, options.first_agent_address, master=lab.master.endpoint, version=options.engines[0], other_versions=options.engines[1:],
            unpacked=True)) as esaas:
        world = World(esaas, lab, journal, options.engines)
        isolate(world)
        mount_disks(world)
        lab.start()
        with contextlib.closing(Gateway(esaas, options.first_agent_address.replace(".71.", ".72."))) as world.gateway:
            run(world, options)


def main():
    options = parse_options()
    journal = Journal(shlex.join(["python3", "-B", *sys.argv]))
    (walk_on_kubernetes if options.kubernetes else walk_on_mesos)(options, journal)
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
