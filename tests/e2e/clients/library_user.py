"""library_user.py URL CA_FILE INDEX: writes and reads with the installed client library, without retries, until its standard
input ends. Any failed request or missing document ends it with an error."""

import importlib.util
import select
import sys

url, ca_file, index = sys.argv[1:]
options = {"max_retries": 0, **({"ca_certs": ca_file} if ca_file else {})}
if importlib.util.find_spec("opensearchpy"):
    from opensearchpy import OpenSearch, helpers
    client = OpenSearch(url, timeout=90, **options)
else:
    from elasticsearch import Elasticsearch, helpers
    client = Elasticsearch(url, request_timeout=90, **options)

written = 0
while not select.select([sys.stdin], [], [], 0.3)[0]:
    helpers.bulk(client, [{"_index": index, "_id": str(number), "number": number} for number in range(written, written + 5)])
    written += 5
    assert client.get(index=index, id=str(written // 2))["_source"] == {"number": written // 2}
    assert client.search(index=index, size=1)["_shards"]["failed"] == 0
client.indices.refresh(index=index)
assert written > 0 and sorted(int(hit["_id"]) for hit in helpers.scan(client, index=index)) == list(range(written))
print(f"{written // 5 * 3} requests, none failed; {written} documents, none lost")
