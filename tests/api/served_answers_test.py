"""served_answers_test.py ESAAS DESCRIPTION ANSWERS: writes down what the real program answers, for openapi_answers_test.py.

The unit tests of the routes have no configuration, Mesos or engine, so some routes and many lists stay empty there. Here every
read is made while a cluster runs, has a companion and a finding, fails to start, and is being moved.
"""

import json
import sys
import urllib.error
import urllib.request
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
    api.names["operation"] = esaas.json("cluster", "configure", "search", "indices.fielddata.cache.size=much", "--no-rehearsal")["operation_id"]
    esaas.wait("the node fails", lambda: api.ask("GET", "/v1/clusters/search/why", expected=200)["failed"])
    api.read_all()


def main():
    esaas = Installation(sys.argv[1], first_agent_address="127.0.67.241", agents=1)
    try:
        offer_probing_companion(esaas)
        with (esaas.root / "esaas.toml").open("a") as config:
            config.write(f'[backup]\ndirectory = "{esaas.root}/backups"\n')
        esaas.start()
        with open(sys.argv[3], "w") as file:
            tell(esaas, Recorder(esaas, yaml.safe_load(Path(sys.argv[2]).read_text()), file))
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
