"""last_writes_test.py ESAAS: on 2.x all nodes stop or an index closes under writes. Every copy has what was acknowledged."""

import os
import signal
import sys

from documents import Writer, ask, has_no_master
from followers import Side, installed, operation_in

WRITERS, SHARDS = 12, 6


def stop_one_node_first(cluster, verb, *words):
    """Kills never arrive at the same moment. Mesos stands still, and the test ends one of the nodes that it was to stop."""
    esaas = cluster.esaas
    mesos = int((esaas.data / "embedded-mesos/pid").read_text())
    pids = cluster.pids()
    os.kill(mesos, signal.SIGSTOP)
    try:
        operation = operation_in(esaas.run("cluster", verb, cluster.name, *words))
        esaas.wait("the nodes are to stop", lambda: esaas.nodes(cluster.name)["data-0"]["task"]["kill_intended"])
        os.kill(pids["data-0"], signal.SIGKILL)
        esaas.wait("the other has no master", lambda: any(map(has_no_master, cluster.known)))
    finally:
        os.kill(mesos, signal.SIGCONT)
    esaas.run("operation", "wait", operation)


def stop_under_writes(cluster, index, stop, start=None):
    cluster.create_index(index, number_of_shards=SHARDS, number_of_replicas=1)
    cluster.ask(f"/_cluster/health/{index}?wait_for_status=green&timeout=50s")
    writers = [Writer(cluster.addresses, index, pause=0, kind=f"of{number}") for number in range(WRITERS)]
    for writer in writers:
        writer.start()
    cluster.esaas.wait("documents are written", lambda: all(writer.acknowledged > 20 for writer in writers))
    stop_one_node_first(cluster, *stop)
    for writer in writers:
        writer.stop()
    if start:
        cluster.do(start)
    cluster.wait_whole(2, "after the start")
    missing = [identifier for writer in writers for identifier in writer.missing(cluster.known[0])]
    assert not missing, f"acknowledged documents are missing: {missing}"
    cluster.report(f"{stop[0]}: all {sum(writer.acknowledged for writer in writers)} acknowledged documents are there")


def close_under_writes(cluster, index, rounds=5):
    """A write that reaches only the primary is lost if the replica takes its place at the opening."""
    cluster.create_index(index, number_of_shards=SHARDS, number_of_replicas=1)
    writers = [Writer(cluster.addresses, index, pause=0, kind=f"of{number}") for number in range(WRITERS)]
    for writer in writers:
        writer.start()
    for _ in range(rounds):
        cluster.ask(f"/_cluster/health/{index}?wait_for_status=green&timeout=50s")
        enough = sum(writer.acknowledged for writer in writers) + 200
        cluster.esaas.wait("writes are taken", lambda enough=enough: sum(writer.acknowledged for writer in writers) > enough)
        cluster.do("indices close", index)
        cluster.do("indices open", index)
    for writer in writers:
        writer.stop()
    cluster.ask(f"/_cluster/health/{index}?wait_for_status=green&timeout=50s")
    missing = [identifier for writer in writers for identifier in writer.missing(cluster.known[0])]
    assert not missing, f"acknowledged documents are missing: {missing}"
    cluster.ask(f"/{index}/_settings", {"index.blocks.write": True}, "PUT")
    cluster.do("indices close", index)
    assert cluster.ask(f"/{index}/_settings?flat_settings=true")[index]["settings"]["index.blocks.write"] == "true", "the owner's block"
    cluster.ask(f"/{index}", method="DELETE")
    cluster.report(f"{rounds} closes: all {sum(writer.acknowledged for writer in writers)} acknowledged documents are there")


def stop_with_async_translog(cluster, index, *operations):
    """The translog is not synced during the test, and the shards have no replica."""
    cluster.create_index(index, number_of_shards=2, **{"translog.durability": "async", "translog.sync_interval": "1h"})
    cluster.ask(f"/_cluster/health/{index}?wait_for_status=green&timeout=50s")
    writer = Writer(cluster.addresses, index, pause=0)
    writer.start()
    cluster.esaas.wait("documents are written", lambda: writer.acknowledged > 50)
    for operation in operations:
        cluster.do(*operation)
    cluster.learn_addresses()
    cluster.ask(f"/_cluster/health/{index}?wait_for_status=green&timeout=50s")
    before = writer.acknowledged
    cluster.esaas.wait("writes are taken again", lambda: writer.acknowledged > before)
    writer.stop()
    assert not writer.missing(cluster.known[0]), f"acknowledged documents of {index} are missing"
    cluster.report(f"{operations[0][0]}, async: all {writer.acknowledged} acknowledged documents are there")


def main():
    with installed(sys.argv[1], "127.0.67.231", "2.3.3") as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "search").create_of("2.3.3", 2)
        close_under_writes(cluster, "closed")
        stop_under_writes(cluster, "first", ["suspend"], "resume")
        stop_under_writes(cluster, "second", ["restart", "--full", "--confirm", "search"])
        stop_under_writes(cluster, "third", ["delete", "--keep", "1d", "--confirm", "search"], "undelete")
        assert "blocks" not in ask(cluster.known[0], "/_cluster/settings")["transient"].get("cluster", {})
        cluster.ask("/first,second,third", method="DELETE")
        stop_with_async_translog(cluster, "rolled", ["restart"])
        cluster.do("delete", "--confirm", "search")
        single = Side(esaas, "single").create_of("2.3.3", 1)
        stop_with_async_translog(single, "suspended", ["suspend"], ["resume"])
        stop_with_async_translog(single, "restarted", ["restart"])
        stop_with_async_translog(single, "grown", ["resize", "--mem-mib", "640"])


if __name__ == "__main__":
    main()
