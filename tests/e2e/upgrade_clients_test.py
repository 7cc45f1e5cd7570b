"""upgrade_clients_test.py ESAAS FROM TO: programs that others wrote use the stable address during a rolling upgrade. No request
may fail and no document may be lost. The library of Elasticsearch 9 refuses nodes of 8, so it runs during a restart afterwards.
"""

import json
import os
import subprocess
import sys
import time
from pathlib import Path
from urllib.parse import quote

from cluster_story import PASSWORD, USER, ClusterStory
from documents import ask
from engines import CURRENT, named, number, product
from installation import Installation, fetched_tool

BATCH = 20


class UpgradeClients(ClusterStory):
    def dump(self, source, target):
        # One page, since a scroll ends with the node that holds it.
        done = subprocess.run([self.elasticdump, f"--input={source}", f"--output={target}", "--type=data", f"--size={BATCH}",
                               f"--limit={BATCH}", "--overwrite", "--retryAttempts=0"], capture_output=True, text=True, timeout=120,
                              env={**os.environ, "NODE_EXTRA_CA_CERTS": self.ca_file})
        assert done.returncode == 0 and "rror" not in done.stdout, done.stdout + done.stderr

    def dump_in_and_out(self):
        file = self.esaas.root / "batch.json"
        file.write_text("".join(json.dumps({"_id": str(self.dumped + n), "_source": {"n": n}}) + "\n" for n in range(BATCH)))
        self.dump(file, f"{self.url}/dumped")
        self.dumped += BATCH
        self.dump(f"{self.url}/dumped", file)
        assert len(file.read_text().splitlines()) == BATCH

    def during(self, library, verb, *words):
        ask(self.known[0], f"/{library}?wait_for_active_shards=all", {"settings": {"number_of_replicas": 1}}, "PUT", 60)
        command = [fetched_tool("clients", library) / "bin/python", Path(__file__).parent / "clients/library_user.py"]
        with subprocess.Popen([*command, self.url, self.ca_file, library], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              text=True) as client:
            operation = self.esaas.json("cluster", verb, self.name, *words)["operation_id"]
            while (record := self.esaas.json("operation", "show", operation))["status"] == "running":
                self.dump_in_and_out()
                time.sleep(8)
            said, _ = client.communicate(timeout=120)
        assert record["status"] == "succeeded" and client.returncode == 0, record
        ask(self.known[0], "/dumped/_refresh", method="POST", timeout=30)
        assert ask(self.known[0], "/dumped/_count")["count"] == self.dumped
        self.report(f"{verb}: {library}: {said.strip()}; elasticdump: {self.dumped} documents, none lost")

    def run(self, target):
        self.elasticdump = fetched_tool("clients", "elasticdump") / "node_modules/.bin/elasticdump"
        is_opensearch = product(target) == "opensearch"
        self.esaas.start()
        self.create_three(*["--no-security"] * is_opensearch)
        self.do("proxies", "--count", "1")
        self.url, self.ca_file, self.dumped = f"http://{self.endpoint()}", "", 0
        if self.authority:
            self.url, self.ca_file = f"https://{USER}:{quote(PASSWORD)}@{self.endpoint()}", str(self.esaas.root / "ca.pem")
            Path(self.ca_file).write_text(self.authority)
        self.dump_in_and_out()
        self.during("current-opensearch" if is_opensearch else "current-8", "upgrade", target)
        assert self.versions() == [number(target)] * 3
        if not is_opensearch:
            self.during("current-9", "restart")


def main():
    before, after = map(named, sys.argv[2:])
    esaas = Installation(sys.argv[1], first_agent_address=f"127.0.65.{11 + 10 * CURRENT.index(before)}", version=before,
                         other_versions=[after])
    try:
        UpgradeClients(esaas, "search").run(after)
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
