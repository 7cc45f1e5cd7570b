"""collect.py SOURCE CHINESE: joins the files of this folder. Writes the ids as a constant for the program, and the Chinese
messages for the console."""

import json
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent


def catalogue() -> dict[str, str]:
    """The Chinese message of each id."""
    messages: dict[str, str] = {}
    for file in sorted(HERE.glob("*.json")):
        messages |= json.loads(file.read_text(encoding="utf-8"))
    return messages


def source_of(ids: list[str]) -> str:
    literals = "".join(f'    R"id({one})id",\n' for one in ids)
    return f"""#include "api/messages/ids.h"

namespace esaas::api {{
constexpr std::string_view kIds[] = {{
{literals}}};
const std::span<const std::string_view> kMessageIds = kIds;
}}  // namespace esaas::api
"""


def main(source_file: Path, chinese_file: Path) -> None:
    messages = catalogue()
    source_file.write_text(source_of(list(messages)), encoding="utf-8")
    chinese_file.write_text(json.dumps(messages, ensure_ascii=False), encoding="utf-8")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
