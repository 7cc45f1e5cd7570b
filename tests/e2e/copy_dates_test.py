"""copy_dates_test.py ESAAS: date formats mean something else in Elasticsearch 7 than in 6.8, and no query was recorded.

YYYY-MM-dd is translated, so its days stay the same. A time on the 12-hour clock without AM or PM has no translation: generated
queries find that, and it blocks the switch until it is accepted. A forced switch is not blocked.
"""

import sys

from documents import ask
from followers import installed, pair, says

DAYS = ["2019-03-05", "2019-07-14", "2019-11-30"]
DIFFERENCE = "Field at of shifts"


def fill(cluster, index, date_format, values):
    cluster.create_index(index, {"properties": {"at": {"type": "date", "format": date_format}}})
    for number, value in enumerate(values):
        cluster.ask(f"/{index}/document/{number}?refresh=true", {"at": value}, "PUT")


def instants(cluster, index):
    cluster.count(index)
    return [hit["sort"][0] for hit in cluster.ask(f"/{index}/_search", {"sort": "at"})["hits"]["hits"]]


def dates(a, b):
    fill(a, "days", "YYYY-MM-dd", DAYS)
    fill(a, "shifts", "yyyy-MM-dd hh:mm", [f"{day} 09:30" for day in DAYS])
    told = b.is_blocked(a, DIFFERENCE)
    assert "of days" not in told, told
    assert instants(b, "days") == instants(a, "days") and len(set(instants(b, "days"))) == len(DAYS)
    assert instants(b, "shifts") != instants(a, "shifts")
    again = b.do("switch", check=False)
    assert again.returncode == 1, again
    says(again.stdout, DIFFERENCE)
    b.report("translated dates are the same; the others block the switch")

    b.has_switched(a, b.do("switch", "--accept-differences"), DIFFERENCE)
    a.follows(b)
    b.report("with --accept-differences the address moves, and the difference stays on record")


def typed_paths(a, b):
    """Elasticsearch 7 still serves the paths of a client that was written for 6."""
    assert ask(a.address, "/days/document/_count")["count"] == len(DAYS)
    ask(a.address, "/days/document/9", {"at": DAYS[0]}, "PUT", 60)
    assert b.ask("/days/document/9")["found"]
    b.report("paths with the index's type keep working")


def forced(a, b):
    assert a.do("switch", check=False).returncode == 1
    a.has_switched(b, a.do("switch", "--force", "--confirm", "a"), DIFFERENCE)
    assert b.follows(a)["lost_writes"] == 0
    a.report("the way back is blocked by the same difference, but not with --force")


def main():
    with installed(sys.argv[1], "127.0.67.61", "6.8.23", "7.17.28") as esaas:
        a, b = pair(esaas, "6.8.23", "7.17.28")
        for step in (dates, typed_paths, forced):
            step(a, b)


if __name__ == "__main__":
    main()
