"""The web console in Chromium, with real Elasticsearch behind it: runs one story of browser/stories/.

Every story finds an installation with a history. It began last month with two tenants, a price list, an account for each role
and the cluster `orders`, and a week ago an administrator changed a setting. In between the machine "slept" (SHIFTED_CLOCK).
Screenshots are kept in ESAAS_PICTURES, or in console-pictures/ of the working directory.
"""

import argparse
import json
import os
import secrets
import shutil
import signal
import socket
import struct
import subprocess
import urllib.error
import urllib.request
from datetime import datetime, timezone
from pathlib import Path

import kibana_test
from installation import TOP, Installation, fetched_tool, skip
from old_cluster import OldCluster

DAY_US = 86_400_000_000
ACCOUNTS = {
    "operator": ("Shop operator", "shop", "operator"),
    "viewer": ("Shop viewer", "shop", "viewer"),
    "shop-admin": ("Shop administrator", "shop", "admin"),
    "billing": ("Billing office", "", "billing"),
}
PRICES = {"cpu_hour_nanos": 40_000_000, "memory_gib_hour_nanos": 10_000_000, "storage_gib_hour_nanos": 200_000,
          "ssd_gib_hour_nanos": 500_000, "cluster_hour_nanos": 10_000_000}
MONITORING = """
[monitoring]
interval_s = 2
inspection_interval_s = 5

[[kafka]]
name = "logs"
brokers = ["127.0.0.1:{broker_port}"]
tenants = ["shop"]

[[companion]]
name = "reporter"
description = "Stands in for an indexer, and only sleeps."
program = "/bin/sleep"
command = 'exec "$ESAAS_PROGRAM" 3600'
ready_after_s = 1
kafka = true
parameters = [{{name = "title", description = "Of the report, in lower case.", pattern = "[a-z]+"}}]
"""


def driver():
    if not Path("/usr/bin/chromium").exists() or not shutil.which("node"):
        skip("Chromium or Node.js is missing: run .ci/setup")
    return str(fetched_tool("browser-driver"))


def configure(esaas, story):
    more = f'[backup]\ndirectory = "{esaas.root}/backups"\n'
    if story == "changes":
        plugin = fetched_tool("plugin", esaas.version)
        more = f'[[elasticsearch.plugins]]\nname = "delete-by-query"\nuri = "file://{plugin}"\n' + esaas.artifact("2.4.6")
        more += esaas.absent_kubernetes()
    if story == "campaigns":
        more = "[monitoring]\ninterval_s = 2\n" + esaas.artifact("2.4.6")
    if story == "engines":
        more = esaas.artifact("8.19.0") + esaas.artifact("opensearch 2.19.1")
    if story == "monitoring":
        esaas.absent_broker = socket.socket()  # holds a port on which nothing listens
        esaas.absent_broker.bind(("127.0.0.1", 0))
        more = MONITORING.format(broker_port=esaas.absent_broker.getsockname()[1])
    if story == "kibana":
        more = (f'[[kibana]]\nversion = "5.1.1"\nuri = "file://{kibana_test.kibana_archive()}"\nnode = "node/bin/node"\n'
                f'elasticsearch = "{esaas.version}"\n')
    with open(esaas.root / "esaas.toml", "a") as config:
        config.write(more)


class History:
    def __init__(self, esaas, shifted_clock):
        self.esaas = esaas
        self.server = f"http://127.0.0.1:{esaas.port}"
        self.passwords = {name: secrets.token_urlsafe(16) for name in ACCOUNTS}
        self.age_days = datetime.now(timezone.utc).day + 10
        self.shift = esaas.root / "shift"
        self.shift.touch()
        esaas.environment = {"LD_PRELOAD": shifted_clock, "SHIFTED_CLOCK": str(self.shift)}

    def sleep_until(self, days_ago):
        with self.shift.open("r+b") as file:  # in place: it is mapped
            file.write(struct.pack("qq", -days_ago * DAY_US, (self.age_days - days_ago) * DAY_US))

    def send(self, method, path, body, headers=None):
        if headers is None:
            headers = {"Authorization": "Bearer " + (self.esaas.data / "admin-token").read_text().strip()}
        request = urllib.request.Request(self.server + path, json.dumps(body).encode(), method=method,
                                         headers={"Content-Type": "application/json", **headers})
        try:
            with urllib.request.urlopen(request, timeout=120) as answer:
                return json.load(answer), answer.headers
        except urllib.error.HTTPError as refusal:
            raise AssertionError(f"{method} {path}: {refusal.read().decode()}") from None

    def signed_in(self, name):
        session, headers = self.send("POST", "/v1/session", {"name": name, "password": self.passwords[name]}, {})
        return {"Cookie": headers["Set-Cookie"].split(";")[0], "X-CSRF-Token": session["csrf_token"]}

    def live(self, with_crash):
        self.sleep_until(self.age_days)
        self.esaas.start()
        self.passwords["admin"] = (self.esaas.data / "admin-password").read_text().strip()
        for tenant in ("shop", "media"):
            self.esaas.run("tenant", "create", tenant)
        self.send("POST", "/v1/price-lists", {"currency": "EUR", "prices": PRICES})
        for name, (display_name, tenant, role) in ACCOUNTS.items():
            self.send("POST", "/v1/people", {"name": name, "display_name": display_name, "password": self.passwords[name],
                                             "grants": [{"tenant": tenant, "role": role}]})
        self.esaas.run("cluster", "create", "orders", "--tenant", "shop", "--version", self.esaas.version, "--nodes", "1",
                       "--cpus-milli", "500", "--mem-mib", "512", "--disk-mib", "1024", "--wait", "--timeout", "280")

        self.sleep_until(7)
        change = {"persistent": [{"key": "indices.recovery.max_bytes_per_sec", "value": "80mb"}], "reason": "Faster recovery"}
        accepted, _ = self.send("PUT", "/v1/clusters/orders/settings", change, self.signed_in("shop-admin"))
        self.esaas.run("operation", "wait", accepted["operation_id"], "--timeout", "280")
        if with_crash:
            self.sleep_until(1)
            self.crash("orders")
        self.sleep_until(0)

    def crash(self, cluster):
        [node] = self.esaas.processes(cluster)
        os.kill(node, signal.SIGKILL)
        self.esaas.wait("the node is back", lambda: all(one["attempt"] > 1 and one["task"]["joined"] for one in self.esaas.cluster(cluster)["nodes"]))

    def hang_on(self, cluster):
        """Starts the controller again as its watchdog does when planning `cluster` has hung."""
        self.esaas.kill()
        self.esaas.environment["ESAAS_HUNG_CLUSTERS"] = cluster
        self.esaas.start()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("esaas")
    parser.add_argument("shifted_clock", type=os.path.abspath)
    parser.add_argument("story")
    parser.add_argument("language", choices=("en", "zh"))
    parser.add_argument("--every-width", action="store_true", help="check each page at three widths, and in the dark")
    parser.add_argument("--dist", type=os.path.abspath, help="a build of the console to use instead of the program's")
    options = parser.parse_args()
    setup = {**vars(options), "driver": driver(), "pictures": os.environ.get("ESAAS_PICTURES", "console-pictures")}

    esaas = Installation(options.esaas, "127.0.78.11", agents=4, master=os.environ.get("ESAAS_MESOS_MASTER"),
                         version=kibana_test.VERSION if options.story == "kibana" else "2.3.3",
                         embedded_settings=f"mem_mib = 4096\ndisk_mib = {32768 if options.story == 'daily' else 8192}\n")
    old = None
    try:
        configure(esaas, options.story)
        if options.story == "adoption":
            old = OldCluster(esaas.root, esaas.version, "127.0.78", masters=0, data=1)
            old.start("es-d0")
            setup |= {"old_url": old.allow(esaas), "old_pid": old.processes["es-d0"].pid}
        history = History(esaas, options.shifted_clock)
        history.live(with_crash=options.story == "daily")
        if options.story == "keeping":
            history.hang_on("orders")
        setup |= {"server": history.server, "passwords": history.passwords,
                  "token": (esaas.data / "admin-token").read_text().strip()}
        subprocess.run(["node", TOP / "tests/e2e/browser/run.mjs"], input=json.dumps(setup), text=True, check=True)
    finally:
        if old:
            old.close()
        esaas.close()


if __name__ == "__main__":
    main()
