"""Checks the house rules of rules.py over the files that git knows (or, without git, over all of the tree)."""

import functools
import re
import subprocess
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent))
import rules  # noqa: E402

TOP = Path(__file__).resolve().parents[2]


def project_files():
    listed = subprocess.run(["git", "-C", TOP, "ls-files", "-z"], capture_output=True, check=False)
    if listed.returncode == 0:
        names = listed.stdout.decode().split("\0")
    else:
        names = [str(path.relative_to(TOP)) for path in TOP.rglob("*") if ".build" not in path.parts]
    return sorted(name for name in names if name and (TOP / name).is_file())


FILES = project_files()
SOURCES = [name for name in FILES if name.endswith(rules.SOURCE_SUFFIXES)]


def read(name):
    return (TOP / name).read_text(encoding="utf-8", errors="replace")


def is_below(name, places):
    return any(name == place or (place.endswith("/") and name.startswith(place)) for place in places)


def without_comments(text):
    """The text with comments and string contents blanked, line by line as long as before."""
    pattern = re.compile(r'//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"', re.DOTALL)

    def blank(found):
        kept = found.group(0)
        return re.sub(r"[^\n]", " ", kept) if not kept.startswith('"') else '""'.ljust(len(kept))

    return pattern.sub(blank, text)


def line_of(text, offset):
    return text.count("\n", 0, offset) + 1


def layer_of(name):
    """The most specific entry of LAYERS that has the file; None when there is none."""
    folder = str(Path(name).parent)
    fitting = [one for one in rules.LAYERS if one == folder or (one.endswith("/") and (folder + "/").startswith(one))]
    return max(fitting, key=len, default=None)


@functools.cache
def includes_of(name):
    return re.findall(r'^#include "([^"]+)"', read(name), re.MULTILINE) if name in SOURCES else []


def product_sources():
    return [name for name in SOURCES if is_below(name, rules.PRODUCT)]


class HouseRules(unittest.TestCase):
    def refuse(self, problems):
        self.assertFalse(problems, "\n" + "\n".join(problems))

    def test_there_is_something_to_check(self):
        self.assertGreater(len(SOURCES), 100)

    def test_banned_calls(self):
        problems = []
        for name in filter(lambda name: is_below(name, rules.PRODUCT), SOURCES):
            text = without_comments(read(name))
            for pattern, why, allowed in rules.BANNED_CALLS:
                if name not in allowed:
                    problems += [f"{name}:{line_of(text, found.start())}: {found.group(0)}: {why}"
                                 for found in re.finditer(pattern, text)]
        self.refuse(problems)

    def test_sizes_of_files(self):
        problems = []
        for name in SOURCES:
            limit = rules.TEST_LINES_MAX if name.startswith(("tests/", "bench/")) else rules.LINES_MAX
            lines = read(name).count("\n")
            if lines > limit:
                problems.append(f"{name}: {lines} lines, at most {limit}: it holds more than one concept")
        self.refuse(problems)

    def test_sizes_of_functions(self):
        problems = []
        head = re.compile(r"^(?!namespace|struct|class|enum|union|extern|using|constexpr .*= *\{|const .*= *\{)\S.*\{$")
        for name in filter(lambda name: name.endswith(".cc") and is_below(name, rules.PRODUCT), SOURCES):
            begin = None
            for number, line in enumerate(read(name).split("\n"), 1):
                if begin is None and head.match(line):
                    begin = number
                elif begin is not None and line.startswith("}"):
                    if line.rstrip() == "}" and number - begin + 1 > rules.FUNCTION_LINES_MAX:
                        problems.append(f"{name}:{begin}: {number - begin + 1} lines, at most {rules.FUNCTION_LINES_MAX}")
                    begin = None
        self.refuse(problems)

    def test_headers_begin_with_pragma_once_and_what_they_are(self):
        problems = []
        for name in filter(lambda name: name.endswith(".h"), SOURCES):
            lines = read(name).split("\n")
            if lines[0] != "#pragma once":
                problems.append(f"{name}:1: the first line is #pragma once")
            elif name.startswith(rules.PRODUCT) and not lines[1].startswith("//"):
                problems.append(f"{name}:2: the first comment says what this is, its thread-safety and lifetime")
        self.refuse(problems)

    def test_includes_follow_the_layers(self):
        problems = [f"{name}: its folder is not in LAYERS" for name in product_sources() if layer_of(name) is None]
        self.refuse(problems)
        for name in product_sources():
            for included in includes_of(name):
                layer = layer_of(included)
                if layer is None or rules.LAYERS.index(layer) > rules.LAYERS.index(layer_of(name)):
                    problems.append(f"{name}: {included} is above it in LAYERS")
                elif name.startswith("store/") and not is_below(included, rules.STORE_MAY_INCLUDE):
                    problems.append(f"{name}: {included}: the store knows only core")
                elif name.startswith(rules.ROUTES) and layer in rules.DECIDING and not is_below(included, rules.ROUTES_MAY_INCLUDE):
                    problems.append(f"{name}: {included}: routes decide nothing; ask reconcilers/fleet/preview or reconcilers/fleet/reports")
        self.refuse(problems)

    def test_pure_folders_are_pure(self):
        problems = []
        for name in filter(lambda name: layer_of(name) in rules.PURE, product_sources()):
            impure = rules.IMPURE if name in rules.MAY_LOCK else rules.IMPURE + "|#include <(shared_)?mutex>"
            problems += [f"{name}: {found[0]}: this folder is pure" for found in re.finditer(impure, read(name))]
            problems += [f"{name}: {one} is not pure" for one in includes_of(name)
                         if layer_of(one) not in rules.PURE and one not in rules.STORE_INTERFACES]
        self.refuse(problems)

    def test_the_wire_of_mesos_stays_in_its_folder(self):
        problems = [f"{name}: {one} is none of MESOS_INTERFACES" for name in product_sources() if not name.startswith(rules.MESOS)
                    for one in includes_of(name) if one.startswith(rules.MESOS) and one not in rules.MESOS_INTERFACES]
        for interface in rules.MESOS_INTERFACES:
            reached, waiting = set(), [interface]
            while waiting:
                new = set(includes_of(waiting.pop())) - reached
                reached |= new
                waiting += new
            problems += [f"{interface}: leads to {one}" for one in reached if one.startswith(rules.MESOS) and one.endswith(".pb.h")]
        self.refuse(problems)

    def test_threads_have_a_home_and_a_row(self):
        problems = []
        table = read(rules.THREAD_TABLE)
        for name in product_sources():
            text = read(name)
            starts = re.search(r"\bstart_thread\(|\bWorkPool [a-z]", without_comments(text))
            if starts and not name.startswith(rules.RUNTIME) and name not in rules.OTHER_THREADS:
                problems.append(f"{name}: the controller's threads belong below {rules.RUNTIME}")
            for thread in re.findall(r'(?:start_thread\(|(?:Work|Read)Pool \w+\{)\s*"([^"]*)"', text):
                if len(thread) > 15 or f"`{thread}`" not in table:
                    problems.append(f"{name}: thread {thread} needs at most 15 bytes, and a row in {rules.THREAD_TABLE}")
        self.refuse(problems)

    def test_exemptions_name_files_that_exist(self):
        named = [*(one for _, _, allowed in rules.BANNED_CALLS for one in allowed), *rules.STORE_INTERFACES, *rules.MAY_LOCK,
                 *rules.OTHER_THREADS, *rules.MESOS_INTERFACES]
        self.refuse([f"{name}: no such file" for name in named if name not in SOURCES])

    def test_every_folder_says_what_it_is(self):
        problems = []
        folders = {str(Path(name).parent) for name in FILES if name.endswith((".cc", ".h", ".proto"))}
        for folder in sorted(folders):
            above = [(f"{one}/README.md", Path(folder).relative_to(one)) for one in Path(folder).parents]
            is_told_above = any(readme in FILES and re.search(rf"(?<![\w/]){rest}(/|`| +\|)", read(readme)) for readme, rest in above)
            if f"{folder}/README.md" not in FILES and not is_told_above:
                problems.append(f"{folder}: neither a README.md of its own nor one above says what lives here")
        for name in filter(lambda name: name.endswith("/README.md"), FILES):
            lines = read(name).count("\n")
            if lines > rules.README_LINES_MAX:
                problems.append(f"{name}: {lines} lines, at most {rules.README_LINES_MAX}")
        self.refuse(problems)

    def test_nothing_is_left_over(self):
        problems = []
        for name in filter(lambda name: name.endswith((".cc", ".h", ".proto", ".py", ".sh", ".md", ".txt", ".js")), FILES):
            if name.startswith("tests/tidy/"):
                continue
            for number, line in enumerate(read(name).split("\n"), 1):
                if re.search(rules.LEFTOVERS, line):
                    problems.append(f"{name}:{number}: {line.strip()}")
        self.refuse(problems)

    def test_no_paths_of_one_machine(self):
        problems = []
        for name in filter(lambda name: not is_below(name, rules.PRIVATE_PLACES_ALLOWED), FILES):
            for number, line in enumerate(read(name).split("\n"), 1):
                if re.search(rules.PRIVATE_PLACES, line):
                    problems.append(f"{name}:{number}: {line.strip()[:120]}")
        self.refuse(problems)

    def test_setup_installs_what_cmake_looks_for(self):
        packages = set(re.findall(r"^[a-z0-9][\w.+-]*", read(".ci/packages.txt"), re.MULTILINE))
        problems = []
        for name in filter(lambda name: name.endswith("CMakeLists.txt"), FILES):
            text = read(name)
            wanted = re.findall(r"find_package\((\w[\w-]*)", text)
            wanted += re.findall(r"pkg_check_modules\(\w+ (?:REQUIRED |QUIET |IMPORTED_TARGET )*([\w-]+)\)", text)
            for one in wanted:
                if one not in rules.DEBIAN_PACKAGES:
                    problems.append(f"{name}: {one}: no row in DEBIAN_PACKAGES of tests/tidy/rules.py")
                problems += [f"{name}: {one}: {package} is missing in .ci/packages.txt"
                             for package in rules.DEBIAN_PACKAGES.get(one, []) if package not in packages]
        self.refuse(problems)


if __name__ == "__main__":
    unittest.main(verbosity=0)
