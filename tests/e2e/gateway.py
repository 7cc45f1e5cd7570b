"""`esaas gateway` beside an installation."""

import os
import signal
import subprocess
import urllib.request


class Gateway:
    """It listens on `address`, which no other story uses, so every story can have the same ports."""

    def __init__(self, esaas, address, domain=None, keys=""):
        """Before the installation starts. `keys` are further ones of [gateway]."""
        self.esaas, self.address, self.process = esaas, address, None
        self.folder, self.log = esaas.root / "gateway", esaas.root / "gateway.log"
        with open(esaas.root / "esaas.toml", "a") as file:
            file.write(f'\n[gateway]\ndomain = "{domain or address}"\nfirst_port = 19200\nlast_port = 19299\n{keys}\n')

    def start(self, *words):
        token = self.esaas.root / "gateway-token"
        if not token.exists():
            self.esaas.run("token", "create", "gateway", "--service", "gateway", "--out", token)
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([self.esaas.binary, "--server", f"http://127.0.0.1:{self.esaas.port}", "--token-file", token,
                                             "gateway", "--data-dir", self.folder, "--listen", self.address, *words], stdout=log, stderr=log)

    def connection(self, cluster):
        return self.esaas.get(f"/v1/clusters/{cluster}/connection")

    def wait_served(self, url, tls=None):
        def is_ready():
            try:
                return urllib.request.urlopen(url + "/_esaas/ready", context=tls, timeout=5).status == 200
            except OSError:
                assert self.process.poll() is None, self.log.read_text()
                return False
        self.esaas.wait(f"{url} is served", is_ready, 60)

    def kill(self):
        """As a crash of its machine would."""
        self.process.kill()
        self.process.wait()
        for pid in self.esaas.companions("haproxy", "haproxy.pid"):
            os.kill(pid, signal.SIGKILL)

    def close(self):
        if self.process is not None:
            self.kill()
