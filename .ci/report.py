"""report.py FOLDER: gives the verdict on the test runs below FOLDER, and closes with `N passed, N failed, N skipped`.

Each run is a folder: first.junit has ctest's tests, again.junit those that ran a second time, and results/ the cases of each
GoogleTest program. A test without cases of its own counts as one. A test that passed only the second time is named as
unsteady. These fail, although ctest may let them pass: a run without results, a test that could not be started, a program
whose filter matches no case, and a skip without a reason. Exit code 1 when something failed or nothing ran.
"""

import re
import sys
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass, field
from pathlib import Path


@dataclass
class Totals:
    passed: int = 0
    failed: list[str] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)
    unsteady: list[str] = field(default_factory=list)

    def skip(self, name: str, reason: str) -> None:
        if reason:
            self.skipped.append(f"{name}: {reason}")
        else:
            self.failed.append(f"{name}: it skips without a reason")


def read_cases(path: Path) -> list[ElementTree.Element]:
    return list(ElementTree.parse(path).getroot().iter("testcase")) if path.exists() else []


def add_cases(name: str, path: Path, totals: Totals) -> None:
    cases = [case for case in read_cases(path) if case.get("status") != "notrun"]
    if not cases:
        totals.failed.append(f"{name}: it has no case")
    for case in cases:
        title = f"{name} {case.get('classname')}.{case.get('name')}"
        if case.find("failure") is not None:
            totals.failed.append(title)
        elif case.get("result") == "skipped":
            skipped = case.find("skipped")
            message = "" if skipped is None else skipped.get("message", "")
            totals.skip(title, " ".join(message.splitlines()[1:]).strip())  # the first line is the place in the source
        else:
            totals.passed += 1


def add_test(test: ElementTree.Element, results: Path, totals: Totals) -> None:
    name, skipped = str(test.get("name")), test.find("skipped")
    cases = results / f"{name}.xml"
    if skipped is not None and "SKIP_RETURN_CODE" in skipped.get("message", ""):
        reasons = re.findall(r"^skipped: (.+)", test.findtext("system-out") or "", re.MULTILINE)
        totals.skip(name, reasons[-1] if reasons else "")
        return
    failures = len(totals.failed)
    if cases.exists():
        add_cases(name, cases, totals)
    if test.get("status") != "run":
        if len(totals.failed) == failures:  # also when all its cases passed: a crash at exit, a leak, a timeout
            totals.failed.append(name if skipped is None else f"{name}: {skipped.get('message')}")
    elif not cases.exists():
        totals.passed += 1


def show_output(test: ElementTree.Element, when: str = "") -> None:
    """GoogleTest's lines of passed cases are left out."""
    lines = [line for line in (test.findtext("system-out") or "").strip().splitlines()
             if line and not re.match(r"\[( RUN      |       OK |-{10})\]", line)]
    print(f"== the end of what {test.get('name')} said{when}", *(f"  {line[:300]}" for line in lines[-40:]), sep="\n")


def add_run(folder: Path, totals: Totals) -> None:
    tests = read_cases(folder / "first.junit")
    if not tests:
        totals.failed.append(f"{folder.name}: no test ran")
    again = {test.get("name"): test for test in read_cases(folder / "again.junit")}
    for test in tests:
        second = again.get(test.get("name"))
        if test.get("status") == "fail":
            show_output(test)
            if second is not None and second.get("status") == "run":
                totals.unsteady.append(f"{test.get('name')} passed only the second time")
                test = second
            elif second is not None and second.findtext("system-out") != test.findtext("system-out"):
                show_output(second, " the second time")
        add_test(test, folder / "results", totals)


def main(folder: Path) -> int:
    totals = Totals()
    for run in sorted(path for path in folder.iterdir() if path.is_dir()):
        add_run(run, totals)
    for title, names in (("skipped", totals.skipped), ("unsteady", totals.unsteady), ("failed", totals.failed)):
        for name in names:
            print(f"{title}: {name}")
    print(f"{totals.passed} passed, {len(totals.failed)} failed, {len(totals.skipped)} skipped")
    return 1 if totals.failed or totals.passed == 0 else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
