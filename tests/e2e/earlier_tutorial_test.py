"""earlier_tutorial_test.py ESAAS: the tutorial of an earlier release, pasted against today's server: once with the command line
of that release, and once with today's."""

import re
import shlex
import subprocess

import tutorial_test
from installation import LAST_RELEASE, TOP, fetched_tool


def follow(root, earlier):
    text = subprocess.check_output(["git", "-C", TOP, "show", f"{LAST_RELEASE}:api/manual/first-cluster.md"], text=True)
    commands = list(tutorial_test.commands_of(text))
    expected = {"esaas cluster endpoints": r"proxy-0 +http://", "esaas cluster nodes": "data-2", "esaas tenant quota get": "16384",
                "esaas apply": "indices.fielddata.cache.size", "esaas cluster delete": "succeeded", "curl": '"fits": ?true'}
    for name, choice in ((LAST_RELEASE, f"PATH={shlex.quote(str(earlier))}:$PATH\n"), ("today", "true\n")):
        (folder := root / name).mkdir()
        exports = re.search(r"^    (export .*\n)", tutorial_test.run_demo(folder / "demo"), re.MULTILINE)[1]
        printed = tutorial_test.paste([exports, choice, "command -v esaas\n", *commands], folder)
        assert printed[2][1].startswith(str(earlier)) == (name == LAST_RELEASE), printed[2]
        for beginning, pattern in expected.items():
            output = next(output for command, output in printed if command.startswith(beginning))
            assert re.search(pattern, output), f"{name}: {beginning}: {pattern} is not in {output}"
        tutorial_test.run_demo(folder / "demo", "stop")
        print(f"{len(commands)} commands worked with the command line of {name}")


if __name__ == "__main__":
    program = fetched_tool("earlier", LAST_RELEASE)
    tutorial_test.main(lambda root: follow(root, program))
