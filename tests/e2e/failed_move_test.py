"""failed_move_test.py ESAAS VERSION: a drain goes on by itself after the engine has given up on moving a shard."""

import pathlib
import sys

from followers import Side, installed, operation_in

PIN = "index.routing.allocation.include._name"


def missing_folder(cluster, node):
    """The first that the node has to make for the only shard of the index."""
    stats = cluster.ask(f"/_nodes/{node}/stats/fs")["nodes"]
    data = pathlib.Path(next(iter(stats.values()))["fs"]["data"][0]["path"])
    uuid = cluster.ask("/orders/_settings")["orders"]["settings"]["index"]["uuid"]
    index = data / "indices" / ("orders" if cluster.esaas.version.startswith("2.") else uuid)
    return next(folder for folder in (index.parent, index, index / "0") if not folder.exists())


def has_given_up(cluster):
    """Nothing moves, although the shard is on a node that is excluded."""
    logs = "".join(cluster.esaas.run("cluster", "logs", cluster.name, node).stdout for node in ("data-0", "data-1"))
    return "[orders][0]" in logs and "drain_waits_for_shards" in cluster.holds() and not cluster.ask("/_cluster/health")["relocating_shards"]


def was_asked_again(cluster):
    why = cluster.show("why", "cluster")
    assert why.count("waiting for the answer") <= 1, why
    return "Elasticsearch did what was asked (policy_retry_failed_shards)" in why


def main():
    binary, version = sys.argv[1:]
    with installed(binary, "127.0.67.171" if version.startswith("2.") else "127.0.67.181", version) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "a").create_of(esaas.version, 2)
        cluster.fill("orders", 20, **{PIN: "data-1"})
        obstacle = missing_folder(cluster, "data-0")
        obstacle.write_text("a file where a folder belongs")
        cluster.ask("/orders/_settings", {PIN: "data-*"}, "PUT")
        esaas.wait("the controller sees the new filter", lambda: esaas.run("cluster", "scale", "a", "1", "--dry-run", check=False).returncode == 0)

        operation = operation_in(esaas.run("cluster", "scale", "a", "1"))
        esaas.wait("the engine gives up", lambda: has_given_up(cluster))
        esaas.wait("it is asked again, in vain", lambda: was_asked_again(cluster) and has_given_up(cluster), timeout=180)
        cluster.report("the shard cannot move")

        obstacle.unlink()
        esaas.wait("the drain ends", lambda: esaas.json("operation", "show", operation)["status"] == "succeeded", timeout=240)
        cluster.learn_addresses()
        assert list(esaas.nodes("a")) == ["data-0"] and cluster.count("orders") == 20
        cluster.report("without the obstacle it moved")


if __name__ == "__main__":
    main()
