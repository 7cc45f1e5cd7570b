"""reference.py ESAAS [--check]: writes api/manual/reference from the program's help, the example configuration and the sources.

With --check it writes nothing, and exits with 1 if a page is out of date.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
sys.path.insert(1, str(TOP / "tests/api"))
import command_tree  # noqa: E402

COMMENT = r"((?: */// .*\n)+)"
SHARED_FROM = 15  # an option that so many commands have is described once


def read(name: str) -> str:
    return (TOP / name).read_text(encoding="utf-8")


def prose(comment: str) -> str:
    """Links in comments are relative to api/manual."""
    return " ".join(comment.replace("///", " ").split()).replace("](", "](../")


def table(head: Iterable[str], rows: Iterable[Iterable[str]]) -> str:
    names = list(head)
    lines = [names, ["---"] * len(names), *([cell.replace("|", "\\|") for cell in row] for row in rows)]
    return "".join("| " + " | ".join(line) + " |\n" for line in lines)


def row_of(option: command_tree.Option) -> tuple[str, str]:
    text = option.text.replace("<", "&lt;")
    return f"`{' '.join(filter(None, (', '.join(option.names), option.type)))}`", text + (" (required)" if option.required else "")


def commands(program: str) -> Iterator[str]:
    top, *pages = command_tree.walk(program)
    counts = Counter(row_of(option) for page in pages for option in page.options)
    shared = sorted(row for row, count in counts.items() if count >= SHARED_FROM)
    yield "# Commands\n[The command line](../terminal.md) explains verbs, units and output formats.\n\n"
    yield top.text[top.text.index("Exit codes"):].strip() + "\n\n## Options of all commands\n"
    yield table(("option", "meaning"), map(row_of, top.options))
    yield "\n## Shared options\n" + table(("option", "meaning"), shared)
    for page in pages:
        usage = " ".join(("esaas", *page.words, *(each.names[0].upper() for each in page.arguments)))
        yield f"\n{'##' if len(page.words) == 1 else '###'} {usage}\n{page.text.partition('Usage: ')[0].strip()}\n"
        own = [row_of(each) for each in page.arguments + page.options if row_of(each) not in shared]
        if own:
            yield "\n" + table(("argument or option", "meaning"), own)
        if names := [f"`{each.name}`" for each in page.options if row_of(each) in shared]:
            yield f"\nShared options: {', '.join(names)}.\n"


def configuration() -> Iterator[str]:
    sections: list[tuple[str, str, list[list[str]]]] = [("Top level", "", [])]
    for line in read("api/config/esaas.example.toml").splitlines():
        if head := re.fullmatch(r"(?:# )?(\[[\w.\[\]]+\])(?: +# (.*))?", line):
            sections.append((f"`{head[1]}`", head[2] or "", []))
        elif key := re.fullmatch(r"(?:# )?(\w+) = (.+?)(?:  +# (.*))?", line):
            sections[-1][2].append([f"`{key[1]}`", f"`{key[2]}`", key[3] or ""])
        elif more := re.fullmatch(r"#? {8,}# (.*)", line):
            sections[-1][2][-1][2] += " " + more[1]
    yield ("# Configuration keys\nOnly `data_dir`, one platform and one engine are required. Relative paths begin at the file's folder.\n"
           "[The example file](../../config/esaas.example.toml) has the same keys; a value that is commented out there may be an example.\n")
    for title, about, rows in sections:
        yield f"\n## {title}\n" + (f"{about[0].upper()}{about[1:].rstrip('.')}.\n\n" if about else "")
        yield table(("key", "default or example", "meaning"), rows) if rows else ""


def conditions() -> Iterator[str]:
    rows = re.findall(COMMENT + r' *\{k\w+, "(\w+)", k(\w+), k\w+,\s*\{(?:"([^"]*)")?', read("reconcilers/fleet/reports/condition.cc"))
    yield "# Types of conditions\n[Conditions](../conditions.md) explains where they are shown.\n\n"
    yield table(("type", "severity", "when", "usual remedy"),
                ((f"`{name}`", severity.lower(), prose(comment), remedy) for comment, name, severity, remedy in rows))


def rules() -> Iterator[str]:
    shown = dict(re.findall(r'Names\{"(\w+)", "(\w+)"\}', read("core/model/rule_names.cc")))

    def items(source: str, mark: str = "") -> Iterator[str]:
        for comment, rule in re.findall(COMMENT + r'inline constexpr .* = "(\w+)";', source):
            if (text := prose(comment)).startswith(mark):
                rest = text.removeprefix(mark).removeprefix("Can be overridden. ")
                yield f"- `{shown.get(rule, rule)}`{' (can be overridden)' * ('Can be overridden. ' in text)}: {rest}\n"

    yield "# Rules\nThese rules can hold a step. [When an operation waits](../operate.md) explains your options.\n"
    _, *parts = re.split(r"// ---- (.*) ----", read("core/model/rule_ids.h"))
    for title, source in zip(parts[::2], parts[1::2], strict=True):
        yield f"\n## {title}\n"
        yield from items(source)
    yield "\n## Freezes and policies\n"
    headers = (path for folder in ("core", "reconcilers") for path in (TOP / folder).rglob("*.h"))
    yield from sorted(item for path in headers for item in items(path.read_text(encoding="utf-8"), "Rule: "))


def checks() -> Iterator[str]:
    yield ("# Checks\nThe checks of [advice](../advice.md). Thresholds are fixed. Limits such as 1,000 fields are the engines' defaults.\n")
    for path in sorted((TOP / "reconcilers/fleet/advice").glob("*_checks.cc")):
        rows = re.findall(COMMENT + r' *\{"(\w+)", "([^"]*)"', path.read_text(encoding="utf-8"))
        yield f"\n## {path.stem.removesuffix('_checks').capitalize()}\n"
        yield table(("check", "finding", "from", "repair"),
                    ((f"`{name}`", title, *prose(comment).removeprefix("From: ").removesuffix(".").partition(". Repair: ")[::2])
                     for comment, name, title in rows))


def main(program: str, mode: str = "") -> int:
    pages = {"commands": commands(program), "configuration": configuration(), "conditions": conditions(), "rules": rules(), "checks": checks()}
    outdated = []
    for name, parts in pages.items():
        path, text = TOP / f"api/manual/reference/{name}.md", "<!-- Generated by .ci/reference.py. Do not edit. -->\n" + "".join(parts)
        if mode != "--check":
            path.write_text(text, encoding="utf-8")
        elif path.read_text(encoding="utf-8") != text:
            outdated.append(path.name)
    if outdated:
        print(f"out of date: {', '.join(outdated)}. Run: python3 -B .ci/reference.py {program}")
    return int(bool(outdated))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
