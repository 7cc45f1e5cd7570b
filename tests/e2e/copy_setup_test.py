"""copy_setup_test.py ESAAS: two clusters of 2.4.6 that are set up differently, in ways that no index shows.

A copy that waits for a document that is not JSON names it. The nodes' own settings, and a cluster setting and a template that only
the target has, change what clients' requests do, so they show as differences.
"""

import sys
import urllib.request

from followers import installed, pair, says

VERSION = "2.4.6"
DIFFERENCES = ("index.query.bool.max_clause_count", "action.destructive_requires_name", "_template/own")


def stalled(a, b):
    a.create_index("odd")
    request = urllib.request.Request(f"http://{a.known[0]}/odd/document/marked", b'\xef\xbb\xbf{"number":1}',
                                     {"Content-Type": "application/json"}, method="PUT")
    urllib.request.urlopen(request, timeout=60).close()
    operation = a.esaas.json("cluster", "copy", "a", "b")["operation_id"]
    a.esaas.wait("the copy is stalled", lambda: "copy_is_stalled" in b.holds())
    b.wait_count("orders", 5)
    waited = a.esaas.run("operation", "wait", operation, "--timeout", "5", check=False)
    says(waited.stdout + waited.stderr, "index odd", "document marked is not JSON")
    says(a.esaas.run("why", "operation", operation).stdout, "index odd", "document marked is not JSON")
    b.report("the copy waits, and names the index and the document")
    a.ask("/odd/document/marked", {"number": 1}, "PUT")
    return operation


def story(a, b):
    a.do("configure", "index.query.bool.max_clause_count=5000")
    a.fill("orders", 5)
    b.do("settings", "--persistent", "action.destructive_requires_name=true")
    b.ask("/_template/own", {"template": "logs-*", "mappings": {"_default_": {"dynamic": "strict"}}}, "PUT")
    done = a.esaas.run("operation", "wait", stalled(a, b), check=False)
    assert done.returncode == 1 and b.count("odd") == 1, done
    says(done.stdout, *DIFFERENCES)
    b.has_switched(a, b.do("switch", "--accept-differences"), *DIFFERENCES)
    b.report("settings of the nodes, and a setting and a template of the target alone, show as differences")


def main():
    with installed(sys.argv[1], "127.0.67.151", VERSION) as esaas:
        story(*pair(esaas, VERSION, VERSION))


if __name__ == "__main__":
    main()
