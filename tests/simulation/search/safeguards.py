"""safeguards.py BUILD [NAME...]: removes each safeguard in turn, and expects the search to fail without it.

A changed copy is compiled and linked before the libraries, so the sources and the build stay as they are.
"""

import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[3]
GATE = "core/gate/node_steps.cc"
GUARD = "reconcilers/before7/recovery_guard.cc"
WRITES = "reconcilers/before7/write_stop.cc"
CHECKS = "reconcilers/nodes/rules/leave_checks.cc"


class Safeguard(NamedTuple):
    name: str
    source: str
    function: str
    statement: str  # put at the beginning of the function
    scenarios: str


SAFEGUARDS = [
    Safeguard("recovery-guard", GUARD, "default_of", "return kFull;", "restart/*[23]/2.3.3/mesos"),
    Safeguard("guard-without-deadline", GUARD, "no_longer_guarded", 'if (is_long_ago(view) && is_ours(view.fresh()->indices.at(0))) return {"books"};', "recover/*"),
    Safeguard("guard-of-closed-indices", GUARD, "may_be_guarded", "if (!index.open) return false;", "restart/*-owner/*"),
    Safeguard("no-new-replicas", "reconcilers/plan/facts/allocation_setting.cc", "is_allocation_taken", "return true;", "grow/*-owner/*"),
    Safeguard("write-stop", WRITES, "endangers_writes", "return false;", "full-restart/*/2.3.3/mesos"),
    Safeguard("newest-copy-first", GATE, "find_newer_node", "return nullptr;", "drain/*/2.3.3/mesos"),
    Safeguard("heal-before-stop", WRITES, "must_heal_before_stop", "return false;", "suspend/2/2.3.3/mesos"),
    Safeguard("cold-start", "reconcilers/engines/launch/launch.cc", "awaited_data_nodes", "return 0;", "outage/*/2.3.3/mesos"),
    Safeguard("proof-of-spare-volume", GATE, "prove_spare", "if (is_current(cluster, evidence, volume_id)) return Doubt::kNone;", "move/*1/6*/*"),
    Safeguard("undo-of-a-stop", "reconcilers/plan/facts/returning.cc", "must_start_again", "return false;", "scale-in/*/7*/mesos"),
    Safeguard("vote-handover", CHECKS, "vote_is_handed_over", "return {};", "scale-in/*/7*/mesos"),
    Safeguard("quorum", CHECKS, "quorum_stays", "return {};", "scale-in/*/6*/mesos"),
]


def command_with(commands: list[str], part: str) -> list[str]:
    return shlex.split(next(one for one in commands if part in one).removeprefix(": && ").removesuffix(" && :"))


def build_without(safeguard: Safeguard, build: Path, commands: list[str], folder: Path) -> Path:
    source = TOP / safeguard.source
    text, found = re.subn(rf"^\w[^(\n]* {safeguard.function}\([^{{;]*\{{", rf"\g<0> {safeguard.statement}", source.read_text(), flags=re.M)
    assert found == 1, f"{safeguard.source} does not define {safeguard.function} once"
    (folder / "changed.cc").write_text(text)
    groups = (Path(one.rsplit(" -c ", 1)[1]) for one in commands if " -c /" in one)
    group = next(one for one in groups if one.is_file() and safeguard.source in one.read_text())
    # The whole unity group, or its other files would inline the unchanged function.
    (folder / "group.cc").write_text(group.read_text().replace(safeguard.source, str(folder / "changed.cc")))
    compiler = command_with(commands, f" -c {group}")
    flags = compiler[:compiler.index("-MD")]
    subprocess.run([*flags, "-w", "-o", folder / "changed.o", "-c", folder / "group.cc"], cwd=build, check=True)
    linker = command_with(commands, "-o tests/simulation/esaas_search")
    linker[linker.index("-o") + 1] = str(folder / "search")
    subprocess.run([linker[0], folder / "changed.o", *linker[1:]], cwd=build, check=True)
    return folder / "search"


def first_failure(program: Path, scenarios: str) -> str:
    with subprocess.Popen([program, "--only", scenarios], stdout=subprocess.PIPE, text=True) as search:
        assert search.stdout
        failure = next((line.strip() for line in search.stdout if line.startswith("failed:")), "")
        search.kill()
    return failure


def main() -> int:
    build = Path(sys.argv[1]).resolve()
    commands = subprocess.check_output(["ninja", "-C", build, "-t", "commands", "esaas_search"], text=True).splitlines()
    missed = 0
    for safeguard in SAFEGUARDS:
        if sys.argv[2:] and safeguard.name not in sys.argv[2:]:
            continue
        with tempfile.TemporaryDirectory() as folder:
            failure = first_failure(build_without(safeguard, build, commands, Path(folder)), safeguard.scenarios)
        print(f"without {safeguard.name}: {failure or 'NOT NOTICED'}", flush=True)
        missed += not failure
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
