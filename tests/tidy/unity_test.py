"""What .ci/unity.py promises: a source means the same in its group as by itself."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

TOP = Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(TOP / ".ci"))

import cpp_names  # noqa: E402
import unity  # noqa: E402


def anonymous(text):
    return "namespace esaas {\nnamespace {\n" + text + "\n}  // namespace\n}  // namespace esaas\n"


class Unity(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        for module in (cpp_names, unity):
            self.enterContext(mock.patch.object(module, "TOP", self.folder))

    def source(self, name, text):
        path = self.folder / name
        path.write_text(text)
        cpp_names.read.cache_clear()
        return unity.Source(path)

    def group(self, *texts):
        """The sources' numbers in their order, if all share a group."""
        sources = [self.source(f"{number}.cc", text) for number, text in enumerate(texts)]
        groups = unity.grouped(sources)
        return [sources.index(one) for one in groups[0]] if len(groups) == 1 else None

    def results(self, *texts):
        """What f0(), f1() and so on return when the sources are compiled in their groups."""
        paths = [self.folder / f"{number}.cc" for number in range(len(texts))]
        for path, text in zip(paths, texts, strict=True):
            path.write_text(text)
        (self.folder / "targets.txt").write_text(";".join(map(str, ["one", *paths])))
        cpp_names.read.cache_clear()
        unity.main(self.folder)
        calls = "".join(f'extern int f{n}(); __builtin_printf("%d ", f{n}());' for n in range(len(texts)))
        (self.folder / "main.cc").write_text(f"namespace esaas {{ void run() {{ {calls} }} }} int main() {{ esaas::run(); }}")
        groups = sorted(self.folder.glob("one_*.cc"))
        subprocess.run(["g++", "-I", self.folder, "main.cc", *groups], cwd=self.folder, check=True)
        printed = subprocess.run([self.folder / "a.out"], capture_output=True, text=True, check=True).stdout
        return [int(word) for word in printed.split()], len(groups)

    def test_the_same_private_names_keep_their_meaning_in_one_group(self):
        def text(n):
            return (anonymous(f"constexpr int kSize = {n}; struct Case {{ int x = kSize; }}; using Own = Case; "
                              "int twice() { return 2 * Own().x; }") + f"namespace esaas {{ int f{n}() {{ return twice(); }} }}\n")
        self.assertEqual(self.results(text(0), text(1), text(2)), ([0, 2, 4], 1))

    def test_a_private_overload_does_not_take_the_calls_of_another_source(self):
        (self.folder / "a.h").write_text("#pragma once\nnamespace esaas { inline int size_of(long) { return 1; } }\n")
        private = '#include "a.h"\n' + anonymous("int size_of(int) { return 2; }") + "namespace esaas { int f0() { return size_of(0); } }\n"
        user = '#include "a.h"\nnamespace esaas { int f1() { return size_of(0); } }\n'
        self.assertEqual(self.results(private, user), ([2, 1], 1))

    def test_a_header_of_another_source_hides_nothing(self):
        (self.folder / "outer.h").write_text("#pragma once\ninline int pick(int) { return 1; }\n")
        (self.folder / "inner.h").write_text("#pragma once\nnamespace esaas { inline int pick(long) { return 2; } }\n")
        self.assertEqual(self.results('#include "inner.h"\nnamespace esaas { int f0() { return pick(0); } }\n',
                                      '#include "outer.h"\nnamespace esaas { int f1() { return pick(0); } }\n')[0], [2, 1])

    def test_the_same_private_name_is_kept_apart_where_it_cannot_be_renamed(self):
        for text in ("int twice(X x) { return x.twice; }", "TEST(Scale, Grows) { f(); }", "using Call = wire::int_t::Call;",
                     "std::string twice(const X& x = {}, char c = '\"') {\n  return \"}\" + x.twice;\n}"):
            with self.subTest(text):
                self.assertIsNone(self.group(anonymous(text), anonymous(text.replace("int", "long"))))

    def test_who_uses_a_name_comes_before_who_gives_it_another_meaning(self):
        for private, user in (("using wire::master::Call;\n", "void f(const Call& call);\n"), ("using namespace esaas;\n", "int x;\n"),
                              ("#define SIZE 3\n", "int x = SIZE;\n"),
                              ("static int read(X x) { return x.read; }\n", "int f() { return read(0, 0, 0); }\n")):
            with self.subTest(private):
                self.assertEqual(self.group(private, user), [1, 0])
                self.assertEqual(self.group(user, private), [0, 1])

    def test_what_cannot_be_confused_shares_a_group(self):
        self.assertTrue(self.group("using state::Node;\nNode f();\n", "using state::Node;\nNode g();\n"))
        self.assertTrue(self.group("namespace a {\nusing x::Call;\n}\n", "namespace b {\nusing y::Call;\n}\n"))

    def test_sources_with_the_definition_of_events_are_apart(self):
        (self.folder / "a.h").write_text('#include "core/events/event.pb.h"\n')
        self.assertIsNone(self.group('#include "a.h"\n', "int x;\n"))

    def test_a_group_has_no_more_than_its_size(self):
        sources = [self.source(f"s{i}.cc", "\n" * (unity.GROUP_BYTES_MAX // 2)) for i in range(5)]
        self.assertEqual([len(group) for group in unity.grouped(sources)], [2, 2, 1])


if __name__ == "__main__":
    unittest.main()
