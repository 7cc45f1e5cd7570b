"""lint.py [BUILD FOLDER...]: lints what is new or changed since the commit BASE, tests included. Older files keep their ways, also
where they were only moved.

Without BUILD: the format of changed C++ lines, Python, and shell scripts. With BUILD, a folder that has been
configured for clang: clang-tidy over the C++ sources in the FOLDERs: all of the product's, and changed tests and benches.
Exits with 1 when something is to be mended, and with 77 (which ctest counts as skipped) when the history lacks BASE.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
BASE = "f75becc88aec"
SKIPPED = 77
PRODUCT = ("core/", "store/", "reconcilers/", "api/")
UNTYPED = ("tests/",)  # type annotations are asked of the rest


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


def format_passes() -> bool:
    # It exits with 1 when lines are to be changed, and prints the change.
    return passes("git", "clang-format-19", "--binary", "clang-format-19", "--diff", "--extensions", "cc,h", BASE)


def ruff_passes(files: list[str]) -> bool:
    fetched = subprocess.run([TOP / ".ci/fetch-ruff"], stdout=subprocess.PIPE, text=True, check=True)
    ruff = Path(fetched.stdout.strip()) / "bin/ruff"
    return passes(ruff, "check", "--quiet", "--no-cache", "--select", "E,F,W,B,PLE", "--ignore", "E501", *files)


def texts_pass(files: list[str]) -> bool:
    python = [name for name in files if name.endswith(".py")]
    typed = [name for name in python if not name.startswith(UNTYPED)]
    shell = [name for name in files if is_shell_script(name)]
    results = [format_passes()]
    if python:
        results.append(ruff_passes(python))
    with tempfile.TemporaryDirectory() as cache:
        for name in typed:  # one by one: each is a program, and two may import modules of the same name
            results.append(passes("mypy", "--disallow-untyped-defs", "--ignore-missing-imports", "--follow-imports=skip",
                                  "--cache-dir", cache, name))
    if shell:
        results.append(passes("shellcheck", "--severity=warning", "--external-sources", "--source-path=SCRIPTDIR", *shell))
    print(f"lint: {len(files)} changed files, {len(python)} of them Python, {len(shell)} shell scripts")
    return all(results)


def code_passes(changed: list[str], build: Path, folders: list[str]) -> bool:
    compiled = {Path(entry["file"]) for entry in json.loads((build / "compile_commands.json").read_text())}
    candidates = output_of("git", "ls-files", "--", *(f"{folder}/*.cc" for folder in folders)).split()
    sources = [name for name in candidates if TOP / name in compiled and (name.startswith(PRODUCT) or name in changed)]
    headers = "|".join([f"^{re.escape(str(TOP))}/({'|'.join(PRODUCT)}).*", *(re.escape(name) for name in changed if name.endswith(".h"))])

    def lint(name: str) -> bool:
        checks = []
        if "co_await" in (TOP / name).read_text():
            checks = ["--checks=-clang-analyzer-*"]  # it loses its way in Asio's coroutine frames, and reports Asio
        return passes("clang-tidy-19", "--quiet", "-p", build, f"--header-filter=({headers})$", *checks, name)

    with ThreadPoolExecutor(int(os.environ.get("ESAAS_JOBS", os.cpu_count() or 1))) as pool:
        results = list(pool.map(lint, sources))
    print(f"lint: clang-tidy read {len(sources)} sources")
    return all(results)


def main() -> int:
    if subprocess.run(["git", "cat-file", "-e", f"{BASE}^{{commit}}"], cwd=TOP, capture_output=True, check=False).returncode:
        print(f"skipped: this clone has no history back to {BASE}, so what has changed is not known: git fetch --unshallow")
        return SKIPPED
    files = changed_files()
    passed = code_passes(files, Path(sys.argv[1]).resolve(), sys.argv[2:]) if len(sys.argv) > 1 else texts_pass(files)
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
