"""damaged_translog_test.py ESAAS: on Elasticsearch 2, a guarded shard whose newest copy does not open waits quietly and names its exits."""

import pathlib
import sys
import time

from followers import Side, installed, says

GUARD = "index.recovery.initial_shards"
INDICES = ("repaired", "given-up")


def guards(cluster):
    settings = cluster.ask("/_all/_settings?flat_settings=true")
    return {index: settings[index]["settings"].get(GUARD) for index in INDICES}


def main():
    with installed(sys.argv[1], "127.0.68.41", "2.3.3") as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        cluster = Side(esaas, "a").create_of(esaas.version, 3)
        on_two = {"index.routing.allocation.exclude._name": "data-2"}
        for index in INDICES:
            cluster.fill(index, 20, number_of_replicas=1, **on_two)
        esaas.wait("the replicas have started", lambda: all(cluster.is_green(index) for index in INDICES))
        nodes = cluster.ask("/_nodes/stats/fs")["nodes"].values()
        folder = next(pathlib.Path(node["fs"]["data"][0]["path"], "indices") for node in nodes if node["name"] == "data-0")

        # The controller is down so that data-1 stays away, and data-0 alone gets the last writes.
        esaas.kill()
        cluster.ask("/_all/_settings", {GUARD: "+9999"}, "PUT")
        cluster.kill_nodes("node.name=data-1")
        esaas.wait("data-1 has left", lambda: cluster.count(INDICES[0]) and not cluster.is_green(INDICES[0]))
        for index in INDICES:
            cluster.write(index, range(20, 25))
        cluster.kill_nodes("node.name=data-0")
        checkpoints = {index: folder / index / "0/translog/translog.ckp" for index in INDICES}
        intact = checkpoints["repaired"].read_bytes()
        for checkpoint in checkpoints.values():
            checkpoint.write_bytes(b"")
        esaas.start()

        esaas.wait("the failure is named", lambda: cluster.holds().keys() == {"newest_copy_fails"}, timeout=240)
        says(cluster.show("why", "cluster"), "given-up, repaired has failed", "see newest_copy_fails in the manual")
        esaas.wait("the engine may retry", lambda: set(guards(cluster).values()) == {"all"})
        end = time.monotonic() + 90  # longer than the wait for a missing copy
        while time.monotonic() < end:
            assert set(guards(cluster).values()) == {"all"}
            time.sleep(0.2)
        cluster.report("the guard stays as it is, and no stale copy is promoted")

        checkpoints["repaired"].write_bytes(intact)
        esaas.wait("the repaired copy starts", lambda: cluster.is_green("repaired"))
        assert cluster.count("repaired") == 25
        cluster.ask("/given-up/_settings", {GUARD: "1"}, "PUT")
        esaas.wait("the other copy starts", lambda: cluster.is_green("given-up"))
        assert cluster.count("given-up") == 20
        esaas.wait("nothing is held", lambda: not cluster.holds())
        cluster.report("a repair keeps every write, and the manual's exit promotes the older copy")

        cluster.fill("single", 5, number_of_replicas=0, **{"index.routing.allocation.require._name": "data-0"})
        (folder / "single/0/translog/translog.ckp").write_bytes(b"")
        cluster.kill_nodes("node.name=data-0")
        esaas.wait("its failure is named", lambda: "shard of single has failed" in cluster.show("why", "cluster"), timeout=240)
        cluster.report("a failing primary without a replica is named too")


if __name__ == "__main__":
    main()
