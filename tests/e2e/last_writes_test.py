"""last_writes_test.py ESAAS [5.6.16]: on 2.x, or on 5.x, nodes stop or an index closes under writes. Nothing acknowledged is lost."""

import concurrent.futures
import contextlib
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


def durability_of(cluster, index):
    return cluster.ask(f"/{index}/_settings?flat_settings=true")[index]["settings"]["index.translog.durability"]


def stop_master_before_slow_replica(cluster, index, writes=120):
    """Writes wait for a node that stands still. A master that shuts down would acknowledge them, and record no stale copy."""
    cluster.create_index(index, number_of_shards=SHARDS, number_of_replicas=1)
    cluster.ask(f"/_cluster/health/{index}?wait_for_status=green&timeout=50s")
    cluster.write(index, [0])
    addresses = {node["name"]: node["http"]["publish_address"] for node in cluster.ask("/_nodes/http")["nodes"].values()}
    master = cluster.ask("/_cat/master?format=json")[0]["node"]
    slow, third = (name for name in addresses if name != master)
    pids = cluster.pids()

    def write(number):
        with contextlib.suppress(OSError):
            return ask(addresses[third], f"/{index}/{cluster.kind}/{number}?timeout=1s", {"number": number}, "PUT", timeout=12)

    waiting = []

    def are_waiting():
        tasks = ask(addresses[master], f"/_tasks?nodes={master}&actions=indices:data/write/*", timeout=20)["nodes"]
        waiting.append(sum(len(node["tasks"]) for node in tasks.values()))
        return waiting[-1] > 0 and waiting[-8:] == [waiting[-1]] * 8

    os.kill(pids[slow], signal.SIGSTOP)
    with concurrent.futures.ThreadPoolExecutor(writes) as pool:
        try:
            answers = pool.map(write, range(1, writes + 1))
            cluster.esaas.wait("the master's primaries wait for their replicas", are_waiting)
            os.kill(pids[master], signal.SIGTERM)  # the first step of every stop, also of a drain or an eviction
            unreplicated = [answer["_id"] for answer in answers if answer and answer["_shards"]["failed"]]
        finally:
            os.kill(pids[slow], signal.SIGCONT)
    assert not unreplicated, f"acknowledged without a replica that is still in sync: {unreplicated}"
    cluster.wait_whole(3, "with the slow node back")
    cluster.learn_addresses()
    cluster.ask(f"/{index}", method="DELETE")
    cluster.report("a node that is told to stop acknowledges nothing without its replicas")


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
    cluster.esaas.wait("the index is async again", lambda: durability_of(cluster, index) == "async")
    cluster.report(f"{operations[0][0]}, async: all {writer.acknowledged} acknowledged documents are there")


def stop_with_idle_async_translogs(cluster):
    """No later write syncs these, and the block of a full disk refuses every setting. Only the flush saves them."""
    for index in ("idle", "flooded"):
        cluster.create_index(index, **{"translog.durability": "async", "translog.sync_interval": "1h"})
        ask(cluster.known[0], f"/{index}/{cluster.kind}/1", {"number": 1}, "PUT")
    cluster.ask("/flooded/_settings", {"index.blocks.read_only_allow_delete": True}, "PUT")
    cluster.do("suspend")
    cluster.do("resume")
    cluster.learn_addresses()
    for index in ("idle", "flooded"):
        assert cluster.ask(f"/{index}/{cluster.kind}/1")["found"]
    cluster.report("idle async indices keep their documents")


def stop_all_of_2x(cluster):
    close_under_writes(cluster, "closed")
    stop_under_writes(cluster, "first", ["suspend"], "resume")
    stop_under_writes(cluster, "second", ["restart", "--full", "--confirm", "search"])
    stop_under_writes(cluster, "third", ["delete", "--keep", "1d", "--confirm", "search"], "undelete")
    assert "blocks" not in ask(cluster.known[0], "/_cluster/settings")["transient"].get("cluster", {})
    cluster.ask("/first,second,third", method="DELETE")


def main():
    version = sys.argv[2] if sys.argv[2:] else "2.3.3"
    with installed(sys.argv[1], "127.0.67.231" if version == "2.3.3" else "127.0.163.231", version) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "search").create_of(version, 2 if version == "2.3.3" else 3)
        if version == "2.3.3":
            stop_all_of_2x(cluster)
        else:
            for attempt in range(3):  # the acknowledgement races with the end of its connection
                stop_master_before_slow_replica(cluster, f"slow-{attempt}")
        stop_with_async_translog(cluster, "rolled", ["restart"])
        cluster.do("delete", "--confirm", "search")
        single = Side(esaas, "single").create_of(version, 1)
        if version != "2.3.3":
            stop_with_idle_async_translogs(single)
        stop_with_async_translog(single, "suspended", ["suspend"], ["resume"])
        stop_with_async_translog(single, "restarted", ["restart"])
        stop_with_async_translog(single, "grown", ["resize", "--mem-mib", "640"])


if __name__ == "__main__":
    main()
