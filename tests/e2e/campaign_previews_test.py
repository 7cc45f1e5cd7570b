"""campaign_previews_test.py ESAAS: a campaign's dry run names what its clusters would lose, and nothing goes unconfirmed."""

import contextlib
import json
import sys

from cluster_story import ClusterStory
from documents import ask
from installation import Installation

ALIAS = {"kind": "alias", "name": "live", "body": {"indices": ["books"]}}
TEMPLATE = {"kind": "template", "name": "other", "body": {"template": "other-*"}}


def main():
    with contextlib.closing(Installation(sys.argv[1], "127.0.237.11", agents=2)) as esaas:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        node = ClusterStory(esaas, "search", "data").create_of(esaas.version, 1).known[0]
        for index in ("books", "logs-2020.01.01"):
            ask(node, f"/{index}", {"settings": {"number_of_replicas": 0}}, method="PUT", timeout=60)

        def campaign(request, *words, check=True):
            return esaas.run("campaign", "start", json.dumps(request), "--all", "--watch", "0s", *words, check=check)

        def expect(request, *phrases):
            text = campaign(request, "--dry-run").stdout
            print(text)
            assert all(phrase in text for phrase in phrases), phrases

        expect({"restart": {}}, "Outage: full", "Clusters that become unavailable: 1 (search)")
        expect({"scale": {"group": "data", "count": 50}}, "does not fit", "Clusters that would wait for room: 1")
        expect({"take_snapshot": {"repository": "none", "snapshot": "s"}}, "has no repository none", "1 would fail")
        expect({"lifecycle": {"rules": [{"indices": "logs", "delete_after_s": 86400, "spare_s": 0}]}},
               "Deleted: index logs-2020.01.01; reversible: no", "--confirm-count 1")

        campaign({"content": {"items": [ALIAS]}}, "--wait")
        replacement = {"content": {"items": [TEMPLATE]}}
        expect(replacement, "Deleted: alias live", "--confirm-count 1")
        assert campaign(replacement, "--wait", check=False).returncode == 1
        assert ask(node, "/books/_aliases")["books"]["aliases"] == {"live": {}}
        campaign(replacement, "--confirm-count", "1", "--wait")
        assert ask(node, "/books/_aliases")["books"]["aliases"] == {}
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
