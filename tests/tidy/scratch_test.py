"""Checks where .ci/lib.sh puts the data of real engines, with a `df` and a `findmnt` that say what each case needs."""

import os
import subprocess
import unittest
from pathlib import Path

LIB = Path(__file__).resolve().parents[2] / ".ci/lib.sh"
GIB = 1 << 20  # in df's blocks


def scratch(disk, memory=(12, 12), options="rw"):
    """`disk`, `memory`: size and what is available, in GiB. The builds add 20."""
    script = f"""
        . "{LIB}"
        df() {{
          echo Filesystem 1024-blocks Used Available
          if [ "$2" = /dev/shm ]; then echo tmpfs {memory[0] * GIB} 0 {memory[1] * GIB}
          else echo disk {disk[0] * GIB} 0 {disk[1] * GIB}; fi
        }}
        findmnt() {{ echo {options}; }}
        scratch_for_engines 20"""
    done = subprocess.run(["bash", "-c", script], env={**os.environ, "TMPDIR": "/usual"}, capture_output=True, text=True, check=False)
    return done.returncode, (done.stdout + done.stderr).strip()


class Scratch(unittest.TestCase):
    def test_a_disk_with_room_is_used(self):
        self.assertEqual(scratch(disk=(200, 51)), (0, "/usual"))

    def test_a_disk_that_the_builds_would_fill_beyond_the_watermark_is_not(self):
        self.assertEqual(scratch(disk=(200, 49)), (0, "/dev/shm"))

    def test_with_little_memory_a_disk_that_is_still_below_it_is_tried(self):
        self.assertEqual(scratch(disk=(200, 49), memory=(4, 4)), (0, "/usual"))

    def test_without_a_place_the_cause_is_named(self):
        for code, said in (scratch(disk=(200, 30), memory=(4, 4)), scratch(disk=(200, 30), options="rw,noexec")):
            self.assertEqual(code, 1)
            self.assertIn("/usual is over 85 % full", said)


if __name__ == "__main__":
    unittest.main(verbosity=0)
