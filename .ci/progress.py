"""progress.py LOG SECONDS_AFTER COMMAND...: runs ninja or ctest, keeps its output in LOG, and shows how far it is and how
long it will take. SECONDS_AFTER is what the caller expects of its later steps. Exits as the command does.

Steps are weighed, since they differ a hundredfold: a compilation by the size of its sources, a test by its COST and by
how many of ctest's slots it takes.
"""

import json
import re
import subprocess
import sys
import threading
import time
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
NINJA_STEP = re.compile(r"\[\d+/\d+\] (.*)")
CTEST_RESULT = re.compile(r" *\d+/\d+ Test +#\d+: (\S+) [ .]*(?:[^*]*\*\*\*)?(\w[\w ]*?)(?::.*?)? +([\d.]+) sec")
BYTES_OF_HEADERS = 40_000  # what a compilation costs before its own sources
BYTES_OF_GENERATED = 200_000
SECONDS_FROM_CACHE = 0.5  # a compilation that ends so soon after the last one says nothing of how long the others take


def output_of(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def weight_of(step: str, build: Path) -> float:
    if group := re.search(r"/(unity/\S+\.cc)\.o$", step):
        sources = re.findall(r'#include "(.+\.cc)"', (build / group[1]).read_text())
        return BYTES_OF_HEADERS + sum((TOP / name).stat().st_size for name in sources)
    if re.search(r"_proto\.cc\.o$|[pg]ch$|console\.cc$", step):
        return BYTES_OF_GENERATED
    return BYTES_OF_HEADERS / 10


def build_steps(command: list[str]) -> dict[str, float]:
    build = Path(command[command.index("-C") + 1])
    # Under its own name a dry run stops at the check of whether the file is outdated.
    (build / "plan.ninja").write_text("include build.ninja\n")
    steps = NINJA_STEP.findall(output_of(*command, "-n", "-f", "plan.ninja"))
    return {step: weight_of(step, build) for step in steps}


def test_steps(command: list[str]) -> dict[str, float]:
    at = command.index("--output-junit")
    tests = json.loads(output_of(*command[:at], *command[at + 2:], "--show-only=json-v1") or '{"tests": []}')["tests"]
    properties = {test["name"]: {one["name"]: one["value"] for one in test["properties"]} for test in tests}
    return {name: each.get("COST", 10) * each.get("PROCESSORS", 1) for name, each in properties.items()}


def duration(seconds: float) -> str:
    return f"{round(seconds / 60)} min" if seconds >= 90 else f"{max(5, round(seconds / 5) * 5)} s"


class Progress:
    """`at_once`: the weights are seconds, of which so many pass at once. That is the estimate until enough is done."""

    def __init__(self, steps: dict[str, float], unit: str, seconds_after: float, seconds_min: float = 0, at_once: int = 0) -> None:
        self.steps, self.unit, self.seconds_after, self.seconds_min = steps, unit, seconds_after, seconds_min
        self.at_once = at_once
        self.left = dict(steps)
        self.began = time.monotonic()
        self.done = 0.0
        self.seconds_for_done = 0.0

    def finish(self, step: str) -> None:
        if (weight := self.left.pop(step, None)) is None:
            return
        elapsed = time.monotonic() - self.began
        if elapsed - self.seconds_for_done >= self.seconds_min:
            self.done += weight
        self.seconds_for_done = elapsed

    def line(self) -> str:
        elapsed = time.monotonic() - self.began
        left = sum(list(self.left.values()))
        text = f"{len(self.steps) - len(self.left)} of {len(self.steps)} {self.unit} in {int(elapsed) // 60}:{int(elapsed) % 60:02}"
        if self.done > left / 30:
            seconds = self.seconds_for_done * (self.done + left) / self.done - elapsed
        elif self.at_once:
            seconds = (self.done + left) / self.at_once - elapsed
        else:  # too little to go by
            return text
        if seconds < 0:
            return f"{text}, longer than expected"
        with_later = f" ({duration(seconds + self.seconds_after)} with what follows)" if self.seconds_after else ""
        return f"{text}, about {duration(seconds)} left{with_later}"


def main(log: Path, seconds_after: float, command: list[str]) -> int:
    progress = (Progress(build_steps(command), "steps", seconds_after, SECONDS_FROM_CACHE) if command[0] == "ninja"
                else Progress(test_steps(command), "tests", seconds_after, at_once=int(command[command.index("-j") + 1])))
    is_terminal = sys.stdout.isatty()
    ended = threading.Event()

    def show(text: str, end: str = "\n") -> None:
        print(("\r\033[K" if is_terminal else "") + text + end, end="", flush=True)

    def tick() -> None:
        pause = 1
        while not ended.wait(pause):
            show(progress.line(), "" if is_terminal else "\n")
            pause = 1 if is_terminal else 30

    ticker = threading.Thread(target=tick, daemon=True)
    ticker.start()
    with log.open("w", buffering=1) as file, subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                                              text=True, errors="replace") as process:
        for line in process.stdout or []:
            file.write(line)
            if step := NINJA_STEP.match(line):
                progress.finish(step[1])
            elif result := CTEST_RESULT.match(line):
                progress.finish(result[1])
                show(f"  {result[2].lower():8} {float(result[3]):5.0f} s  {result[1]}")
    ended.set()
    ticker.join()
    show(f"{'done' if process.returncode == 0 else 'ended with errors'} after {round(time.monotonic() - progress.began)} s")
    return process.returncode


if __name__ == "__main__":
    try:
        sys.exit(main(Path(sys.argv[1]), float(sys.argv[2]), sys.argv[3:]))
    except KeyboardInterrupt:
        sys.exit(130)
