"""schemathesis_test.py ESAAS [EXAMPLES]: requests that schemathesis generates from the served description get no 500, and no response
that the description does not allow.

Reads go to a running cluster. Changes go to an installation whose agent is too small for any node, and those of sinks are dry
runs: a generated URL is never fetched or called. Generating requests keeps a core busy, so the two run at the same time.
"""

import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from installation import Installation, fetched_tool

CHECKS = "not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance"
# 503 says that Elasticsearch or an agent cannot be asked now.
CONFIG = """
[checks.not_a_server_error]
expected-statuses = ["2xx", "3xx", "4xx", "503"]
[parameters]
"path.cluster" = "logs"
"path.tenant" = "shop"
"path.node" = "data-0"
"path.person" = "admin"
"path.token" = "tok-none"
"path.operation" = "{operation}"
[[operations]]
include-path = "/v1/events"
parameters = {{ "query.at" = "5" }}  # a stream of the past ends
[[operations]]
include-name = "PUT /v1/sinks/{{sink}}"
parameters = {{ "query.dry_run" = "true" }}
"""


def run(tools, esaas, examples, is_running, *selection):
    try:
        esaas.start()
        esaas.run("tenant", "create", "shop")
        created = esaas.json("cluster", "create", "logs", "--tenant", "shop", "--version", esaas.version, "--nodes", "1",
                             "--cpus-milli", "500", "--mem-mib", "512", "--disk-mib", "1024")
        if is_running:
            esaas.wait("the cluster runs", lambda: esaas.cluster("logs")["bootstrapped"], timeout=300)
        (esaas.root / "schemathesis.toml").write_text(CONFIG.format(operation=created["operation_id"]))
        server = f"http://127.0.0.1:{esaas.port}"
        token = (esaas.data / "admin-token").read_text().strip()
        done = subprocess.run([tools / "bin/python", "-c", "from schemathesis.cli import schemathesis; schemathesis()", "run",
                               server + "/v1/openapi.yaml", "--url", server, "--header", "Authorization: Bearer " + token,
                               "--checks", CHECKS, "--phases", "examples,fuzzing", "--max-examples", examples, "--seed", "1",
                               "--request-timeout", "60", "--suppress-health-check", "all", "--no-shrink", *selection], cwd=esaas.root,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        print(done.stdout, flush=True)
        assert esaas.server.poll() is None, (esaas.root / "esaas.log").read_text()[-2000:]
        assert not esaas.json("sink", "list")
        return done.returncode
    finally:
        esaas.close()


def main(binary, examples="25"):
    tools = fetched_tool("schemathesis")
    usual = Installation(binary, "127.0.21.15", agents=1)
    small = Installation(binary, "127.0.21.16", agents=1, embedded_settings="mem_mib = 64\n")
    with ThreadPoolExecutor() as pool:
        reads = pool.submit(run, tools, usual, examples, True, "--include-method", "GET")
        return run(tools, small, examples, False, "--exclude-method", "GET") | reads.result()


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
