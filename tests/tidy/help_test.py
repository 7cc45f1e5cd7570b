"""The commands of .ci that people type answer --help with their description, and do nothing else."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parents[2] / ".ci"
COMMANDS = ("build", "demo", "demo-ha", "demo-kubernetes", "full", "screenshots", "setup", "test")


class Help(unittest.TestCase):
    def run_in_a_copy(self, command, argument):
        """The copy has no sources, so whatever it begins by mistake fails at once."""
        with tempfile.TemporaryDirectory() as top:
            shutil.copytree(SCRIPTS, Path(top, ".ci"))
            done = subprocess.run([Path(top, ".ci", command), argument], capture_output=True, text=True, check=False, timeout=60)
            self.assertEqual([each.name for each in Path(top).iterdir()], [".ci"])
            return done

    def test_help_is_the_comment_at_the_head(self):
        for command in COMMANDS:
            for argument in ("--help", "-h"):
                with self.subTest(command=command, argument=argument):
                    done = self.run_in_a_copy(command, argument)
                    self.assertEqual((done.returncode, done.stderr), (0, ""))
                    head = (SCRIPTS / command).read_text().partition("\n")[2].partition('. "$(dirname')[0]
                    self.assertEqual(done.stdout.splitlines(), [line[2:] for line in head.splitlines()])

    def test_the_fixed_set_of_tests_takes_no_selection(self):
        done = self.run_in_a_copy("test", "store_test")
        self.assertEqual(done.returncode, 1)
        self.assertIn("takes no arguments", done.stderr)


if __name__ == "__main__":
    unittest.main(verbosity=0)
