"""workbook_test.py ESAAS WRITER: openpyxl reads the workbook that `esaas export usage --format xlsx` writes. Each cell has the
type and the value that the JSON lines of the same export have, and no text is a number, a date or a formula to it.
"""

import datetime
import json
import math
import subprocess
import sys
import tempfile
from pathlib import Path

from export_breaks_test import RANGE, Server
from exports_test import fetch

MOMENTS = ("from", "to")


def check(workbook, lines):
    from openpyxl import load_workbook

    records = [json.loads(line) for line in lines.read_text().splitlines()]
    sheet, = load_workbook(workbook).worksheets
    head, *rows = sheet.iter_rows()
    assert [cell.value for cell in head] == list(records[0]), head
    assert len(rows) == len(records) > 100, len(rows)
    for row, record in zip(rows, records, strict=True):
        for cell, (name, value) in zip(row, record.items(), strict=True):
            if name in MOMENTS:
                moment = datetime.datetime.fromisoformat(value.removesuffix("Z"))
                assert cell.is_date and abs(cell.value - moment) < datetime.timedelta(seconds=0.001), (name, cell.value, value)
            elif isinstance(value, str):
                assert cell.data_type == "s" or value == "", (name, cell.data_type, value)
                assert (cell.value or "") == value, (name, cell.value, value)
            else:
                # A workbook has numbers of 16 digits.
                assert cell.data_type == ("b" if isinstance(value, bool) else "n"), (name, cell.data_type)
                assert math.isclose(cell.value, value, rel_tol=1e-15), (name, cell.value, value)
    print(len(rows), "rows have typed cells")


def main():
    if sys.argv[1] == "--read":
        return check(*map(Path, sys.argv[2:4]))
    python = fetch()
    binary, writer = (Path(name).resolve() for name in sys.argv[1:3])
    with tempfile.TemporaryDirectory(prefix="esaas-workbook-") as root:
        folder = Path(root)
        subprocess.run([writer, "--log", folder / "data/log"], check=True)
        server = Server(binary, folder)
        try:
            for name in ("xlsx", "jsonl"):
                server.export(folder / name, *RANGE, "--format", name)
        finally:
            server.kill()
        (folder / "xlsx").rename(folder / "usage.xlsx")
        subprocess.run([python, __file__, "--read", folder / "usage.xlsx", folder / "jsonl"], check=True)


if __name__ == "__main__":
    main()
