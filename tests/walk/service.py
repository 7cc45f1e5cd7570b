"""One address with its clients, and the clusters that are or were behind it."""

import base64
import random

from checker import Ledger
from cluster_story import PASSWORD, USER
from documents import Secured, Writer, ask

SINGLE, DOUBLE = "single", "double"  # the indices that are written all the time, by their copies at the start


class Plain(str):
    """An address without TLS. The password is for proxies that ask for one."""

    headers = {"Authorization": "Basic " + base64.b64encode(f"{USER}:{PASSWORD}".encode()).decode()}


class ServiceWriter(Writer):
    def __init__(self, service, index):
        super().__init__(lambda: service.addresses, index, pause=0.3)
        self.service = service

    def put(self, address, identifier, number):
        self.service.write(address, self.index, identifier, {"number": number})


class Service:
    def __init__(self, name):
        self.name = name
        self.members = []  # names of its clusters
        self.front = None  # the cluster whose proxies the clients use
        self.addresses = []
        self.ledger = Ledger()
        self.writers = [ServiceWriter(self, index) for index in (SINGLE, DOUBLE)]
        self.notes = []  # small indices that the owner wrote once
        self.checked_notes = set()  # those that a check has read
        self.deleted_notes = {}  # {index: {id: source}}
        self.snapshots = []  # (cluster, name, the checked notes that it has)
        self.restores = []  # (operation, cluster, index, {id: source}), demanded again if the operation succeeds
        self.unwanted = {"uncopyable"}  # indices that the owner deletes when it sees them
        self.blocked = set()  # indices whose writes the owner blocked
        self.has_uncopyable_index = False
        self._kind = None

    def reach(self, endpoint, authority):
        """`authority()` is asked only for TLS."""
        scheme, address = endpoint.split("://")
        return Secured(address, authority(), USER, PASSWORD) if scheme == "https" else Plain(address)

    def address(self):
        addresses = self.addresses
        if not addresses:
            raise ConnectionError(f"{self.front} has no address")
        return random.choice(addresses)

    def ask(self, path, body=None, method=None, timeout=3):
        return ask(self.address(), path, body, method, timeout)

    def kind(self, address, timeout):
        """The type of documents that the engine behind the address takes."""
        kind = self._kind
        if kind is None:
            version = ask(address, "/", timeout=timeout)["version"]
            is_typed = "distribution" not in version and int(version["number"].split(".")[0]) < 7
            kind = self._kind = "document" if is_typed else "_doc"
        return kind

    def write(self, address, index, identifier, source, timeout=20):
        """After a failure the type is asked for again: another engine may be behind the address by then."""
        try:
            ask(address, f"/{index}/{self.kind(address, timeout)}/{identifier}", source, "PUT", timeout)
        except OSError:
            self._kind = None
            raise
        self.ledger.acknowledge(index, identifier, source)

    def stop_writers(self):
        for writer in self.writers:
            if writer.ident is not None:
                writer.stop()
        self.writers = []
