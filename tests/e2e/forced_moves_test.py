"""forced_moves_test.py ESAAS: Elasticsearch 2.3 drains a node only when it would also rebalance. The drain ends nevertheless."""

import sys

from followers import Side, installed

EXCLUDE = "index.routing.allocation.exclude._name"


def places(cluster, index):
    return [shard["node"] for shard in cluster.ask(f"/_cat/shards/{index}?format=json")]


def set_rebalancing(cluster, value):
    cluster.ask("/_cluster/settings", {"transient": {"cluster.routing.rebalance.enable": value}}, "PUT")


def begin_drain(cluster, count):
    cluster.esaas.run("cluster", "scale", cluster.name, str(count))
    cluster.esaas.wait("the drain begins", lambda: "drain_waits_for_shards" in cluster.holds())


def end_drain(cluster, count):
    cluster.esaas.wait("the node has left", lambda: len(cluster.esaas.nodes(cluster.name)) == count, timeout=240)
    cluster.learn_addresses()
    assert cluster.count("orders") == 90 and cluster.count("pinned") == 10


def main():
    with installed(sys.argv[1], "127.0.67.11", "2.3.3") as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "a").create_of(esaas.version, 4)
        cluster.fill("orders", 90, number_of_shards=20)
        cluster.fill("pinned", 10, number_of_shards=4, **{EXCLUDE: "data-1,data-2"})
        set_rebalancing(cluster, "none")
        assert places(cluster, "orders").count("data-3") > 2, "several requests are needed"
        assert "data-3" in places(cluster, "pinned"), "the engine has to refuse some targets"
        begin_drain(cluster, 3)
        end_drain(cluster, 3)
        assert set(places(cluster, "pinned")) == {"data-0"}
        cluster.report("drained with rebalancing off")

        begin_drain(cluster, 2)
        cluster.create_index("wide", number_of_replicas=2)
        set_rebalancing(cluster, "all")
        health = cluster.ask("/_cluster/health")
        assert health["unassigned_shards"] and not health["relocating_shards"], health
        end_drain(cluster, 2)
        cluster.report("drained with an unassigned replica")


if __name__ == "__main__":
    main()
