"""A cluster that is started without ESaaS, as its owner's scripts would do it."""

import json
import os
import shutil
import subprocess
import tarfile

from documents import ask
from installation import elasticsearch_archive, java_home

NAME = "Legacy_Search"
HTTP_PORT, TRANSPORT_PORT = 29200, 29300


class OldCluster:
    """`masters` and `data` are numbers of nodes, on consecutive addresses from `network`.1. Without masters the data nodes vote."""

    def __init__(self, root, version, network, masters, data, heap_mib=256):
        self.root, self.version, self.heap_mib = root / "old", version, heap_mib
        with tarfile.open(elasticsearch_archive(version)) as archive:
            archive.extractall(self.root)
        (self.home,) = self.root.iterdir()
        names = [f"es-m{number}" for number in range(masters)] + [f"es-d{number}" for number in range(data)]
        self.hosts = {name: f"{network}.{number + 1}" for number, name in enumerate(names)}
        self.masters = names[:masters] or names
        self.processes = {}

    def address(self, name):
        return f"{self.hosts[name]}:{HTTP_PORT}"

    def allow(self, esaas):
        """In the configuration of a controller that is about to start. Returns the URL."""
        url = f"http://{self.address('es-d0')}"
        with (esaas.root / "esaas.toml").open("a") as file:
            file.write(f'\n[[remote]]\nurl = "{url}"\ntenants = ["shop"]\ntake_over = true\n')
        return url

    def settings(self, name, seeds):
        settings = {"cluster.name": NAME, "node.name": name, "network.host": self.hosts[name], "http.port": HTTP_PORT,
                    "node.master": name in self.masters, "node.data": name.startswith("es-d"), "path.data": self.root / name / "data",
                    "path.logs": self.root / name / "logs", "indices.fielddata.cache.size": "20%"}
        hosts = ",".join([*seeds, *(f"{self.hosts[one]}:{TRANSPORT_PORT}" for one in self.masters)])
        if self.version.startswith("2."):
            return {**settings, "transport.tcp.port": TRANSPORT_PORT, "discovery.zen.ping.unicast.hosts": hosts,
                    "discovery.zen.minimum_master_nodes": len(self.masters) // 2 + 1}
        first = {} if seeds else {"cluster.initial_master_nodes": ",".join(self.masters)}
        return {**settings, "transport.port": TRANSPORT_PORT, "discovery.seed_hosts": hosts, **first}

    def start(self, name, seeds=(), empty=False):
        folder = self.root / name
        if empty:
            shutil.rmtree(folder)
        if not folder.exists():
            shutil.copytree(self.home / "config", folder / "config")
        (folder / "config/elasticsearch.yml").write_text("".join(f"{key}: {json.dumps(value, default=str)}\n" for key, value in self.settings(name, seeds).items()))
        (self.home / "logs").mkdir(exist_ok=True)
        user = {"user": "nobody"} if os.getuid() == 0 else {}
        if user:
            subprocess.run(["chown", "-R", "nobody", folder, self.home], check=True)
        heap = f"-Xms{self.heap_mib}m -Xmx{self.heap_mib}m" + " -XX:TieredStopAtLevel=1" * (self.heap_mib <= 256)
        environment = {"PATH": os.environ["PATH"], "ES_PATH_CONF": str(folder / "config"), "ES_JAVA_OPTS": heap,
                       **dict.fromkeys(("JAVA_HOME", "ES_JAVA_HOME"), java_home(self.version))}
        command = [self.home / "bin/elasticsearch"]
        if self.version.startswith("2."):
            command.append(f"-Des.path.conf={folder}/config")
            environment["ES_GC_OPTS"] = "-XX:+UseSerialGC"
        with (self.root / f"{name}.log").open("a") as log:
            self.processes[name] = subprocess.Popen(command, env=environment, stdout=log, stderr=log, cwd=self.home, **user)

    def stop(self, name):
        process = self.processes.pop(name)
        process.terminate()
        process.wait(60)

    def ask(self, path, body=None, method=None):
        return ask(self.address(next(iter(self.processes))), path, body, method, timeout=30)

    def is_whole(self):
        try:
            return self.ask("/_cluster/health")["number_of_nodes"] == len(self.hosts)
        except OSError:
            return False

    def close(self):
        for process in self.processes.values():
            process.kill()
            process.wait()
