"""A cluster moves from a real Mesos to a real Kubernetes and back, while clients read and write through its proxies and the
controller is killed in the middle of each move. No request fails and no document is lost. Each move has one trace, and the bill
has no gap. Before that the networks are tested, and a move is paused and reversed; the way back is a campaign's.
With the argument `failover` the log is in Kafka, and a standby takes over at each kill."""

import csv
import subprocess
import sys
import time

from documents import ask
from installation import fetched_tool
from kubernetes_pair import Pair
from kubernetes_story import KubernetesStory
from on_kubernetes import KubernetesInstallation, main
from proxy_test import Clients


def utc(offset=0):
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(time.time() + offset))


class Move(KubernetesStory):
    def platforms(self, group="data"):
        """Of the nodes that have joined."""
        return sorted(node["place"]["agent_id"].partition("@")[2] or "mesos" for node in self.esaas.nodes(self.name).values()
                      if node["group"] == group and node.get("task", {}).get("joined"))

    def proxy_on(self, platform):
        proxies = {name for name, node in self.esaas.nodes(self.name).items() if ("@" in node["place"]["agent_id"]) == (platform == "kube")}
        return next(one["url"].removeprefix("http://") for one in self.esaas.json("cluster", "endpoints", self.name) if one["node"] in proxies)

    def finish(self, operation):
        self.esaas.run("operation", "wait", operation, "--timeout", "600", timeout=630)

    def check_clients(self, clients, what):
        clients.stop()
        self.report(f"{what}: {clients.done} answered, {clients.failures()} failed")
        assert not any(clients.failed.values()), clients.failed
        assert clients.done["write"] > 300 and not clients.missing(clients.address)

    def rehearse(self, target, blocked=None):
        """`blocked`: the hook and the match of the new connections that the lab drops meanwhile."""
        if blocked:
            rules = "table ip wall {{ chain drops {{ type filter hook {} priority -150; {} ct state new drop; }}; }}"
            subprocess.run(["nft", rules.format(*blocked)], check=True)
        done = self.esaas.run("cluster", "move", self.name, "--to", target, "--dry-run", "--rehearse", check=False)
        if blocked:
            subprocess.run(["nft", "delete table ip wall"], check=True)
        assert (done.returncode == 0) == (blocked is None), done.stdout + done.stderr
        return " ".join((done.stdout + done.stderr).split())

    def try_networks(self):
        assert "Connections open in both directions between mesos and kube" in self.rehearse("kube")
        for source, blocked in (("kube", ("input", "iifname lab ip daddr 10.42.0.101-10.42.0.199")), ("mesos", ("output", "tcp dport 9300"))):
            said = self.rehearse("kube", blocked)
            assert f"No connection opens from platform {source} to 10.42." in said and "esaas cluster follower create" in said, said
        self.esaas.wait("the probes are gone", lambda: not self.objects("pods,services,secrets"))
        assert self.platforms() == ["mesos"] * 3

    def pause_and_reverse(self):
        operation = self.esaas.json("cluster", "move", self.name, "--to", "kube")["operation_id"]
        self.esaas.wait("a node runs on Kubernetes", lambda: "kube" in self.platforms())
        self.esaas.run("operation", "pause", operation)
        self.wait_said("The operation is paused: its next step waits until it is continued.")
        assert self.platforms().count("mesos") >= 2, self.platforms()
        self.esaas.run("operation", "cancel", operation)
        self.esaas.wait("all is back", lambda: self.platforms() == ["mesos"] * 3 and self.is_at_rest(), 300)
        assert "platform" not in self.esaas.cluster(self.name)["spec"]

    def is_at_rest(self):
        cluster = self.esaas.cluster(self.name)
        return not cluster["active_operation"] and not any(node["removing"] for node in cluster["nodes"])

    def kill_in_the_middle(self, target):
        self.esaas.wait("two nodes have moved", lambda: self.platforms().count(target) >= 2, 300)
        self.esaas.kill()
        self.esaas.start()

    def check_trace(self, operation):
        trace = self.esaas.run("trace", operation).stdout
        assert trace.count("joined the cluster") >= 3 and "Platform kube is asked to place" in trace and "ended: succeeded" in trace, trace

    def check_bill(self, *moves):
        """Three data nodes or more are billed as running at every moment between the start and the end of each move."""
        rows = list(csv.DictReader(self.esaas.run("usage", "--group", "interval", "--format", "csv").stdout.splitlines()))
        running = [row for row in rows if row["node"].startswith("data-") and row["kind"] == "node"]
        for moment in (row["to"] for row in running if any(began < row["to"] < ended for began, ended in moves)):
            assert sum(row["from"] <= moment < row["to"] for row in running) >= 3, (moment, running)
        assert len({row["node"] for row in running}) >= 9
        assert len(self.esaas.run("usage", "--format", "csv").stdout.splitlines()) == 2

    def run(self):
        self.create_three()
        self.do("proxies", "--count", "2", "--open", "--cpus-milli", "100")
        ask(self.known[0], "/documents", {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}, "PUT", timeout=30)
        ask(self.known[0], "/documents/document/first", {"number": 0}, "PUT", timeout=30)
        self.try_networks()
        began = utc()

        clients = Clients(self.proxy_on("mesos"), pause=0.05)
        clients.start()
        self.pause_and_reverse()
        self.report("paused and reversed")
        operation = self.esaas.json("cluster", "move", self.name, "--to", "kube")["operation_id"]
        self.kill_in_the_middle("kube")
        self.finish(operation)
        assert self.platforms() == ["kube"] * 3 and self.platforms("proxy") == ["kube", "kube", "mesos", "mesos"]
        assert [one.get("former", False) for one in self.esaas.json("cluster", "endpoints", self.name)] == [False, False, True, True]
        assert "On the former platform: proxy-0, proxy-1" in self.esaas.run("cluster", "endpoints", self.name).stderr
        self.check_clients(clients, "to Kubernetes")
        self.check_trace(operation)

        earlier, clients = clients, Clients(self.proxy_on("kube"), pause=0.05)
        clients.start()
        self.do("move", "--release-proxies")
        assert self.platforms("proxy") == ["kube", "kube"]
        there = began, utc()
        self.do("restart")  # now that all have a zone, the engine insists on one, which no agent has
        assert "between kube and mesos" in self.rehearse("mesos")
        began = utc()
        self.esaas.run("campaign", "move", "--to", "mesos", "--all", "--watch", "1s", "--latency-percent", "10000")
        self.kill_in_the_middle("mesos")
        self.esaas.wait("it is back", lambda: self.platforms() == ["mesos"] * 3 and self.is_at_rest(), 400)
        self.check_clients(clients, "back to Mesos")
        settings = ask(self.proxy_on("mesos"), "/_cluster/settings?flat_settings=true")
        assert settings["transient"]["cluster.routing.allocation.awareness.attributes"] == "", settings
        assert not earlier.missing(self.proxy_on("mesos"))
        self.check_bill(there, (began, utc(-1)))
        self.do("move", "--release-proxies")
        self.check_ledger()
        self.delete_for_good()


fetched_tool("kafka")  # the lab's network reaches no registry
main(Move, with_mesos=True, platform={"reaches": ["mesos"]}, installation=Pair if sys.argv[2:] == ["failover"] else KubernetesInstallation)
