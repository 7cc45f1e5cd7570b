"""copy_definitions_test.py ESAAS: a copy from 7.17 to 2.4.6, which cannot express all that the source defines.

Mappings, settings, aliases, templates and pipelines each differ once. Every difference shows before the switch and after it.
"""

import sys

from followers import installed, pair

DIFFERENCES = {
    "mapping": "Field at of shifts has other values on the target",
    "index setting": "The setting index.translog.durability is left out.",
    "cluster setting": "The cluster setting search.max_buckets differs on the target.",
    "alias": "Alias current of orders differs on the target.",
    "template": "_template/logs is left out",
    "pipeline": "_ingest/pipeline/stamp is left out",
}


def story(a, b):
    a.fill("orders", 10, **{"translog.durability": "async"})
    a.create_index("shifts", {"properties": {"at": {"type": "date", "format": "yyyy-MM-dd hh:mm"}}})  # 7 drops such a time
    a.ask("/shifts/_doc/1?refresh=true", {"at": "2019-03-05 09:30"}, "PUT")
    a.do("settings", "--persistent", "search.max_buckets=500")
    a.ask("/orders/_alias/current", {"is_write_index": True}, "PUT")
    a.ask("/_template/logs", {"index_patterns": ["logs-*", "events-*"], "settings": {"number_of_shards": 2}}, "PUT")
    a.ask("/_ingest/pipeline/stamp", {"description": "2.4 has no pipelines", "processors": []}, "PUT")
    a.ask("/_template/plain", {"index_patterns": ["plain-*"], "settings": {"number_of_shards": 3}}, "PUT")
    told = b.is_blocked(a, *DIFFERENCES.values())
    assert "_template/plain" not in told and b.ask("/_template/plain")["plain"]["template"] == "plain-*"
    b.report(f"the switch is blocked, and names a difference in each of: {', '.join(DIFFERENCES)}")
    b.has_switched(a, b.do("switch", "--accept-differences"), *DIFFERENCES.values())
    assert a.follows(b)["lost_writes"] == 0 and b.count("current") == 10
    b.report("after the switch each still shows, also in the preview of the release")


def main():
    with installed(sys.argv[1], "127.0.67.81", "7.17.28", "2.4.6") as esaas:
        story(*pair(esaas, "7.17.28", "2.4.6"))


if __name__ == "__main__":
    main()
