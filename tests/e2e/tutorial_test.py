"""tutorial_test.py ESAAS: .ci/demo with this program, and then the README's five minutes, the tutorial and the API guide, as they are pasted.

It has a network of its own, since those pages use the demo's addresses.
"""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import textwrap
from pathlib import Path

import own_network
from installation import TOP

# What a reader is told to expect, by the beginning of the command.
EXPECTED = {
    "esaas cluster index list demo": r"books +green.*\nvisits +green",
    'curl -sS "$URL/books/_search': "Pride and Prejudice",
    "esaas cluster snapshot restore": "succeeded",
    "esaas capacity": "The largest node that fits",
    "esaas cluster scale demo 50": "would fit with 6 nodes",
    "esaas operation undo": "succeeded",
    "esaas cluster upgrade demo": r"2\.4\.6",
    "esaas cluster timeline": "data-3",
    "esaas bill show": "EUR",
    "esaas cluster show search --endpoints": r"proxy-0 +http://",
    "esaas apply": "indices.fielddata.cache.size",
    "esaas cluster configure": "cluster.name",
    "curl -sS -X POST": '"fits": ?true',
}


def commands_of(text):
    """Each line of the indented blocks, with the lines that the shell would wait for."""
    pending = ""
    for line in textwrap.dedent("".join(re.findall(r"^    .*\n", text, re.MULTILINE))).splitlines(keepends=True):
        pending += line
        check = subprocess.run(["bash", "-n"], input=pending, text=True, capture_output=True, check=False)
        if not line.endswith("\\\n") and not check.stderr:
            yield pending
            pending = ""
    assert not pending, f"this command does not end: {pending}"


def paste(commands, folder):
    """Into one shell, which ends at the first failure. Returns what each printed."""
    script = "".join(f"{{ {command}}} >{number}.out 2>&1 || {{ cat {number}.out; exit 1; }}\n" for number, command in enumerate(commands))
    environment = {name: value for name, value in os.environ.items() if not name.startswith("ESAAS_")}
    done = subprocess.run(["bash", "-c", script], cwd=folder, env={**environment, "EDITOR": "true", "no_proxy": "*"}, stdin=subprocess.DEVNULL, check=False)
    printed = [(command, (folder / f"{number}.out").read_text()) for number, command in enumerate(commands)
               if (folder / f"{number}.out").exists()]
    assert done.returncode == 0, f"this failed: {printed[-1][0]}"
    return printed


def run_demo(demo, *arguments):
    environment = {**os.environ, "ESAAS": os.path.abspath(sys.argv[1]), "ESAAS_DEMO": str(demo)}
    return subprocess.run([TOP / ".ci/demo", *arguments], env=environment, stdout=subprocess.PIPE, text=True, check=True).stdout


def follow(root):
    exports = re.search(r"^    (export .*\n)", run_demo(root / "demo"), re.MULTILINE)[1]
    five_minutes = (TOP / "README.md").read_text().partition("## Five minutes")[2].partition("\n## ")[0]
    tutorial = (TOP / "api/manual/first-cluster.md").read_text()
    guide = (TOP / "api/manual/api.md").read_text()
    defaults = ["esaas cluster create plain --tenant demo --dry-run\n",  # and the size that the console's form begins with
                "esaas cluster create small --tenant demo --mem-mib 2048 --dry-run\n"]
    printed = paste([exports, *defaults, *commands_of(five_minutes), *commands_of(tutorial), *commands_of(guide)], root)
    for command, output in printed:
        print(f"$ {command}{output[:1500]}")
    for beginning, expected in {**EXPECTED, **dict.fromkeys(defaults, r"room:\s+It fits")}.items():
        outputs = [output for command, output in printed if command.startswith(beginning)]
        assert outputs and re.search(expected, outputs[0]), f"{beginning}: {expected} is not in {outputs}"

    again = run_demo(root / "demo")
    assert "serves already" in again and "sample data" not in again, again
    print(f"{len(printed) - len(defaults) - 1} commands of the three pages worked")


def others_in_this_network():
    here = os.readlink("/proc/self/ns/net")
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):  # it ended by itself
            if int(process.name) != os.getpid() and os.readlink(process / "ns/net") == here:
                yield int(process.name)


def stop_and_start(root):
    run_demo(root / "demo", "stop")
    assert not list(others_in_this_network())
    exports = re.search(r"^    (export .*\n)", run_demo(root / "demo"), re.MULTILINE)[1]
    search = "curl -sS $(esaas cluster endpoints demo | grep -om 1 'http[^ ]*')/books/_search?q=austen\n"
    assert "Pride and Prejudice" in paste([exports, search], root)[1][1]


def main(*parts):
    own_network.enter("elasticsearch 2.3.3", "plugin 2.3.3", "elasticsearch 2.4.6", "plugin 2.4.6")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    root = Path(tempfile.mkdtemp(prefix="esaas-tutorial-"))
    root.chmod(0o755)
    try:
        for part in parts:
            part(root)
    finally:
        for pid in others_in_this_network():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        shutil.rmtree(root, ignore_errors=True)


if __name__ == "__main__":
    main(follow, stop_and_start)
