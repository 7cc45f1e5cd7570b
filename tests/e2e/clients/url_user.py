"""url_user.py URL CA_FILE NAME plain|sniff: writes with the installed client library and its defaults, until its standard input ends.
It prints the id of each acknowledged document, and each failure after "failed"."""

import select
import sys

import elasticsearch

url, ca_file, name, mode = sys.argv[1:]
options = {"ca_certs": ca_file}
if elasticsearch.VERSION[0] < 8:
    options.update(verify_certs=True, timeout=90)
    place = {"doc_type": "_doc" if elasticsearch.VERSION[0] >= 7 else "document"}
    # Hosts that it discovers get only these options, not those in the URL.
    options.update(use_ssl=True, sniff_on_start=True, sniffer_timeout=2, sniff_timeout=30) if mode == "sniff" else None
else:
    options.update(request_timeout=90)
    place = {}
    options.update(sniff_before_requests=True, min_delay_between_sniffing=2, sniff_timeout=30) if mode == "sniff" else None
login = url.removeprefix("https://").rpartition("@")[0]
if login and elasticsearch.VERSION[0] < 8:
    options["http_auth"] = tuple(login.split(":"))
client = elasticsearch.Elasticsearch([url], **options)

number = 0
while not select.select([sys.stdin], [], [], 0.2)[0]:
    number += 1
    try:
        client.index(index="documents", id=f"{name}-{number}", body={"number": number}, **place)
        print(f"{name}-{number}", flush=True)
    except Exception as problem:
        print("failed", repr(problem)[:300], flush=True)
