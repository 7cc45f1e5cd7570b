"""Checks .ci/turns.py: what a change touches always runs, and the rest in turn."""

import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".ci"))
import turns  # noqa: E402

PROGRAMS = {"main_job_test": "tests/e2e/main_job_test.py", "proxy_test": "tests/e2e/proxy_test.py",
            "chain_test": "tests/e2e/chain_test.py", "served_sinks_test": "tests/e2e/sinks_test.py"}
TIMES = dict.fromkeys(PROGRAMS, 100.0)


def chosen(seconds, changed=(), commit="a"):
    return set(turns.choose(PROGRAMS, TIMES, list(changed), commit, seconds))


class Turns(unittest.TestCase):
    def test_all_run_while_there_is_time(self):
        self.assertEqual(chosen(400), set(PROGRAMS))

    def test_what_is_about_everything_always_runs(self):
        self.assertEqual(chosen(0), {"main_job_test"})

    def test_what_a_change_touches_always_runs(self):
        self.assertEqual(chosen(0, ["reconcilers/proxies/servers.cc"]), {"main_job_test", "proxy_test"})
        self.assertEqual(chosen(0, ["tests/e2e/sinks_test.py", ""]), {"main_job_test", "served_sinks_test"})

    def test_the_others_take_turns(self):
        seen = [chosen(200, commit=str(number)) for number in range(30)]
        self.assertTrue(all(len(one) == 2 for one in seen))
        self.assertEqual(set.union(*seen), set(PROGRAMS))

    def test_a_program_that_never_ran_counts_too(self):
        self.assertEqual(len(turns.choose(PROGRAMS, {}, [], "a", turns.UNKNOWN_S * 2)), 2)


if __name__ == "__main__":
    unittest.main(verbosity=0)
