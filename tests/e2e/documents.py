"""Clients of a managed cluster: one that writes all the time and remembers what was acknowledged, one that checks all the time
that it is there, and a watch on the cluster's health."""

import base64
import functools
import http.client
import io
import json
import queue
import random
import select
import ssl
import threading
import time
import urllib.error
import urllib.request

NO_MASTER_BLOCK = "2"  # its id; the engines word it differently


class Secured(str):
    """An address of a secured cluster, with what a client needs there."""

    def __new__(cls, address, authority, user=None, password=None):
        secured = super().__new__(cls, address)
        secured.tls = ssl.create_default_context(cadata=authority)
        secured.tls.verify_flags |= ssl.VERIFY_X509_STRICT
        secured.headers = {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()} if user else {}
        return secured


class KeptAlive(Secured):
    """A secured address whose connections are used again. A handshake costs a node more than the request behind it."""

    def __init__(self, *_):
        self._idle = queue.SimpleQueue()

    def open(self, request, timeout):
        """Like urlopen."""
        try:
            connection = self._idle.get_nowait()
        except queue.Empty:
            connection = http.client.HTTPSConnection(self, context=self.tls)
        connection.timeout = timeout
        if connection.sock:
            connection.sock.settimeout(timeout)
            if select.select([connection.sock], [], [], 0)[0]:  # the node has closed it
                connection.close()
        connection.request(request.get_method(), request.selector, request.data, request.headers)
        answer = connection.getresponse()
        body = io.BytesIO(answer.read())
        self._idle.put(connection)
        if answer.status >= 300:
            raise urllib.error.HTTPError(request.full_url, answer.status, answer.reason, answer.headers, body)
        return body


def ask(address, path, body=None, method=None, timeout=5):
    """OSError when there is no whole answer, or one of another status than 2xx. A body of bytes is sent as it is."""
    tls = getattr(address, "tls", None)
    request = urllib.request.Request(f"{'https' if tls else 'http'}://{address}{path}", method=method,
                                     headers={"Content-Type": "application/json", **getattr(address, "headers", {})},
                                     data=body if body is None or isinstance(body, bytes) else json.dumps(body).encode())
    send = address.open if isinstance(address, KeptAlive) else functools.partial(urllib.request.urlopen, context=tls)
    try:
        with send(request, timeout=timeout) as answer:
            return json.loads(answer.read() or b"{}")
    except http.client.HTTPException as cut_off:  # whoever answered was killed meanwhile
        raise ConnectionError(repr(cut_off)) from cut_off


def has_no_master(address):
    """True only if the node says so."""
    try:
        return NO_MASTER_BLOCK in ask(address, "/_cluster/state/blocks?local=true")["blocks"].get("global", {})
    except (OSError, ValueError, KeyError):
        return False


def start_shards_without_files(address):
    """On Elasticsearch 2, as the manual says under cluster_is_red."""
    node = next(iter(ask(address, "/_nodes/data:true/none")["nodes"]))
    stores = ask(address, "/_shard_stores?status=red")["indices"]
    commands = [{"allocate": {"index": index, "shard": int(number), "node": node, "allow_primary": True}}
                for index, each in stores.items() for number, shard in each["shards"].items() if not shard["stores"]]
    indices = {command["allocate"]["index"] for command in commands}
    writable = indices - ask(address, "/_cluster/state/blocks")["blocks"].get("indices", {}).keys()
    try:
        for index in writable:
            ask(address, f"/{index}/_settings", {"index.blocks.write": True}, "PUT", timeout=30)
        ask(address, "/_cluster/reroute", {"commands": commands}, "POST", timeout=30)
        for index in indices:
            ask(address, f"/_cluster/health/{index}?wait_for_status=yellow&timeout=80s", timeout=90)
            ask(address, f"/{index}/_flush/synced", None, "POST", timeout=90)
    finally:
        for index in writable:
            ask(address, f"/{index}/_settings", {"index.blocks.write": False}, "PUT", timeout=30)


class Client(threading.Thread):
    """Does the same again and again until it is stopped."""

    def __init__(self):
        super().__init__(daemon=True)
        self._stopping = threading.Event()

    def stop(self):
        assert self.is_alive(), f"{type(self).__name__} ended by itself"
        self._stopping.set()
        self.join()


class Writer(Client):
    """Indexes one document after another over whichever address answers."""

    def __init__(self, addresses, index="documents", pause=0.002, kind="document"):
        super().__init__()
        self.kind = kind
        self.addresses = addresses  # a function: the nodes change
        self.index = index
        self.pause = pause  # seconds after each document
        self.acknowledged = 0
        self.failed = 0
        self._acknowledged_ids = []

    def run(self):
        number = 0
        while not self._stopping.is_set():
            addresses = self.addresses()
            identifier = f"d{number}"
            try:
                address = addresses[number % len(addresses)]
                self.put(address, identifier, number)
                self._acknowledged_ids.append(identifier)
                self.acknowledged += 1
            except (OSError, ValueError, ZeroDivisionError):
                self.failed += 1
                time.sleep(0.05)
            number += 1
            time.sleep(self.pause)

    def put(self, address, identifier, number):
        ask(address, f"/{self.index}/{self.kind}/{identifier}", {"number": number}, "PUT", timeout=20)

    def sample(self, size):
        """Some of what is acknowledged."""
        known = self.acknowledged
        return [self._acknowledged_ids[random.randrange(known)] for _ in range(min(size, known))]

    def get(self, address, identifiers):
        """What the cluster says of each of these documents."""
        found = ask(address, f"/{self.index}/{self.kind}/_mget".replace("/_doc/", "/"), {"ids": identifiers}, "POST", timeout=30)
        return found["docs"]

    def missing(self, address, begin=0, end=None):
        """Acknowledged documents that the cluster does not have; of those between two counts of acknowledged ones."""
        ask(address, f"/{self.index}/_refresh", None, "POST", timeout=30)
        missing = []
        identifiers = self._acknowledged_ids[begin:end]
        for first in range(0, len(identifiers), 500):
            docs = self.get(address, identifiers[first:first + 500])
            missing += [doc["_id"] for doc in docs if not doc.get("found")]
        return missing


class Reader(Client):
    """Looks for acknowledged documents of a writer all the time. A shard that can not be asked says nothing."""

    def __init__(self, writer):
        super().__init__()
        self.writer = writer
        self.checked = 0
        self.absent = []  # documents that the cluster said it does not have, with the node and the time

    def run(self):
        number = 0
        while not self._stopping.is_set():
            number += 1
            try:
                addresses = self.writer.addresses()
                sample = self.writer.sample(20)
                address = addresses[number % len(addresses)]
                docs = self.writer.get(address, sample) if sample else []
                self.checked += sum("error" not in doc for doc in docs)
                if lacked := [doc["_id"] for doc in docs if "error" not in doc and not doc["found"]]:
                    where = f"{address}{' (no master)' if has_no_master(address) else ''}, {time.strftime('%X')}"
                    self.absent += [f"{self.writer.index}/{each} at {where}" for each in lacked]
            except (OSError, ValueError, KeyError, ZeroDivisionError):
                pass
            time.sleep(0.25)  # more often it would take the processors that nodes start on


class HealthWatch(Client):
    """Counts what Elasticsearch says of its own health, and how long each index was red; a node that does not answer says
    nothing."""

    def __init__(self, addresses):
        super().__init__()
        self.addresses = addresses
        self.seen = {"green": 0, "yellow": 0, "red": 0}
        self.red_seconds = {}  # by index
        self.reds = []  # when, and what was said then
        self._looks = 0

    def run(self):
        before = time.monotonic()
        while not self._stopping.is_set():
            for address in self.addresses():
                try:
                    health = ask(address, "/_cluster/health?level=indices", timeout=2)
                    self.seen[health["status"]] += 1
                except (OSError, ValueError, KeyError):
                    continue
                now = time.monotonic()
                if health["status"] == "red":
                    self.reds.append((now, address, health))
                for name, index in health["indices"].items():
                    if index["status"] == "red":
                        self.red_seconds[name] = self.red_seconds.get(name, 0) + now - before
                before = now
                break
            self._looks += 1
            time.sleep(0.1)

    def look_anew(self):
        """Until it has looked once more from now on."""
        enough = self._looks + 2  # the next may have begun before
        while self.is_alive() and self._looks < enough:
            time.sleep(0.02)
