"""api_certificate_test.py ESAAS: the API's certificate is renewed while a connection stays open, and the conditions follow it."""

import http.client
import json
import ssl
import subprocess
import sys
import time

from installation import Installation


def wait(what, condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, what
        time.sleep(0.1)


def make_pair(folder, days):
    folder.mkdir()
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-days", str(days),
                    "-subj", f"/CN={folder.name}", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", folder / "key", "-out",
                    folder / "certificate"], capture_output=True, check=True)
    return folder


def connect(esaas, trusted):
    """None unless that certificate is served."""
    connection = http.client.HTTPSConnection("127.0.0.1", esaas.port, context=ssl.create_default_context(cafile=trusted / "certificate"))
    try:
        connection.connect()
    except OSError:
        return None
    connection.auto_open = False
    return connection


def conditions(esaas, connection):
    token = (esaas.data / "admin-token").read_text().strip()
    connection.request("GET", "/v1/conditions", headers={"Authorization": f"Bearer {token}"})
    return str(json.loads(connection.getresponse().read())["items"])


def renew(esaas):
    old, new = make_pair(esaas.root / "old", 10), make_pair(esaas.root / "new", 90)

    def install(pair, name):
        (esaas.root / name).write_bytes((pair / name).read_bytes())
    install(old, "certificate")
    install(old, "key")
    config, log = esaas.root / "esaas.toml", esaas.root / "esaas.log"
    config.write_text(config.read_text() + '\n[http.tls]\ncertificate_file = "certificate"\nkey_file = "key"\n')
    with open(log, "ab") as output:
        esaas.server = subprocess.Popen([esaas.binary, "serve", "--config", config], stdout=output, stderr=output, stdin=subprocess.DEVNULL)
    wait("it serves", lambda: connect(esaas, old) and (esaas.data / "admin-token").exists())
    kept = connect(esaas, old)
    assert "certificate_expires" in conditions(esaas, kept)

    install(new, "certificate")
    wait("the mismatch is reported", lambda: "still serves its former certificate" in conditions(esaas, kept))
    assert connect(esaas, old) and "certificate_expires" in conditions(esaas, kept)

    install(new, "key")
    wait("both conditions end", lambda: "certificate" not in conditions(esaas, kept))
    assert connect(esaas, new) and not connect(esaas, old)
    esaas.stop()
    assert [log.read_text().count(event) for event in ("certificate_refused", "certificate_renewed")] == [1, 1], log.read_text()


def main():
    esaas = Installation(sys.argv[1], "127.0.184.11", agents=1)
    try:
        renew(esaas)
    finally:
        esaas.close()
    print("1 passed, 0 failed")


main()
