"""What .ci/progress.py says of the time left, on a clock that the test moves."""

import runpy
import tempfile
import unittest
from pathlib import Path
from unittest import mock

SCRIPT = runpy.run_path(str(Path(__file__).resolve().parents[2] / ".ci" / "progress.py"))


class TimeLeft(unittest.TestCase):
    def setUp(self):
        self.now = 0.0
        self.enterContext(mock.patch("time.monotonic", lambda: self.now))
        self.progress = SCRIPT["Progress"](dict.fromkeys("abcdefghij", 1), "steps", 0, SCRIPT["SECONDS_FROM_CACHE"])

    def finish(self, steps, seconds_each):
        for step in steps:
            self.now += seconds_each
            self.progress.finish(step)

    def test_goes_by_the_steps_that_are_done(self):
        self.assertEqual(self.progress.line(), "0 of 10 steps in 0:00")
        self.finish("ab", 60)
        self.assertEqual(self.progress.line(), "2 of 10 steps in 2:00, about 8 min left")

    def test_does_not_go_by_steps_from_the_cache(self):
        self.finish("abcdef", 0.1)
        self.assertEqual(self.progress.line(), "6 of 10 steps in 0:00")
        self.finish("g", 60)
        self.assertEqual(self.progress.line(), "7 of 10 steps in 1:00, about 3 min left")

    def test_goes_by_the_usual_seconds_until_a_test_has_ended(self):
        self.progress = SCRIPT["Progress"](dict.fromkeys("abcdefghij", 120), "tests", 0, at_once=2)
        self.now += 60
        self.assertEqual(self.progress.line(), "0 of 10 tests in 1:00, about 9 min left")

    def test_counts_the_slots_that_a_test_takes(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "CTestTestfile.cmake").write_text(
                "add_test(a true)\nadd_test(b true)\nset_tests_properties(a b PROPERTIES COST 1800 PROCESSORS 2)\n")
            steps = SCRIPT["test_steps"](["ctest", "--test-dir", folder, "--output-junit", "unused"])
        self.assertEqual(SCRIPT["Progress"](steps, "tests", 0, at_once=4).line(), "0 of 2 tests in 0:00, about 30 min left")

    def test_promises_no_end_once_its_estimate_has_passed(self):
        self.finish("abcdefghi", 10)
        self.now += 60
        self.assertEqual(self.progress.line(), "9 of 10 steps in 2:30, longer than expected")


if __name__ == "__main__":
    unittest.main(verbosity=0)
