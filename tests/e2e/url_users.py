"""Programs that others wrote, which get one URL once: the official Python and Java clients with and without sniffing, and syslog-ng."""

import os
import subprocess
import threading
import time
from pathlib import Path

from documents import ask
from engines import document_type
from installation import fetched_tool, java_home

HERE = Path(__file__).parent / "clients"
PYTHON_FOR = {"2": "python-2.4.1", "7": "python-7.17.12", "8": "current-8"}


def fetch_clients(version):
    return [fetched_tool("clients", name) for name in (PYTHON_FOR[version[0]], "java", "syslog-ng")]


class UrlUsers:
    """`address` is a documents.Secured, and `login` is USER:PASSWORD or empty."""

    def __init__(self, esaas, address, ca_file, login=""):
        self.esaas, self.address, self.kind = esaas, address, "document" if esaas.version[0] == "2" else document_type("8.19.0")
        python, jars, self.syslog = fetch_clients(esaas.version)
        url = f"https://{login}{'@' if login else ''}{address}"
        programs = {"python": ([python / "bin/python", "-W", "ignore", HERE / "url_user.py"], []),
                    "java": ([f"{java_home()}/bin/java", "-Xmx96m", "-XX:TieredStopAtLevel=1", "-cp", f"{jars}/*", HERE / "UrlUser.java"],
                             [self.kind])}
        self.processes = {}
        for language, (command, more) in programs.items():
            for mode in ("plain", "sniff"):
                name = f"{language}-{mode}"
                with open(esaas.root / f"{name}.out", "w") as out:
                    self.processes[name] = subprocess.Popen([*command, url, ca_file, name, mode, *more], stdin=subprocess.PIPE, stdout=out)
        self.excused = dict.fromkeys(self.processes, 0)
        self.start_shipper(ca_file, login)

    def start_shipper(self, ca_file, login):
        root, (user, _, password) = self.esaas.root, login.partition(":")
        self.lines = 0
        (root / "lines").touch()
        (root / "syslog-ng.conf").write_text(f"""@version: 3.38
@include "{self.syslog}/usr/share/syslog-ng/include/scl/elasticsearch/elastic-http.conf"
options {{ time-reopen(1); }};
log {{
  source {{ file("{root}/lines" flags(no-parse) follow-freq(0.2)); }};
  destination {{ elasticsearch-http(url("https://{self.address}/_bulk") index("documents") type("{self.kind.replace("_doc", "")}")
                 custom-id("$MSG") batch-timeout(200) workers(1) ca-file("{ca_file}") {f'user("{user}") password("{password}")' if login else ""}); }};
  flags(flow-control);
}};
""")
        modules = next(self.syslog.glob("usr/lib/syslog-ng/*/libhttp.so")).parent
        libraries = [modules.parent, *self.syslog.glob("usr/lib/*-linux-gnu"), *self.syslog.glob("lib/*-linux-gnu")]
        self.shipper = subprocess.Popen([self.syslog / "usr/sbin/syslog-ng", "--foreground", "--no-caps", "--module-path", modules,
                                         *(f"--{option}={root}/syslog-ng.{end}" for option, end in (
                                             ("cfgfile", "conf"), ("persist-file", "state"), ("pidfile", "pid"), ("control", "ctl")))],
                                        env={**os.environ, "LD_LIBRARY_PATH": ":".join(map(str, libraries))})
        threading.Thread(target=self.write_lines, daemon=True).start()

    def write_lines(self):
        while self.shipper.poll() is None:
            with open(self.esaas.root / "lines", "a") as file:
                file.write(f"line-{self.lines}\n")
            self.lines += 1
            time.sleep(0.2)

    def said(self, name):
        return (self.esaas.root / f"{name}.out").read_text().splitlines()

    def shipped(self):
        """Waits until syslog-ng has delivered every line so far."""
        ids = [f"line-{number}" for number in range(self.lines)]
        self.esaas.wait("syslog-ng has delivered its lines", lambda: not self.missing(ids))

    def missing(self, ids):
        found = ask(self.address, f"/documents{'/document' if self.kind == 'document' else ''}/_mget?_source=false", {"ids": ids}, "POST", 90)
        return [one["_id"] for one in found["docs"] if not one.get("found")]

    def check(self, excuses=()):
        """Each client has written again, nothing is missing, and no failure since the last check lacks one of these words."""
        before = {name: len(self.said(name)) for name in self.processes}
        self.esaas.wait("each client writes", lambda: all(len(self.said(name)) > count + 5 for name, count in before.items()))
        written = excused = 0
        for name in self.processes:
            lines = self.said(name)[:-1]
            failures = [line for line in lines if line.startswith("failed")][self.excused[name]:]
            assert all(any(word in line for word in excuses) for line in failures), (name, failures[:5])
            self.excused[name] += len(failures)
            ids = [line for line in lines if not line.startswith("failed")]
            assert not self.missing(ids), (name, self.missing(ids)[:5])
            written, excused = written + len(ids), excused + len(failures)
        self.shipped()
        return f"{written} writes and {self.lines} lines so far, none missing; {excused} requests failed"

    def close(self):
        for process in (*self.processes.values(), self.shipper):
            process.kill()
            process.wait()
