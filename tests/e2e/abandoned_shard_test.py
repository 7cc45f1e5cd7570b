"""abandoned_shard_test.py ESAAS: on Elasticsearch 2, an index whose first start failed takes documents once the cause is gone."""

import os
import pathlib
import shutil
import sys
import time

from documents import start_shards_without_files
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


def interrupt_first_start(cluster, index):
    """As a kill does between the shard's first commit and its state file."""
    esaas = cluster.esaas
    cluster.create_index(index, number_of_replicas=0)
    esaas.wait("it has started", lambda: status_of(cluster, index) == "green")
    for node in cluster.ask("/_nodes/stats/fs")["nodes"].values():
        shutil.rmtree(pathlib.Path(node["fs"]["data"][0]["path"], "indices", index, "0", "_state"), ignore_errors=True)
    cluster.kill_nodes()


def survives_a_restart(esaas):
    cluster = Side(esaas, "b").create_of(esaas.version, 1)
    interrupt_first_start(cluster, "new")
    esaas.wait("it is started empty", lambda: cluster.is_green("new"), timeout=240)
    cluster.write("new", range(3))
    esaas.wait("nothing is being asked", lambda: "waiting for the answer" not in cluster.show("why", "cluster"))
    cluster.kill_nodes()
    esaas.wait("it opens again", lambda: cluster.is_green("new"))
    assert cluster.count("new") == 3
    cluster.report("a shard that was started empty over the files of its first start keeps its writes")
    cluster.delete()


def main():
    with installed(sys.argv[1], "127.0.67.191", "2.3.3") as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        survives_a_restart(esaas)
        cluster = Side(esaas, "a").create_of(esaas.version, 2)
        cluster.fill("orders", 20)
        obstacles = obstruct(cluster, "new") + obstruct(cluster, "old")
        cluster.create_index("new")
        cluster.create_index("old", creation_date=int(time.time() * 1000) - HOUR_MS)
        esaas.wait("both fail", lambda: has_failed(cluster, "new") and has_failed(cluster, "old"))
        for obstacle in obstacles:
            obstacle.unlink(missing_ok=True)

        esaas.wait("the new index starts", lambda: status_of(cluster, "new") == "green", timeout=240)
        cluster.write("new", range(3))
        assert (cluster.count("new"), cluster.count("orders")) == (3, 20)
        assert status_of(cluster, "old") == "red", "an older index may be on a disk that is not mounted"
        says(cluster.show("why", "cluster"), "policy_start_abandoned_shards")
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
