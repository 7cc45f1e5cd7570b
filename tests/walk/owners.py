"""Steps that a cluster's owner takes directly in the engine, unknown to the controller. An obstacle stays until the owner takes it
back, like a fault."""

import contextlib
import functools
import urllib.error

from documents import ask
from service import DOUBLE, SINGLE
from world import Refused, data_nodes, need, pick

NOTES_MAX, DOCUMENTS_OF_NOTES = 4, 5


def direct(step):
    """An engine that is away or says no has refused the step, though it may have applied it."""
    @functools.wraps(step)
    def take(world, service, dice):
        try:
            step(world, service, dice)
        except (OSError, ValueError) as failure:
            world.journal.note(f"  {service.name}: {failure!r}")
            raise Refused(repr(failure)) from None
    return take


def send(world, service, method, path, body=None):
    world.journal.note(f"  {service.name}: {method} {path} {body or ''}")
    return service.ask(path, body, method)


@direct
def create_index(world, service, dice):
    need(len(service.notes) < NOTES_MAX)
    index = f"notes-{next(world.numbers)}"
    service.unwanted.add(index)  # until its creation is acknowledged: one that failed can stay red
    send(world, service, "PUT", f"/{index}", {"settings": {"number_of_shards": 1, "number_of_replicas": dice.randrange(2)}})
    service.unwanted.remove(index)
    service.notes.append(index)
    for number in range(DOCUMENTS_OF_NOTES):
        service.write(service.address(), index, f"n{number}", {"text": f"note {number}", "day": f"2019-03-0{number + 1}"}, timeout=3)


@direct
def delete_index(world, service, dice):
    index = pick(dice, service.notes)
    service.notes.remove(index)
    documents = service.ledger.confirm_deletion(index)
    service.unwanted.add(index)
    send(world, service, "DELETE", f"/{index}")
    service.deleted_notes[index] = documents


@direct
def add_field(world, service, dice):
    number = next(world.numbers)
    service.write(service.address(), dice.choice([SINGLE, DOUBLE]), f"f{number}", {f"field_{number % 20}": "text"}, timeout=3)


@direct
def alias(world, service, dice):
    action = {dice.choice(["add", "add", "remove"]): {"index": dice.choice([SINGLE, DOUBLE]), "alias": "recent"}}
    send(world, service, "POST", "/_aliases", {"actions": [action]})


@direct
def flush(world, service, dice):
    send(world, service, "POST", f"/{dice.choice([SINGLE, DOUBLE])}/{dice.choice(['_flush', '_forcemerge', '_refresh'])}")


@direct
def search(world, service, dice):
    """The proxies record it, and a switch compares its answers."""
    send(world, service, "POST", f"/{dice.choice([SINGLE, DOUBLE])}/_search",
         {"query": {"range": {"number": {"lt": dice.randrange(20)}}}, "sort": "number"})


@direct
def set_replicas(world, service, dice):
    send(world, service, "PUT", f"/{DOUBLE}/_settings", {"index.number_of_replicas": dice.randrange(3)})


@direct
def close_index(world, service, dice):
    send(world, service, "POST", f"/{pick(dice, service.notes)}/_close")


@direct
def block_writes(world, service, dice):
    index = pick(dice, service.notes)
    service.blocked.add(index)
    send(world, service, "PUT", f"/{index}/_settings", {"index.blocks.write": True})


@direct
def restrict_allocation(world, service, dice):
    """By the settings that the controller borrows for its own operations."""
    cluster = world.leader(service)
    name, subject = cluster["name"], f"allocation in {cluster['name']}"
    need(not world.is_faulty(subject))
    key, value, usual = dice.choice([("enable", "primaries", "all"), ("exclude._name", pick(dice, data_nodes(cluster))["name"], "")])
    address = world.node_address(service, cluster)

    def put(address, value):
        ask(address, "/_cluster/settings", {"transient": {f"cluster.routing.allocation.{key}": value}}, "PUT", timeout=3)

    def take_back():
        if name in world.clusters and data_nodes(world.clusters[name]):
            put(world.node_address(service, world.clusters[name]), usual)
    world.journal.note(f"  {name}: cluster.routing.allocation.{key}={value}")
    world.begin_fault(subject, take_back, dice.randrange(3, 25), pause_steps=10)  # an engine without a master answers slowly
    put(address, value)


@direct
def create_uncopyable_index(world, service, dice):
    """Its documents cannot be read back, so the checker demands none of them."""
    need(not service.has_uncopyable_index)
    mapping = {"_source": {"enabled": False}}
    if service.kind(service.address(), timeout=3) == "document":
        mapping = {"document": mapping}
    service.has_uncopyable_index = True
    send(world, service, "PUT", "/uncopyable", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}, "mappings": mapping})


def is_closed_note(world, service, cluster, name):
    """Whether `name` is a closed index of `cluster` whose documents the checker demands."""
    if name not in service.notes:
        return False
    indices = ask(world.node_address(service, cluster), f"/_cluster/state/metadata/{name}")["metadata"]["indices"]
    return indices.get(name, {}).get("state") == "close"


def tidy_up(world, service):
    """Takes back what was done to indices, and returns what was left to do. OSError while the engine is away. Before Elasticsearch 5
    a deleted index comes back with a node that was away, perhaps red, and is deleted again."""
    indices = service.ask("/_cluster/state/metadata?flat_settings=true", timeout=10)["metadata"]["indices"]
    done = []
    for index, shown in indices.items():
        if index in service.unwanted:
            done.append(("DELETE", f"/{index}"))
        elif shown["state"] == "close":
            done.append(("POST", f"/{index}/_open"))
        elif index in service.blocked and shown["settings"].get("index.blocks.write") == "true":
            done.append(("PUT", f"/{index}/_settings", {"index.blocks.write": False}))
    for request in done:
        with contextlib.suppress(urllib.error.HTTPError):
            send(world, service, *request)
    service.has_uncopyable_index = "uncopyable" in indices
    return [f"{service.name}: the owner has to {method} {path}" for method, path, *_ in done]
