"""Steps that break something. None destroys a volume. A fault lasts for some steps, and at most until the walk settles."""

import contextlib
import os
import signal
import time
from pathlib import Path

from checker import Violation
from documents import ask
from killing import Killing
from mesos_lab import address_of, descendants
from world import Refused, data_nodes, need, pick

CRASH, DRAIN = "crash", "drain"
NOTICED_SECONDS = 3  # until an engine's health shows that a node has ended


def is_whole(world, cluster):
    """As the engine says: every copy that can be placed has every write."""
    service = next(each for each in world.services if cluster["name"] in each.members)
    with contextlib.suppress(OSError, ValueError):
        health = ask(world.node_address(service, cluster), "/_cluster/health", timeout=2)
        return health["status"] == "green" and health["number_of_nodes"] == len(data_nodes(cluster))
    return False


def may_stop_a_node(world, cluster, how):
    """Elasticsearch 2 promotes the first copy that it finds, however stale, so a second crash can itself destroy the last complete
    copy. The product promises to get two drains right, and one crash in any of its own operations."""
    if not cluster["spec"]["version"].startswith("2.") or len(data_nodes(cluster)) < 2 or cluster["name"] not in world.shaken:
        return True
    before, when = world.shaken[cluster["name"]]
    if before == how == DRAIN:
        return True
    is_over = not any(world.is_faulty(f"{kind} {node['place']['hostname']}") for node in data_nodes(cluster) if "place" in node
                      for kind in ("disk", "drain"))
    return is_over and time.monotonic() - when > NOTICED_SECONDS and is_whole(world, cluster)


def some_agent(world, service, dice):
    """One that has a task of this service, and runs."""
    host = pick(dice, (node["place"]["hostname"] for cluster in world.members(service) for node in cluster["nodes"] if "place" in node))
    need(not world.is_faulty(f"agent {host}"))
    return need([agent for agent in world.lab.agents if agent.address == host])[0]  # an old node has none


def shake_nodes_on(world, agent, how):
    clusters = [cluster for cluster in world.clusters.values()
                if any(node.get("place", {}).get("hostname") == agent.address for node in data_nodes(cluster))]
    need(all(may_stop_a_node(world, cluster, how) for cluster in clusters))
    world.shake(clusters, how)
    world.journal.note(f"  {agent.address} has nodes of {[cluster['name'] for cluster in clusters]}")


def kill(pid):
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, signal.SIGKILL)


def kill_node(world, service, dice):
    cluster = dice.choice(world.members(service))
    name, pid = pick(dice, sorted(Killing(world.esaas, cluster["name"]).pids().items()))
    need(may_stop_a_node(world, cluster, CRASH))
    world.shake([cluster], CRASH)
    world.journal.note(f"  kill -9 of {name} of {cluster['name']}")
    kill(pid)


def is_proxy(pid):
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/comm").read_text().strip() == "haproxy"
    return False


def kill_proxy(world, service, dice):
    kill(pick(dice, [pid for container in world.lab.containers() for pid in descendants(container) if is_proxy(pid)]))


def kill_gateway(world, service, dice):
    """It starts again from its files, whether a controller runs or not."""
    need(world.gateway and not world.is_faulty("gateway"))
    world.gateway.kill()
    world.begin_fault("gateway", world.gateway.start, dice.randint(0, 2))


def kill_controller(world, service, dice):
    need(not world.is_faulty("controller"))
    if world.esaas.server.poll() is not None:
        raise Violation(f"the controller has ended by itself, with {world.esaas.server.poll()}")
    world.esaas.kill()
    world.begin_fault("controller", lambda: world.esaas.start(ready=False), dice.choice([0, 0, 1, 3]))


def kill_master(world, service, dice):
    need(not world.is_faulty("master"))
    world.lab.master.kill()
    world.begin_fault("master", world.lab.master.start, dice.randrange(8))


def kill_agent(world, service, dice):
    """Its tasks go on."""
    agent = some_agent(world, service, dice)
    world.journal.note(f"  kill -9 of the agent {agent.address}")
    agent.kill()
    world.begin_fault(f"agent {agent.address}", agent.start, dice.randrange(25))


def cut_off_agent(world, service, dice):
    agent = some_agent(world, service, dice)
    world.journal.note(f"  {agent.address} is silent")
    agent.pause()
    world.begin_fault(f"agent {agent.address}", agent.resume, dice.randrange(25))


def power_off(world, service, dice):
    agent = some_agent(world, service, dice)
    shake_nodes_on(world, agent, CRASH)
    world.lab.power_off(agent)
    world.begin_fault(f"agent {agent.address}", agent.start, dice.randrange(40))


def drain(world, service, dice):
    agent = some_agent(world, service, dice)
    need(not world.is_faulty("master") and not world.is_faulty(f"drain {agent.address}"))
    try:
        shown = pick(dice, (each for each in world.lab.registered_agents() if address_of(each) == agent.address))
        shake_nodes_on(world, agent, DRAIN)
        which = {"agent_id": shown["agent_info"]["id"]}
        world.lab.operator("DRAIN_AGENT", drain_agent={**which, "max_grace_period": {"seconds": 10}})
    except OSError as refusal:  # a master that has just started
        raise Refused(str(refusal)) from None

    def reactivate():
        """A master that was restarted may have forgotten the drain."""
        if pick(dice, (each for each in world.lab.registered_agents() if address_of(each) == agent.address)).get("deactivated"):
            world.lab.operator("REACTIVATE_AGENT", reactivate_agent=which)
    world.begin_fault(f"drain {agent.address}", reactivate, dice.randrange(3, 30))


def plan_maintenance(world, service, dice):
    agent = some_agent(world, service, dice)
    need(not world.is_faulty("master") and not world.is_faulty("maintenance"))

    def schedule(*windows):
        world.lab.operator("UPDATE_MAINTENANCE_SCHEDULE", update_maintenance_schedule={"schedule": {"windows": windows}})
    world.journal.note(f"  {agent.address} is to go down in 10 minutes")
    world.begin_fault("maintenance", schedule, dice.randrange(3, 30))
    try:
        schedule({"machine_ids": [{"hostname": agent.address, "ip": agent.address}],
                  "unavailability": {"start": {"nanoseconds": time.time_ns() + 600 * 10**9}}})
    except OSError as refusal:
        raise Refused(str(refusal)) from None


def fill(world, subject, dice):
    """Another program takes all that is free, or all but 3 %, which is beyond every watermark."""
    filler = world.disks[subject] / "of-another-program"
    disk = os.statvfs(filler.parent)
    left = dice.choice([0, disk.f_blocks * 3 // 100])
    world.journal.note(f"  {subject} is full but for {left} blocks")
    with open(filler, "wb", buffering=0) as file, contextlib.suppress(OSError):
        for _ in range((disk.f_bavail - left) // 256):
            file.write(bytes(256 * disk.f_bsize))
        while not left:
            file.write(bytes(disk.f_bsize))
    return filler


def fill_agent_disk(world, service, dice):
    agent = some_agent(world, service, dice)
    subject = f"disk {agent.address}"
    need(subject in world.disks and not world.is_faulty(subject))
    shake_nodes_on(world, agent, CRASH)
    world.begin_fault(subject, fill(world, subject, dice).unlink, dice.randrange(3, 25))


def fill_log_disk(world, service, dice):
    need("log disk" in world.disks and not world.is_faulty("log disk"))
    filler = fill(world, "log disk", dice)

    def make_room():
        filler.unlink(missing_ok=True)
        world.request("tenant", "create", f"newcomer-{next(world.numbers)}")  # the fault lasts until changes are taken again
    world.begin_fault("log disk", make_room, dice.randrange(1, 5))
