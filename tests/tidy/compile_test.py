"""The compiler cache gives no precompiled header or object that was made from other bytes."""

import os
import shutil
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[2] / ".ci/compile"


class PrecompiledHeader(unittest.TestCase):
    def test_a_changed_comment_does_not_have_a_header_included_twice(self):
        with tempfile.TemporaryDirectory() as folder:
            top = Path(folder)
            (top / ".ci").mkdir()
            script = shutil.copy(SCRIPT, top / ".ci")
            environment = {**os.environ, "CCACHE_DIR": str(top / "cache")}
            for comment in ("one", "another"):
                for name, text in (("a.h", f"#pragma once\nstruct A {{}};  // {comment}\n"), ("all.h", '#include "a.h"\n'),
                                   ("main.cc", '#include "a.h"\n')):
                    (top / name).write_text(text)
                    os.utime(top / name, (0, 0))
                time.sleep(1.5)  # ccache does not keep the results of files that have only just changed
                for words in ([script, "g++", "-x", "c++-header", "-MD", "-MF", "all.d", "-o", "all.h.gch", "-c", "all.h"],
                              ["g++", "-Winvalid-pch", "-include", "all.h", "-fsyntax-only", "main.cc"]):
                    done = subprocess.run(words, cwd=top, env=environment, capture_output=True, text=True, check=False)
                    self.assertEqual((done.returncode, done.stderr), (0, ""), comment)

    def test_an_object_of_clang_follows_its_headers(self):
        with tempfile.TemporaryDirectory() as folder:
            top = Path(folder)
            (top / ".ci").mkdir()
            compiler = [shutil.copy(SCRIPT, top / ".ci"), "clang++-22", "-Xclang", "-fno-pch-timestamp", "-MD", "-c"]
            for precompiled, included in (("first_a", "first_b"), ("later_a", "first_b"), ("later_a", "later_b")):
                for name, text in (("a.h", f"#define A {precompiled}\n"), ("b.h", f"#define B {included}\n"),
                                   ("main.cc", '#include "b.h"\nint A, B;\n')):
                    (top / name).write_text(text)
                for words in ("-x c++-header -o a.pch a.h", "-Xclang -include-pch -Xclang a.pch -o main.o main.cc"):
                    time.sleep(1.5)  # as above
                    subprocess.run([*compiler, *words.split()], cwd=top, env={**os.environ, "CCACHE_DIR": str(top / "cache")}, check=True)
                self.assertIn(precompiled.encode(), (top / "main.o").read_bytes())
                self.assertIn(included.encode(), (top / "main.o").read_bytes())


if __name__ == "__main__":
    unittest.main()
