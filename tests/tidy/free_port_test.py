"""Tests that run beside each other are never given the same port, though nothing listens on it yet."""

import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

SUPPORT = Path(__file__).resolve().parents[1] / "support"
sys.path.insert(0, str(SUPPORT))
from ports import free_port  # noqa: E402

DRAWS_THE_SAME = """
import sys, random, ports
taken, draw = [int(sys.argv[1])], random.randrange
random.randrange = lambda *bounds: taken.pop() if taken else draw(*bounds)
print(ports.free_port())
"""


class FreePort(unittest.TestCase):
    def test_is_not_given_twice_to_one_test(self):
        first = free_port()
        with mock.patch("random.randrange", side_effect=[first, *range(20000, 30000)]):
            self.assertNotEqual(free_port(), first)

    def test_is_not_given_to_another_test(self):
        first = free_port()
        other = subprocess.run([sys.executable, "-B", "-c", DRAWS_THE_SAME, str(first)], cwd=SUPPORT, capture_output=True, check=True)
        self.assertNotEqual(int(other.stdout), first)


if __name__ == "__main__":
    unittest.main(verbosity=0)
