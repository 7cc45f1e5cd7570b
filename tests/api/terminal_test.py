"""terminal_test.py ESAAS SHIFTED-CLOCK [--write] [--record URL]: what commands print at 80 and 120 columns and into a pipe, and what bash completes.

The server's part is played from terminal/answers.jsonl, which openapi_answers_test.py holds against the API's description. --write
replaces the golden files. --record only takes new answers from a running .ci/demo, best after a crash and a change;
the numbers in COMMANDS have to be of that demo.
"""

import argparse
import difflib
import fcntl
import http.server
import json
import os
import pty
import re
import shlex
import struct
import subprocess
import tempfile
import termios
import threading
import time
import unicodedata
import urllib.request
from datetime import datetime
from pathlib import Path

HERE = Path(__file__).resolve().parent / "terminal"
COMMANDS = ["cluster list", "cluster show demo", "cluster nodes demo", "cluster endpoints demo", "cluster indices list demo", "cluster snapshot list demo",
            "cluster timeline demo --limit 12", "cluster scale demo 50 --dry-run", "cluster resize demo --mem-mib 8Gi --dry-run",
            "agent list", "agent evacuate 127.0.0.11 --dry-run", "capacity", "operation list", "audit", "usage", "bill show", "catalogue",
            "why cluster demo", "diff --from 80", "operation show op-84", "cluster upgrade demo 2.4.6 --dry-run"]
COMPLETIONS = {"cluster sh": "show", "cluster show d": "demo", "cluster logs demo data-1": "data-1", "operation list --cluster ": "demo",
               "cluster snapshot restore demo backups ": "first", "cluster create d": "",
               "cluster timeline demo --kind cr": "crash", "capacity -o w": "wide", "cluster upgrade demo 2.4": "2.4.6"}


class Server(http.server.BaseHTTPRequestHandler):
    answers = {}
    real = None

    def answer(self):
        asked = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        key = (self.command, self.path, asked)
        if self.real and key not in self.answers:
            request = urllib.request.Request(self.real + self.path, asked.encode() or None, dict(self.headers), method=self.command)
            with urllib.request.urlopen(request) as real:
                self.answers[key] = {"method": self.command, "target": self.path, "asked": asked, "status": real.status,
                                     "type": real.headers["Content-Type"], "body": real.read().decode()}
        known = self.answers[key]
        self.send_response(known["status"])
        self.send_header("Content-Type", known["type"])
        self.send_header("Content-Length", str(len(known["body"].encode())))
        self.end_headers()
        self.wfile.write(known["body"].encode())

    do_GET = do_POST = do_PATCH = answer

    def log_message(self, *_):
        pass


def at_terminal(words, width, environment):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 50, width, 0, 0))
    with subprocess.Popen(words, stdout=theirs, stderr=theirs, env=environment) as process:
        os.close(theirs)
        printed = b""
        try:
            while part := os.read(ours, 65536):
                printed += part
        except OSError:  # how Linux says that the other side has closed
            os.close(ours)
    text = printed.decode().replace("\r\n", "\n")
    assert process.returncode == 0, text
    for line in text.splitlines():
        assert sum(2 if unicodedata.east_asian_width(one) in "WF" else 1 for one in line) <= width, f"over {width} columns: {line}"
    return text


def screen(esaas, width, environment):
    def run(words):
        return at_terminal(words, width, environment) if width else subprocess.check_output(words, env=environment, text=True, stderr=subprocess.DEVNULL)
    return "\n".join(f"$ esaas {command}\n{run([esaas, *command.split()])}" for command in COMMANDS)


def completed(esaas, line, environment):
    words = [esaas, *line.split(" ")]
    script = f'source <("$0" completion bash); COMP_WORDS=({shlex.join(words)}); COMP_CWORD={len(words) - 1}; _esaas; echo "${{COMPREPLY[*]}}"'
    return subprocess.check_output(["bash", "-c", script, esaas], env=environment, text=True).strip()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("esaas", type=os.path.abspath)
    parser.add_argument("shifted_clock", type=os.path.abspath)
    parser.add_argument("--write", action="store_true")
    parser.add_argument("--record")
    options = parser.parse_args()
    server = http.server.HTTPServer(("127.0.0.1", 0), Server)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    environment = {**os.environ, "ESAAS_SERVER": f"http://127.0.0.1:{server.server_port}", "TZ": "UTC", "NO_COLOR": "1"}
    stored = HERE / "answers.jsonl"
    with tempfile.NamedTemporaryFile() as shift, tempfile.NamedTemporaryFile("w") as token:
        if options.record:
            Server.real = options.record
        else:
            Server.answers = {(one["method"], one["target"], one["asked"]): one for one in map(json.loads, stored.read_text().splitlines())}
            print("token", file=token, flush=True)
            # Half an hour from the next change of "3h ago".
            recorded = max(re.findall(r'asked_at\W+(\d[^Z]*)Z', stored.read_text()))
            ahead = datetime.fromisoformat(recorded + "+00:00").timestamp() + 3.5 * 3600 - time.time()
            shift.write(struct.pack("qq", int(ahead * 1e6), 0))
            shift.flush()
            environment |= {"ESAAS_TOKEN_FILE": token.name, "LD_PRELOAD": options.shifted_clock, "SHIFTED_CLOCK": shift.name}
        screens = {name: screen(options.esaas, width, environment) for name, width in (("80", 80), ("120", 120), ("piped", 0))}
        for line, expected in COMPLETIONS.items():
            assert (found := completed(options.esaas, line, environment)) == expected, f"{line}: {found}"
        assert completed(options.esaas, "operation show op", environment).startswith("op-")
    if options.record:
        stored.write_text("".join(json.dumps(one, ensure_ascii=False) + "\n" for one in Server.answers.values()))
        return
    for name, text in screens.items():
        golden = HERE / f"{name}.txt"
        if options.write:
            golden.write_text(text)
        assert golden.read_text() == text, "".join(difflib.unified_diff(golden.read_text().splitlines(True), text.splitlines(True), golden.name))
    print(f"{len(COMMANDS)} commands in 3 forms, {len(COMPLETIONS) + 1} completions")


if __name__ == "__main__":
    main()
