"""bucket_test.py ESAAS: Elasticsearch 2.4.6 with its S3 plugin and a bucket of SeaweedFS, with keys from the secret store.

Every repository has keys and an endpoint before it is registered: without them the SDK would ask a metadata address.
"""

import contextlib
import json
import subprocess
import sys
import urllib.request

from cluster_story import ClusterStory
from documents import ask
from installation import Installation, fetched_tool, free_port

FIRST = ("first-access-key", "the first 'secret' key")
SECOND = ("second-access-key", "second/secret+key")


@contextlib.contextmanager
def running_bucket(esaas, tools):
    """The port of its S3 API, which has the bucket `backups`."""
    root = esaas.root / "seaweed"
    root.mkdir()
    credentials = [{"accessKey": access, "secretKey": secret} for access, secret in (FIRST, SECOND)]
    (root / "s3.json").write_text(json.dumps({"identities": [{"name": "shop", "credentials": credentials, "actions": ["Admin"]}]}))
    ports = {f"{part}.port{kind}": free_port() for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")}
    words = [tools / "bin/weed", "server", f"-dir={root}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-s3", f"-s3.config={root}/s3.json",
             "-s3.port.iceberg=0", f"-s3.localSocket={root}/s3.sock", f"-filer.localSocket={root}/filer.sock",
             "-master.volumeSizeLimitMB=16", "-volume.max=32", *(f"-{name}={port}" for name, port in ports.items())]

    def has_bucket():
        with contextlib.suppress(OSError):
            urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{ports['filer.port']}/buckets/backups/", method="POST"), timeout=10)
            return True
        return False

    with (root / "log").open("wb") as log, subprocess.Popen(words, cwd=root, stdout=log, stderr=log) as server:
        try:
            esaas.wait("the bucket is made", has_bucket)
            yield ports["s3.port"]
        finally:
            server.kill()


class Bucket(ClusterStory):
    def set_keys(self, access, secret, check=True):
        for name, value in (("access", access), ("secret", secret)):
            (self.esaas.root / name).write_text(value + "\n")
        done = self.do("keystore set", *(f"cloud.aws.{name}_key={self.esaas.root / name}" for name in ("access", "secret")), check=check)
        self.learn_addresses()
        return done

    def keeps_secrets(self):
        told = [self.esaas.run("--at", str(self.esaas.cluster(self.name)["revision"]), "events", "--json").stdout, (self.esaas.root / "esaas.log").read_text(),
                *(json.dumps(ask(self.known[0], path)) for path in ("/_nodes", "/_snapshot", "/_cluster/state"))]
        assert "register_repository" in told[0]
        assert not [secret for text in told for _, secret in (FIRST, SECOND) if secret in text]

    def run(self, tools, port):
        bucket = ("nightly", "backups/search", "--type", "s3", "--setting", f"endpoint=http://127.0.0.1:{port}", "--setting", "path_style_access=true")
        preview = self.esaas.run("cluster", "repository", "set", self.name, *bucket, "--dry-run", check=False).stdout
        assert "lack the plugin cloud-aws" in preview and "has no keys" in preview, preview
        self.do("plugin set", "cloud-aws", "--uri", f"file://{tools}/cloud-aws.zip")
        self.set_keys(*FIRST)
        self.do("repository set", *bucket)
        ask(self.known[0], "/orders", {"settings": {"number_of_shards": 1, "number_of_replicas": 0}}, "PUT")
        for n in range(7):
            ask(self.known[0], "/orders/order?refresh=true", {"n": n})
        self.do("snapshot create", "nightly", "first")
        self.report("a snapshot is in the bucket")
        slower = self.esaas.json("cluster", "repository", "set", self.name, "nightly", "--setting", "max_snapshot_bytes_per_sec=10mb", "--dry-run")
        assert all(key in json.dumps(slower["events"]) for key in ("endpoint", "max_snapshot_bytes_per_sec")), slower
        refused = self.set_keys(SECOND[0], "wrong", check=False)
        assert refused.returncode and "SignatureDoesNotMatch" in refused.stdout + refused.stderr, refused
        refused = self.do("snapshot create", "nightly", "second", check=False)
        assert "cannot read repository nightly" in refused.stdout + refused.stderr, refused
        self.report("a wrong key is refused with the bucket's reason")
        attempts = self.attempts()
        self.set_keys(*SECOND)
        assert self.attempts() != attempts, "the node cannot reload its keys"
        self.do("snapshot restore", "nightly", "first", "--into", "restored")
        restored = ClusterStory(self.esaas, "restored")
        restored.sign_in()
        assert ask(restored.known[0], "/orders/_count")["count"] == 7
        self.report("with new keys, it is restored into a new cluster")
        self.do("policy set", "--repository", "nightly", "--every", "1h", "--drill-every", "1d", "--correct")
        self.esaas.wait("the drill ends", lambda: self.esaas.cluster(self.name).get("drill", {}).get("finished_at"), timeout=400)
        drill = self.esaas.cluster(self.name)["drill"]
        assert (drill["failure"], drill["documents"]) == ("", 7), drill
        self.keeps_secrets()
        self.report("a drill has restored every document")


def main():
    tools = fetched_tool("bucket")
    with contextlib.ExitStack() as stack:
        esaas = Installation(sys.argv[1], "127.0.147.1", agents=3, version="2.4.6", unpacked=True)
        stack.callback(esaas.close)
        esaas.start()
        port = stack.enter_context(running_bucket(esaas, tools))
        esaas.run("tenant", "create", "shop")
        Bucket(esaas, "search").create_of("2.4.6", 1).run(tools, port)
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
