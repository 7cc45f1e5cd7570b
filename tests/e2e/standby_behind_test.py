"""standby_behind_test.py ESAAS VERSION: a standby whose source has indices that cannot be copied.

The other indices are still copied, and each one in trouble is named. The lag grows until Prometheus raises the alert. With more
lag than its limit the standby does not take over. With less it does, and the former source keeps the indices that were never
copied: one is purged, one restored, and one served again after a switch back.
"""

import contextlib
import signal
import sys

from documents import ask
from engines import OLD
from followers import installed, pair, says
from prometheus import Monitoring

ALERT = "EsaasFollowerBehind"
LAG_MAX_S = 10
PATIENCE_S = 3  # of a failover


class QuickLagAlert(Monitoring):
    def serve(self, program, address, *flags):
        rules = self.esaas.root / "esaas.rules.yml"
        text = rules.read_text().replace("follower_lag_seconds > 300", f"follower_lag_seconds > {LAG_MAX_S}")
        rules.write_text(text.replace("for: 5m", "for: 2s"))
        return super().serve(program, address, *flags)


class Standby:
    def __init__(self, esaas, stack):
        self.esaas, self.monitoring = esaas, QuickLagAlert(esaas, stack)
        self.config = esaas.root / "esaas.toml"
        self.config.write_text(self.config.read_text() + self.monitoring.table() + f"[controller]\nfailover_lag_max_s = {LAG_MAX_S}\n")
        self.a, self.b = pair(esaas, esaas.version, esaas.version)
        self.address = self.a.address
        self.monitoring.start()

    def lag(self):
        return self.monitoring.value('esaas_cluster_follower_lag_seconds{cluster="b"}')

    def has_alert(self):
        return any(one["name"] == ALERT and one["cluster"] == "b" for one in self.esaas.json("alert", "list"))

    def leader(self):
        with contextlib.suppress(OSError):
            return ask(self.address, "/", timeout=2)["cluster_name"]

    def closed_index(self):
        a, b = self.a, self.b
        a.fill("old", 3)
        a.create_index("orders")
        b.do("copy a", "--standby", "--failover")
        says(a.preview("indices close", "old"), "A follower does not copy closed indices")
        a.do("indices close", "old")
        self.esaas.wait("the closed index is named", lambda: "old" in b.holds().get("copy_is_stalled", {}).get("why", ""))
        a.write("orders", range(20), self.address)
        b.wait_count("orders", 20)
        self.esaas.wait("a closed index that has a copy adds no lag", lambda: (lag := self.lag()) is not None and lag < LAG_MAX_S)
        b.report("an index is closed, and the others are still copied")

    def index_without_source(self):
        a, b = self.a, self.b
        a.fill("texts", 5, {"_source": {"excludes": ["body"]}})
        a.write("orders", range(20, 25), self.address)
        b.wait_count("orders", 25)
        self.esaas.wait("the alert is raised", self.has_alert)
        assert self.lag() > LAG_MAX_S and b.count("texts") is None
        says(b.show("why", "cluster"), ALERT)
        b.report("an index cannot be copied: the others go on, and the lag raises its alert")

    def each_trouble_is_named(self):
        says(self.b.show("cluster", "following"), "index old", "it is closed", "index texts", "its _source is disabled or filtered")

    def too_far_behind(self):
        a, b = self.a, self.b
        a.kill_process("data-0")
        with a.frozen("data-0"):
            self.esaas.wait("the standby says that it is behind", lambda: "standby_is_behind" in b.holds())
            lag = self.lag()
            self.esaas.wait("the time for a failover has passed", lambda: self.lag() > lag + 2 * PATIENCE_S)
            says(b.show("cluster", "following"), "does not take over by itself", "esaas cluster follower switch b --force --confirm b")
        self.esaas.wait("the address answers again", self.leader, timeout=240)
        assert self.leader() == "a" and not a.following()
        a.wait_count("texts", 5)
        self.esaas.wait("the standby follows again", lambda: "standby_is_behind" not in b.holds())
        b.report("too far behind, the standby did not take over")

    def within_the_limit(self):
        a, b = self.a, self.b
        self.config.write_text(self.config.read_text().replace(f"failover_lag_max_s = {LAG_MAX_S}", "failover_lag_max_s = 3600"))
        b.kill_controller(away=0)
        self.esaas.wait("the new controller copies", lambda: a.write("orders", [25]) or b.count("orders") == 26)
        self.esaas.server.send_signal(signal.SIGSTOP)
        a.fill("late", 7)
        a.fill("scratch", 1)
        a.kill_process("data-0")
        self.esaas.server.send_signal(signal.SIGCONT)
        with a.frozen("data-0"):
            self.esaas.wait("the standby takes over", lambda: self.leader() == "b")
        assert (b.count("orders"), b.count("old")) == (26, 3)
        a.follows(b)
        b.report("within its limit the standby took over, with every document of the indices that it could copy")

    def kept_indices(self):
        a, b = self.a, self.b

        def kept():
            return sorted(one["name"] for one in self.esaas.json("kept", "list", "a"))
        says(a.preview("switch", "--force", "--confirm", "a"), "The address of b then leads to a")  # there is a way back
        a.do("indices open", "old")
        b.write("orders", [26], self.address)
        a.wait_count("orders", 27)
        self.esaas.wait("what was never copied is kept", lambda: kept() == ["late", "scratch", "texts"])
        says(a.show("kept", "list"), "it never was a copy")
        says(a.preview("release", "--confirm", "a"), "late", "texts")
        self.esaas.run("kept", "purge", "a", "scratch", "--confirm", "a", "--wait")
        self.esaas.wait("the purged index is gone", lambda: "scratch" not in kept())
        assert a.count("scratch") is None and b.count("late") is None
        self.esaas.run("kept", "restore", "a", "late", "--wait")
        assert b.count("late") == 7 and kept() == ["texts"]
        refused = self.esaas.run("kept", "restore", "a", "texts", "--wait", check=False)
        assert refused.returncode == 1, refused
        says(refused.stdout, "It stays kept", "esaas cluster follower switch a")
        a.do("switch")
        self.esaas.wait("nothing is kept any more", lambda: not kept())
        counts = {index: ask(self.address, f"/{index}/_count")["count"] for index in ("orders", "old", "late", "texts")}
        assert self.leader() == "a" and counts == {"orders": 27, "old": 3, "late": 7, "texts": 5}, counts
        b.report("one kept index is purged, one restored, and the one without a whole _source is served after the switch back")


def main():
    version = sys.argv[2]
    with installed(sys.argv[1], f"127.0.67.{11 + 10 * OLD.index(version)}", version) as esaas, contextlib.ExitStack() as stack:
        story = Standby(esaas, stack)
        story.closed_index()
        story.index_without_source()
        story.each_trouble_is_named()
        story.too_far_behind()
        story.within_the_limit()
        story.kept_indices()


if __name__ == "__main__":
    main()
