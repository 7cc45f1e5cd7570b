"""kubernetes_upgrade_test.py ESAAS: `helm upgrade --reuse-values` replaces the last release's chart and program, under writes.

No Pod of a node restarts, and past usage keeps its bytes. The upgraded account may then publish, restart and scale the cluster.
"""

import subprocess
from datetime import UTC, datetime

from chart_release import BINARY, Release, wait_until
from documents import Writer, ask
from installation import LAST_RELEASE, TOP, fetched_tool
from on_kubernetes import kubernetes

CHART = "api/package/chart"


def pods_of_tasks(lab):
    pods = lab.api.items("/api/v1/namespaces/one-shop/pods?labelSelector=esaas/purpose=task")
    return {pod["metadata"]["uid"]: [one["containerID"] for one in pod["status"]["containerStatuses"]] for pod in pods}


def wait_green(release, nodes):
    def is_green():
        health = release.cluster("shop")["health"]
        return (health["status"], health.get("nodes")) == ("green", nodes)
    wait_until(is_green, "it is green", 120)


def upgrade(lab, earlier):
    chart = lab.root / "earlier"
    chart.mkdir()
    subprocess.run(["tar", "-xC", chart], input=subprocess.check_output(["git", "-C", TOP, "archive", f"{LAST_RELEASE}:{CHART}"]), check=True)
    release = Release(lab, "one", {}, chart, earlier)
    release.wait_answering()
    began = datetime.now(UTC)
    release.esaas("tenant", "create", "shop")
    release.esaas("cluster", "create", "shop", "--tenant", "shop", "--nodes", "3", "--cpus-milli", "100", "--mem-mib", "512", "--wait")
    place = release.cluster("shop")["nodes"][0]["place"]
    address = f"{place['address']}:{place['http_port']}"
    ask(address, "/documents", {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}, "PUT", 60)
    wait_green(release, 3)
    writer = Writer(lambda: [address], pause=0.05)
    writer.start()
    export = ("export", "usage", "--format", "csv", "--from", f"{began:%FT%TZ}", "--to", f"{datetime.now(UTC):%FT%TZ}")
    pods, usage = pods_of_tasks(lab), release.esaas(*export).stdout
    assert len(pods) == 3 and "shop" in usage, (pods, usage)

    new_image = '--set-json=extraEnv=[{"name": "PATH", "value": "/lab/current:/usr/bin"}]'  # the lab's image has both programs
    lab.run("helm", "upgrade", "one", TOP / CHART, "--namespace=search", "--reuse-values", new_image)
    release.binary = BINARY
    release.wait_ready()
    release.wait_answering()
    assert release.kubectl("exec", "one-0", "--", "readlink", "/proc/1/exe").stdout.strip() == "/lab/current/esaas"
    release.esaas("cluster", "proxy", "set", "shop", "--count", "1", "--wait")
    wait_until(lambda: lab.kubectl("--namespace=one-shop", "get", "secret", "esaas.shop", check=False).returncode == 0, "it publishes", 60)
    wait_green(release, 3)
    assert pods.items() <= pods_of_tasks(lab).items(), "a node was restarted"
    assert release.esaas(*export).stdout == usage
    assert writer.acknowledged and not writer.failed, vars(writer)
    print(f"upgraded beside {writer.acknowledged} writes, none of which failed")

    release.esaas("cluster", "restart", "shop", "--wait")
    release.esaas("cluster", "scale", "shop", "2", "--wait")
    wait_green(release, 2)
    writer.stop()
    assert not writer.missing(address) and not pods.keys() & pods_of_tasks(lab).keys()


def main():
    earlier = fetched_tool("earlier", LAST_RELEASE) / "esaas"
    with kubernetes(["2.3.3"], shared={"/lab/bin/esaas": earlier, "/lab/current/esaas": BINARY}) as lab:
        upgrade(lab, earlier)
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
