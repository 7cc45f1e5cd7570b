"""copy_flooded_test.py ESAAS: a cluster of 7.17 at the flood stage is copied, left and released."""

import sys
import urllib.error

from documents import ask
from followers import installed, pair

VERSION = "7.17.28"
# As free space that no disk has, so the engine itself sets its block and keeps it.
WATERMARKS = {"low": "3pb", "high": "2pb", "flood_stage": "1pb"}


def blocks(cluster):
    settings = cluster.ask("/orders/_settings?flat_settings=true")["orders"]["settings"]
    return [key.removeprefix("index.blocks.") for key, value in settings.items() if key.startswith("index.blocks.") and value == "true"]


def refusal_of_write(cluster):
    try:
        cluster.write("orders", [0])
    except urllib.error.HTTPError as error:
        return error.read().decode()
    return ""


def story(a, b):
    a.fill("orders", 20)
    settings = {f"cluster.routing.allocation.disk.watermark.{name}": free for name, free in WATERMARKS.items()}
    a.ask("/_cluster/settings", {"persistent": {**settings, "cluster.info.update.interval": "10s"}}, "PUT")
    a.esaas.wait("the engine blocks writes", lambda: blocks(a) == ["read_only_allow_delete"])
    assert "flood-stage" in refusal_of_write(a)
    b.do("copy a")
    address = a.address
    b.write("orders", range(20, 25), address)
    assert ask(address, "/")["cluster_name"] == "b" and b.count("orders") == 25 and not blocks(b)
    b.report("the target has every document and takes writes")
    a.esaas.wait("the lost writes are counted", lambda: "lost_writes" in a.following())
    a.esaas.wait("the block of the switch is lifted", lambda: not a.following().get("blocked"))
    assert a.following()["lost_writes"] == 0 and blocks(a) == ["read_only_allow_delete"]
    a.do("release", "--confirm", "a")
    assert not a.pids() and ask(address, "/orders/_count")["count"] == 25
    a.report("the full cluster is released")


def main():
    with installed(sys.argv[1], "127.0.67.91", VERSION) as esaas:
        story(*pair(esaas, VERSION, VERSION))


if __name__ == "__main__":
    main()
