"""embed.py DIST SOURCE: the built console as constants of the program, each file as it is and compressed."""

import gzip
import sys
from pathlib import Path

TYPES = {".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
         ".svg": "image/svg+xml"}


def literal(data: bytes) -> str:
    lines = ("".join(f"\\{byte:o}" for byte in data[at:at + 1000]) for at in range(0, len(data), 1000))
    return '{"' + '"\n"'.join(lines) + f'", {len(data)}}}'


def entry(dist: Path, file: Path) -> str:
    data = file.read_bytes()
    return f'{{"{file.relative_to(dist)}", "{TYPES[file.suffix]}", {literal(data)}, {literal(gzip.compress(data, mtime=0))}}},\n'


def main(dist: Path, source: Path) -> None:
    entries = "".join(entry(dist, file) for file in sorted(dist.rglob("*")) if file.is_file())
    source.write_text(f"""#include "api/console/console.h"

namespace esaas::api::console {{
constexpr File kFiles[] = {{
{entries}}};
std::span<const File> files() {{ return kFiles; }}
}}  // namespace esaas::api::console
""")


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
