"""marathon_test.py ESAAS: an export of Marathon becomes a cluster with a proxy. The import is broken off and repeated, and the
commands that it prints move the documents from a node that esaas does not manage. Its other commands take such a node over."""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
import urllib.request

from indexing import configure
from installation import Installation, elasticsearch_archive, free_port, java_home, skip
from old_cluster import OldCluster

VERSION = "2.3.3"
DOCUMENTS = 200
SECRET = "planted-in-the-environment"
NOBODY = 65534
EXPORT = {"id": "/shop/logs", "apps": [
    {"id": "es-master", "cpus": 0.2, "mem": 512, "cmd": "bin/elasticsearch -Des.node.data=false -Des.http.port=$PORT0",
     "uris": [f"https://files.example/elasticsearch-{VERSION}.tar.gz"]},
    {"id": "es-datanode", "cpus": 0.2, "mem": 512, "cmd": "bin/elasticsearch -Des.threadpool.bulk.queue_size=321",
     "env": {"S3_SECRET": SECRET}, "constraints": [["hostname", "UNIQUE"]],
     "container": {"type": "MESOS", "volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 512}}]}},
    {"id": "bamboo-haproxy", "cpus": 0.1, "mem": 256, "cmd": "./run"},
    {"id": "logstash", "cmd": "bin/logstash -f pipeline.conf", "env": {"KAFKA_TOPICS": "access"}},
]}


def send(url, method="GET", body=None):
    with urllib.request.urlopen(urllib.request.Request(url, body and body.encode(), method=method), timeout=60) as answer:
        return json.loads(answer.read())


def answers(url):
    with contextlib.suppress(OSError):
        return send(url)
    return None


@contextlib.contextmanager
def old_node(esaas):
    home, port = esaas.root / "old", free_port()
    home.mkdir()
    subprocess.run(["tar", "xzf", elasticsearch_archive(VERSION), "--strip-components=1", "-C", home], check=True)
    settings = {"network.host": "127.0.0.1", "http.port": port, "node.local": "true",
                "index.number_of_replicas": 0, "cluster.routing.allocation.disk.threshold_enabled": "false"}
    (home / "config/elasticsearch.yml").write_text("".join(f"{key}: {value}\n" for key, value in settings.items()))
    user = NOBODY if os.getuid() == 0 else None
    if user:
        subprocess.run(["chown", "-R", str(user), home], check=True)
    environment = {"PATH": os.environ["PATH"], "JAVA_HOME": java_home(), "ES_GC_OPTS": "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"}
    process = subprocess.Popen(["bash", home / "bin/elasticsearch"], cwd=home, env=environment, user=user,
                               stdout=subprocess.DEVNULL, process_group=0)
    try:
        url = f"http://127.0.0.1:{port}"
        esaas.wait("the old node answers", lambda: answers(url + "/_cluster/health?wait_for_status=yellow"))
        yield url
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def imported(esaas, *options, code=0):
    """The proposal, and the status of each step."""
    done = esaas.run("import", "marathon", esaas.root / "apps.json", "--json", *options, check=False)
    assert done.returncode == code and SECRET not in done.stdout + done.stderr, done
    proposal, = json.loads(done.stdout)["clusters"]
    return proposal, {step["step"]: step["status"] for step in proposal["steps"]}


def create(esaas):
    (esaas.root / "apps.json").write_text(json.dumps(EXPORT))
    esaas.start()
    assert imported(esaas, "--apply", code=3)[1] == {"dry run": "refused"}, "there is no tenant yet"
    esaas.run("tenant", "create", "shop")
    assert imported(esaas)[1] == {"dry run": "accepted"}
    assert esaas.json("cluster", "list") == []
    assert imported(esaas, "--apply", "--timeout", "0", code=5)[1]["cluster"] == "unfinished"
    assert imported(esaas, "--apply")[1] == {"cluster": "exists", "proxy": "created", "indexer": "deferred"}
    kinds = {kind["name"] for kind in esaas.json("cluster", "companion", "kinds")}
    assert {one["body"].get("kind", "haproxy") for one in imported(esaas)[0]["companions"]} <= kinds, "an installation has them"
    revision = esaas.cluster("logs")["revision"]
    proposal, steps = imported(esaas, "--apply")
    assert steps["proxy"] == "exists" and esaas.cluster("logs")["revision"] == revision
    assert imported(esaas, "--apply", "--tenant", "other", code=3)[1] == {"cluster": "refused"}
    return proposal


def run_commands(esaas, commands, old):
    environment = dict(os.environ, OLD=old, no_proxy="*",
                       ESAAS_SERVER=f"http://127.0.0.1:{esaas.port}", ESAAS_TOKEN_FILE=str(esaas.data / "admin-token"))
    script = "\n".join(['esaas() { "$0" "$@"; }', *commands])
    subprocess.run(["sh", "-ec", script, esaas.binary], env=environment, check=True, timeout=240)


def take_over(esaas):
    esaas.run("cluster", "delete", "logs", "--now", "--confirm", "logs", "--wait")
    commands = imported(esaas)[0]["take_over_commands"]
    assert not imported(esaas, "--version", "2.4.6", code=3)[0]["take_over_commands"], "a take-over changes no version"
    with contextlib.closing(OldCluster(esaas.root / "second", VERSION, "127.0.117", masters=0, data=1)) as old:
        old.start("es-d0")
        esaas.stop()
        url = old.allow(esaas)
        esaas.start()
        esaas.wait("the old node answers", old.is_whole)
        old.ask("/access/line/1?refresh=true", {"number": 1}, "PUT")
        middle = next(at for at, line in enumerate(commands) if "--apply" in line)
        run_commands(esaas, commands[:middle], url)
        assert imported(esaas, "--apply")[1] == {"cluster": "exists", "proxy": "created", "indexer": "deferred"}
        esaas.run("cluster", "resize", "logs", "--cpus-milli", "300", "--wait")
        run_commands(esaas, commands[middle:], url)
        old.stop("es-d0")
    place = esaas.nodes("logs")["proxy-0"]["place"]
    esaas.wait("the document is there", lambda: (answers(f"http://{place['hostname']}:{place['http_port']}/access/_count") or {}).get("count") == 1)


def move_data(esaas, commands):
    with old_node(esaas) as old:
        bulk = "".join(f'{{"index":{{}}}}\n{{"number":{number}}}\n' for number in range(DOCUMENTS))
        assert not send(old + "/access/line/_bulk", "POST", bulk)["errors"]
        esaas.stop()
        configure(esaas, f'[[remote]]\nurl = "{old}"\ntenants = ["shop"]\n')
        esaas.start()
        run_commands(esaas, commands, old)
    place = esaas.nodes("logs")["proxy-0"]["place"]
    new = f"http://{place['hostname']}:{place['http_port']}"
    esaas.wait("all documents are there", lambda: (answers(new + "/access/_count") or {}).get("count") == DOCUMENTS, timeout=30)
    assert 321 in [node["thread_pool"]["bulk"]["queue_size"] for node in send(new + "/_nodes/thread_pool")["nodes"].values()]


def main():
    if shutil.which("haproxy", path=os.environ.get("PATH", "") + ":/usr/sbin") is None:
        skip("HAProxy is not installed: run .ci/setup")
    esaas = Installation(sys.argv[1], first_agent_address="127.0.117.11", agents=3, version=VERSION)
    try:
        move_data(esaas, create(esaas)["data_commands"])
        take_over(esaas)
        esaas.stop()
        assert imported(esaas)[1] == {"dry run": "skipped"}
    finally:
        esaas.close()
    print("1 passed, 0 failed")


if __name__ == "__main__":
    main()
