"""Which names a C++ file of this project declares and uses. It reads tokens, not C++: enough to tell which sources can be
compiled together (unity.py), and in doubt it reports a name.
"""

import re
from functools import cache, cached_property
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parent.parent
NOISE = re.compile(
    r'R"(?P<raw>[^(\s]{0,16})\(.*?\)(?P=raw)"|"(?:\\.|[^"\\\n])*"|(?<![0-9a-fA-F])\'(?:\\.|[^\'\\\n])+\'|//[^\n]*|/\*.*?\*/',
    re.DOTALL)
DIRECTIVE = re.compile(r"^[ \t]*#[ \t]*(\w+)(?:[ \t]+(\w+))?(?:\\\n|[^\n])*", re.MULTILINE)
INCLUDE = re.compile(r'^#include ([<"][^>"]+[>"])', re.MULTILINE)
NAMESPACE = re.compile(r"(?:inline )?namespace(?: (?P<name>[\w:]+))?$")
NESTED = re.compile(r"<[^<>]*>|\[[^\[\]]*\]")
WORD = re.compile(r"(?:(\.|->|::)\s*)?\b([A-Za-z_]\w*)")
TEST_MACRO = re.compile(r"\b[A-Z_]*(?:TEST|MATCHER)[A-Z\d_]*\(\s*(\w+)\s*,\s*(\w*)")


class Name(NamedTuple):
    space: str  # "esaas::store::"; an anonymous namespace adds nothing
    name: str


def declared(statement: str) -> list[str]:
    """The names that a declaration at the level of a namespace introduces; `statement` ends at its body or semicolon."""
    if statement.startswith(("using ", "namespace ")):
        return [re.findall(r"\w+", statement.split("=")[0])[-1]]
    macro = re.match(r"[A-Z][A-Z\d_]+ ?\( ?(\w+) ?,? ?(\w*)", statement)
    if macro:  # of GoogleTest: TEST and its kin make a class of both, MATCHER a function of the first
        return [macro[1]] if "MATCHER" in statement else [f"{macro[1]}_{macro[2]}_Test"]
    if statement.startswith(("static_assert", "void PrintTo(")):  # GoogleTest finds each PrintTo by its type
        return []
    head = statement.replace("->", " ")
    while NESTED.search(head):
        head = NESTED.sub(" ", head)
    kind = re.match(r"\s*(?:template )?\s*(?:class|struct|union|enum(?: class| struct)?)\s+(\w+)(::)?", head)
    if kind:
        return [] if kind[2] else [kind[1]]
    if "operator" in head:
        return [] if "::operator" in head else ["operator"]
    name = re.search(r"((?:\w+\s*::\s*)*)~?\b([A-Za-z_]\w*)\s*(?:\(|$)", head.split("=")[0].strip())
    return [name[2]] if name and not name[1] else []


def has_internal_linkage(statement: str) -> bool:
    head = statement.split("=")[0]
    return head.startswith("static ") or (re.search(r"\bconst(expr)?\b", head) is not None and "(" not in head)


class File:
    def __init__(self, path: Path) -> None:
        self.path = path
        raw = path.read_text()
        self.size = len(raw)
        self.includes: list[str] = INCLUDE.findall(raw)
        text = NOISE.sub(" ", raw)
        directives = list(DIRECTIVE.finditer(text))
        self.is_conditional = any(found[1] not in ("include", "pragma") for found in directives)
        self.private = {Name("", found[2]) for found in directives if found[1] == "define"}
        self.public = {Name("", "testing")}  # GoogleTest's, which the project's namespaces of that name hide
        self.aliases: dict[Name, str] = {}  # using-declarations and aliases, which may be repeated word for word
        self.using_directives: set[str] = set()
        self.spaces = {""}
        text = DIRECTIVE.sub("", text)
        self.read_declarations(text)
        words = set(WORD.findall(text))
        # A leading "::" can name what is private to a source, so it counts as both.
        words |= {("", word) for word in re.findall(r"(?<![\w>])::(\w+)\b(?!::)", text)}
        self.words = {word for prefix, word in words if not prefix} | {one.name for one in (*self.private, *self.aliases)}
        self.members = {word for prefix, word in words if prefix}  # named through an object, a class or a namespace
        self.test_names = {word for pair in TEST_MACRO.findall(text) for word in pair}

    def read_declarations(self, text: str) -> None:
        """Walks over the declarations of namespaces and skips what is inside of them."""
        opened: list[str | None] = []
        begin, depth = 0, 0
        for mark in re.finditer(r"[{};()]", text):
            here = mark[0]
            if depth:
                depth += {"{": 1, "(": 1, "}": -1, ")": -1}.get(here, 0)
                if depth == 0 and here == "}":
                    # What follows a body belongs to it: `= default`, the name of a variable, the next initialiser.
                    begin = mark.end()
                continue
            if here == "(":
                depth = 1
                continue
            statement = " ".join(text[begin:mark.start()].split())
            if here == "}":
                opened = opened[:-1]
            elif here == "{" and (space := NAMESPACE.match(statement)):
                opened.append(space["name"])
                path = "::".join(filter(None, opened)).split("::")
                self.public |= {Name("".join(f"{one}::" for one in path[:at]), name) for at, name in enumerate(path)}
            else:
                self.note(statement, "".join(f"{name}::" for name in opened if name), None in opened)
                depth = 1 if here == "{" else 0
            begin = mark.end()

    def note(self, statement: str, space: str, is_anonymous: bool) -> None:
        self.spaces.add(space)
        if statement.startswith("using namespace"):
            if not statement.endswith("literals"):
                self.using_directives.add(statement)
            return
        for name in declared(statement) if statement else []:
            if statement.startswith(("using ", "namespace ")):
                self.aliases[Name(space, name)] = re.sub(r"^using\s*::\s*(?=testing\b)", "using ", statement)  # tests write both
            elif is_anonymous or (self.path.suffix == ".cc" and has_internal_linkage(statement)):
                self.private.add(Name(space, name))
            else:
                self.public.add(Name(space, name))

    @cached_property
    def headers(self) -> frozenset["File"]:
        """Those of the project that it includes, directly or not."""
        paths = [TOP / one.strip('"') for one in self.includes if one.startswith('"')]
        direct = [read(path) for path in paths if path.is_file()]
        return frozenset(direct).union(*(one.headers for one in direct))


@cache
def read(path: Path) -> File:
    return File(path)
