"""wide_cluster_test.py ESAAS VERSION INDICES: so many indices of 1,000 fields are scaled, restarted and copied under writes."""

import sys

from real_size import LargeCluster, installation

FIELDS = 1_000


def main():
    indices = int(sys.argv[3])
    with installation(192, agents=5, delay=0) as esaas:
        esaas.patience = 3
        wide, target = LargeCluster(esaas, "wide"), LargeCluster(esaas, "target")
        plain = [] if wide.is_old else ["--no-security"]  # so that the relay can read the requests
        wide.create_of(esaas.version, 3, *plain, mem_mib=4096)
        wide.do("settings", "--persistent", "cluster.routing.allocation.node_concurrent_recoveries=20")
        for index in range(indices):
            wide.create_index(f"wide-{index}", 1, {f"field_{index}_{field}": {"type": "long"} for field in range(FIELDS)})
            wide.ask(f"/wide-{index}/{wide.kind}/1", {f"field_{index}_7": index}, "PUT")
        wide.wait_green()
        wide.do("proxies", "--count", "1")
        address = wide.endpoint()
        wide.start_writer(lambda: [address])

        esaas.relay.requests.clear()
        wide.do("scale", "4")
        wide.do("scale", "3")
        wide.do("restart")
        assert len(esaas.json("cluster", "indices", "list", "wide")) == indices + 1
        whole = [line for line in esaas.relay.requests if "routing_table,metadata" in line]
        wide.report(f"{len(whole)} of {len(esaas.relay.requests)} requests were for the whole cluster state")
        assert len(whole) <= 10, "only a node that joins or leaves between the parts of a poll needs the whole state"
        advice = esaas.get("/v1/clusters/wide/advice")
        assert "field_limit_near" not in advice["not_judged"], str(advice)[:3000]

        target.create_of(esaas.version, 2, *plain, mem_mib=4096)
        target.do("copy wide")
        wide.expect_no_loss(target.known[0])
        target.ask("/_refresh", method="POST")
        assert target.ask("/wide-*/_count")["count"] == indices
        assert str(target.ask(f"/wide-{indices - 1}/_mapping")).count("long") == FIELDS


if __name__ == "__main__":
    main()
