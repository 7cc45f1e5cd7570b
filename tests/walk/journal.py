"""What a walk prints: a line for everything that happens, and the counts at the end."""

import time
from collections import Counter

ACCEPTED, REFUSED = "accepted", "refused"


class Journal:
    def __init__(self, command):
        self.command = command  # that repeats the walk
        self.steps = Counter()  # by (kind, outcome)
        self.exits = Counter()
        self.settlings = 0
        self.losses = []
        self.began = time.monotonic()
        self.note(f"to repeat this walk: {command}")

    @staticmethod
    def note(text):
        """With the time of day, as in the logs of the controller, Mesos and the engines."""
        print(f"{time.strftime('%X')}  {text}", flush=True)

    def step(self, kind, outcome):
        self.steps[kind, outcome] += 1
        self.note(f"step {self.steps.total()}: {kind}, {outcome}")

    def exit(self, kind, why):
        self.exits[kind] += 1
        self.note(f"exit {kind}: {why}")

    def loss(self, text):
        self.losses.append(text)
        self.note(f"LOST: {text}")

    def summary(self, documents):
        print(f"\n{'step':<36}{ACCEPTED:>9}{REFUSED:>9}")
        for kind in sorted({kind for kind, _ in self.steps}):
            print(f"{kind:<36}{self.steps[kind, ACCEPTED]:>9}{self.steps[kind, REFUSED]:>9}")
        refused = sum(count for (_, outcome), count in self.steps.items() if outcome == REFUSED)
        print(f"{self.steps.total()} steps, {refused} of them refused, and {self.settlings} settlings "
              f"in {time.monotonic() - self.began:.0f} s")
        for title, counts in (("exits taken", self.exits), ("documents", documents)):
            print(f"{title}: " + (", ".join(f"{count} {name}" for name, count in counts.most_common()) or "none"))
        print(f"to repeat this walk: {self.command}", flush=True)
