"""copy_mappings_test.py ESAAS: a cluster whose mappings do not fit into one answer of 64 MiB is copied."""

import sys

from followers import Side, installed

VERSION = "2.3.3"
INDICES = [f"wide-{number}" for number in range(10)]

if __name__ == "__main__":
    with installed(sys.argv[1], "127.0.67.51", VERSION) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        a, b = (Side(esaas, name).create_of(VERSION, 1, mem_mib=2048) for name in "ab")
        for index in INDICES:
            a.fill(index, 1, {"_meta": {"text": "x" * 7_000_000}, "properties": {"number": {"type": "long"}}})
        b.do("copy a", "--standby")
        a.write(INDICES[-1], [1])
        b.wait_count(INDICES[-1], 2)
        assert [b.count(index) for index in INDICES[:-1]] == [1] * 9
