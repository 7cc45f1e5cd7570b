"""abandoned_shard_test.py ESAAS: on Elasticsearch 2, an index whose first start failed takes documents once the cause is gone."""

import datetime
import json
import os
import pathlib
import shutil
import sys
import time

from documents import ask, start_shards_without_files
from followers import Side, installed, says

HOUR_MS = 3_600_000


def status_of(cluster, index):
    return cluster.ask("/_cluster/health?level=indices")["indices"][index]["status"]


def obstruct(cluster, index):
    """A file where the shard's folder belongs, on every node."""
    nodes = cluster.ask("/_nodes/stats/fs")["nodes"].values()
    obstacles = [pathlib.Path(node["fs"]["data"][0]["path"], "indices", index, "0") for node in nodes]
    for obstacle in obstacles:
        owner = obstacle.parents[2].stat()
        for folder in (obstacle.parents[1], obstacle.parent):
            folder.mkdir(exist_ok=True)
            os.chown(folder, owner.st_uid, owner.st_gid)
        obstacle.touch()
    return obstacles


def has_failed(cluster, index):
    shard = cluster.ask(f"/_cluster/state/routing_table/{index}")["routing_table"]["indices"][index]["shards"]["0"][0]
    return shard["state"] == "UNASSIGNED" and shard["unassigned_info"]["reason"] == "ALLOCATION_FAILED"


def interrupt_first_start(cluster, index, **settings):
    """As a kill does between the shard's first commit and its state file."""
    esaas = cluster.esaas
    cluster.create_index(index, number_of_replicas=0, **settings)
    esaas.wait("it has started", lambda: status_of(cluster, index) == "green")
    for node in cluster.ask("/_nodes/stats/fs")["nodes"].values():
        shutil.rmtree(pathlib.Path(node["fs"]["data"][0]["path"], "indices", index, "0", "_state"), ignore_errors=True)
    cluster.kill_nodes()


def requests_sent(cluster):
    now = datetime.datetime.now(datetime.UTC).isoformat()
    events = map(json.loads, cluster.esaas.run("--at", now, "events", "--cluster", cluster.name, "--json").stdout.splitlines())
    return [event["elasticsearch_request_intended"]["purpose"] for event in events if "elasticsearch_request_intended" in event]


def assert_blocked_until_committed(cluster):
    steps = ["policy_block_writes_until_commit", "policy_start_abandoned_shards", "policy_confirm_commit",
             "policy_unblock_writes_after_commit"]
    sent = [purpose for purpose in dict.fromkeys(requests_sent(cluster)) if purpose in steps]
    assert sent == steps, sent


def takes_a_write(cluster, index):
    try:
        ask(cluster.known[0], f"/{index}/{cluster.kind}/0?timeout=1s", {"number": 0}, "PUT")
    except OSError:
        return False
    return True


def keeps_its_first_write(cluster, index):
    cluster.esaas.wait("it takes a write", lambda: takes_a_write(cluster, index), timeout=240)
    cluster.kill_nodes()
    cluster.esaas.wait("it opens again", lambda: cluster.is_green(index))
    assert cluster.count(index) == 1


def start_empty(cluster, index, *first):
    shard = {"index": index, "shard": 0, "node": "data-0", "allow_primary": True}
    try:
        cluster.ask("/_cluster/reroute", {"commands": [{verb: shard} for verb in (*first, "allocate")]}, "POST")
        ask(cluster.known[0], f"/_cluster/health/{index}?wait_for_status=green&timeout=20s", timeout=30)
    except OSError:
        return False
    return True


def survives_a_restart(esaas):
    cluster = Side(esaas, "b").create_of(esaas.version, 1)
    interrupt_first_start(cluster, "new")
    keeps_its_first_write(cluster, "new")
    assert_blocked_until_committed(cluster)
    cluster.report("a shard that was started empty over the files of its first start keeps its writes")

    # The test takes the controller's steps, so that the node can die before the flush.
    interrupt_first_start(cluster, "cut", creation_date=int(time.time() * 1000) - HOUR_MS)
    esaas.wait("it is red", lambda: cluster.is_green("new") and status_of(cluster, "cut") == "red")
    esaas.kill()
    cluster.ask("/cut/_settings", {"index.blocks.write": "until_committed"}, "PUT")
    assert start_empty(cluster, "cut")
    assert not takes_a_write(cluster, "cut")
    cluster.kill_nodes()
    esaas.start()
    esaas.wait("it does not open", lambda: cluster.is_green("new") and "waits_for_first_commit" in cluster.holds())
    says(cluster.show("why", "cluster"), "Writes to cut are refused", "see waits_for_first_commit in the manual")
    esaas.wait("the log has the cause", lambda: "belongs to a different translog" in esaas.run("cluster", "logs", "b", "data-0").stdout)
    esaas.wait("it is started empty again", lambda: cluster.is_green("cut") or start_empty(cluster, "cut", "cancel"), timeout=240)
    keeps_its_first_write(cluster, "cut")
    cluster.report("a shard that is stopped before its flush has taken no write, and the manual's step starts it")
    cluster.delete()


def main():
    with installed(sys.argv[1], "127.0.67.191", "2.3.3") as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        survives_a_restart(esaas)
        cluster = Side(esaas, "a").create_of(esaas.version, 2)
        cluster.fill("orders", 20)
        cluster.create_index("waiting", **{"index.routing.allocation.require._name": "nowhere"})
        obstacles = obstruct(cluster, "new") + obstruct(cluster, "old")
        cluster.create_index("new")
        cluster.create_index("old", creation_date=int(time.time() * 1000) - HOUR_MS)
        esaas.wait("both fail", lambda: has_failed(cluster, "new") and has_failed(cluster, "old"))
        for obstacle in obstacles:
            obstacle.unlink(missing_ok=True)

        esaas.wait("the new index starts", lambda: status_of(cluster, "new") == "green" and takes_a_write(cluster, "new"), timeout=240)
        cluster.write("new", range(3))
        assert (cluster.count("new"), cluster.count("orders")) == (3, 20)
        assert status_of(cluster, "old") == "red", "an older index may be on a disk that is not mounted"
        assert_blocked_until_committed(cluster)
        assert not cluster.ask("/_cluster/state/blocks")["blocks"], "an index that only waits for a node is not blocked"
        cluster.ask("/waiting/_settings", {"index.routing.allocation.require._name": ""}, "PUT")
        esaas.wait("the engine starts it", lambda: cluster.is_green("waiting"))
        cluster.report("the new index has started, and the old one waits for a person")

        esaas.run("cluster", "delete", "a", "--keep", "1h", "--confirm", "a", "--wait")
        undelete = esaas.json("cluster", "undelete", "a")["operation_id"]
        esaas.wait("the exit is named", lambda: "No node has files of some shards of old." in str(cluster.holds()), timeout=240)
        cluster.learn_addresses()
        start_shards_without_files(cluster.known[0])
        esaas.run("operation", "wait", undelete)
        assert (cluster.count("new"), cluster.count("orders"), cluster.count("old")) == (3, 20, 0)
        cluster.report("an undelete names the shards that it waits for, and ends when they are started")


if __name__ == "__main__":
    main()
