"""report.py FOLDER: gives the verdict on the test runs below FOLDER, and closes with `N passed, N failed, N skipped`.

Each run is a folder: first.junit has ctest's tests, first.results/ the cases of each GoogleTest program, and first.findings/ the
sanitizers' reports; again.* has the same of the tests that ran a second time. A test without cases of its own counts as one. A test
that passed only the second time is named as unsteady.

These fail, although ctest may let them pass: a sanitizer's finding in any process and either try, a run without results, a test
that could not be started, a program that has no case or ends in the middle of one, and a skip without a reason or after a
failure. Exit code 1 when something failed or nothing ran.
"""

import re
import sys
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass, field
from pathlib import Path

FINDING = re.compile(r"(?:(?:ERROR|SUMMARY): \w+Sanitizer|WARNING: ThreadSanitizer|\d: runtime error): .*")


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
    try:
        return list(ElementTree.parse(path).getroot().iter("testcase"))
    except (FileNotFoundError, ElementTree.ParseError):
        return []


def add_cases(name: str, path: Path, totals: Totals) -> None:
    cases = read_cases(path)
    if not cases:
        totals.failed.append(f"{name}: it has no case")
    for case in cases:
        title = f"{name} {case.get('classname')}.{case.get('name')}"
        if case.find("failure") is not None:
            totals.failed.append(title)
        elif case.get("status") == "notrun" or case.get("timestamp", "").startswith(("1969", "1970")):
            totals.skip(title, "")  # disabled, or never begun
        elif case.get("result") == "skipped":
            skipped = case.find("skipped")
            message = "" if skipped is None else skipped.get("message", "")
            totals.skip(title, " ".join(message.splitlines()[1:]).strip())  # the first line is the place in the source
        else:
            totals.passed += 1


def add_test(test: ElementTree.Element, results: Path, totals: Totals) -> None:
    name, skipped = str(test.get("name")), test.find("skipped")
    cases = results / f"{name}.xml"
    output, failures = test.findtext("system-out") or "", len(totals.failed)
    if cases.exists():
        add_cases(name, cases, totals)
    if skipped is not None and "SKIP_RETURN_CODE" in skipped.get("message", ""):
        reasons = re.findall(r"^skipped: (.+)", output, re.MULTILINE)
        totals.skip(name, reasons[-1] if reasons else "")
    elif test.get("status") != "run":
        if len(totals.failed) == failures:  # also when all its cases passed: a crash at exit, a leak, a timeout
            totals.failed.append(name if skipped is None else f"{name}: {skipped.get('message')}")
    elif output.rfind("[ RUN      ]") > output.rfind("[==========]"):
        totals.failed.append(f"{name}: it ended in the middle of a case")
    elif not cases.exists():
        totals.passed += 1


def show_output(test: ElementTree.Element, when: str = "") -> None:
    """GoogleTest's lines of passed cases are left out."""
    lines = [line for line in (test.findtext("system-out") or "").strip().splitlines()
             if line and not re.match(r"\[( RUN      |       OK |-{10})\]", line)]
    print(f"== the end of what {test.get('name')} said{when}", *(f"  {line[:300]}" for line in lines[-40:]), sep="\n")


def add_findings(folder: Path, totals: Totals) -> None:
    for path in sorted(folder.glob("*.findings/*")):
        text = path.read_text(errors="replace")
        if FINDING.search(text):
            print(f"== the start of {path}", *(f"  {line[:300]}" for line in text.splitlines()[:20]), sep="\n")
            totals.failed.append(f"a sanitizer found a fault: {path}")


def is_forgiven(first: ElementTree.Element, second: ElementTree.Element, folder: Path) -> bool:
    def cases_with(outcome: str, attempt: str) -> set[tuple[str | None, str | None]]:
        return {(case.get("classname"), case.get("name")) for case in read_cases(folder / f"{attempt}.results/{first.get('name')}.xml")
                if case.find(outcome) is not None}

    return (second.get("status") == "run" and not FINDING.search(first.findtext("system-out") or "")
            and not cases_with("failure", "first") & cases_with("skipped", "again"))


def add_run(folder: Path, totals: Totals) -> None:
    tests = read_cases(folder / "first.junit")
    if not tests:
        totals.failed.append(f"{folder.name}: no test ran")
    again = {test.get("name"): test for test in read_cases(folder / "again.junit")}
    for test in tests:
        second, attempt = again.get(test.get("name")), "first"
        if test.get("status") == "fail":
            show_output(test)
            if second is not None and is_forgiven(test, second, folder):
                totals.unsteady.append(f"{test.get('name')} passed only the second time")
                test, attempt = second, "again"
            elif second is not None and second.findtext("system-out") != test.findtext("system-out"):
                show_output(second, " the second time")
        add_test(test, folder / f"{attempt}.results", totals)
    add_findings(folder, totals)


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
