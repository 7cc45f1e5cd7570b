"""labels_test.py BUILD: every test is run by .ci/test or by a part of .ci/full, and every part has tests."""

import json
import re
import subprocess
import sys
from pathlib import Path

CI = Path(__file__).resolve().parents[2] / ".ci"


def output_of(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def labels_that_run():
    scripts = (CI / "test").read_text() + (CI / "full").read_text()
    named = re.findall(r"run_(?:real_)?tests \w+ '?([\w|-]+)", scripts)
    parts = re.search(r"^real_parts=\(([^)]+)\)", scripts, re.MULTILINE)[1].split()
    return {label for labels in named for label in labels.split("|")} | set(parts)


def main():
    run, used = labels_that_run(), set()
    for test in json.loads(output_of("ctest", "--test-dir", sys.argv[1], "--show-only=json-v1"))["tests"]:
        labels = [label for one in test["properties"] if one["name"] == "LABELS" for label in one["value"]]
        assert len(labels) == 1 and labels[0] in run, f"nothing runs {test['name']}, whose labels are {labels}"
        used.add(labels[0])
    assert used == run, f"no test has the labels {run - used}"


if __name__ == "__main__":
    main()
