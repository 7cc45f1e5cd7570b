"""What .ci/report.py makes of the results of a real ctest: nothing that went wrong may look green."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

CI = Path(__file__).resolve().parents[2] / ".ci"
RUN = '. "$0/lib.sh"; repo=$1 reports=$1/reports; scratch_for_engines() { echo /tmp; }; java_home() { :; }; run_real_tests x e2e'


def cases(*inner):
    listed = "".join(f'<testcase classname="Suite" name="Case{number}" {text}</testcase>' for number, text in enumerate(inner))
    return f"echo '<testsuites>{listed}</testsuites>' >results/one.xml"


PASSED = 'status="run" result="completed">'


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
        skipped = 'status="run" result="skipped"><skipped message="a.cc:1&#x0A;it needs root"/>'
        self.assertEqual(self.verdict(cases(skipped))[1][0], "skipped: one Suite.Case0: it needs root")

    def test_a_skip_without_a_reason_fails(self):
        self.assertEqual(self.verdict("exit 77")[0], 1)


if __name__ == "__main__":
    unittest.main()
