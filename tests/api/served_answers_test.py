"""served_answers_test.py ESAAS DESCRIPTION ANSWERS: writes down what the real program answers, for openapi_answers_test.py.

The unit tests of the routes have no configuration, Mesos or engine, so some routes and many lists stay empty there. Here every
read is made while a cluster runs, has a companion and a finding, fails to start, and is being moved.
"""

import json
import sys
import urllib.error
import urllib.request
from datetime import UTC, datetime, timedelta
from pathlib import Path

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "e2e"))
from followers import Side  # noqa: E402
from installation import Installation  # noqa: E402
from trespass import offer_probing_companion  # noqa: E402

NEVER_END = {"/v1/events", "/v1/changes"}


class Recorder:
    def __init__(self, esaas, description, file):
        self.esaas, self.file = esaas, file
        self.reads = [path for path, methods in description["paths"].items() if "get" in methods and path not in NEVER_END]
        self.names = {"cluster": "search", "tenant": "shop", "node": "data-0"}

    def ask(self, method, target, body=None, expected=None):
        token = (self.esaas.data / "admin-token").read_text().strip()
        asked = "" if body is None else json.dumps(body)
        request = urllib.request.Request(f"http://127.0.0.1:{self.esaas.port}{target}", asked.encode() or None, method=method,
                                         headers={"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
        try:
            answer = urllib.request.urlopen(request, timeout=60)
        except urllib.error.HTTPError as refusal:
            answer = refusal
        with answer:
            text = answer.read().decode(errors="replace")
        assert expected in (None, answer.status), (target, text)
        print(json.dumps({"method": method, "target": target, "asked": asked, "status": answer.status,
                          "type": answer.headers.get("Content-Type", ""), "body": text}), file=self.file)
        return json.loads(text) if expected else None

    def read_all(self):
        for path in self.reads:
            if all(name.partition("}")[0] in self.names for name in path.split("{")[1:]):
                self.ask("GET", path.format(**self.names))


def tell_campaigns(esaas, api):
    """One that ends and is undone, and one that waits for a freeze; an agent's reboot, and a campaign that waits for that."""
    def start(plan):
        api.ask("POST", "/v1/campaigns?dry_run=true", plan, 200)
        api.names["campaign"] = api.ask("POST", "/v1/campaigns", plan, 202)["campaign_id"]
        return f"/v1/campaigns/{api.names['campaign']}"

    def change(method, target, body=None):
        api.ask(method, f"{target}?dry_run=true", body, 200)
        return api.ask(method, target, body, 202)

    def wait_for(path, what):
        esaas.wait(f"the campaign has {what}", lambda: what in json.dumps(api.ask("GET", path, expected=200)))
        api.read_all()

    done = start({"selector": {"version": "2"}, "request": {"label": {"labels": [{"key": "patched", "value": "yes"}]}}, "waves": {"watch_s": 1}})
    wait_for(done, '"finished"')
    windows = {"items": [{"days": ["sat", "sun"], "from": "02:00", "until": "06:00"}], "time_zone": "Europe/Berlin"}
    for owner in ("tenants/shop", "clusters/search"):
        change("PUT", f"/v1/{owner}/windows", windows)
    tomorrow = (datetime.now(UTC) + timedelta(days=1)).isoformat()
    freeze = change("POST", "/v1/freezes", {"tenant": "shop", "expires_at": tomorrow, "reason": "sales week"})["seq"]
    api.ask("POST", "/v1/price-lists", {"currency": "EUR", "minor_digits": 2, "prices": {"cpu_hour_nanos": 50_000_000}})
    api.ask("POST", "/v1/campaigns?dry_run=true", {"selector": {"all": True}, "request": {"scale": {"group": "data", "count": 3}}}, 200)
    undo = "/v1/campaigns/" + change("POST", f"{done}/undo", {"waves": {"watch_s": 0}})["campaign_id"]
    api.names["campaign"] = undo.rpartition("/")[2]
    wait_for(undo, "sales week")
    for verb, body in (("pause", {}), ("continue", {}), ("pause", {}), ("override", {}), ("skip", {"target": "search"})):
        change("POST", f"{undo}/{verb}", {**body, "reason": "test"})
    api.read_all()
    change("POST", f"{undo}/cancel", {"reason": "test"})
    change("DELETE", f"/v1/freezes/{freeze}")
    for owner in ("tenants/shop", "clusters/search"):
        change("PUT", f"/v1/{owner}/windows", {"items": []})
    agents = start({"agents": {"reboot_s": 600}, "waves": {"watch_s": 0}})
    wait_for(agents, '"preparing"')
    change("POST", f"{agents}/cancel", {"reason": "test"})
    esaas.wait("the agent is used again", lambda: not api.ask("GET", "/v1/agents", expected=200)["items"][0].get("evacuations"))
    agent = esaas.nodes("search")["data-0"]["place"]["agent_id"]
    change("POST", f"/v1/agents/{agent}/reboot", {"deadline_s": 600, "reason": "a new kernel"})
    api.ask("POST", f"/v1/agents/{agent}/return", {"reason": "test"}, 202)


def tell(esaas, api):
    esaas.run("tenant", "create", "shop")
    cluster = Side(esaas, "search").create_of(esaas.version, 1)
    cluster.do("companion set", "probe", "--kind", "probe", "--parameter", "attempts=read:/etc/passwd")
    api.ask("POST", "/v1/backups", {"name": "first"}, 202)
    esaas.wait("the backup is taken", lambda: esaas.json("backup", "list"))
    api.ask("POST", "/v1/installation/take-over", {"installation": "unnamed", "reason": "test"}, 202)
    esaas.wait("there is advice", lambda: api.ask("GET", "/v1/clusters/search/advice", expected=200)["items"], timeout=180)
    finding = next(one for one in api.ask("GET", "/v1/clusters/search/advice", expected=200)["items"] if "repair" in one)
    api.ask("POST", f"/v1/clusters/search/advice/{finding['id']}/repair?dry_run=true", expected=200)
    api.read_all()
    agent = esaas.nodes("search")["data-0"]["place"]["agent_id"]
    api.ask("POST", f"/v1/agents/{agent}/evacuate", {"reason": "test"}, 202)
    api.read_all()
    api.ask("POST", f"/v1/agents/{agent}/return", {"reason": "test"}, 202)
    tell_campaigns(esaas, api)
    api.names["operation"] = esaas.json("cluster", "configure", "search", "indices.fielddata.cache.size=much", "--no-rehearsal")["operation_id"]
    esaas.wait("the node fails", lambda: api.ask("GET", "/v1/clusters/search/why", expected=200)["failed"])
    api.read_all()


def tell_move(esaas, api):
    """From a Kubernetes that is away, so that no node is placed yet."""
    esaas.stop()
    with (esaas.root / "esaas.toml").open("a") as config:
        config.write(esaas.absent_kubernetes())
    esaas.start()
    esaas.run("tenant", "create", "mover")
    esaas.run("cluster", "create", "moving", "--tenant", "mover", "--nodes", "1", "--platform", "kube")
    api.ask("POST", "/v1/clusters/moving/move", {"platform": "mesos"}, 202)


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.67.241", agents=1, unpacked=True)
    try:
        offer_probing_companion(esaas)
        with (esaas.root / "esaas.toml").open("a") as config:
            config.write(f'[backup]\ndirectory = "{esaas.root}/backups"\n')
        esaas.start()
        with open(sys.argv[3], "w") as file:
            api = Recorder(esaas, yaml.safe_load(Path(sys.argv[2]).read_text()), file)
            tell(esaas, api)
            tell_move(esaas, api)
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
