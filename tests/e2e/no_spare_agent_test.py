"""no_spare_agent_test.py ESAAS: three nodes on three agents are resized, although a shard has only one copy at first."""

import sys

from followers import Side, operation_in, says
from installation import Installation


def blocked_resize(cluster, *words):
    esaas = cluster.esaas
    operation = operation_in(esaas.run("cluster", "resize", cluster.name, *words))
    esaas.wait("the way out is shown", lambda: any("without another agent" in hold["why"] for hold in esaas.cluster(cluster.name)["holds"]),
               timeout=240)
    return operation


def finish(cluster, operation):
    cluster.esaas.run("operation", "wait", operation, "--timeout", "400", timeout=430)
    assert sorted(cluster.esaas.nodes(cluster.name)) == ["data-0", "data-1", "data-2"]
    cluster.wait_count("orders", 30)


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.173.211", agents=3, version="5.6.16")
    try:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "search").create_of(esaas.version, 3)
        cluster.create_index("orders", number_of_shards=3, number_of_replicas=0)
        cluster.write("orders", range(30))
        operation = blocked_resize(cluster, "--mem-mib", "704")
        said = esaas.run("why", "operation", operation).stdout
        says(said, "last_started_copy_is_here", "orders")
        cluster.report(said)
        cluster.ask("/orders/_settings", {"index.number_of_replicas": 1}, "PUT")
        finish(cluster, operation)

        cluster.create_index("single", number_of_shards=3, number_of_replicas=0)
        cluster.write("single", range(30))
        operation = blocked_resize(cluster, "--disk-mib", "3000")
        esaas.run("operation", "override", operation, "last_started_copy_is_here", "--reason", "no spare machine")
        finish(cluster, operation)
        cluster.wait_count("single", 30)
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
