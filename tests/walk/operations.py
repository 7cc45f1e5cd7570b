"""Steps that a person takes with the command line. Each gets the world, one of its services, and dice."""

import json

import owners
from cluster_story import USER
from killing import Killing
from service import DOUBLE, SINGLE
from world import REPOSITORY, TENANT, NotNow, count_of, data_nodes, need, pick, stage_of

NODES_MAX = 3


def some_cluster(world, service, dice):
    """The leader more often than the others."""
    return dice.choice([world.leader(service)] * 2 + world.members(service))


def cluster_with_short_queue(world, service, dice):
    """A longer queue overlaps no more, and only makes the settling longer."""
    cluster = some_cluster(world, service, dice)
    need(not cluster["queued_operations"])
    return cluster


def confirmed(cluster):
    return "--confirm", cluster["name"]


def unchanged(cluster):
    """For what is harmless only in the state that the person saw: a failover may come in between."""
    return "--if-match", cluster["revision"]


# --- nodes ---

def scale(world, service, dice):
    cluster = cluster_with_short_queue(world, service, dice)
    world.change("scale", cluster, pick(dice, (each for each in (count_of(cluster) - 1, count_of(cluster) + 1) if 1 <= each <= NODES_MAX)))


def resize(world, service, dice):
    cluster = cluster_with_short_queue(world, service, dice)
    memory = world.memory_of(cluster["spec"]["version"])
    world.change("resize", cluster, *dice.choice([("--mem-mib", memory), ("--mem-mib", memory + 64), ("--disk-mib", 256),
                                                  ("--disk-mib", 320), ("--mem-mib", 16384)]))  # the last fits on no agent


def groups(world, service, dice):
    """A second group of one node comes or goes."""
    cluster = cluster_with_short_queue(world, service, dice)
    if count_of(cluster, "extra"):
        world.change("group remove", cluster, "extra", *confirmed(cluster))
    else:
        world.change("group set", cluster, "extra", "--role", "data", "--count", 1, "--cpus-milli", 100, "--disk-mib", 256,
                     "--mem-mib", world.memory_of(cluster["spec"]["version"]))


def constrain(world, service, dice):
    cluster = cluster_with_short_queue(world, service, dice)
    node = pick(dice, (each for each in data_nodes(cluster) if each.get("place", {}).get("hostname")))
    world.change("group set", cluster, node["group"],
                 *dice.choice([("--no-constraints",), ("--constraint", f"hostname unlike {node['place']['hostname']}")]))


def redefine(world, service, dice):
    """Several changes in one definition, which are accepted together."""
    cluster = cluster_with_short_queue(world, service, dice)
    groups = [{"name": each["name"]} for each in cluster["spec"]["node_groups"] if each["name"] in ("data", "extra") and each["count"]]
    need(groups)
    groups[0] |= {"count": dice.randint(1, NODES_MAX), "settings": [{"key": "indices.queries.cache.size", "value": dice.choice(["60%", "65%"])}]}
    file = world.esaas.root / "definition.json"
    file.write_text(json.dumps({"name": cluster["name"], "labels": {"team": dice.choice(["red", "blue"])}, "spec": {"node_groups": groups}}))
    world.request("apply", "--file", file, "--yes")


def restart(world, service, dice):
    cluster = cluster_with_short_queue(world, service, dice)
    one_node = ("--node", pick(dice, cluster["nodes"])["name"])
    world.change("restart", cluster, *dice.choice([(), ("--group", "data"), one_node, ("--full", *confirmed(cluster))]))


def configure(world, service, dice):
    value = dice.choice(["60%", "65%", "", "no node starts with this"])
    world.change("configure", cluster_with_short_queue(world, service, dice), f"indices.queries.cache.size={value}",
                 *dice.choice([(), ("--no-rehearsal",)]))


def upgrade(world, service, dice):
    cluster = cluster_with_short_queue(world, service, dice)
    world.change("upgrade", cluster, pick(dice, (each for each in world.engines if each != cluster["spec"]["version"])),
                 *confirmed(cluster), *dice.choice([(), ("--no-rehearsal",), ("--repository", REPOSITORY)]))


def suspend(world, service, dice):
    world.change("suspend", cluster_with_short_queue(world, service, dice))


def resume(world, service, dice):
    world.change("resume", pick(dice, (each for each in world.members(service) if each["phase"] == "suspended")))


def proxies(world, service, dice):
    access = dice.choice([(), ("--open",), ("--user", f"{USER}:{world.password_file}")])
    world.change("proxies", cluster_with_short_queue(world, service, dice), "--count", dice.choice([1, 2]), *access)


def evacuate(world, service, dice):
    need(not world.is_faulty("evacuation"))
    host = pick(dice, (node["place"]["hostname"] for node in some_cluster(world, service, dice)["nodes"] if "place" in node))
    world.begin_fault("evacuation", lambda: return_agent(world, host), dice.randrange(2, 20))
    world.request("agent", "evacuate", host)


def return_agent(world, host):
    if any(each["cause"] == "requested" for agent in world.get("/v1/agents")["items"] if agent["hostname"] == host
           for each in agent["evacuations"]):
        world.request("agent", "return", host)


def move(world, service, dice):
    cluster = cluster_with_short_queue(world, service, dice)
    target = "mesos" if "platform" in cluster["spec"] else "kube"
    world.change("move", cluster, "--to", target, *dice.choice([[], ["--release-proxies"]]))


def look_around(world, service, dice):
    """What a person reads before and after a change has an answer in every state."""
    cluster = some_cluster(world, service, dice)
    world.request("cluster", "timeline", cluster["name"])
    world.request("cluster", "scale", cluster["name"], dice.choice([2, 4, 50]), "--dry-run")
    world.request("agent", "evacuate", pick(dice, (node["place"]["hostname"] for node in cluster["nodes"] if "place" in node)), "--dry-run")


# --- what restarts nothing ---

def label(world, service, dice):
    world.change("label", some_cluster(world, service, dice), f"team={dice.choice(['red', 'blue', ''])}")


def settings(world, service, dice):
    setting = dice.choice(["indices.recovery.max_bytes_per_sec=30mb", "indices.recovery.max_bytes_per_sec=50mb",
                           "cluster.routing.allocation.node_concurrent_recoveries=4", "indices.recovery.max_bytes_per_sec=fast"])
    world.change("settings", some_cluster(world, service, dice), dice.choice(["--persistent", "--transient"]), setting)


def replicas(world, service, dice):
    cluster = some_cluster(world, service, dice)
    world.change("replicas", cluster, dice.randrange(3), dice.choice([DOUBLE, DOUBLE, "notes-*"]), *confirmed(cluster))


def index_settings(world, service, dice):
    world.change("indices settings", some_cluster(world, service, dice), dice.choice([SINGLE, DOUBLE, "notes-*"]),
                 "--refresh-interval", dice.choice(["1s", "30s"]))


def close_index(world, service, dice):
    world.change("indices close", world.leader(service), pick(dice, [*service.notes, DOUBLE]))


def open_indices(world, service, dice):
    world.change("indices open", world.leader(service), dice.choice([DOUBLE, "notes-*"]))


def policies(world, service, dice):
    world.change("policies", some_cluster(world, service, dice), *dice.choice([
        ("--none",), ("--snapshots-to", REPOSITORY, "--every", 60, "--keep", 2), ("--shards-per-node-max", 5), ("--replicas-min", 1),
        ("--node-start", "5m", "--node-stop", "30s"), ("--remove", "shards-per-node-max")]))


def lifecycle(world, service, dice):
    """The owner's indices have no date and do not roll over, so the harshest rule must leave every document."""
    cluster = some_cluster(world, service, dice)
    if dice.random() < 0.25:
        world.change("lifecycle remove", cluster, "*")
    else:
        world.change("lifecycle set", cluster, "*", "--total-size", "1MiB", "--merge-after", "1s", "--delete-after", "1h",
                     "--confirm", cluster["name"])


def content(world, service, dice):
    file = world.esaas.root / "content.json"
    aliases = dice.sample([SINGLE, DOUBLE], dice.randrange(3))
    file.write_text(json.dumps({"items": [{"kind": "alias", "name": f"{index}-view", "body": {"indices": [index]}} for index in aliases]}))
    world.change("content set", some_cluster(world, service, dice), "--file", file)


JOB_KINDS = """
[[companion]]
name = "job"
command = "exec sleep infinity"
parameters = [{name = "label"}]
[[companion]]
name = "worker"
command = "exec sleep infinity"
sibling = "job"
"""


def job(world, service, dice):
    """A job and then its workers come, change or go."""
    cluster = some_cluster(world, service, dice)
    if dice.random() < 0.25:
        world.change("companion remove", cluster, "workers" if count_of(cluster, "workers") else "job")
    elif count_of(cluster, "job") and not count_of(cluster, "workers"):
        world.change("companion set", cluster, "workers", "--kind", "worker", "--count", 2, "--parameter", "sibling=job")
    else:
        world.change("companion set", cluster, "job", "--kind", "job", "--parameter", f"label={next(world.numbers)}")


def limit(world, service, dice):
    world.change("limit", some_cluster(world, service, dice), *dice.choice([("--remove",), ("--rate", 5000, "--concurrent", 100)]))


# --- snapshots ---

def register_repository(world, service, dice):
    world.change("snapshot register", some_cluster(world, service, dice), REPOSITORY)


def take_snapshot(world, service, dice):
    leader, name = world.leader(service), f"snapshot-{next(world.numbers)}"
    world.change("snapshot take", leader, REPOSITORY, name)
    service.snapshots.append((leader["name"], name, service.checked_notes & set(service.notes)))


def delete_snapshot(world, service, dice):
    cluster, name, _ = service.snapshots.pop(pick(dice, range(len(service.snapshots))))
    world.change("snapshot delete", {"name": cluster}, REPOSITORY, name)


def restore_snapshot(world, service, dice):
    """Of an index that its owner deleted. If that succeeds, its documents are demanded again."""
    leader = world.leader(service)
    name, index = pick(dice, ((name, index) for cluster, name, notes in service.snapshots if cluster == leader["name"]
                              for index in sorted(notes) if index in service.deleted_notes))
    operation = world.change("snapshot restore", leader, REPOSITORY, name, index)
    service.unwanted.remove(index)
    service.restores.append((operation, leader["name"], index, service.deleted_notes.pop(index)))


def restore_over_open_index(world, service, dice):
    """It has to fail, since it would take back acknowledged writes."""
    leader = world.leader(service)
    name = pick(dice, (name for cluster, name, _ in service.snapshots if cluster == leader["name"]))
    world.change("snapshot restore", leader, REPOSITORY, name, SINGLE)


# --- copies ---

def create_spare(world, service, dice):
    need(not world.spares(service) and not world.followers(service))
    is_secured = world.leader(service)["spec"].get("security")
    version = pick(dice, (each for each in world.engines if world.has_security(each) or not is_secured))
    world.create(service, version, dice.choice([1, 1, 2]), is_secured)


def copy(world, service, dice):
    target = pick(dice, (each for each in world.spares(service) if each["name"] not in world.used))
    how = dice.choice([(), ("--accept-differences",), ("--standby",), ("--standby", "--failover"), ("--standby", "--failover"),
                       ("--standby", "--failover", "--lag-max", 5)])
    leader = world.leader(service)
    need(leader["phase"] == "running" and not world.followers(service))
    if leader["spec"].get("security") != target["spec"].get("security"):
        world.used.add(target["name"])  # it is refused, and would be again
    world.change("copy", leader, target["name"], *how)
    world.used.add(target["name"])


def switch(world, service, dice):
    world.change("switch", pick(dice, world.followers(service)))


def limit_copy(world, service, dice):
    world.change("limit-copy", pick(dice, world.followers(service)), dice.choice([0, 1, 20]))


def force_switch(world, service, dice):
    """This confirms no loss to the checker: the former source comes back, so the product has to count every lost write."""
    follower = pick(dice, world.followers(service))
    world.change("switch", follower, "--force", *confirmed(follower))


def dispensable_follower(world, service, dice):
    """Until its rescue is over it has the only copy of some writes."""
    return pick(dice, (each for each in world.followers(service) if stage_of(each) != "rescuing"))


def release(world, service, dice):
    follower = dispensable_follower(world, service, dice)
    world.change("release", follower, *confirmed(follower), *unchanged(follower))


def detach(world, service, dice):
    follower = dispensable_follower(world, service, dice)
    need(follower["name"] != service.front)
    world.change("release", follower, "--detach", *confirmed(follower), *unchanged(follower))


def move_clients(world, service, dice):
    """To the leader's own proxies, after which the old address can be deleted."""
    leader = world.leader(service)
    need(leader["name"] != service.front and stage_of(world.clusters[service.front]) == "released")
    if not leader["endpoints"]:
        world.change("proxies", leader, "--count", 1)
    else:
        world.journal.note(f"  the clients move from {service.front} to {leader['name']}")
        service.front = leader["name"]


# --- deletion and kept data ---

def protect(world, service, dice):
    world.change(dice.choice(["protect", "unprotect", "unprotect"]), some_cluster(world, service, dice))


def retention(world, service, dice):
    world.request("tenant", "retention", TENANT, dice.choice(["0", "1d"]))


def delete_and_keep(world, service, dice):
    leader = world.leader(service)
    world.change("delete", leader, "--keep", "2d", *confirmed(leader), *unchanged(leader))


def undelete(world, service, dice):
    world.change("undelete", pick(dice, (each for each in world.members(service) if each["phase"] == "deleted")))


def delete_unused(world, service, dice):
    """A used spare, a follower, or an old address: none of them has the only copy of anything."""
    leader = world.leader(service)
    cluster = pick(dice, (each for each in world.members(service) if each is not leader and each["name"] != service.front
                          and each["name"] in world.used and stage_of(each) != "rescuing"))
    world.change("delete", cluster, *dice.choice([(), ("--now",)]), *confirmed(cluster), *unchanged(cluster))


def some_kept(world, service, dice):
    """Not the volumes of a deleted cluster, which are its only copy until its nodes are on them again."""
    return pick(dice, ((cluster, kept) for cluster in world.members(service)
                       if cluster["phase"] != "deleted" and all(node["place_status"] == "reserved" for node in cluster["nodes"])
                       for kept in world.kept(cluster)))


def restore_kept(world, service, dice):
    """Not on a cluster's only master, where a restore takes back later writes."""
    cluster, kept = some_kept(world, service, dice)
    need("volume" not in kept or (count_of(cluster) > 1 and not cluster["active_operation"]))
    world.request("kept", "restore", cluster["name"], kept["name"], *unchanged(cluster))


def purge_kept(world, service, dice):
    """This confirms no loss to the checker: the controller gives up only what has another copy."""
    cluster, kept = some_kept(world, service, dice)
    need(cluster["name"] not in world.given_up)
    try:
        need(not owners.is_closed_note(world, service, cluster, kept["name"]))  # no rescue has saved its documents
    except (OSError, ValueError) as failure:
        raise NotNow from failure
    world.request("kept", "purge", cluster["name"], kept["name"], *confirmed(cluster))


def give_up_node(world, service, dice):
    """By mistake, for its machine comes back. The volume is then kept, and a restore has to bring every document back."""
    cluster, node = pick(dice, ((cluster, node) for cluster in world.members(service) for node in data_nodes(cluster)
                                if node.get("task", {}).get("state") == "unreachable"))
    # Nodes that were only just added do not count: without its only member a cluster starts empty, and is green.
    members = [each for each in data_nodes(cluster) if each["ever_joined"]]
    need(len(members) >= NODES_MAX and cluster["name"] not in world.given_up)
    need(node["name"] not in Killing(world.esaas, cluster["name"]).pids())
    world.given_up.add(cluster["name"])
    world.request("cluster", "node-lost", cluster["name"], node["name"], "--confirm")


# --- security ---

def security(world, service, dice):
    leader = world.leader(service)
    need(world.has_security(leader["spec"]["version"]) and not leader["queued_operations"])
    world.change("security", leader, "off" if leader["spec"].get("security") else "on", *confirmed(leader))


def replace_authority(world, service, dice):
    cluster = some_cluster(world, service, dice)
    need(cluster["spec"].get("security") and not cluster["queued_operations"])
    step = ("add", "use", "drop")[cluster.get("authority_steps", 0) % 3]
    if step == "use":
        world.renew_authority(cluster)
    world.change("replace-ca", cluster, step)


def users(world, service, dice):
    cluster = some_cluster(world, service, dice)
    need(cluster["spec"].get("security"))
    if dice.random() < 0.3:
        world.change("user remove", cluster, "guest")
    else:
        world.change("user set", cluster, "guest", "--role", dice.choice(["reader", "writer"]), "--password-file", world.password_file)


# --- campaigns ---

def campaign(world, service, dice):
    selector = [word for cluster in world.members(service) for word in ("--cluster", cluster["name"])]
    request = dice.choice([{"restart": {}}, {"label": {"labels": [{"key": "campaign", "value": str(next(world.numbers))}]}}])
    world.request("campaign", "start", json.dumps(request), *selector, "--watch", "0")


def freeze(world, service, dice):
    world.request("freeze", "add", "--cluster", some_cluster(world, service, dice)["name"], "--for", "5s", "--reason", "a release")


# --- operations ---

def some_open_operation(world, service, dice):
    return pick(dice, (each for each in world.open_operations() if each["cluster"] in service.members))


def cancel(world, service, dice):
    world.request("operation", "cancel", some_open_operation(world, service, dice)["id"])


def pause(world, service, dice):
    operation = some_open_operation(world, service, dice)
    world.request("operation", "continue" if operation["paused"] else "pause", operation["id"])


def undo(world, service, dice):
    """Without --confirm, so it may lose nothing."""
    world.request("undo", pick(dice, world.operations[-12:]))
