"""copies_test.py ESAAS life|standby: copies of real clusters behind one address.

life: a cluster goes from Elasticsearch 2.3.3 to OpenSearch 3.5, back and forth again, and on to Elasticsearch 9.2, where it is
secured. A client writes to the same address all the way. The agents' Java is too new for Elasticsearch 2, so they download one.
standby: a secured standby takes over by itself, and the writes that it never got are counted.
"""

import hashlib
import os
import signal
import subprocess
import sys
import time

from cluster_story import PASSWORD, USER
from documents import Secured, Writer, ask
from installation import Installation, java_home
from killing import Killing

FIRST, SECOND, THIRD, SECURED = "2.3.3", "opensearch 3.5.0", "9.2.0", "opensearch 2.19.1"


class AnyEngineWriter(Writer):
    """Uses the path of the engine that is behind the address at the moment."""

    def put(self, address, identifier, number):
        self.kind = "document" if ask(address, "/")["version"]["number"] == FIRST else "_doc"
        super().put(address, identifier, number)


class Copied(Killing):
    def following(self):
        return self.esaas.cluster(self.name).get("following", {})

    def follows(self, source):
        self.esaas.wait(f"{self.name} follows", lambda: self.following().get("stage") == "following", timeout=240)
        assert self.following()["source"] == source.name
        return self.following()

    def leads(self, address, writer):
        seen = writer.acknowledged
        self.esaas.wait("writes go on", lambda: writer.acknowledged > seen + 10)
        assert ask(address, "/")["cluster_name"] == self.name and not writer.missing(address)
        self.report(f"{self.name} ({self.versions()[0]}) has all {writer.acknowledged} acknowledged documents; "
                    f"{writer.failed} writes were refused so far")


def offer_java_as_download(esaas):
    archive = esaas.root / "java.tar.gz"
    subprocess.run(["tar", "-c", "-I", "gzip --fast", "--exclude=*.jsa", "--exclude=src.zip", "-f", archive, "-C", java_home(FIRST),
                    "./bin", "./conf", "./lib", "./release"], check=True)
    keys = f'"{java_home(SECOND)}"\njava_uri = "file://{archive}"\njava_sha256 = "{hashlib.sha256(archive.read_bytes()).hexdigest()}"'
    file = esaas.root / "esaas.toml"
    file.write_text(file.read_text().replace(f'"{java_home(FIRST)}"', keys, 1))


def life(esaas):
    old = Copied(esaas, "old").create_of(FIRST, 2)
    assert os.readlink(f"/proc/{old.pids()['data-0']}/exe").startswith(str(esaas.root)), "its Java was downloaded"
    old.do("proxies", "--count", "1")
    address = old.endpoint()
    writer = AnyEngineWriter(lambda: [address], pause=0.05)
    writer.start()
    old.leads(address, writer)
    ask(address, "/documents/_search", {"query": {"range": {"number": {"lt": 5}}}, "sort": "number"})
    ask(address, "/documents/_search", {"query": {"filtered": {"filter": {"term": {"number": 4711}}}}})
    refused = old.do("upgrade", SECOND, check=False)
    assert "supports no upgrade" in refused.stderr and "esaas cluster follower create" in refused.stderr, refused

    new = Copied(esaas, "new").create_of("OpenSearch-3.5.0", 1)
    stopped = new.do("copy old", check=False).stdout
    assert "1 of 2 queries" in stopped and "filtered" in stopped and "4711" not in stopped, stopped
    new.report(stopped.strip())
    operation = esaas.json("cluster", "switch", "new", "--accept-differences")["operation_id"]
    esaas.wait("the last pass begins", lambda: new.following().get("stage") in ("last_pass", None))
    new.kill_controller(away=0)
    esaas.run("operation", "wait", operation)
    for leader, follower in ((new, old), (old, new)):
        leader.leads(address, writer)
        assert follower.follows(leader)["lost_writes"] == 0
        follower.do("switch", "--accept-differences")
    old.follows(new)
    old.do("release", "--confirm", "old")
    assert list(esaas.nodes("old")) == ["proxy-0"] and not old.pids()
    assert "delete old first" in new.do("delete", "--confirm", "new", check=False).stderr

    last = Copied(esaas, "last").create_of(THIRD, 1, "--no-security")
    switched = last.do("copy new", "--accept-differences").stdout
    assert "The address leads to last." in switched, switched  # the proxies are those of a third cluster
    last.leads(address, writer)
    assert new.follows(last)["lost_writes"] == 0
    new.do("release", "--detach", "--confirm", "new")
    assert [each["index"] for each in ask(new.known[0], "/_cat/indices?format=json&expand_wildcards=all")] == ["documents"]
    new.delete()
    writer.stop()
    last.do("security", "on", "--confirm", "last")
    last.sign_in()
    esaas.wait("the address speaks TLS", lambda: old.attempts()["proxy-0"] == 2 and esaas.json("cluster", "endpoints", "old")[0]["serves"])
    assert not writer.missing(Secured(address, esaas.run("cluster", "ca", "old").stdout, USER, PASSWORD))
    old.report(f"secured: all {writer.acknowledged} documents are still at {address}")


def standby(esaas):
    first = Copied(esaas, "first").create_of(SECURED, 1)
    first.do("proxies", "--count", "1")
    first.set_user("app", "writer")
    address = Secured(first.endpoint(), first.authority, "app", PASSWORD)

    def write(numbers):
        for number in numbers:
            ask(address, f"/orders/_doc/{number}?refresh=true", {"number": number}, "PUT", 30)

    def leader():
        try:
            return ask(address, "/", timeout=1)["cluster_name"]
        except OSError:
            return None

    write(range(20))
    second = Copied(esaas, "second").create_of(SECURED, 1)
    second.do("copy first", "--standby", "--failover")
    write(range(20, 30))
    esaas.wait("the standby follows", lambda: ask(second.known[0], "/orders/_count")["count"] == 30)
    for alias in ("one", "two"):  # the second is copied by a later pass than those documents, so theirs has ended
        ask(first.known[0], f"/orders/_alias/{alias}", {}, "PUT")
        esaas.wait("the alias is copied", lambda alias=alias: alias in ask(second.known[0], "/orders/_alias")["orders"]["aliases"])
    ask(first.known[0], "/orders/_alias/one,two", method="DELETE")
    esaas.wait("the last aliases are removed", lambda: not ask(second.known[0], "/orders/_alias")["orders"]["aliases"])
    esaas.server.send_signal(signal.SIGSTOP)
    write(range(30, 37))
    first.kill_process("data-0")
    esaas.server.send_signal(signal.SIGCONT)
    began = time.monotonic()
    esaas.wait("the address moves", lambda: leader() == "second")
    first.report(f"the address moved {time.monotonic() - began:.1f} s after the node was killed")
    write(range(40, 45))
    assert first.follows(second)["lost_writes"] == 7
    print(esaas.run("cluster", "following", "first").stdout)
    assert ask(address, "/esaas-lost-writes/_count")["count"] == 7
    began = time.monotonic()
    first.do("switch", "--force", "--confirm", "first")
    esaas.wait("the address moves back", lambda: leader() == "first")
    first.report(f"a forced switch moved it back in {time.monotonic() - began:.1f} s")
    assert second.follows(first)["lost_writes"] == 0 and ask(address, "/orders/_count")["count"] == 35


def main():
    is_life = sys.argv[2] == "life"
    esaas = Installation(sys.argv[1], first_agent_address="127.0.66.11" if is_life else "127.0.66.21",
                         version=FIRST if is_life else SECURED, other_versions=[SECOND, THIRD] * is_life)
    try:
        if is_life:
            offer_java_as_download(esaas)
        esaas.start()
        esaas.run("tenant", "create", "shop")
        (life if is_life else standby)(esaas)
        esaas.stop()
        assert "equal" in esaas.run("log", "fold", "--data-dir", esaas.data).stdout
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
