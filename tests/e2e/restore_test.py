"""restore_test.py ESAAS: a snapshot with an index and a data stream comes back whole, in its cluster and in a new one.

The new cluster is made while the original is suspended and the controller is killed, and it does not know the original's user.
"""

import sys
import urllib.error

from cluster_story import PASSWORD, USER, ClusterStory
from documents import Secured, ask
from engines import HAS_SECURITY_PLUGIN
from installation import Installation


def counts(cluster):
    return [ask(cluster.known[0], f"/{name}/_count")["count"] for name in ("books", "logs-web")]


def status_for(user):
    try:
        ask(user, "/books/_count", timeout=60)
    except urllib.error.HTTPError as refusal:
        return refusal.code
    return 200


def fill(cluster):
    node = cluster.known[0]
    alone = {"settings": {"number_of_replicas": 0}}
    ask(node, "/_index_template/web", {"index_patterns": ["logs-web"], "priority": 500, "data_stream": {}, "template": alone}, "PUT", timeout=60)
    ask(node, "/books", alone, "PUT", timeout=60)
    ask(node, "/books/_doc?refresh=true", {"title": "Emma"}, "POST", timeout=60)
    ask(node, "/logs-web/_doc?refresh=true", {"@timestamp": "2016-10-09T12:00:00Z"}, "POST", timeout=60)
    cluster.do("snapshot register", "nightly")
    cluster.do("snapshot take", "nightly", "first")


def restore_in_place(cluster):
    for deleted, asked in ((["/books", "/_data_stream/logs-web"], []), (["/_data_stream/logs-web"], ["logs-web"])):
        for path in deleted:
            ask(cluster.known[0], path, None, "DELETE", timeout=60)
        cluster.report(cluster.do("snapshot restore", "nightly", "first", *asked).stdout.strip())
        assert counts(cluster) == [1, 1]


def restore_into_a_new_cluster(esaas, original):
    original.do("suspend")
    accepted = esaas.json("cluster", "snapshot", "restore", original.name, "nightly", "first", "--into", "twin")
    esaas.kill()
    esaas.start()
    original.report(esaas.run("operation", "wait", accepted["operation_id"], "--timeout", "280").stdout.strip())
    twin = ClusterStory(esaas, "twin")
    twin.learn_addresses()
    stranger = Secured(twin.known[0], esaas.run("cluster", "ca", "twin").stdout, USER, PASSWORD)
    esaas.wait("the security plugin has started", lambda: status_for(stranger) != 503)
    assert status_for(stranger) == 401, "the original's user is known to the new cluster"
    twin.sign_in()
    assert counts(twin) == [1, 1]
    original.report("the new cluster has the data, and not the user")


def main(binary):
    esaas = Installation(binary, "127.0.93.11", agents=2, version=HAS_SECURITY_PLUGIN)
    try:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        original = ClusterStory(esaas, "search").create_of(esaas.version, 1)
        fill(original)
        restore_in_place(original)
        restore_into_a_new_cluster(esaas, original)
    finally:
        esaas.close()


if __name__ == "__main__":
    main(sys.argv[1])
