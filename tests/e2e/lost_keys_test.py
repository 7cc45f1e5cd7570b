"""lost_keys_test.py ESAAS VERSION: the secret store of a secured cluster's controller is lost.

Nothing replaces the certificate authority until a person asks for it. After that the documents are at the same address again.
"""

import datetime
import json
import os
import shutil
import signal
import sys

from documents import ask
from engines import named
from followers import Side, installed, says
from security_test import status


def replacements(esaas):
    now = datetime.datetime.now(datetime.timezone.utc).isoformat()
    lines = esaas.run("--at", now, "events", "--kind", "cluster_keys_replaced", "--json").stdout.splitlines()
    return [json.loads(line) for line in lines]


def story(esaas):
    esaas.start()
    esaas.run("tenant", "create", "shop")
    cluster = Side(esaas, "search").create_of(esaas.version, 1)
    cluster.do("proxies", "--count", "1")
    address, authority, attempts = cluster.endpoint(), cluster.authority, cluster.attempts()
    cluster.fill("orders", 5)
    plain = Side(esaas, "plain").create_of("2.3.3", 1)
    plain.do("proxies", "--count", "1")
    esaas.stop()
    shutil.rmtree(esaas.data / "secrets")

    esaas.start()
    esaas.wait("the loss is named", lambda: "keys_are_missing" in cluster.holds())
    says(cluster.holds()["keys_are_missing"]["why"], "Restore a backup with secrets", "esaas cluster restart search --full")
    cluster.ask("/orders/_refresh", method="POST")
    assert ask(address, "/orders/_count")["count"] == 5
    cluster.report("clients are still served")

    esaas.wait("the other cluster's proxy is named", lambda: "companion_does_not_answer" in plain.holds())
    says(plain.holds()["companion_does_not_answer"]["why"], "esaas cluster restart plain --group proxy")
    plain.do("restart", "--group", "proxy")
    assert ask(plain.endpoint(), "/")["cluster_name"] == "plain" and not plain.holds()
    plain.delete()

    os.kill(cluster.pids()["data-0"], signal.SIGKILL)
    esaas.wait("the launch is held", lambda: any(
        (hold["rule"], hold["node"]) == ("keys_are_missing", "data-0") for hold in esaas.cluster("search")["holds"]))
    assert cluster.attempts() == attempts and not replacements(esaas)
    cluster.report("a crash makes no new authority")

    cluster.do("restart", "--full", "--confirm", "search")
    [replaced] = replacements(esaas)
    assert replaced["warrant"]["ground"] == "request", replaced
    cluster.sign_in()
    assert cluster.authority != authority
    address = cluster.endpoint()
    esaas.wait("the proxy answers with a certificate of the new authority", lambda: status(address, "/orders/_count") == 200)
    assert ask(address, "/orders/_count")["count"] == 5
    esaas.wait("nothing is held", lambda: not cluster.holds())
    cluster.report("a full restart makes one, and the documents are there")


def main():
    with installed(sys.argv[1], "127.0.67.241", named(sys.argv[2]), "2.3.3") as esaas:
        story(esaas)


if __name__ == "__main__":
    main()
