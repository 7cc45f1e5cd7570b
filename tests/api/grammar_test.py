"""grammar_test.py [CLASS] ESAAS DESCRIPTION: walks the whole command tree and holds it to the rules of api/manual/terminal.md."""

import json
import re
import sys
import unittest

import command_tree
from trial_runs import Trials

DESCRIPTION, ESAAS = sys.argv.pop(), sys.argv.pop()
PAGES = list(command_tree.walk(ESAAS))
COMMANDS = [page for page in PAGES if not page.below]

OTHER_VERBS = {"get", "add", "install", "register", "take", "issue", "publish", "clear", "lift", "off", "end", "revoke", "release", "unset"}
OTHER_FLAGS = {"--why", "--until", "--since", "--from-seq", "--snapshot-to", "--snapshots-to", "--none", "--output", "-o"}
# Flags whose type depends on the command, and why.
SEVERAL_TYPES = {"--from": "an event number or a time", "--to": "the same"}


class Names(unittest.TestCase):
    def test_help_fits_a_screen_and_long_lists_are_grouped(self):
        for page in PAGES:
            with self.subTest(page.words):
                self.assertLessEqual(len(page.text.splitlines()), 50)
                if len(page.below) > 15:
                    self.assertNotIn("\nCommands:", page.text)
                    self.assertLessEqual(max(map(len, page.text.splitlines())), 120)

    def test_one_job_has_one_name(self):
        for page in COMMANDS:
            with self.subTest(page.words):
                self.assertNotIn(page.words[-1], OTHER_VERBS)
                self.assertFalse(OTHER_FLAGS & {name for option in page.options for name in option.names})

    def test_a_flag_has_one_type_and_one_letter(self):
        forms = {}
        for page in COMMANDS:
            for option in page.options:
                form = (re.sub("{.*", "TEXT", option.type), *option.names)
                forms.setdefault(option.name, {}).setdefault(form, page.words)
        self.assertFalse({name: found for name, found in forms.items() if len(found) > 1 and name not in SEVERAL_TYPES})

    def test_amounts_take_units(self):
        for page in COMMANDS:
            for option in page.options:
                for pattern, unit in (("-(after|every|for|timeout|deadline|watch)$", "DURATION"), ("-(mib|size)$", "SIZE"), ("-milli$", "CPU")):
                    with self.subTest((page.words, option.name)):
                        self.assertTrue(option.type == unit or not re.search(pattern, option.name))

    def test_earlier_spellings_are_unlisted_and_lead_to_todays(self):
        listed = {page.words for page in PAGES}
        moved = command_tree.page(ESAAS, (), "--help-all").moved
        self.assertGreater(len(moved), 70)
        for earlier, today in moved:
            self.assertNotIn(tuple(earlier.split()), listed)
            self.assertEqual(command_tree.page(ESAAS, tuple(earlier.split())).today, tuple(today.split()))


class Effects(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.trials = cls.enterClassContext(Trials(ESAAS, DESCRIPTION))
        cls.commands = [page for page in COMMANDS if cls.trials.can_run(page)]

    def test_each_flag_is_obeyed_or_reported(self):
        count = 0
        for page in self.commands:
            plain = self.trials.run(page)
            with self.subTest(page.words):
                self.assertIn(plain.code, (0, 1), plain.errors)
                self.assertNotIn("has no effect", plain.errors)
                self.assertEqual(plain, self.trials.run(page), "two equal runs differ, so a difference would prove nothing")
                for flag in [*self.trials.further_flags(page), ["--at", "3"]]:
                    count += 1
                    with self.subTest((page.words, flag)):
                        ran = self.trials.run(page, *flag)
                        self.assertGreaterEqual(ran.code, 0, ran.errors)
                        self.assertNotEqual(ran, plain, "silently ignored")
                        if flag[0] == "--at":
                            self.assertEqual([asked for asked in ran.requests if asked[0] != "GET"], [])
                        if f"{flag[0]} has no effect" in ran.errors:
                            self.assertEqual((ran.output, ran.requests), (plain.output, plain.requests), "reported, yet it had an effect")
        print(f"{count} flags of {len(self.commands)} commands and variants", file=sys.stderr)

    def test_each_format_is_obeyed_or_reported(self):
        for page in self.commands:
            for form, beginning in (("json", r"[\[{]"), ("yaml", r"-[ \n-]|\w+:\s|\[\]|{}"), ("csv", r"[\w ()/%-]+[,\r]")):
                with self.subTest((page.words, form)):
                    ran = self.trials.run(page, "-o", form)
                    if "--output has no effect" not in ran.errors:
                        self.assertTrue(re.match(beginning, ran.output), ran.output[:80] + ran.errors)
                    elif form != "csv":
                        self.assertTrue(self.trials.has_own_format(page), ran.output[:80])

    def test_durations_are_repeated_in_words_and_judged(self):
        for page in self.commands:
            for option in (one for one in page.options if one.type == "DURATION"):
                with self.subTest((page.words, option.name)):
                    bare = self.trials.run(page, option.name, "5400")
                    self.assertIn(f"{option.name} 5400 means 5400 seconds", bare.errors)
                    self.assertEqual(self.trials.run(page, option.name, "90m").requests, bare.requests)
                    for _, target, *_ in self.trials.run(page, option.name, "90M").requests:
                        self.assertIn("typed_age=90M", target)

    def test_obstacles_stop_an_adoption_unless_they_are_accepted(self):
        page = command_tree.page(ESAAS, ("cluster", "adopt"))
        self.trials.server.obstacles = ["A plugin is missing."]
        self.addCleanup(self.trials.server.obstacles.clear)
        for flags, code, methods in (((), 3, ["GET"]), (("--despite-obstacles",), 0, ["GET", "POST"])):
            ran = self.trials.run(page, *flags)
            self.assertEqual((ran.code, [asked[0] for asked in ran.requests]), (code, methods), ran.errors)

    def test_a_kafka_flag_patches_only_its_own_field(self):
        """The server of cli_patches_test.cc has no kind of companion that consumes."""
        page = command_tree.page(ESAAS, ("cluster", "companion", "set"))
        for flag, kafka in (("--kafka", {"name": "x"}), ("--topic", {"topics": ["x"]}), ("--consumer-group", {"group": "x"})):
            method, _, body, _ = self.trials.run(page, flag, "x", "--merge").requests[-1]
            self.assertEqual((method, json.loads(body)), ("PATCH", {"companions": {"other": {"kind": "other", "kafka": kafka, "parameters": {}}}}))

    def test_an_empty_selection_sends_nothing(self):
        for page in self.commands:
            for name in {one.name for one in page.options} & {"--tenant", "--cluster", "--label", "--agent", "--node", "--group", "--running"}:
                with self.subTest((page.words, name)):
                    ran = self.trials.run(page, name, "")
                    self.assertEqual((ran.code, ran.requests), (2, []))
                    self.assertIn("selects nothing", ran.errors)


if __name__ == "__main__":
    variants = sum(page.words[-1].startswith("-") for page in COMMANDS)
    print(f"{len(COMMANDS) - variants} listed commands, {variants} variants, {len(PAGES[0].below)} words at the top", file=sys.stderr)
    unittest.main()
