"""manual_test.py ESAAS: every command line in the README and the manual is in a spelling that --help lists, and every link leads somewhere."""

import re
import shlex
import sys
import unittest
from pathlib import Path

import command_tree

TOP = Path(__file__).resolve().parents[2]
PAGES = [TOP / "README.md", *sorted((TOP / "api/manual").glob("*.md")), TOP / "api/manual/reference/rules.md"]
ESAAS = sys.argv.pop()
OF_ALL = {"-o", "--output", "--at", "--server", "--token-file", "--ca-file", "--help", "--help-all", "--version"}


def commands_of(text):
    """Those in indented blocks and in code within a line, up to a pipe or a comment."""
    text = re.sub(r"\\\n\s*", "", text)
    for line in re.findall(r"^    (.*)", text, re.MULTILINE) + re.findall(r"`(esaas [^`]+)`", text):
        for part in re.split(r"&&|;|\|", line.split(" #")[0]):
            found = re.search(r"(?:^\s*(?:\$ |sudo )?|/|\$\()esaas ([^)]+)", part)
            if found:
                yield found[1].replace("<", " ").replace(">", " ")


def anchors_of(page):
    headings = re.findall(r"^#+ (.*)", page.read_text(encoding="utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


class Manual(unittest.TestCase):
    def check(self, command):
        words, path = [word for word in shlex.split(command) if word != "..."], ()
        while words and words[0] in OF_ALL:
            words = words[2:]
        page = command_tree.page(ESAAS, path)
        while words and page.below and not words[0].startswith("-"):
            self.assertIn(words[0], page.below, f"esaas {command}: no such command is listed")
            path += (words.pop(0),)
            page = command_tree.page(ESAAS, path)
        if variant := next((word for word in words if word in page.variants), None):
            words.remove(variant)
            page = command_tree.page(ESAAS, (*path, variant))
        known = (OF_ALL - {"--version"}).union(*(option.names for option in page.options + page.arguments))
        for option in [word.split("=")[0] for word in words if word.startswith("--")]:
            self.assertIn(option, known, f"esaas {command}")

    def test_commands_are_taken(self):
        count = 0
        for page in PAGES:
            for command in commands_of(page.read_text(encoding="utf-8")):
                with self.subTest(page=page.name):
                    self.check(command)
                count += 1
        self.assertGreater(count, 60)

    def test_no_short_mention_has_an_earlier_spelling(self):
        """Such as `cluster switch`, without the program's name. A single word could be anything."""
        earlier = "|".join(words for words, _ in command_tree.page(ESAAS, (), "--help-all").moved if " " in words)
        for page in PAGES:
            self.assertEqual(re.findall(f"`({earlier})[ `]", page.read_text(encoding="utf-8")), [], page.name)

    def test_no_message_has_an_earlier_spelling(self):
        moved = command_tree.page(ESAAS, (), "--help-all").moved
        for file in [*(TOP / "api/messages").glob("*.json"), *(TOP / "api/package/monitoring").iterdir()]:
            text = file.read_text(encoding="utf-8")
            self.assertEqual([words for words, _ in moved if re.search(rf"\besaas {words}(?![\w-])", text)], [], file.name)

    def test_links_lead_somewhere(self):
        folders = [TOP / name for name in ("core", "reconcilers", "store", "api", "tests", "bench")]
        for page in [TOP / "README.md", *(page for folder in folders for page in folder.rglob("*.md") if "node_modules" not in page.parts)]:
            for link, anchor in re.findall(r"\]\(([^)#: ]*)(?:#([^)]+))?\)", page.read_text(encoding="utf-8")):
                with self.subTest(page=str(page.relative_to(TOP)), link=link, anchor=anchor):
                    target = page.parent / link if link else page
                    self.assertTrue(target.exists())
                    self.assertTrue(not anchor or anchor in anchors_of(target))


if __name__ == "__main__":
    unittest.main()
