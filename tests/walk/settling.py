"""Brings a walk to rest: faults end, a person takes the exits that the product names, and the checker reads everything.

No exit here overrides a rule or gives up data.
"""

import contextlib
import re
import time

import kubernetes_faults
import old_nodes
import owners
from checker import DocumentsMissing, check_documents, demand_exit
from cluster_story import USER
from documents import ask, start_shards_without_files
from service import DOUBLE, SINGLE
from world import REPOSITORY, NotNow, Refused, count_of, data_nodes, need, stage_of

PATIENCE_SECONDS = 300  # a leaving proxy stays for as long after its last client
CANCEL_AFTER_SECONDS = 75
AGAIN_AFTER_SECONDS = 10
TELL_EVERY_SECONDS = 40
ONLY_REPORTS = ("policy_",)  # holds that hold nothing back


def lower_replicas(world, cluster, hold):
    return world.request("cluster", "replicas", cluster["name"], max(count_of(cluster) - 1, 0), "--confirm", cluster["name"])


def with_many_replicas(address):
    """Elasticsearch 2 needs a majority of the copies of these indices."""
    try:
        settings = ask(address, "/_settings")
    except (OSError, ValueError):
        return []
    return sorted(index for index, each in settings.items() if int(each["settings"]["index"]["number_of_replicas"]) > 1)


def make_smaller(world, cluster, hold):
    memory = world.memory_of(cluster["spec"]["version"])
    if any(group["resources"]["mem_mib"] > 2 * memory for group in cluster["spec"]["node_groups"]):
        return world.request("cluster", "resize", cluster["name"], "--mem-mib", memory)
    for group in cluster["spec"]["node_groups"]:
        if group["constraints"] and hold["node"].startswith(group["name"]):
            return world.request("cluster", "group", "set", cluster["name"], group["name"], "--no-constraints")
    return None


def leave_a_machine_spare(world, cluster):
    """A restored volume adds a node, and keeps the size of a resize that it replaces. Neither leaves an operation to cancel."""
    machines = len(world.lab.agents if world.lab else world.kubernetes.machines)
    need(len(data_nodes(cluster)) > machines)
    return world.request("cluster", "scale", cluster["name"], machines - 1 - count_of(cluster, "extra"))


def open_indices(world, cluster, hold):
    return world.request("cluster", "indices", "open", cluster["name"], "*")


def clear_the_target(world, cluster, hold):
    """An index that was closed before a switch, or left out by it. A copy that is stalled for another reason has no exit here."""
    if kept := re.search(r"index (\S+) cannot be copied: the follower keeps another", hold["why"]):
        return world.request("kept", "restore", cluster["name"], kept[1])
    named = need(re.search(r"index (\S+) cannot be copied: it is closed on the target", hold["why"]))
    return world.request("cluster", "indices", "open", cluster["name"], named[1])


def abort_snapshot(world, cluster, hold):
    """Elasticsearch 2 never ends a snapshot whose master died."""
    named = need(re.search(rf"{REPOSITORY}/([\w-]+)", hold["why"]))
    return world.request("cluster", "snapshot", "delete", cluster["name"], REPOSITORY, named[1])


def cancel_restore(world, cluster, hold):
    """The owner then deletes the index, as after any restore that did not succeed."""
    return world.request("operation", "cancel", need(re.search(r"esaas operation cancel (op-\d+)", hold["why"]))[1])


# By the rule that holds, what a person does, and after how many seconds without progress. Other holds end with their fault.
EXITS = {
    "too_few_nodes_for_replicas": (lower_replicas, 0),
    "waits_for_offer": (make_smaller, 0),
    "waits_for_room_to_grow": (make_smaller, 0),
    "closed_indices_do_not_move": (open_indices, 0),
    "copy_is_stalled": (clear_the_target, 30),
    "no_snapshot_in_progress": (abort_snapshot, 30),
    "side_operation_waits_for_shards": (cancel_restore, 30),
    "side_operation_waits_for_snapshot": (abort_snapshot, 30),
}


def troubles_of(cluster):
    """Without figures or times, which would look like progress."""
    name = cluster["name"]
    found = [f"{name} {hold['node']} is held by {hold['rule']}" for hold in cluster["holds"] if not hold["rule"].startswith(ONLY_REPORTS)]
    if cluster["phase"] == "deleted":
        return found
    if cluster["phase"] != "running":
        return [*found, f"{name} is {cluster['phase']}"]
    found += [f"{name} {node['name']} has not joined" for node in cluster["nodes"] if not node.get("task", {}).get("joined")]
    found += [f"{name} {node['name']} leaves" for node in cluster["nodes"] if node["removing"]]
    if not cluster["spec"].get("outside") and len(cluster["nodes"]) != sum(group["count"] for group in cluster["spec"]["node_groups"]):
        found.append(f"{name} has other nodes than it is to have")
    if cluster["health"]["status"] not in ("green", "yellow"):
        found.append(f"{name} is {cluster['health']['status']}")
    if stage_of(cluster) not in (None, "following", "released"):
        found.append(f"{name} is in the stage {stage_of(cluster)}")
    return found


class Settling:
    def __init__(self, world):
        self.world = world
        self.operations = []  # open ones
        self.begun = set()  # operations of exits
        self.present = []  # troubles
        self.taken = {}  # {(kind, subject): when}
        self.unrescued = set()  # (follower, index)
        self.read = 0

    def run(self):
        began = time.monotonic()
        self.world.journal.note("the walk settles")
        demand_exit(self.troubles, self.take_exits, PATIENCE_SECONDS * self.world.esaas.patience)
        self.world.shaken.clear()
        self.world.given_up.clear()
        self.world.journal.settlings += 1
        self.world.journal.note(f"at rest after {time.monotonic() - began:.0f} s; {self.read} documents were read")

    # --- what is not at rest ---

    def troubles(self):
        self.present = self.find_troubles()
        return self.present

    def find_troubles(self):
        world = self.world
        world.end_faults(every=True)
        found = [f"the fault of {fault.subject} cannot be ended" for fault in world.faults]
        try:
            self.operations = world.open_operations()
            world.look()
            if not world.esaas.readiness()["mesos_connected"]:
                found.append("the controller is not connected to Mesos")
        except (NotNow, OSError):
            return [*found, "the controller does not answer"]
        found += [self.trouble_of(operation) for operation in self.operations]
        found += [trouble for cluster in world.clusters.values() for trouble in troubles_of(cluster)]
        for service in world.services:
            self.demand_restored(service)
            found += self.at_address(service, lambda service: owners.tidy_up(world, service))
            found += self.at_address(service, self.find_unrescued)
        if found:
            return found
        self.read = 0
        return [trouble for service in world.services for trouble in self.at_address(service, self.check)]

    def trouble_of(self, operation):
        """An exit that is taken again has a new id, and is no progress."""
        name = f"the exit {next(iter(operation['request']))}" if operation["id"] in self.begun else operation["id"]
        return f"{name} of {operation['cluster']} is {operation['status']}, with {sum(step['done'] for step in operation['steps'])} steps done"

    @staticmethod
    def at_address(service, ask):
        try:
            return ask(service)
        except (OSError, ValueError) as failure:
            return [f"the address of {service.name} fails with {getattr(failure, 'code', type(failure).__name__)}"]

    def find_unrescued(self, service):
        """A forced switch leaves a closed index that was never copied on the former source, which keeps it."""
        found = []
        for follower in self.world.followers(service):
            for index in (kept["name"] for kept in self.world.kept(follower)):
                with contextlib.suppress(NotNow):
                    if owners.is_closed_note(self.world, service, follower, index):
                        self.unrescued.add((follower["name"], index))
                if (follower["name"], index) in self.unrescued:
                    found.append(f"{follower['name']} keeps {index}")
        return found

    def check(self, service):
        """The address takes writes, and has every document."""
        for index in (SINGLE, DOUBLE):
            service.write(service.address(), index, f"p{next(self.world.numbers)}", {"number": -1})
        try:
            self.read += check_documents(service.ledger, lambda path, body: service.ask(path, body or None, "POST", timeout=60))
        except DocumentsMissing as loss:
            self.world.journal.loss(f"at the address of {service.front}, {loss}")
        service.checked_notes = set(service.notes)
        return []

    def demand_restored(self, service):
        """Not where a switch may have come in between: what a follower has beyond its source is kept, and not served."""
        still_open = {each["id"] for each in self.operations}
        for operation, cluster, index, documents in (each for each in service.restores if each[0] not in still_open):
            has_succeeded = self.world.get(f"/v1/operations/{operation}")["status"] == "succeeded"
            if has_succeeded and self.world.leader(service)["name"] == cluster:
                service.notes.append(index)
                for identifier, source in documents.items():
                    service.ledger.acknowledge(index, identifier, source)
            else:
                service.unwanted.add(index)
        service.restores = [each for each in service.restores if each[0] in still_open]

    # --- the exits ---

    def is_due(self, what, seconds):
        if time.monotonic() - self.taken.get(what, float("-inf")) < seconds:
            return False
        self.taken[what] = time.monotonic()
        return True

    def take(self, kind, subject, why, act, *arguments):
        if not self.is_due((kind, subject), AGAIN_AFTER_SECONDS):
            return
        self.world.journal.exit(kind, f"{subject} {why}")
        with contextlib.suppress(Refused, NotNow):
            self.begun.add(act(*arguments))

    def take_exits(self, unchanged_seconds):
        world = self.world
        for operation in self.operations:
            if operation["paused"]:
                self.take("continue", operation["id"], "is paused", self.control, "continue", operation["id"])
        old_nodes.take_exits(world)
        if world.kubernetes and unchanged_seconds > 60 and not world.is_faulty("api server"):
            for name in kubernetes_faults.stale_services(world.kubernetes):
                self.take("annotate", name, "does not list its Pod", kubernetes_faults.refresh_service, world.kubernetes, name)
        for service in world.services:
            for cluster in world.members(service):
                self.take_exits_of(service, cluster, unchanged_seconds)
        if unchanged_seconds > TELL_EVERY_SECONDS and self.is_due("tell", TELL_EVERY_SECONDS):
            world.journal.note(f"  nothing new for {unchanged_seconds:.0f} s: " + "; ".join(self.present))
        if unchanged_seconds > CANCEL_AFTER_SECONDS * self.world.esaas.patience and self.is_due("cancel", AGAIN_AFTER_SECONDS):
            self.cancel_one()

    def cancel_one(self):
        """The way out that every operation has. The others often wait for one that changes nodes, so those come first."""
        world = self.world
        active = [cluster["active_operation"] for cluster in world.clusters.values() if cluster["active_operation"]]
        for operation in [*active, *(each["id"] for each in self.operations)]:
            if ("cancel", operation) not in self.taken and operation not in self.begun:
                told = world.get(f"/v1/operations/{operation}/why")
                why = told["answer"]
                assert told["conditions"] or not why.startswith("Nothing blocks"), f"{operation} waits without a condition"
                return self.take("cancel", operation, f"does not go on: {why}", self.control, "cancel", operation)

    def has_only_exits(self, name):
        """No operation of the cluster is left to cancel. An exit may keep the count of the one that it has replaced."""
        return all(each["id"] in self.begun for each in self.operations if each["cluster"] == name)

    def control(self, verb, operation):
        self.world.request("operation", verb, operation)

    def take_exits_of(self, service, cluster, unchanged_seconds):
        world, name = self.world, cluster["name"]
        asked = {kind for each in self.operations if each["cluster"] == name for kind in each["request"]}
        if cluster["phase"] == "suspended" and "resume" not in asked:
            self.take("resume", name, "is suspended", world.request, "cluster", "resume", name)
        if cluster["phase"] == "deleted" and name == service.front and "undelete" not in asked:
            self.take("undelete", name, "is deleted", world.request, "cluster", "undelete", name)
        if cluster["phase"] != "running":
            return
        if name == service.front and not count_of(cluster, "proxy") and "proxies" not in asked:
            self.take("proxies", name, "has none", world.request, "cluster", "proxies", name, "--count", 1)
        if cluster.get("keeps_former_proxies") and "move" not in asked:
            self.take("release proxies", name, "has moved", world.request, "cluster", "move", name, "--release-proxies")
        has_user = any(user["name"] == USER for user in cluster.get("users", {}).get("items", []))
        if cluster["spec"].get("security") and not has_user and cluster is world.leader(service) and "set_user" not in asked:
            self.take("user set", name, "has no user for the clients", world.set_client_user, name)
        if cluster["health"]["status"] == "red" and stage_of(cluster) != "released":
            self.take_exits_of_red(service, cluster, asked, unchanged_seconds)
        if name in world.given_up and "restore_kept" not in asked and unchanged_seconds > 30:
            self.restore_vote(cluster)
        for _, index in self.unrescued:
            if f"{name} keeps {index}" in self.present and "restore_kept" not in asked:
                self.take("open and restore", name, f"keeps {index} closed", self.restore_closed, name, index)
        for hold in cluster["holds"]:
            red = re.search(r"shards of (\S+) are started on the target; if one is lost for good", hold["why"])
            if red and name in world.given_up and unchanged_seconds > 30:
                self.take("copy anew", name, f"lost a shard of its copy of {red[1]}", self.delete_copy, service, cluster, red[1])
            returned = re.search(r"shards of (\S+) are started on the former source", hold["why"])
            if returned and returned[1] in service.unwanted and unchanged_seconds > 30:
                self.take("delete again", name, f"has {returned[1]} back, without its shard", self.delete_copy, service, cluster, returned[1])
            if "close and open its index" in hold["why"] and unchanged_seconds > 30:
                self.take("reopen", name, hold["why"], self.reopen_moving_indices, service, cluster)
            if "or start them empty" in hold["why"] and name not in world.given_up and unchanged_seconds > 60:
                self.take("start empty", name, hold["why"], self.start_empty, service, cluster)
            if "lower its replicas" in hold["why"] or hold["rule"] == "writes_lack_copies":
                self.keep_one_replica(service, cluster, hold["why"])
            if hold["rule"] == "waits_for_offer" and "scale" not in asked and self.has_only_exits(name) and unchanged_seconds > 60:
                self.take("fewer nodes", name, hold["why"], leave_a_machine_spare, world, cluster)
            act, after_seconds = EXITS.get(hold["rule"], (None, 0))
            if act and unchanged_seconds >= after_seconds:
                self.take(hold["rule"], name, hold["why"], act, world, cluster, hold)

    def take_exits_of_red(self, service, cluster, asked, unchanged_seconds):
        world, name = self.world, cluster["name"]
        for kept in world.kept(cluster):
            if kept["name"] in service.unwanted:
                self.take("kept purge", name, "is red with an index that its owner deleted", world.request, "kept", "purge", name,
                          kept["name"], "--confirm", name)
            elif "may be outdated" in kept["why"]:
                continue  # the volume of the node that was given up has the newer copy
            elif any(node.get("kept_volume") == kept["name"] for node in cluster["nodes"]):
                continue  # a node is starting on it
            elif name in world.given_up and "restore_kept" not in asked and stage_of(cluster) in (None, "rescuing"):
                self.take("kept restore", name, "is red without a node that was given up", world.request, "kept", "restore", name, kept["name"])
        is_whole = all(node.get("task", {}).get("joined") for node in cluster["nodes"])
        if cluster["spec"]["version"].startswith("2.") and is_whole and unchanged_seconds > (20 if count_of(cluster) == 1 else 70):
            self.keep_one_replica(service, cluster, "is red with all its nodes")

    def restore_vote(self, cluster):
        world, name = self.world, cluster["name"]
        with contextlib.suppress(NotNow):
            need("may need its vote" in str(world.get(f"/v1/clusters/{name}/why")["conditions"]))
            kept = need([each["name"] for each in world.kept(cluster) if "declared" in each["why"]])
            self.take("kept restore", name, "lacks a vote", world.request, "kept", "restore", name, kept[-1])

    def restore_closed(self, name, index):
        self.begun.add(self.world.request("cluster", "indices", "open", name, index))
        return self.world.request("kept", "restore", name, index)

    def reopen_moving_indices(self, service, cluster):
        with contextlib.suppress(OSError):
            shards = ask(self.world.node_address(service, cluster), "/_cat/shards?format=json")
            indices = need({shard["index"] for shard in shards if shard["state"] in ("RELOCATING", "INITIALIZING")})
            for verb in ("close", "open"):
                self.begun.add(self.world.request("cluster", "indices", verb, cluster["name"], *indices))

    def start_empty(self, service, cluster):
        """It confirms no loss: the checker still demands every acknowledged document of these indices."""
        with contextlib.suppress(OSError):
            start_shards_without_files(self.world.node_address(service, cluster))

    def delete_copy(self, service, follower, index):
        """The source has the index, and the checker reads it there; or its owner has deleted it."""
        need(all(node.get("task", {}).get("joined") for node in follower["nodes"]))
        with contextlib.suppress(OSError):
            ask(self.world.node_address(service, follower), f"/{index}", method="DELETE")

    def keep_one_replica(self, service, cluster, why):
        with contextlib.suppress(NotNow):
            indices = need(with_many_replicas(self.world.node_address(service, cluster)))
            self.take("fewer replicas", cluster["name"], why, self.world.request, "cluster", "replicas", cluster["name"], 1, *indices)
