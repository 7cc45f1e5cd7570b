"""turns.py choose BUILD SECONDS JOBS REPORT: which tests with real parts run now, as an argument for `ctest -R`.
turns.py note REPORT: keeps how long each program took, for the next choice.

All run while SECONDS are enough for them, JOBS at a time. Where they are not: those whose own files or subject the newest
commits have touched always run, and the others take turns by the hash of the commit, so that each comes in time. REPORT/turns
has the names of those that wait. Times are kept in the cache; a program that never ran here counts as UNKNOWN_S.
ESAAS_BASE names the commit that the change is compared with; else it is the last one from half a day before the newest.
"""

import hashlib
import json
import os
import re
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
TIMES = Path(os.environ.get("ESAAS_CACHE", TOP / ".build")) / "test-seconds.json"
UNKNOWN_S = 60.0
REAL_PARTS = {"contract", "e2e"}
HALF_A_DAY_S = 12 * 3600

CLUSTERS = ["reconcilers/rollout/", "reconcilers/nodes/", "reconcilers/rules/", "reconcilers/facts/", "reconcilers/masters/",
            "reconcilers/effects/elasticsearch/"]
MESOS = ["reconcilers/loop/", "reconcilers/effects/mesos/", "reconcilers/embedded/", "reconcilers/reservations/",
         "reconcilers/placement/", "reconcilers/offers/"]
PROXIES = ["reconcilers/proxies/", "reconcilers/effects/haproxy/", "reconcilers/effects/kibana/"]
REQUESTS = ["reconcilers/requests/", "reconcilers/operations/", "reconcilers/policies/"]
MONITOR = ["api/monitor/", "api/package/monitoring/", "core/signals/", "reconcilers/scaling/", "reconcilers/advice/", "store/history/"]
HA = ["api/ha/", "api/serve/", "store/topic/", "reconcilers/effects/kafka/", "reconcilers/loop/standby/"]
BILLS = ["core/billing/", "store/billing/", "store/export/"]
# What a program is about, by a word in its name. One without a subject is about everything.
SUBJECTS = {
    "proxy": PROXIES, "kibana": PROXIES, "client": PROXIES, "sinks": ["reconcilers/loop/sinks/", "reconcilers/effects/sinks/"],
    "digests": ["store/digests/"], "backup": ["store/backup/"], "quota": ["reconcilers/loop/quota_work", "reconcilers/loop/parts/quotas"],
    "mesos": MESOS, "master": MESOS, "installations": MESOS, "preemptible": MESOS,
    "operations": CLUSTERS, "chain": CLUSTERS, "rehearsal": CLUSTERS, "ways_out": CLUSTERS, "task_logs": CLUSTERS, "undo": CLUSTERS,
    "life_cycle": CLUSTERS, "repositories": REQUESTS, "settings": REQUESTS,
    "cop": ["reconcilers/following/", "reconcilers/effects/copy/", "reconcilers/loop/copy_runner", *PROXIES],
    "container": ["reconcilers/embedded/runner/", "reconcilers/loop/container", "reconcilers/placement/containerizer"],
    "export": BILLS, "marathon": ["api/marathon/", "api/cli/import"],
    "signals": MONITOR, "monitoring": MONITOR, "companions": ["reconcilers/effects/companion/", *PROXIES],
    "ha_": HA, "on_kafka": HA,
    "year": BILLS, "workbook": BILLS, "past": ["store/views/", "store/snapshots/"],
}


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, cwd=TOP, capture_output=True, text=True, check=True).stdout


def changed_files() -> list[str]:
    base = os.environ.get("ESAAS_BASE", "")
    if not base:
        newest = int(output_of("git", "log", "-1", "--format=%ct"))
        base = output_of("git", "rev-list", "-1", f"--before={newest - HALF_A_DAY_S}", "HEAD").strip()
    return output_of("git", "diff", "--name-only", base, "HEAD").split("\n") if base else []


def is_touched(name: str, script: str, changed: list[str]) -> bool:
    subjects = [prefix for word, prefixes in SUBJECTS.items() if word in name for prefix in prefixes]
    return not subjects or any(file == script or file.startswith(tuple(subjects)) for file in changed if file)


def choose(programs: dict[str, str], times: dict[str, float], changed: list[str], commit: str, seconds: float) -> list[str]:
    """`programs`: the script of each by its name. `seconds`: of all programs together."""
    def turn(name: str) -> tuple[bool, str]:
        return not is_touched(name, programs[name], changed), hashlib.sha256(f"{commit} {name}".encode()).hexdigest()

    chosen: list[str] = []
    for name in sorted(programs, key=turn):
        took = times.get(name, UNKNOWN_S)
        if took <= seconds or is_touched(name, programs[name], changed):
            chosen.append(name)
            seconds -= took
    return chosen


def programs_of(build: Path) -> dict[str, str]:
    programs: dict[str, str] = {}
    for test in json.loads(output_of("ctest", "--test-dir", build, "--show-only=json-v1"))["tests"]:
        labels = {label for one in test["properties"] if one["name"] == "LABELS" for label in one["value"]}
        if not labels & REAL_PARTS:
            continue
        scripts = [part for part in test.get("command", []) if part.endswith("_test.py")]
        programs[test["name"]] = str(Path(scripts[-1]).relative_to(TOP)) if scripts else ""
    return programs


def known_times() -> dict[str, float]:
    return json.loads(TIMES.read_text()) if TIMES.exists() else {}


def note(report: Path) -> None:
    times = known_times()
    for case in ElementTree.parse(report).getroot().iter("testcase"):
        if case.get("status") == "run":
            times[str(case.get("name"))] = round(float(case.get("time") or 0), 1)
    TIMES.parent.mkdir(parents=True, exist_ok=True)
    TIMES.write_text(json.dumps(times, indent=1, sort_keys=True))


def main(arguments: list[str]) -> None:
    if arguments[0] == "note":
        return note(Path(arguments[1]))
    build, seconds, jobs, reports = Path(arguments[1]), float(arguments[2]), int(arguments[3]), Path(arguments[4])
    programs = programs_of(build)
    commit = output_of("git", "rev-parse", "HEAD").strip()
    chosen = choose(programs, known_times(), changed_files(), commit, seconds * jobs)
    reports.mkdir(parents=True, exist_ok=True)
    (reports / "turns").write_text("".join(f"{name}\n" for name in sorted(set(programs) - set(chosen))))
    print("^(" + "|".join(re.escape(name) for name in chosen) + ")$")
    return None


if __name__ == "__main__":
    main(sys.argv[1:])
