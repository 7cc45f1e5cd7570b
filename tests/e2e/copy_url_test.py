"""copy_url_test.py ESAAS: a secured cluster with a data stream is copied by its URL, at a limited rate and across a crash.

The source is a cluster of the same installation, which the copy knows only by its URL and a user.
"""

import re
import secrets
import subprocess
import sys
import time

from cluster_story import PASSWORD, USER
from followers import Side, installed, operation_in, says
from indexing import configure

VERSION = "opensearch 2.19.1"
DOCUMENTS, DOCUMENT_BYTES = 240, 50_000


def prepare(esaas):
    esaas.start()
    for tenant in ("shop", "bank"):
        esaas.run("tenant", "create", tenant)
    old = Side(esaas, "old").create_of(VERSION, 1, mem_mib=1024)
    new = Side(esaas, "new").create_of(VERSION, 1, "--no-security")
    old.create_index("orders", {"properties": {"text": {"type": "binary"}}}, number_of_shards=4)
    for number in range(DOCUMENTS):
        old.ask(f"/orders/_doc/{number}", {"number": number, "text": secrets.token_hex(DOCUMENT_BYTES // 2)}, "PUT")
    old.ask("/_index_template/web", {"index_patterns": ["web"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}, "PUT")
    for _ in range(2):
        old.ask("/web/_doc", {"@timestamp": "2026-01-01T00:00:00Z"})
        old.ask("/web/_rollover", method="POST")
    return old, new, f"https://{old.known[0]}"


def allow(esaas, old, url):
    (esaas.root / "old.pem").write_text(old.authority)
    (esaas.root / "old.password").write_text("wrong\r\n")
    esaas.stop()
    configure(esaas, f'[[remote]]\nurl = "{url}"\ntenants = ["shop"]\nca_file = "old.pem"\nusername = "{USER}"\npassword_file = "old.password"\n')
    esaas.start()


def story(esaas):
    old, new, url = prepare(esaas)
    says(esaas.run("cluster", "copy", url, "new", check=False).stderr, "may not copy this URL", "Allowed now: none")
    allow(esaas, old, url)
    with_password = esaas.run("cluster", "copy", url.replace("//", f"//{USER}:{PASSWORD}@"), "new", check=False)
    assert with_password.returncode == 3 and PASSWORD not in with_password.stderr, with_password
    preview = esaas.run("cluster", "copy", url, "new", "--dry-run").stdout
    print(preview)
    says(preview, "ESaaS cannot stop the writers", "index.blocks.write")
    operation = operation_in(esaas.run("cluster", "copy", url, "new", "--rate-max", "1MiB"))
    esaas.wait("the password is blamed", lambda: "password_file" in str(new.holds()))
    began = time.monotonic()
    (esaas.root / "old.password").write_text(PASSWORD + "\r\n")
    esaas.wait("the copy has begun", lambda: esaas.cluster("new").get("copied_documents"))
    esaas.kill()
    esaas.start()
    says(new.show("cluster", "following"), url, "rate limit (MiB/s): 1")
    new.do("limit-copy", "0")
    esaas.wait("it waits for the writers", lambda: "writers_are_not_stopped" in new.holds())
    new.report(f"the copy has gone on after a crash, and waits for the writers ({time.monotonic() - began:.0f} s)")
    old.write("orders", [DOCUMENTS])
    old.ask("/web/_doc", {"@timestamp": "2026-01-01T00:00:00Z"})
    [command] = re.findall(r"curl .*", new.holds()["writers_are_not_stopped"]["why"])
    subprocess.run(["sh", "-c", f'{command} --noproxy "*" --cacert "$0" -u "$1"', esaas.root / "old.pem", f"{USER}:{PASSWORD}"], check=True)
    says(esaas.run("operation", "wait", operation).stdout, "The copy has ended")
    assert (new.count("orders"), new.count("web")) == (DOCUMENTS + 1, 3) and "following" not in esaas.cluster("new")
    new.write("orders", [DOCUMENTS + 1])
    new.ask("/web/_doc", {"@timestamp": "2026-01-01T00:00:00Z"})
    assert ".esaas-copy" not in new.ask("/_settings?expand_wildcards=all") and "esaas-copy" not in str(old.ask("/_template"))
    assert PASSWORD not in esaas.run("audit", "--json").stdout + (esaas.root / "esaas.log").read_text()
    new.report("it has every document and takes writes, and the source has nothing of the copier")


def limit_during_a_first_copy(esaas):
    """Between two clusters of the installation, a first limit ends the pass, and the next one goes on."""
    new, third = Side(esaas, "new"), Side(esaas, "third").create_of(VERSION, 1, "--no-security")
    esaas.run("cluster", "copy", new.name, third.name, "--standby")
    esaas.wait("the copy has begun", lambda: "following" in esaas.cluster(third.name))
    third.do("limit-copy", "5MiB")
    esaas.wait("it follows", lambda: esaas.cluster(third.name)["following"]["stage"] == "following")
    assert (third.count("orders"), third.count("web")) == (DOCUMENTS + 2, 4)


if __name__ == "__main__":
    with installed(sys.argv[1], "127.0.67.121", VERSION) as installation:
        story(installation)
        limit_during_a_first_copy(installation)
