"""What the tests that follow one cluster through its life share: what is seen of it, its creation, writing beside it."""

import time

from documents import HealthWatch, Secured, Writer, ask
from engines import document_type

USER, PASSWORD = "tester", "a-password-for-tests"


class ClusterStory:
    """One cluster, called `name`. With `data_group` only that group's nodes are addresses for clients."""

    secured_address = Secured  # a handshake for each request, which notices a wrong certificate at once

    def __init__(self, esaas, name, data_group=None):
        self.esaas, self.name, self.data_group = esaas, name, data_group
        self.known = []
        self.began = time.monotonic()
        self.writer = self.watch = None
        self.authority = None  # of a secured cluster
        self.kind = document_type(esaas.version)

    def report(self, what):
        print(f"{time.monotonic() - self.began:6.1f} s  {what}", flush=True)

    # --- what is seen ---

    def addresses(self):
        return list(self.known)

    def reach(self, address):
        return self.secured_address(address, self.authority, USER, PASSWORD) if self.authority else address

    def endpoint(self):
        return self.reach(self.esaas.json("cluster", "endpoints", self.name)[0]["url"].split("://")[1])

    def versions(self):
        """Of each node, as it says."""
        return [node["version"] for node in ask(self.known[0], "/_nodes/plugins", timeout=20)["nodes"].values()]

    def learn_addresses(self):
        nodes = self.esaas.nodes(self.name).values()
        self.known = [self.reach(f"{n['place']['hostname']}:{n['place']['http_port']}") for n in nodes
                      if n.get("task", {}).get("joined") and not n["removing"]
                      and self.data_group in (None, n["group"])]

    def attempts(self):
        return {name: node["attempt"] for name, node in self.esaas.nodes(self.name).items()}

    def is_whole(self, count):
        cluster = self.esaas.cluster(self.name)
        joined = [n for n in cluster["nodes"] if n.get("task", {}).get("joined")]
        return (cluster["health"]["status"] == "green" and len(cluster["nodes"]) == count and len(joined) == count
                and cluster["health"]["nodes"] == count)

    def wait_whole(self, count, why):
        self.esaas.wait(f"{count} nodes, green, {why}", lambda: self.is_whole(count), timeout=180)

    # --- what happens ---

    def do(self, verb, *words, check=True):
        """An operation on the cluster, to its end."""
        return self.esaas.run("cluster", *verb.split(), self.name, *words, "--wait", "--timeout", str(600 * self.esaas.patience),
                              check=check, timeout=630)

    def set_user(self, name, role, password=PASSWORD):
        file = self.esaas.root / "password"
        file.write_text(password + "\n")
        self.do("user set", name, "--role", role, "--password-file", file)

    def sign_in(self):
        """Makes a user for the test if the cluster is secured."""
        self.authority = None
        if self.esaas.cluster(self.name)["spec"].get("security"):
            self.set_user(USER, "admin")
            self.authority = self.esaas.run("cluster", "ca", self.name).stdout
        self.learn_addresses()

    def create_of(self, version, nodes, *words, tenant="shop", mem_mib=512, disk_mib=1024):
        self.do("create", "--tenant", tenant, "--version", version, "--nodes", str(nodes), "--cpus-milli", "500",
                "--mem-mib", str(mem_mib), "--disk-mib", str(disk_mib), "--reason", "test", *words)
        self.sign_in()
        return self

    def create_three(self, *words):
        self.esaas.run("tenant", "create", "shop")
        self.create_of(self.esaas.version, 3, *words)
        self.wait_whole(3, "created")
        self.learn_addresses()

    def begin_writing(self, **pace):
        """A writer, and from the moment that its index is whole a watch on the health."""
        self.writer, self.watch = Writer(self.addresses, kind=self.kind, **pace), HealthWatch(self.addresses)
        self.writer.start()
        self.esaas.wait("documents are written", lambda: self.writer.acknowledged > 100)
        self.wait_whole(3, "with an index")
        self.watch.start()

    def end_writing(self):
        """No acknowledged document is missing, and the cluster was never red."""
        writer, watch = self.writer, self.watch
        writer.stop()
        watch.stop()
        missing = writer.missing(self.known[0])
        count = ask(self.known[0], "/documents/_count")["count"]
        print(f"          {writer.acknowledged} documents acknowledged, {writer.failed} refused, {count} counted, "
              f"{len(missing)} missing; health seen: {watch.seen}")
        for moment, address, health in watch.reds[:20]:
            print(f"{moment - self.began:6.1f} s  red, says {address}: {health}")
        assert not missing, f"acknowledged documents are missing: {missing[:10]}"
        assert writer.acknowledged > 300, "the writer wrote too little to show anything"
        assert watch.seen["red"] == 0 and watch.seen["green"] > 0, watch.seen

    def delete(self):
        self.esaas.run("cluster", "delete", self.name, "--confirm", self.name, "--wait", "--timeout", "180")
