"""copy_block_test.py ESAAS: a copy shows its progress, --max-block lifts a write block, and writes work after the switch."""

import os
import secrets
import signal
import sys
import urllib.error

from followers import installed, operation_in, pair, says

VERSION = "7.17.28"
DOCUMENTS, DOCUMENT_BYTES = 200, 100_000


def takes_writes(cluster):
    try:
        cluster.write("orders", [0])
    except urllib.error.HTTPError as error:
        assert error.code == 403, error
        return False
    return True


def first_copy(a, b):
    a.ask("/_ingest/pipeline/enrich", {"processors": [], "_meta": {"managed": True}}, "PUT")
    a.ask("/_ingest/pipeline/own", {"processors": []}, "PUT")
    a.create_index("orders", {"properties": {"text": {"type": "binary"}}}, default_pipeline="enrich")
    for number in range(DOCUMENTS):
        a.ask(f"/orders/_doc/{number}", {"number": number, "text": secrets.token_hex(DOCUMENT_BYTES // 2)}, "PUT")
    a.ask("/orders/_flush", method="POST")
    says(b.preview("copy a"), "can be estimated only once", "no time limit")
    says(b.do("copy a", "--standby", "--max-block", "5s", check=False).stderr, "applies only to a planned switch")
    done = b.do("copy a", "--standby", "--rate-max", "1MiB")
    says(done.stdout + done.stderr, "Copied", "MiB a second; about")
    b.report(done.stdout + done.stderr)
    b.do("limit-copy", "0")
    a.esaas.wait("the block is estimated", lambda: "would be blocked for about" in b.preview("switch"))


def switch_that_takes_too_long(a, b):
    """The follower pauses as soon as the source refuses writes."""
    pid = b.pids()["data-0"]
    operation = operation_in(a.esaas.run("cluster", "switch", b.name, "--max-block", "5s"))
    while takes_writes(a):
        pass
    os.kill(pid, signal.SIGSTOP)
    try:
        says(a.esaas.run("operation", "wait", operation, check=False).stdout, "did not commit within 5.0s")
        a.esaas.wait("the source takes writes again", lambda: takes_writes(a))
    finally:
        os.kill(pid, signal.SIGCONT)
    b.follows(a)
    a.ask("/orders/_doc/1", method="DELETE")
    b.wait_count("orders", DOCUMENTS - 1)


def switch(a, b):
    b.ask("/_ingest/pipeline/own", method="DELETE")
    b.has_switched(a, b.do("switch", "--max-block", "5m"))
    assert b.ask("/_ingest/pipeline/own")
    b.write("orders", [DOCUMENTS], a.address)
    assert b.count("orders") == DOCUMENTS and a.follows(b)["lost_writes"] == 0


if __name__ == "__main__":
    with installed(sys.argv[1], "127.0.67.41", VERSION) as esaas:
        clusters = pair(esaas, VERSION, VERSION)
        for step in (first_copy, switch_that_takes_too_long, switch):
            step(*clusters)
