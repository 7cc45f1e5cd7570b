"""Tests that run beside each other are never given the same port or address, though nothing listens on it yet."""

import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

SUPPORT = Path(__file__).resolve().parents[1] / "support"
sys.path.insert(0, str(SUPPORT))
from ports import claim_addresses, free_port  # noqa: E402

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


class ClaimAddresses(unittest.TestCase):
    def start_claiming(self, first, count):
        program = f"import ports; ports.claim_addresses('{first}', {count}); print('claimed', flush=True); input()"
        other = self.enterContext(
            subprocess.Popen([sys.executable, "-B", "-c", program], cwd=SUPPORT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        self.addCleanup(other.kill)
        return other

    def test_a_test_waits_for_the_one_whose_range_overlaps(self):
        first = self.start_claiming("127.0.254.11", 3)
        self.assertEqual(first.stdout.readline(), "claimed\n")
        second = self.start_claiming("127.0.254.13", 2)
        self.assertEqual(second.stdout.readline(), "waiting for the test that has 127.0.254.13\n")
        first.kill()
        self.assertEqual(second.stdout.readline(), "claimed\n")

    def test_a_test_does_not_wait_for_itself_or_a_neighbour(self):
        claim_addresses("127.0.254.21", 2)
        with mock.patch("time.sleep", side_effect=AssertionError("it waits")):
            claim_addresses("127.0.254.21", 3)
        self.assertEqual(self.start_claiming("127.0.254.24", 1).stdout.readline(), "claimed\n")


if __name__ == "__main__":
    unittest.main(verbosity=0)
