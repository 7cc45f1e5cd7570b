"""exits_test.py ESAAS: situations in which only a delete was left, each with its way out, on three nodes of 2.3.3 with documents.

A setting with which no node starts is corrected, cancelled, and replaced by a request about something else. A scale in that can
never end, because an index allows one shard on each node, is taken back by a scale out. A cancel leaves no borrowed setting behind.
"""

import json
import sys
import urllib.request

from cluster_story import ClusterStory
from documents import ask
from installation import Installation

DOCUMENTS = 50


class Exits(ClusterStory):
    def post(self, request):
        """Begun, and its id. Nothing is rehearsed, so that the running nodes are the ones that fail."""
        body = json.dumps({"cluster": self.name, "request": {**request, "rehearsal": "none"}}).encode()
        token = (self.esaas.data / "admin-token").read_text().strip()
        asked = urllib.request.Request(f"http://127.0.0.1:{self.esaas.port}/v1/operations", body, method="POST",
                                       headers={"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
        with urllib.request.urlopen(asked, timeout=10) as answer:
            return json.loads(answer.read())["operation_id"]

    def configure(self, key, value=None):
        setting = {"key": key, "unset": True} if value is None else {"key": key, "value": value}
        return self.post({"configure": {"group": "data", "settings": [setting]}})

    def scale(self, count):
        return self.post({"scale": {"group": "data", "count": count}})

    def shown(self, operation):
        return self.esaas.json("operation", "show", operation)

    def finish(self, operation):
        self.esaas.run("operation", "wait", operation, "--timeout", "240", timeout=260)

    def ended(self, operation, *words):
        """It was cancelled, and its detail has the words."""
        shown = self.shown(operation)
        assert shown["status"] == "cancelled", shown
        assert all(word in shown["detail"] for word in words), shown["detail"]
        print("          " + shown["detail"], flush=True)

    def wait_for_failures(self, least):
        self.esaas.wait(f"a node has failed to start {least} times", lambda: any(
            node.get("failures", 0) >= least for node in self.esaas.nodes(self.name).values()), timeout=120)

    def all_is_well(self, count, why):
        """Every document is there, and nothing that we borrow is still set."""
        self.wait_whole(count, why)
        self.learn_addresses()
        found = ask(self.known[0], "/books/_count")["count"]
        assert found == DOCUMENTS, found
        self.esaas.wait("no borrowed setting is left", lambda: not self.borrowed(), timeout=60)

    def borrowed(self):
        settings = ask(self.known[0], "/_cluster/settings?flat_settings=true")["transient"]
        guards = [index for index, one in ask(self.known[0], "/_settings?flat_settings=true").items()
                  if one["settings"].get("index.recovery.initial_shards") in ("all", "+9999")]
        excluded = settings.get("cluster.routing.allocation.exclude._name")
        enabled = settings.get("cluster.routing.allocation.enable", "all") != "all"
        return [one for one in (excluded, enabled, guards) if one]

    # --- The stories ---

    def wrong_value(self):
        wrong = self.configure("threadpool.search.size", "abc")
        self.wait_for_failures(1)
        right = self.configure("threadpool.search.size", "3")
        self.ended(wrong, right, "which also changes: setting threadpool.search.size of group data")
        self.finish(right)
        self.all_is_well(3, "with the right value")
        self.report("a wrong value is corrected while no node starts with it")

    def cancelled(self):
        wrong = self.configure("threadpool.search.size", "xyz")
        self.wait_for_failures(1)  # after a few the controller takes it back by itself
        told = self.esaas.run("operation", "cancel", wrong).stdout
        assert "settings of group data are as they were before" in told, told
        self.ended(wrong, "Restarted once more: data-")
        self.all_is_well(3, "with the value before")
        self.report("a cancel takes the wrong value back")

    def something_else(self):
        wrong = self.configure("threadpool.index.size", "many")
        other = self.scale(4)
        assert self.shown(other)["status"] == "queued", "nothing is wrong yet"
        self.finish(other)
        shown = self.shown(wrong)
        assert shown["status"] == "failed", shown
        assert "does not start" in shown["detail"] and "previous configuration is restored" in shown["detail"], shown
        self.all_is_well(4, "scaled out, without the wrong value")
        self.report("a wrong value is taken back before a request about something else goes on")

    def endless_drain(self):
        fewer = self.scale(3)
        self.finish(fewer)
        self.all_is_well(3, "three again")
        ask(self.known[0], "/spread", {"settings": {"number_of_shards": 3, "number_of_replicas": 0,
                                                    "index.routing.allocation.total_shards_per_node": 1}}, "PUT")
        self.wait_whole(3, "with a shard on every node")
        endless = self.scale(2)
        self.esaas.wait("a rule holds it", lambda: [one for one in self.shown(endless).get("holds", [])
                                                    if one["node"]], timeout=60)
        again = self.scale(3)
        self.ended(endless, again, "count of group data")
        self.finish(again)
        self.all_is_well(3, "scaled back out")
        assert ask(self.known[0], "/_cluster/health/spread")["status"] == "green"
        self.report("a scale in that can not end is taken back by a scale out")

    def cancelled_on_the_way(self):
        restart = self.post({"restart": {}})
        self.esaas.wait("a node is restarted", lambda: any(
            "restart" in node for node in self.esaas.nodes(self.name).values()), timeout=60)
        self.esaas.run("operation", "cancel", restart)
        self.ended(restart, "nodes were restarted")
        self.all_is_well(3, "after a cancelled restart")
        self.report("a cancelled restart leaves no borrowed setting behind")

    def run(self):
        self.esaas.start()
        self.create_three()
        ask(self.known[0], "/books", {"settings": {"number_of_shards": 2, "number_of_replicas": 1}}, "PUT")
        for number in range(DOCUMENTS):
            ask(self.known[0], f"/books/book/{number}", {"number": number}, "PUT")
        ask(self.known[0], "/books/_refresh", {}, "POST")
        for story in (self.wrong_value, self.cancelled, self.something_else, self.endless_drain, self.cancelled_on_the_way):
            story()
        self.delete()
        self.esaas.stop()
        done = self.esaas.run("log", "fold", "--data-dir", str(self.esaas.data))
        assert "equal" in done.stdout, done.stdout


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.34.11")
    try:
        Exits(esaas, "search").run()
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
