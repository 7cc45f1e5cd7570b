"""Steps of the owner of a cluster that was started without ESaaS, who does what `esaas cluster old-node list` and `esaas why` ask for."""

import contextlib

from world import TENANT, NotNow, Refused, need


def adopt(world, service):
    name = f"{service.name}-{next(world.numbers)}"
    service.members.append(name)
    for node in world.old.hosts:
        world.old.start(node)
    world.esaas.wait("the old cluster has formed", world.old.is_whole, 180)
    world.esaas.run("cluster", "adopt", name, "--from", world.old_url, "--tenant", TENANT, "--wait")
    world.esaas.run("cluster", "resize", name, "--cpus-milli", "250", "--mem-mib", str(world.memory_of(world.old.version)), "--disk-mib", "256", "--wait")
    return name


def adopted(world):
    return need([each for each in world.clusters.values() if "outside" in each])[0]


def move(world, _service, _dice):
    cluster = adopted(world)
    need(not cluster["queued_operations"])
    world.change("move", cluster, "--platform", "mesos" if cluster["spec"].get("outside") else "outside")


def tend(world, _service=None, _dice=None):
    cluster, old = adopted(world), world.old
    statuses = {each["name"]: each["status"] for each in need(world.get(f"/v1/clusters/{cluster['name']}/old-nodes"))["items"]}
    for name, status in statuses.items():
        if status in ("safe_to_stop", "returned") and name in old.processes:
            world.journal.note(f"  the owner stops {name}")
            return old.stop(name)
        if status == "stopped" and name not in old.processes:
            return world.request("cluster", "old-node", "disabled", cluster["name"], name)
    need(all(statuses.get(name) == "in_use" for name in old.processes))
    asked = need([hold["why"] for hold in cluster["holds"] if "Start one more old node" in hold["why"]])[0]
    name = need(sorted(set(old.hosts) - set(old.processes)))[0]
    world.journal.note(f"  the owner starts {name}")
    return old.start(name, asked.split("hosts: ")[1].split(", "), empty=True)


def take_exits(world):
    with contextlib.suppress(NotNow, Refused):
        tend(world)
