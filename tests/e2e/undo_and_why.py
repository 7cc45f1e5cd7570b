"""What goes wrong is explained and taken back, on three nodes of 2.3.3 with documents.

A configuration with which no node starts is refused in Elasticsearch's own words; another one is undone while it is under
way. A scale that would leave too few nodes for the replicas waits, names the rule with its figures, goes on when the replicas are
fewer, and is undone from the log. No acknowledged document is lost. It shares the cluster of elasticsearch_operations_test.py.
"""

import json

from cluster_story import ClusterStory
from documents import ask


class UndoAndWhy(ClusterStory):
    def accepted(self, *words):
        """Begun, and its id."""
        return self.esaas.json(*words)["operation_id"]

    def status(self, operation):
        return self.esaas.json("operation", "show", operation)["status"]

    def why(self, *words):
        return json.loads(self.esaas.run("--json", "why", *words).stdout)

    def preview(self):
        told = self.esaas.run("cluster", "restart", self.name, "--dry-run").stdout
        assert "3 nodes restart, one at a time" in told and "the last copy of a shard" in told, told
        idle = self.why("cluster", self.name)
        assert idle["answer"].startswith("It is as requested"), idle["answer"]
        self.report("a dry run says what a restart comes to, and an idle cluster that nothing is held")

    def wrong_configuration(self):
        before = self.attempts()
        done = self.esaas.run("cluster", "configure", self.name, "processors=many", "--group", "data", "--reason",
                              "a slip of the hand", "--wait", "--timeout", "120", check=False)
        assert done.returncode != 0 and "processors" in done.stdout and "many" in done.stdout, done.stdout + done.stderr
        assert self.attempts() == before, "no node was stopped for it"
        self.report(f"a wrong configuration is refused: {done.stdout.splitlines()[0]}")

    def change_of_mind(self):
        before = self.attempts()
        operation = self.accepted("cluster", "configure", self.name, "processors=2", "--group", "data", "--reason",
                                  "two are enough")
        self.esaas.wait("the first node is restarted for it", lambda: self.attempts() != before)
        told = self.esaas.run("why", "cluster", self.name).stdout
        assert "two are enough" in told and operation in told, told
        previewed = self.esaas.run("operation", "cancel", operation, "--dry-run").stdout
        assert "group data should have the settings" in previewed and f"{operation} ended: cancelled" in previewed, previewed
        preview = self.esaas.run("undo", operation, "--dry-run").stdout
        assert "setting processors of group data is removed again" in preview, preview
        self.esaas.run("undo", operation, "--wait", "--timeout", "180")
        assert self.status(operation) == "cancelled"
        self.wait_whole(3, "with the configuration taken back")
        self.learn_addresses()
        self.report("undone while it was under way")

    def scale_that_waits(self):
        operation = self.accepted("cluster", "scale", self.name, "2", "--reason", "fewer are enough")
        rule = "too_few_nodes_for_replicas"
        self.esaas.wait("it waits for fewer replicas", lambda: [
            one for one in self.why("operation", operation)["held"] if one["rule"] == rule])
        held = next(one for one in self.why("operation", operation)["held"] if one["rule"] == rule)
        assert held["basis"] and held["rule_is_there_because"], held
        self.report(f"a scale waits: {held['why']}")
        paused = self.esaas.run("operation", "override", operation, "no_such_rule", "--why", "x", check=False)
        assert paused.returncode != 0 and rule in paused.stderr, paused.stderr
        self.esaas.run("cluster", "replicas", self.name, "1", "everywhere", "--wait", "--timeout", "120")
        self.esaas.run("operation", "wait", operation, "--timeout", "180")
        self.wait_whole(2, "after the scale")
        self.learn_addresses()
        self.report("replicas were set beside it, and it went on")
        self.esaas.run("undo", operation, "--wait", "--timeout", "180")
        self.wait_whole(3, "with the scale undone")
        self.learn_addresses()
        again = self.esaas.run("undo", operation, check=False)
        assert again.returncode != 0 and "already undone" in again.stderr, again.stderr
        self.report("the scale undone, once")

    def tell(self):
        """It leaves the cluster as it found it: three nodes without an index."""
        self.learn_addresses()
        # Before anybody watches: an index that is made is red until its first copies are there.
        ask(self.known[0], "/everywhere", {"settings": {"number_of_shards": 1, "number_of_replicas": 2}}, "PUT")
        self.wait_whole(3, "with an index on every node")
        self.begin_writing()
        self.preview()
        self.wrong_configuration()
        self.change_of_mind()
        self.scale_that_waits()
        self.end_writing()
        ask(self.known[0], "/documents,everywhere", method="DELETE", timeout=30)
