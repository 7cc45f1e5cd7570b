"""Runs any command with made-up values: against a server that answers with the API's examples, or on a small real log."""

import dataclasses
import http.server
import json
import os
import re
import shutil
import subprocess
import sys
import threading
from pathlib import Path

import yaml

TESTS = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(TESTS / "e2e"))
from installation import Installation  # noqa: E402

NOT_RUN = {"serve": "never ends", "gateway": "never ends",
           "agent firewall": "changes this machine", "log move": "needs Kafka", "log refill": "needs Kafka",
           "bill verify": "needs a closed month"}
# They print a document of another kind, and say so when JSON or YAML is asked for.
OWN_FORMAT = {"completion", "bill show --html", "cluster show --ca", "usage --export", "cluster search --request", "campaign wait --ready"}
# Flags that act only in a situation that these runs do not have.
UNSEEN = {"top --once": "at a terminal", "operation list --limit": "with several finished operations",
          "cluster adopt --marathon --disk-mib": "in an export whose apps have no disks",
          "log replay --what-if --from": "in a log with a running cluster",
          "cluster adopt --despite-obstacles": "with obstacles, in a test of its own",
          **{f"{words} --timeout": "while it has to wait"
             for words in ("operation wait", "campaign wait", "campaign wait --ready", "agent wait", "cluster old-node wait")}}
# By "COMMAND NAME", by name, or by type.
VALUES = {"TEXT": "other", "NUMBER": "4", "DURATION": "7h", "SIZE": "3GiB", "CPU": "0.7", "cluster": "search", "tenant": "shop", "group": "data",
          "operation": "op-10", "--data-dir": "data", "--backups": "backups", "--file": "empty.json", "file": "empty.json", "--from": "3", "--to": "4",
          "--password-file": "token", "--label": "a=b", "labels": "a=b", "--confirm": "search", "--limit": "1", "keys": "a.b=token",
          "--version": "2.4.6", "cluster adopt --marathon --name": "absent", "--only": "rooms", "settings": "a.b=c", "indices": "logs", "request": "empty.json", "windows": "daily 02:00-04:00", "files": "events",
          "cluster adopt --marathon file": str(TESTS / "marathon/data/apps-1.5.json"), "apply --file": "cluster.yaml", "person create --role": "viewer:shop",
          "person set --role": "viewer:shop", "backup restore --data-dir": "new", "log import --data-dir": "new", "log verify --proof file": "proof",
          "cluster indexer rewind --from": "2016-10-09", **{f"cluster indexer {verb} name": "lines" for verb in ("pause", "resume", "rewind", "retry")}}
# What a command needs beyond what its help calls required.
MORE = {"cluster companion set": "--kind", "autoscale set": "--min --max", "cluster adopt --marathon": "--tenant --version --only",
        "cluster group set": "--count", "cluster configure": "settings",
        "apply": "--yes", "cluster edit": "--yes", "alert silence": "--cluster", "alert silence --off": "--cluster", "person set": "--full-name",
        "tenant quota set": "--limit-mem-mib", "cluster index set": "--refresh-interval",
        **{f"campaign {kind}": "--all" for kind in ("upgrade", "restart", "move", "start", "agents")}}
AGENT = {"agent_id": "other", "hostname": "other", "nodes": [], "evacuations": [{"downtime": {"stage": "ready"}}]}
FILES = {"token": "a-long-secret-text\n", "empty.json": "{}", "cluster.yaml": "name: search\nlabels: {a: b}\n"}


@dataclasses.dataclass
class Ran:
    code: int
    output: str
    errors: str
    requests: list
    files: list


class Examples(http.server.BaseHTTPRequestHandler):
    def answer(self):
        asked = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        self.server.requests.append((self.command, self.path, asked, sorted(self.headers.items())))
        status, kind, body = self.example()
        self.send_response(status)
        for name, value in (("Content-Type", kind), ("Content-Length", len(body.encode())), ("ETag", '"1"'), ("ESaaS-Cursor", "c")):
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(body.encode())

    def example(self):
        path, method = self.path.partition("?")[0], self.command.lower()
        if len(self.server.requests) > 9:  # the examples never change, so this ends a command that waits or follows
            return 400, "application/json", "{}"
        if path == "/v1/events":
            return (204, "", "") if "Last-Event-ID" in self.headers else (200, "text/event-stream", 'id: 1\nevent: e\ndata: {"seq":1}\n\n')
        responses = next((one[method]["responses"] for pattern, one in self.server.paths if method in one and pattern.fullmatch(path)), None)
        if responses is None or path in ("/v1/clusters/absent", "/v1/clusters/rooms"):
            return 404, "application/json", "{}"
        status = (min if "dry_run=true" in self.path else max)(code for code in responses if code in ("200", "201", "202"))
        content = responses[status]["content"]
        form = re.search(r"format=(\w+)", self.path)
        if form and form[1] != "json" or "application/json" not in content:
            return 200, *{"csv": ("text/csv", "a,b\r\n"), "jsonl": ("application/x-ndjson", "{}\n")}.get(form and form[1], ("text/plain", "text\n"))
        body = {name: value for name, value in content["application/json"].get("example", {"name": "shop"}).items() if name != "next_cursor"}
        if path == "/v1/agents":
            body["items"] = [AGENT]
        if path.endswith("/definition") and method == "get":
            body["companions"] = {**body.get("companions", {}), "lines": {"kind": "indexer"}}
        if path == "/v1/adoption":
            body["obstacles"] = self.server.obstacles
        if path == "/v1/operations/batch":
            del body["results"][1:]
        if path.startswith("/v1/operations/"):
            body["status"] = "succeeded"
        if isinstance(body.get("campaign"), dict):
            body["campaign"]["status"] = "finished"
        return int(status), "application/json", json.dumps(body)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = answer

    def log_message(self, *_):
        pass


class Trials:
    def __init__(self, binary, description):
        self.esaas = Installation(binary, "127.0.219.11", agents=1)
        self.server = http.server.HTTPServer(("127.0.0.1", 0), Examples)
        self.server.obstacles = []
        paths = yaml.safe_load(Path(description).read_text())["paths"]
        self.server.paths = [(re.compile(re.sub(r"{\w+}", "[^/]+", path)), paths[path]) for path in sorted(paths)]
        self.folder = self.esaas.root

    def __enter__(self):
        try:
            self.make_files()
        except BaseException:
            self.esaas.close()
            raise
        self.given = set(self.folder.iterdir())
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.server.server_close()
        self.esaas.close()

    def make_files(self):
        esaas = self.esaas
        with (self.folder / "esaas.toml").open("a") as config:
            config.write(f'\n[backup]\ndirectory = "{self.folder}/backups"\n')
        esaas.start()
        esaas.run("tenant", "create", "shop")
        esaas.run("cluster", "create", "search", "--tenant", "shop", "--mem-mib", "200GiB")  # it fits nowhere, so no engine starts
        esaas.run("backup", "create", "--wait")
        digest = esaas.json("log", "digest", "create")
        VALUES["--public-key"] = digest["public_key"]
        (self.folder / "proof").write_text(json.dumps(esaas.json("log", "digest", "show", "--proof", "2")))
        esaas.stop()
        esaas.run("log", "export", "--data-dir", str(esaas.data), "--out", str(self.folder / "events"))
        for name, text in FILES.items():
            (self.folder / name).write_text(text)

    @staticmethod
    def can_run(page):
        return " ".join(page.words) not in NOT_RUN

    @staticmethod
    def has_own_format(page):
        return " ".join(page.words) in OWN_FORMAT

    @staticmethod
    def words_for(page, option):
        keys = (" ".join((*page.words, option.name)), option.name, option.type)
        value = [next((VALUES[key] for key in keys if key in VALUES), option.type.strip("{}").split(",")[-1])] if option.type else []
        return [option.name, *value] if option.name.startswith("-") else value

    def least(self, page, flags=()):
        """The shortest line that works, without what `flags` bring."""
        more = MORE.get(" ".join(page.words), "").split() + [choice[0] for choice in page.choices if not set(choice) & set(flags)]
        needed = [one for one in page.arguments + page.options if (one.required or one.name in more) and one.name not in flags[:1]]
        return [word for one in needed for word in self.words_for(page, one)]

    def further_flags(self, page):
        return [self.words_for(page, one) for one in page.options
                if one.name not in self.least(page) and " ".join((*page.words, one.name)) not in UNSEEN]

    def run(self, page, *flags):
        self.server.requests = []
        environment = {**os.environ, "ESAAS_SERVER": f"http://127.0.0.1:{self.server.server_port}", "ESAAS_TOKEN_FILE": "token",
                       "EDITOR": "sed -i s/count:.*/count:\\ 9/", "VISUAL": "", "TMPDIR": str(self.folder)}
        done = subprocess.run([self.esaas.binary, *page.words, *self.least(page, flags), *flags], cwd=self.folder, env=environment,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=60, check=False)
        made = sorted(set(self.folder.iterdir()) - self.given)
        for path in made:
            (shutil.rmtree if path.is_dir() else os.remove)(path)
        output, errors = (re.sub(r"[\d.e+-]+ (m?s|GB/s)\b", "TIME", text.decode(errors="replace")) for text in (done.stdout, done.stderr))
        return Ran(done.returncode, output, errors, self.server.requests, made)
