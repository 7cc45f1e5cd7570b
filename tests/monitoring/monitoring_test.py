"""monitoring_test.py rules|examples|queries|dashboard: see README.md."""

import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

HERE = Path(__file__).resolve().parent
TOP = HERE.parent.parent
PACKAGED = TOP / "api/package/monitoring"
DASHBOARD = PACKAGED / "grafana-dashboard.json"


def fetch(what):
    done = subprocess.run([TOP / f".ci/fetch-{what}"], stdout=subprocess.PIPE, text=True, check=False)
    done.check_returncode()
    return Path(done.stdout.strip())


def run(program, *arguments):
    subprocess.run([fetch("monitoring") / program, *arguments], check=True)


def expect_documented(expressions):
    first_cells = re.findall(r"^\|([^|]+)\|", (TOP / "api/manual/metrics.md").read_text(), re.MULTILINE)
    names = re.findall(r"`(\w+)`", " ".join(first_cells))
    documented = {name if name.startswith("esaas_") else f"esaas_cluster_{name}" for name in names}
    for expression in expressions:
        used = set(re.findall(r"\besaas_\w+", expression))
        assert used or re.search(r"\b(up|ALERTS)\{", expression), f"no known metric in {expression}"
        assert used <= documented, f"not in metrics.md: {used - documented}"


def expect_known_types(text):
    """A misspelt type would silence a rule for ever."""
    table = re.findall(r'\{k\w+, "(\w+)", k(\w+),', (TOP / "reconcilers/fleet/reports/condition.cc").read_text())
    rows = re.findall(r"^\| `(\w+)` \| (critical|warning|info) \|", (TOP / "api/manual/reference/conditions.md").read_text(), re.MULTILINE)
    assert rows == [(name, severity.lower()) for name, severity in table], "conditions.md differs from condition.cc"
    used = {name for names in re.findall(r'type[=!~]+"([^"]+)"', text) for name in names.split("|")}
    assert used and used <= dict(table).keys(), f"no such type: {used - dict(table).keys()}"


def rules(_work):
    path = PACKAGED / "esaas.rules.yml"
    alerts = [rule for group in yaml.safe_load(path.read_text())["groups"] for rule in group["rules"]]
    tests = yaml.safe_load((HERE / "rules_test.yml").read_text())["tests"]
    cases = {(case["alertname"], bool(case["exp_alerts"])) for test in tests for case in test["alert_rule_test"]}
    wanted = {(rule["alert"], fires) for rule in alerts for fires in (True, False)}
    assert cases == wanted, f"rules and cases differ in (alert, fires): {cases ^ wanted}"
    for rule in alerts:
        assert rule["alert"].startswith("Esaas"), rule
        assert rule["labels"]["severity"] in ("critical", "warning"), rule
        assert rule["annotations"]["summary"], rule
        is_about_a_cluster = re.search(r"esaas_cluster_(?!info)", rule["expr"])
        gate = "esaas_cluster_kafka_reading" if "kafka_" in rule["expr"] else "esaas_cluster_serving"  # consumers outlive a release
        assert not is_about_a_cluster or f"{gate} == 1" in rule["expr"], rule
    expect_documented(rule["expr"] for rule in alerts)
    expect_known_types(path.read_text())
    run("promtool", "check", "rules", "--lint-fatal", path)
    run("promtool", "test", "rules", HERE / "rules_test.yml")


def examples(work):
    (work / "esaas-token").write_text("unused")
    text = (PACKAGED / "prometheus.yml").read_text()
    text = text.replace("/etc/prometheus", str(work)).replace("/usr/share/esaas/monitoring", str(PACKAGED))
    (work / "prometheus.yml").write_text(text)
    run("promtool", "check", "config", work / "prometheus.yml")
    run("amtool", "check-config", PACKAGED / "alertmanager.yml")


def queries(work):
    board = json.loads(DASHBOARD.read_text())
    variables = board["templating"]["list"]
    assert [one["name"] for one in variables] == ["datasource", "tenant", "cluster"]
    found = [target["expr"] for panel in board["panels"] for target in panel.get("targets", [])]
    for query in found:
        assert "esaas_cluster_" not in query or 'tenant=~"$tenant", cluster=~"$cluster"' in query, query
    found += [re.fullmatch(r"label_values\((.+), \w+\)", one["query"])[1] for one in variables[1:]]
    expect_documented(found)
    records = [{"record": f"query{at}", "expr": one.replace("$__rate_interval", "2m")} for at, one in enumerate(found)]
    (work / "queries.yml").write_text(yaml.safe_dump({"groups": [{"name": "dashboard", "rules": records}]}))
    run("promtool", "check", "rules", work / "queries.yml")


def dashboard(work):
    (work / "node_modules").symlink_to(fetch("grafana-schema") / "node_modules")
    text = DASHBOARD.read_text()
    ids = [panel["id"] for panel in json.loads(text)["panels"]]
    assert len(ids) == len(set(ids)), "panel ids repeat"
    # As literals, so that unknown fields are errors. The broken copies show that the types are in force.
    broken = [text.replace('"gridPos"', '"gridPosition"'), text.replace('"type": "query"', '"type": "question"')]
    lines = ['import type { Dashboard } from "@grafana/schema";', f"export const board: Dashboard = {text};"]
    for at, copy in enumerate(broken):
        lines += ["// @ts-expect-error", f"export const broken{at}: Dashboard = {json.dumps(json.loads(copy))};"]
    (work / "dashboard.ts").write_text("\n".join(lines))
    options = ["--noEmit", "--strict", "--skipLibCheck", "--module", "preserve", "--lib", "es2022"]
    subprocess.run(["node", "node_modules/typescript/bin/tsc", *options, "dashboard.ts"], cwd=work, check=True)


if __name__ == "__main__":
    part = {one.__name__: one for one in (rules, examples, queries, dashboard)}[sys.argv[1]]
    with tempfile.TemporaryDirectory() as folder:
        part(Path(folder))
