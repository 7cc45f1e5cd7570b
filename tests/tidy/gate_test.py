"""Fails when a source reaches an irreversible effect by another way than core/gate (decision 0044).

Each effect lists the files that may reach it, how often, and what guards it there. A new place has to pass the gate and then gets a
row. The scan reads text: it finds the ways that the sources use, not one that somebody hides.
"""

import re
import unittest
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[2]
PRODUCT = ("core", "store", "reconcilers", "api")
# The other side of an interface: the command line is a client of the API, and the embedded Mesos does what it is told.
OUTSIDE = ("api/cli/", "reconcilers/mesos/embedded/")
COPY = "reconcilers/runtime/copy/"
LOOP = "reconcilers/loop/"
HOST = "reconcilers/runtime/host/"
KUBERNETES = "reconcilers/kubernetes/"


class Effect(NamedTuple):
    what: str
    pattern: str
    places: dict[str, tuple[int, str]]  # file -> how often, and what guards it or why nothing has to


EFFECTS = [
    Effect("intends a kill", r"\bkill_intent\(|\bmutable_task_kill_intended\b", {
        "reconcilers/plan/kill_intent.h": (2, "the definition"),
        "reconcilers/nodes/stopping/stop.cc": (2, "stop_nodes, for every node"),
        "reconcilers/nodes/restarts/rehearsal.cc": (1, "a temporary node, which joins no cluster"),
        "reconcilers/mesos/scheduler/task_reports.cc": (1, "a task that its node has given up"),
        KUBERNETES + "platform/tasks.cc": (1, "a Pod that its node has given up"),
    }),
    Effect("builds Mesos's DESTROY, SHRINK_VOLUME or TEARDOWN", r"::(DESTROY|DESTROY_DISK|SHRINK_VOLUME|TEARDOWN)\b|\bmutable_(destroy|shrink_volume)", {
        "reconcilers/mesos/protocol/calls.cc": (2, "calls::destroy itself"),
    }),
    Effect("destroys a volume", r"\bdestroy\(", {
        "reconcilers/runtime/ha/disposal.h": (2, "an object in memory"),
        "reconcilers/mesos/protocol/calls.h": (1, "the declaration"),
        "reconcilers/mesos/protocol/calls.cc": (1, "the definition"),
        "reconcilers/mesos/scheduler/intents.cc": (1, "add_release, for an intent with a destroy_operation"),
    }),
    Effect("gives a place back", r"\badd_release\(", {
        "reconcilers/mesos/scheduler/intents.cc": (3, "the definition, PlaceReleaseIntended and OrphanReleaseIntended"),
    }),
    Effect("turns intents into calls to Mesos", r"\baccept_call\(", {
        "reconcilers/mesos/scheduler/intents.h": (1, "the declaration"),
        "reconcilers/mesos/scheduler/intents.cc": (1, "the definition"),
        "reconcilers/mesos/scheduler/scheduler.cc": (1, "of intents that the sequencer has taken"),
    }),
    Effect("lets Kubernetes delete a volume", r"\bdestroy_site\(", {
        KUBERNETES + "platform/volumes.h": (1, "the declaration"),
        KUBERNETES + "platform/volumes.cc": (1, "the definition"),
        KUBERNETES + "platform/places.cc": (1, "after a PlaceReleaseIntended"),
        KUBERNETES + "platform/orphans.cc": (1, "after an OrphanReleaseIntended"),
    }),
    Effect("names the method DELETE", r'"DELETE"|\bverb::delete_\b', {
        "api/http/request_reader.cc": (1, "a method of our own API"),
        "api/http/router.cc": (1, "a method of our own API"),
        "reconcilers/runtime/monitor/alertmanager.cc": (1, "a silence"),
        "core/gate/gate.cc": (1, "the gate recognises it"),
        COPY + "copier.cc": (1, "an alias of the follower"),
        COPY + "definitions.cc": (2, "aliases of the follower; the copier's own template"),
        COPY + "documents.cc": (1, "a scroll"),
        COPY + "lost_writes.cc": (2, "the copier's own index of digests, of both clusters, after the rescue"),
        COPY + "markers.cc": (2, "the copier's own template, of either kind"),
        COPY + "receipts.cc": (1, "drop_index, which takes a Permit"),
        COPY + "streams.cc": (1, "the copier's own template"),
        COPY + "templates.cc": (1, "a copied template, pipeline or script that the source has deleted"),
        COPY + "users.cc": (1, "a user or role of the follower that the source lacks"),
        "reconcilers/engines/rest/content.cc": (1, "a template or pipeline that is no longer declared"),
        "reconcilers/engines/rest/parcels.cc": (1, "the templates that carried files to the nodes"),
        "reconcilers/engines/rest/requests.cc": (1, "voting exclusions"),
        "reconcilers/engines/rest/security.cc": (1, "a user"),
        KUBERNETES + "watch/writes.cc": (1, "an object of Kubernetes; a volume outlives its claim until destroy_site"),
        "reconcilers/clusters/following/following.cc": (1, "an ElasticsearchRequestIntended"),
        "reconcilers/clusters/following/stale_receipts.cc": (1, "an ElasticsearchRequestIntended"),
        HOST + "copy_work.cc": (1, "only compares a method"),
        "reconcilers/clusters/operations/side_snapshots.cc": (1, "an ElasticsearchRequestIntended"),
        "reconcilers/clusters/operations/side_users.cc": (1, "an ElasticsearchRequestIntended"),
        "reconcilers/clusters/policies/lifecycle_deletions.cc": (1, "an ElasticsearchRequestIntended"),
        "reconcilers/clusters/policies/policy_snapshots.cc": (1, "an ElasticsearchRequestIntended"),
        "reconcilers/nodes/proxies/grants.cc": (1, "an ElasticsearchRequestIntended"),
    }),
    Effect("deletes an index without the method DELETE", r"_delete_by_query|\bremove_index\b", {}),
    Effect("starts a shard empty or from a stale copy", r"\ballow_primary\b|\ballocate_(empty|stale)_primary\b", {
        "reconcilers/engines/rest/requests.cc": (1, "the body of an ElasticsearchRequestIntended"),
    }),
    Effect("asks for a Permit", r"\bgate::pass\(", {
        LOOP + "parts/copies.cc": (1, "logs the warrant in IndexDropIntended"),
        "api/serve/local_copy.cc": (1, "before it renames a copy of the log"),
    }),
    Effect("removes or replaces a folder", r"\b(remove_all|DestroyDB)\(|\b(fs|filesystem)::rename\(", {
        "reconcilers/runtime/ha/log_move.cc": (4, "a person's `esaas log move`"),
        "reconcilers/runtime/ha/seed.cc": (4, "unfinished seeds; a seed goes only into a directory without a log"),
        "api/serve/local_copy.cc": (3, "after gate::pass: the log is renamed, and what is derived from it removed"),
        "store/backup/backups.cc": (5, "unfinished backups, and the secrets of a backup that is removed"),
        "store/backup/restore.cc": (7, "a person's `esaas restore`, into a directory without a log"),
        "store/snapshots/past_states.cc": (1, "derived from the log"),
    }),
    Effect("makes a cluster's keys where there are none", r"\bfind_or_make\(", {
        HOST + "cluster_keys.h": (1, "the declaration"),
        HOST + "cluster_keys.cc": (4, "the definition; twice for one launch, after ClusterKeysReplaced if keys were lost; a proxy with "
                                      "may_make_keys"),
    }),
    Effect("gives a launch a certificate, and so may make keys", r"(\.|->)add_credentials\(", {
        HOST + "controller_host.cc": (1, "the port"),
        LOOP + "parts/effects.cc": (2, "a launch, which the rule keys_are_missing holds; a rehearsal, never with lost keys"),
    }),
    Effect("makes a signing key where there is none", r"\bensure_signing_key\(", {
        "store/digests/signer.h": (1, "the declaration"),
        "store/digests/signer.cc": (2, "the definition; sign_digest, whose new key needs a SigningKeyCreated"),
    }),
    Effect("hands events to the log's writer", r"\bwriter_?(\.|->)submit\(", {
        LOOP + "sequencer.cc": (1, "after gate::check"),
    }),
]

# What the rows above rely on: file, pattern, and what it says.
GUARDS = [
    (LOOP + "sequencer.cc", r"passed = gate::check\([^;]*;\s*ESAAS_ASSERT\(passed\.has_value\(\)[^;]*;\s*state::evolve\(",
     "the sequencer asserts the gate before it applies an event"),
    (COPY + "receipts.cc", r"\bdrop_index\(const gate::Permit&", "drop_index takes a Permit"),
    ("core/gate/gate.h", r"class Permit \{\s*Permit\(\) = default;\s*friend Result<Permit> pass\([^;]*;\s*\};",
     "only gate::pass makes a Permit"),
    ("api/serve/local_copy.cc", r"(?s)ESAAS_CHECK\(\s*gate::pass\(\s*gate::Act::kDropLogCopy.*fs::rename\(",
     "a copy of the log passes the gate before it is dropped"),
]


def without_comments(text: str) -> str:
    """Strings stay, and so do the numbers of lines."""
    tokens = r"""//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'"""
    return re.sub(tokens, lambda found: "\n" * found[0].count("\n") if found[0][0] == "/" else found[0], text, flags=re.DOTALL)


def read_sources() -> dict[str, str]:
    paths = (path for folder in PRODUCT for path in (TOP / folder).rglob("*") if path.suffix in (".cc", ".h"))
    names = sorted(str(path.relative_to(TOP)) for path in paths)
    return {name: without_comments((TOP / name).read_text(encoding="utf-8")) for name in names if not name.startswith(OUTSIDE)}


def problems_in(sources: dict[str, str]) -> list[str]:
    problems = []
    for effect in EFFECTS:
        for name, text in sources.items():
            lines = [str(text.count("\n", 0, found.start()) + 1) for found in re.finditer(effect.pattern, text)]
            listed = effect.places.get(name, (0, ""))[0]
            if len(lines) != listed:
                advice = "pass core/gate, then list it" if len(lines) > listed else "correct its row"
                problems.append(f"{name}:{','.join(lines)}: {effect.what}: found {len(lines)}, listed {listed}: {advice}")
    return problems


SOURCES = read_sources()


class Gate(unittest.TestCase):
    def test_effects_are_reached_only_where_they_are_listed(self) -> None:
        problems = problems_in(SOURCES)
        self.assertFalse(problems, "\n" + "\n".join(problems))

    def test_listed_files_exist(self) -> None:
        self.assertEqual({name for effect in EFFECTS for name in effect.places} - set(SOURCES), set())

    def test_guards_are_in_place(self) -> None:
        self.assertEqual([f"{name}: {says}" for name, pattern, says in GUARDS if not re.search(pattern, SOURCES[name])], [])

    def test_another_way_is_found(self) -> None:
        for line in ('ask(to, "DELETE", path_of(name));', 'ask(to, "POST", "http://x/_delete_by_query");', "calls::destroy(id, all);",
                     "fs::remove_all(log);", "keys.find_or_make(id);", "writer.submit(batch, done);"):
            for name in ("reconcilers/new.cc", COPY + "receipts.cc"):
                with self.subTest(line=line, name=name):
                    self.assertEqual(len(problems_in({name: SOURCES.get(name, "") + without_comments(line)})), 1)

    def test_a_comment_is_no_way(self) -> None:
        self.assertEqual(problems_in({"reconcilers/new.cc": without_comments('// "DELETE"\n/* destroy( */')}), [])


if __name__ == "__main__":
    unittest.main(verbosity=0)
