"""expired_certificates_test.py ESAAS VERSION NODES: the certificates of a secured cluster expire while no controller runs.

The next controller cannot ask the cluster anything. It names the cause and restarts the nodes with new certificates by itself,
and the documents are at the same address again.
"""

import datetime
import ssl
import sys
import time
import urllib.error

from documents import ask
from engines import named
from followers import Side, installed, says
from security_test import certificate_of, status

LIFETIME_S = 120


def has_expired(address):
    try:
        ask(address, "/", timeout=30)
    except urllib.error.URLError as error:
        return "certificate has expired" in str(error.reason)
    return False


def story(esaas, nodes):
    config = esaas.root / "esaas.toml"
    usual = config.read_text()
    config.write_text(usual + f"[controller]\ncertificate_lifetime_s = {LIFETIME_S}\n")
    esaas.start()
    esaas.run("tenant", "create", "shop")
    cluster = Side(esaas, "search").create_of(esaas.version, nodes)
    cluster.do("proxies", "--count", "1")
    address = cluster.endpoint()
    cluster.fill("orders", 5)
    esaas.stop()
    addresses = [*cluster.known, address]
    esaas.wait("every certificate has expired", lambda: all(map(has_expired, addresses)), timeout=2 * LIFETIME_S)
    cluster.report("clients refuse the nodes and the proxy")

    # Or the next renewal would begin while a slow machine is still checking this one.
    config.write_text(usual)
    esaas.start()
    esaas.wait("the nodes and the proxy answer", lambda: all(status(one, "/orders/_count") == 200 for one in addresses), timeout=600)
    assert ask(address, "/orders/_count")["count"] == 5
    assert all(ssl.cert_time_to_seconds(certificate_of(one)["notAfter"]) > time.time() + 86_400 for one in addresses)
    esaas.wait("the controller sees it again, and nothing is held", lambda: not cluster.holds()
               and esaas.cluster("search")["health"]["status"] == "green")
    now = datetime.datetime.now(datetime.timezone.utc).isoformat()
    holds = esaas.run("--at", now, "events", "--cluster", "search", "--kind", "hold_began").stdout
    says(holds, "certificates_have_expired", "The certificates of the nodes have expired.")
    cluster.report("healed without a request, and the log names the cause")


def main():
    version = named(sys.argv[2])
    with installed(sys.argv[1], "127.0.67.111", version) as esaas:
        story(esaas, int(sys.argv[3]))


if __name__ == "__main__":
    main()
