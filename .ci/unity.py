"""unity.py FOLDER: groups the sources of each target in FOLDER/targets.txt into files that include many of them, and writes
FOLDER/groups.cmake, which adds those files to the targets. Most of a compiler's time goes into headers and templates, and a
group pays for them once.

What is private to a source (anonymous namespaces, static names, aliases, macros) is seen by the sources after it. A name
that another source also uses is renamed by a macro where that is safe. Where it is not, the source that uses it comes first,
or in another group. Sources that include the definition of Event have groups of their own, so that a new event leaves the
other groups alone. A file is written only when it changes.
"""

import ctypes
import re
import sys
from pathlib import Path

from cpp_names import TOP, Name, read

GROUP_BYTES_MAX = 800_000
EVENTS = '"core/events/event.pb.h"'
LIBC = ctypes.CDLL(None)


class Source:
    def __init__(self, path: Path) -> None:
        self.file = file = read(path)
        self.includes_events = any(EVENTS in one.includes for one in (file, *file.headers))
        # A macro replaces every occurrence, so the name must have no other meaning in this source.
        self.renamed = set() if file.is_conditional else {
            one.name for one in (*file.private, *file.aliases)
            if one.name not in file.members | file.test_names | {"operator"} and not one.name.endswith("_Test")
            and not any(one.name in header.words for header in file.headers)}
        self.exposed = {one for one in file.private if one.name not in self.renamed}
        self.aliases = {name: text for name, text in file.aliases.items() if name.name not in self.renamed}
        self.public = file.public.union(*(one.public | one.aliases.keys() for one in file.headers))
        self.known = {one.name for one in (*self.public, *self.exposed, *self.aliases)} & file.words - self.renamed
        # Its other words are members and local variables; types may be of generated headers, constants shadow.
        self.refers_to = self.known | {word for word in file.words - self.renamed if re.match("k?[A-Z]", word)}

    def sees(self, name: Name) -> bool:
        return name.name in self.file.words and name.name not in self.renamed and any(
            space.startswith(name.space) for space in self.file.spaces)

    def is_hidden_by(self, name: Name) -> bool:
        """A declaration that it does not include would hide one in an outer namespace."""
        return any(one.name == name.name and one.space != name.space and name.space.startswith(one.space) for one in self.public)

    def repeats(self, name: Name, text: str) -> bool:
        """It has the same alias, and the alias does not lead to something private."""
        words = set(re.findall(r"\w+", text))
        return self.aliases.get(name) == text and not any(one.name in words for one in self.file.private)

    def may_precede(self, other: "Source") -> bool:
        """Whether `other` means the same behind this source as by itself."""
        if self.file.using_directives - other.file.using_directives:
            return False
        if any(other.sees(one) and (one.name in other.refers_to or hasattr(LIBC, one.name)) for one in self.exposed):
            return False
        if any(one.name in other.known and other.sees(one) and other.is_hidden_by(one) for one in self.public - other.public):
            return False
        # Also a local variable may not have the name of an alias: GCC warns that it shadows a type.
        return not any(other.sees(name) and not other.repeats(name, text) for name, text in self.aliases.items())

    def inclusion(self, group: list["Source"]) -> str:
        def is_taken(name: str) -> bool:
            return any(name in file.words for one in group if one is not self for file in (one.file, *one.file.headers))

        path = self.file.path.relative_to(TOP)
        names = sorted(filter(is_taken, self.renamed))
        lines = [f"#include {one}" for one in self.file.includes if names]  # before the macros, which must not reach them
        lines += [f"#define {name} {name}_{group.index(self)}" for name in names]
        lines += [f'#include "{path}"', *(f"#undef {name}" for name in names)]
        return "".join(f"{line}\n" for line in lines)


def position_in(group: list[Source], source: Source) -> int | None:
    """The last one at which the source disturbs nobody and is not disturbed."""
    if group[0].includes_events != source.includes_events:
        return None
    if sum(one.file.size for one in (*group, source)) > GROUP_BYTES_MAX:
        return None
    last = next((at for at, one in enumerate(group) if not one.may_precede(source)), len(group))
    return last if all(source.may_precede(one) for one in group[last:]) else None


def grouped(sources: list[Source]) -> list[list[Source]]:
    groups: list[list[Source]] = []
    for source in sources:
        for group in groups:
            if (at := position_in(group, source)) is not None:
                group.insert(at, source)
                break
        else:
            groups.append([source])
    return groups


def write(path: Path, text: str) -> None:
    if not path.is_file() or path.read_text() != text:
        path.write_text(text)


def main(folder: Path) -> None:
    commands = []
    for line in (folder / "targets.txt").read_text().splitlines():
        target, *paths = line.split(";")
        sources = [Source(Path(path)) for path in paths]
        if target.endswith("_test"):  # tests have the events in their precompiled header
            for source in sources:
                source.includes_events = True
        for number, group in enumerate(grouped(sources)):
            path = folder / f"{target}_{number}.cc"
            write(path, "".join(source.inclusion(group) for source in group))
            commands.append(f'target_sources({target} PRIVATE "{path}")\n')
    write(folder / "groups.cmake", "".join(commands))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
