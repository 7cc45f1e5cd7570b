"""lint.py [BUILD FOLDER...]: lints what is new or changed since the commit BASE, tests included. Older files keep their ways, also
where they were only moved.

Without BUILD: the format of changed C++ lines, unused `using`, Python, and shell scripts. With BUILD, the folder of the preset
`tidy`: clang-tidy over the C++ sources in the FOLDERs: all of the product's, and changed tests and benches.
A FOLDER that begins with ":!" is left out.
Exits with 1 when something is to be mended, and with 77 (which ctest counts as skipped) when the history lacks BASE.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

from cpp_names import NOISE

TOP = Path(__file__).resolve().parent.parent
BASE = "f75becc88aec"
SKIPPED = 77
PRODUCT = ("core/", "store/", "reconcilers/", "api/")
UNTYPED = ("tests/",)  # type annotations are asked of the rest
# The analyzer loses its way in Asio's coroutine frames, and reports Asio.
IN_ASIO = re.compile(r"\S+/boost/asio/.*\[clang-analyzer-")


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, cwd=TOP, capture_output=True, text=True, check=True).stdout


def without_includes(text: str) -> list[str]:
    return [line for line in text.split("\n") if line and not line.startswith("#include ")]


def is_old(before: str, now: str) -> bool:
    """Nothing but its place, or that of others that it includes, has changed."""
    return now.endswith((".cc", ".h")) and without_includes(output_of("git", "show", f"{BASE}:{before}")) == \
        without_includes((TOP / now).read_text())


def changed_files() -> list[str]:
    files = set(filter(None, output_of("git", "ls-files", "--others", "--exclude-standard", "-z").split("\0")))
    fields = iter(output_of("git", "diff", "--name-status", "--find-renames", "--diff-filter=d", "-z", BASE).split("\0"))
    for status in fields:
        if not status:
            break
        before = next(fields)
        now = next(fields) if status[0] == "R" else before
        if status == "A" or not is_old(before, now):
            files.add(now)
    return sorted(files)


def passes(*command: str | Path) -> bool:
    """Runs a linter and shows what it says only when it refuses."""
    ended = subprocess.run(command, cwd=TOP, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if ended.returncode != 0:
        print(ended.stdout.strip(), flush=True)
    return ended.returncode == 0


def is_shell_script(name: str) -> bool:
    if name.endswith(".sh"):
        return True
    with open(TOP / name, "rb") as file:
        return re.match(rb"#!.*\b(ba)?sh\b", file.readline(100)) is not None


def format_passes(files: list[str]) -> bool:
    """git-clang-format knows which lines have changed, but starts three programs for each file. So it gets only those that
    are not right as a whole. It exits with 1 when lines are to be changed, and prints the change."""
    if not files:
        return True
    whole = subprocess.run(["clang-format-22", "--dry-run", "--ferror-limit=1", *files], cwd=TOP, capture_output=True, text=True,
                           errors="replace", check=True)
    suspects = sorted(set(re.findall(r"^(.+?):\d+:\d+: warning: ", whole.stderr, re.MULTILINE)))
    return not suspects or passes("git", "clang-format-22", "--binary", "clang-format-22", "--diff", BASE, "--", *suspects)


def python_passes(files: list[str]) -> bool:
    fetched = subprocess.run([TOP / ".ci/fetch-linters"], stdout=subprocess.PIPE, text=True, check=True)
    tools = Path(fetched.stdout.strip()) / "bin"
    results = [passes(tools / "ruff", "check", "--quiet", "--no-cache", "--target-version", "py315", "--select", "E,F,W,B,PLE",
                      "--ignore", "E501", *files)]
    with tempfile.TemporaryDirectory() as cache:
        for name in files:  # one by one: each is a program, and two may import modules of the same name
            if not name.startswith(UNTYPED):
                results.append(passes(tools / "python", "-m", "mypy", "--disallow-untyped-defs", "--ignore-missing-imports",
                                      "--follow-imports=skip", "--cache-dir", cache, name))
    return all(results)


def usings_pass(files: list[str]) -> bool:
    """clang-tidy's checks for unused using-declarations and namespace aliases see nothing in a group of sources."""
    unused = []
    for name in files:
        text = NOISE.sub(" ", (TOP / name).read_text())
        for found in re.finditer(r"^ *(?:using [\w:]*::(\w+);|namespace (\w+) = .*;)", text, re.MULTILINE):
            word = found[1] or found[2]
            inherits_constructors = f"{word}::{word};" in found[0]
            if not inherits_constructors and not re.search(rf"\b{word}\b", text.replace(found[0], "")):
                unused.append(f"{name}: not used: {found[0].strip()}\n")
    print(*unused, sep="", end="")
    return not unused


def texts_pass(files: list[str]) -> bool:
    python = [name for name in files if name.endswith(".py")]
    shell = [name for name in files if is_shell_script(name)]
    sources = [name for name in output_of("git", "ls-files", "-co", "--exclude-standard", "*.cc").split() if (TOP / name).is_file()]
    results = [format_passes([name for name in files if name.endswith((".cc", ".h"))]),
               usings_pass([name for name in sources if name.startswith(PRODUCT) or name in files])]
    if python:
        results.append(python_passes(python))
    if shell:
        results.append(passes("shellcheck", "--severity=warning", "--external-sources", "--source-path=SCRIPTDIR", *shell))
    print(f"lint: {len(files)} changed files, {len(python)} of them Python, {len(shell)} shell scripts")
    return all(results)


def sources_of(unit: Path) -> list[str]:
    """Those of a group, or the source itself."""
    grouped = re.findall(r'^#include "(.+\.cc)"', unit.read_text(), re.MULTILINE)
    return grouped or [os.path.relpath(unit, TOP)]


def findings_in(unit: Path, build: Path, files: str) -> list[str]:
    ended = subprocess.run(["clang-tidy-22", "--quiet", "-p", build, f"--header-filter={files}", unit], cwd=TOP,
                           capture_output=True, text=True, check=False)
    findings = [one for one in re.split(r"^(?=\S+: error: )", ended.stdout, flags=re.MULTILINE) if one.strip()]
    if ended.returncode not in (0, 1) or (ended.returncode == 1 and not findings):
        return [f"{unit}: clang-tidy ended with {ended.returncode}\n{ended.stderr}"]
    return [one for one in findings if not IN_ASIO.match(one)]


def code_passes(changed: list[str], build: Path, folders: list[str]) -> bool:
    wanted = {name for name in output_of("git", "ls-files", "--", *(f"{folder}/*.cc" for folder in folders)).split()
              if name.startswith(PRODUCT) or name in changed}
    compiled = {Path(entry["file"]) for entry in json.loads((build / "compile_commands.json").read_text())}
    units = [unit for unit in compiled if unit.is_file() and wanted.intersection(sources_of(unit))]
    units.sort(key=lambda unit: -len(sources_of(unit)))  # the longest first
    others = (re.escape(name) for name in changed if name.endswith((".cc", ".h")) and not name.startswith(PRODUCT))
    files = f"^{re.escape(str(TOP))}/({'|'.join([*(folder + '.*' for folder in PRODUCT), *others])})$"

    seen: set[str] = set()  # each group reports a header's fault again
    with ThreadPoolExecutor(int(os.environ.get("ESAAS_JOBS", os.cpu_count() or 1))) as pool:
        for done, ended in enumerate(as_completed([pool.submit(findings_in, unit, build, files) for unit in units]), 1):
            findings = ended.result()
            print("".join(one for one in findings if one not in seen) + f"lint: {done} of {len(units)} groups", flush=True)
            seen.update(findings)
    read = wanted.intersection(name for unit in units for name in sources_of(unit))
    print(f"lint: clang-tidy read {len(read)} sources, and has {len(seen)} findings")
    return bool(read) and not seen


def main() -> int:
    if subprocess.run(["git", "cat-file", "-e", f"{BASE}^{{commit}}"], cwd=TOP, capture_output=True, check=False).returncode:
        print(f"skipped: this clone has no history back to {BASE}, so what has changed is not known: git fetch --unshallow")
        return SKIPPED
    files = changed_files()
    passed = code_passes(files, Path(sys.argv[1]).resolve(), sys.argv[2:]) if len(sys.argv) > 1 else texts_pass(files)
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
