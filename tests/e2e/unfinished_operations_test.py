"""unfinished_operations_test.py ESAAS [EARLIER]: under writes, an earlier version begins each operation and this one finishes it.
No node starts more often than the operation needs. The earlier version opens the log again each time."""

import sys
from pathlib import Path

from documents import Writer
from followers import Side, installed, operation_in
from installation import fetched_tool

LAST_WITHOUT_TIMERS = "9b3ce6ec"


def switch_to(esaas, binary):
    esaas.kill()
    esaas.binary = binary
    esaas.start()


def hand_over(cluster, earlier, words, is_midway, restarts):
    esaas = cluster.esaas
    current, before = esaas.binary, cluster.attempts()
    switch_to(esaas, earlier)
    operation = operation_in(esaas.run("cluster", words[0], cluster.name, *words[1:]))
    esaas.wait(f"{words} is under way", lambda: any(map(is_midway, esaas.nodes(cluster.name).values())))
    switch_to(esaas, current)
    esaas.run("operation", "wait", operation)
    after = cluster.attempts()
    assert after == {name: before[name] + restarts if name in before else 1 for name in after}, (words, before, after)
    cluster.wait_whole(len(after), f"after {words}")
    cluster.report(" ".join(words))


def is_down(node):
    return not node.get("task", {}).get("joined") or node["task"]["kill_intended"]


def main():
    earlier = Path(sys.argv[2]) if sys.argv[2:] else fetched_tool("earlier", LAST_WITHOUT_TIMERS) / "esaas"
    with installed(sys.argv[1], "127.0.163.201", "2.3.3") as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "search").create_of("2.3.3", 3)
        cluster.create_index("documents", number_of_shards=3, number_of_replicas=1)
        cluster.wait_whole(3, "with the index")
        writer = Writer(cluster.addresses, pause=0.05)
        writer.start()
        hand_over(cluster, earlier, ["restart"], is_down, restarts=1)
        hand_over(cluster, earlier, ["scale", "2"], lambda node: node["removing"], restarts=0)
        hand_over(cluster, earlier, ["restart", "--full", "--confirm", "search"], is_down, restarts=1)
        hand_over(cluster, earlier, ["scale", "3"], is_down, restarts=0)
        writer.stop()
        assert writer.acknowledged > 0 and not writer.missing(cluster.known[0]), "acknowledged documents are missing"
        cluster.report(f"all {writer.acknowledged} acknowledged documents are there")


if __name__ == "__main__":
    main()
