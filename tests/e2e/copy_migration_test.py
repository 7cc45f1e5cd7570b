"""copy_migration_test.py ESAAS: a migration from 2.3.3 to 2.4.6 of more than documents.

A document with a comment is copied. Documents in .kibana are not, and that is told before they are deleted. The address keeps
answering while the former source is suspended. Scheduled snapshots go on in the target after the release.
"""

import sys
import urllib.request

from documents import ask
from followers import installed, pair, says

COMMENTED = b'{"size":5 /* 5" disk */}'
LEFT_OUT = "The system index .kibana is not copied, and has 1 document."


def source_of(cluster, body=None):
    """As bytes, since it is not JSON."""
    path = "/disks/document/odd" + ("" if body else "/_source")
    request = urllib.request.Request(f"http://{cluster.known[0]}{path}", body, {"Content-Type": "application/json"},
                                     method="PUT" if body else "GET")
    with urllib.request.urlopen(request, timeout=60) as answer:
        return answer.read()


def snapshots(cluster):
    return [one for one in cluster.ask("/_snapshot/backups/_all")["snapshots"] if one["state"] == "SUCCESS"]


def switch(a, b):
    a.fill("orders", 20)
    a.fill(".kibana", 1)
    a.create_index("disks")
    source_of(a, COMMENTED)
    a.do("snapshot register", "backups")
    a.do("policies", "--snapshots-to", "backups")
    a.esaas.wait("the source has a scheduled snapshot", lambda: snapshots(a))
    b.is_blocked(a, LEFT_OUT)
    assert source_of(b) == COMMENTED and b.count("disks", {"term": {"size": 5}}) == 1
    b.report("a document with a comment is copied byte for byte; one in .kibana blocks the switch")
    b.has_switched(a, b.do("switch", "--accept-differences"), LEFT_OUT, "Earlier snapshots of repository backups stay in")
    a.follows(b)
    b.report("what is left out shows in the result, the operation, the follower and the preview of its release")


def suspend(a, b):
    address = a.address
    says(a.preview("suspend"), f"Its address {address}, which leads to b, keeps answering.")
    a.do("suspend")
    assert not a.pids()
    b.write("orders", range(20, 25), address)
    assert ask(address, "/")["cluster_name"] == "b" and b.count("orders") == 25
    a.do("resume")
    a.wait_count("orders", 25)
    assert a.attempts()["proxy-0"] == 1, "the proxy was restarted"
    a.report("the address of the suspended former source keeps leading to the target")


def release(a, b):
    schedule = a.esaas.cluster("a")["spec"]["policies"]["snapshots"]
    a.do("release", "--confirm", "a")
    assert b.esaas.cluster("b")["spec"]["policies"]["snapshots"] == schedule
    assert "repository=backups" in b.show("cluster", "policies") and "repository=backups" not in a.show("cluster", "policies")
    says(b.show("cluster", "snapshot", "repositories"), "backups")
    b.esaas.wait("the target has a scheduled snapshot", lambda: any("orders" in one["indices"] for one in snapshots(b)))
    b.report("the target takes the scheduled snapshots, and the released source shows no schedule")


def main():
    with installed(sys.argv[1], "127.0.67.71", "2.3.3", "2.4.6") as esaas:
        a, b = pair(esaas, "2.3.3", "2.4.6")
        for step in (switch, suspend, release):
            step(a, b)


if __name__ == "__main__":
    main()
