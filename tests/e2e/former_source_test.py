"""former_source_test.py ESAAS: writes that only a follower has outlast the copy, and a delete that is taken back."""

import json
import sys

from documents import ask
from followers import installed, pair, says

VERSION = "2.3.3"


def lost_writes(cluster):
    if cluster.count("esaas-lost-writes") is None:
        return set()
    hits = cluster.ask("/esaas-lost-writes/_search?size=100")["hits"]["hits"]
    return {json.loads(hit["_source"]["source"])["number"] for hit in hits}


def direct_write(a, b):
    b.write("orders", [100])
    a.esaas.wait("the source keeps the direct write", lambda: lost_writes(a) == {100})
    b.wait_count("orders", 20)
    b.wait_count("esaas-lost-writes", 1)
    a.esaas.wait("the follower tells of it", lambda: "directly" in b.show("cluster", "following"))
    b.report("a direct write to the follower is kept")


def strand_writes(a, b):
    b.do("suspend")
    a.write("orders", range(20, 27))
    a.do("suspend")
    b.do("resume")
    b.learn_addresses()
    b.wait_count("orders", 20)
    b.esaas.wait("b is green", lambda: b.esaas.cluster("b")["health"]["status"] == "green")
    b.do("switch", "--force", "--confirm", "b")
    assert a.following()["stage"] == "rescuing"


def undelete_follows_again(a, b):
    a.do("delete", "--keep", "1h", "--confirm", "a")
    says(a.preview("undelete"), "It follows b again")
    a.do("undelete")
    assert a.follows(b)["lost_writes"] == 7 and lost_writes(b) == {100, *range(20, 27)}
    a.write("orders", [30], a.endpoint())
    assert b.count("orders") == 21
    a.report("the undelete resumed the rescue, and the address leads to b")


def undelete_detached(a, b):
    a.learn_addresses()
    a.wait_count("orders", 21)
    a.do("delete", "--keep", "1h", "--confirm", "a")
    b.ask("/orders", method="DELETE")
    says(a.preview("undelete", "--detach"), "reach its own old data")
    a.do("undelete", "--detach")
    a.learn_addresses()
    a.wait_count("orders", 21)
    assert not a.following() and ask(a.endpoint(), "/")["cluster_name"] == "a"
    a.report("detached, it keeps the index that b has deleted")


def main():
    with installed(sys.argv[1], "127.0.67.161", VERSION) as esaas:
        a, b = pair(esaas, VERSION, VERSION)
        a.fill("orders", 20)
        b.do("copy a", "--standby")
        for step in (direct_write, strand_writes, undelete_follows_again, undelete_detached):
            step(a, b)


if __name__ == "__main__":
    main()
