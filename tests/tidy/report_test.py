"""What .ci/report.py makes of the results of a real ctest: nothing that went wrong may look green."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

CI = Path(__file__).resolve().parents[2] / ".ci"
RUN = '. "$0/lib.sh"; repo=$1 reports=$1/reports; scratch_for_engines() { echo /tmp; }; java_home() { :; }; run_real_tests x e2e'


def cases(*inner):
    listed = "".join(f'<testcase classname="Suite" name="Case{number}" {text}</testcase>' for number, text in enumerate(inner))
    return f"echo '<testsuites>{listed}</testsuites>' >results/one.xml"


PASSED = 'status="run" result="completed">'
FAILED = PASSED + "<failure/>"
SKIPPED = 'status="run" result="skipped"><skipped message="a.cc:1&#x0A;it needs root"/>'
FAULTY = "int main(int count, char**) { int* freed = new int; delete freed; return count > 1 ? count << 40 : *freed; }"


def first_then(first, second):
    return f"if test -e tried; then {second}; else touch tried; {first}; exit 1; fi"


class Report(unittest.TestCase):
    def verdict(self, script, command="sh"):
        """The exit code and the lines of the report on two tests: the script, and one that passes."""
        with tempfile.TemporaryDirectory() as name:
            build = Path(name) / ".build/x"
            build.mkdir(parents=True)
            (build / "script").write_text(script)
            (build / "CTestTestfile.cmake").write_text(
                f"add_test(one {command} script)\nadd_test(other true)\n"
                "set_tests_properties(one other PROPERTIES LABELS e2e SKIP_RETURN_CODE 77)\n")
            subprocess.run(["bash", "-c", RUN, CI, name], check=True, capture_output=True)
            done = subprocess.run([sys.executable, CI / "report.py", Path(name) / "reports"], capture_output=True, text=True)
            return done.returncode, done.stdout.splitlines()

    def test_cases_are_counted_in_place_of_their_program(self):
        self.assertEqual(self.verdict(cases(PASSED, PASSED)), (0, ["3 passed, 0 failed, 0 skipped"]))

    def test_a_failure_shows_its_output(self):
        code, lines = self.verdict("echo the cause; exit 1")
        self.assertEqual((code, lines[1:]), (1, ["  the cause", "failed: one", "1 passed, 1 failed, 0 skipped"]))

    def test_a_program_that_crashes_after_its_cases_fails(self):
        self.assertEqual(self.verdict(cases(PASSED) + "; exit 1")[0], 1)

    def test_a_program_without_cases_fails(self):
        self.assertEqual(self.verdict(cases()), (1, ["failed: one: it has no case", "1 passed, 1 failed, 0 skipped"]))

    def test_a_program_that_was_not_built_fails(self):
        self.assertEqual(self.verdict("", command="/no/such/program")[0], 1)

    def test_a_second_try_is_named(self):
        code, lines = self.verdict("test -e tried || { touch tried; exit 1; }")
        self.assertEqual((code, lines[-2:]), (0, ["unsteady: one passed only the second time", "2 passed, 0 failed, 0 skipped"]))

    def test_a_second_failure_of_another_kind_is_shown_too(self):
        _, lines = self.verdict("test -e tried && echo another || echo one; touch tried; exit 1")
        self.assertEqual(lines[1:4], ["  one", "== the end of what one said the second time", "  another"])

    def test_a_skip_shows_its_reason_however_much_came_before(self):
        self.assertEqual(self.verdict("seq 5000; echo 'skipped: it needs root' >&2; exit 77"),
                         (0, ["skipped: one: it needs root", "1 passed, 0 failed, 1 skipped"]))

    def test_a_skipped_case_shows_its_reason(self):
        self.assertEqual(self.verdict(cases(SKIPPED))[1][0], "skipped: one Suite.Case0: it needs root")

    def test_a_skip_without_a_reason_fails(self):
        self.assertEqual(self.verdict("exit 77")[0], 1)

    def test_a_skip_does_not_erase_a_failure(self):
        for script in (first_then(cases(FAILED), cases(SKIPPED)), cases(FAILED) + "; echo 'skipped: it needs root'; exit 77"):
            self.assertIn("failed: one Suite.Case0", self.verdict(script)[1])
        self.assertEqual(self.verdict(first_then(cases(FAILED, SKIPPED), cases(PASSED, SKIPPED)))[0], 0)

    def test_a_case_that_never_ran_fails(self):
        lines = self.verdict(cases('status="notrun">', 'timestamp="1970-01-01T00:00:00.000" ' + PASSED))[1]
        self.assertEqual(lines[-1], "1 passed, 2 failed, 0 skipped")

    def test_a_program_that_exits_in_a_case_fails(self):
        self.assertIn("failed: one: it ended in the middle of a case", self.verdict("echo '[ RUN      ] Suite.Case'")[1])

    def test_results_that_were_cut_off_fail(self):
        self.assertIn("failed: one: it has no case", self.verdict(": >results/one.xml")[1])

    def test_the_callers_filter_does_not_reach_the_tests(self):
        with mock.patch.dict(os.environ, GTEST_FILTER="-Suite.*"):
            self.assertEqual(self.verdict('test -z "$GTEST_FILTER"')[0], 0)

    def test_a_finding_of_a_sanitizer_fails_wherever_it_was(self):
        with tempfile.TemporaryDirectory() as folder:
            faulty = f"{folder}/faulty"
            subprocess.run(["clang++-22", "-w", "-fsanitize=address,undefined", "-o", faulty, "-xc++", "-"], input=FAULTY.encode(), check=True)
            for script, fault in ((f"! {faulty} 2>/dev/null", "heap-use-after-free"), (f"{faulty} 1 2>/dev/null; true", "shift exponent"),
                                  (first_then(faulty, "true"), "heap-use-after-free"),
                                  (first_then(f"ASAN_OPTIONS= {faulty}", "true"), "heap-use-after-free")):
                code, lines = self.verdict(script)
                self.assertEqual((code, fault in "".join(lines)), (1, True), lines)


if __name__ == "__main__":
    unittest.main()
