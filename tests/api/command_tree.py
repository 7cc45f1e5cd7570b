"""The commands of the program, as its help pages tell them."""

import dataclasses
import functools
import re
import subprocess


@dataclasses.dataclass
class Option:
    names: list
    type: str  # empty for a switch
    required: bool
    text: str

    @property
    def name(self):
        return next(name for name in self.names if not re.fullmatch("-.", name))


class Page:
    def __init__(self, binary, words, flag):
        self.text = subprocess.run([binary, *words, flag], capture_output=True, text=True, check=True, timeout=60).stdout
        usage = re.search(r"^Usage: esaas (.*)", self.text, re.MULTILINE)[1].split()
        self.words, self.arguments, self.options, self.variants, self.below, self.moved = words, [], [], [], [], []
        for title, rows in re.findall(r"^(\S.*):\n((?:  .*\n)+)", self.text, re.MULTILINE):
            for row in re.split(r"\n(?=  \S)", rows):
                names, kind, required, text = re.match(r"  (\S+)(?: ([A-Z]{3,}\b|{\S+}))?(?: \.\.\.)?( REQUIRED)?\s*(.*)", row).groups("")
                if title in ("Arguments", "Options"):
                    getattr(self, title.lower()).append(Option(names.split(","), kind, bool(required), text))
                elif title.startswith("Earlier"):
                    self.moved.append(tuple(re.split(r"  +", row.strip())))
                else:
                    (self.variants if title.startswith("Variants") else self.below).append(names)
        self.today = tuple(word for word in usage[:-1 - len(self.arguments)] if word != "COMMAND")
        self.choices = [line.split() for line in re.findall(r"^Needs .*one of (.*)", self.text, re.MULTILINE)]


@functools.cache
def page(binary, words=(), flag="--help"):
    return Page(binary, words, flag)


def walk(binary, words=(), flag="--help"):
    """Every listed page, also of groups and variants."""
    yield (found := page(binary, words, flag))
    for name in found.below + found.variants:
        yield from walk(binary, (*words, name), flag)
