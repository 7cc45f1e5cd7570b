"""A TCP relay before a Mesos master that notes who sent which request when: what the controllers do, seen from outside."""

import contextlib
import re
import socket
import struct
import threading
import time

SO_TIMESTAMPNS = 35  # the kernel's time of arrival: this process may be late to read
REQUEST_LINE = re.compile(rb"([A-Z]+) (/\S*) HTTP/1\.[01]\r\n")


def receive(connection):
    data, notes, _, _ = connection.recvmsg(65536, 64)
    for _, kind, value in notes:
        if kind == SO_TIMESTAMPNS:
            seconds, nanoseconds = struct.unpack("qq", value)
            return data, seconds + nanoseconds / 1e9
    return data, time.time()


class MesosRelay:
    """`requests` grows by one for each request; a connection without any is a probe of health. Each has `source`, `what`,
    `connected` and `at` (seconds since 1970), `subscribes`, and, once the master answers, `status` and `answered`."""

    def __init__(self, address, master):
        self.master = master  # (host, port)
        self.requests = []
        self.listener = socket.create_server((address, 0), backlog=128)
        self.listener.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
        self.endpoint = f"{address}:{self.listener.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()

    def answered(self):
        """How many requests the master has answered."""
        return sum("status" in request for request in self.requests)

    @classmethod
    def before(cls, endpoint):
        host, port = endpoint.split(":")
        return contextlib.closing(cls("127.0.0.1", (host, int(port))))

    def close(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def _accept(self):
        while True:
            try:
                client, (source, _) = self.listener.accept()
            except ConnectionError:
                continue
            except OSError:
                return
            threading.Thread(target=self._forward, args=(client, source, time.time()), daemon=True).start()

    def _forward(self, client, source, connected):
        with client, socket.socket() as master, contextlib.suppress(OSError):
            data, at = receive(client)
            if not data:
                return
            master.connect(self.master)
            for each in (client, master):
                each.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            unanswered = []
            threading.Thread(target=self._answer, args=(master, client, unanswered), daemon=True).start()
            try:
                while data:
                    if line := REQUEST_LINE.match(data):
                        what = b" ".join(line.groups()).decode()
                        subscribes = what.endswith("/scheduler") and b"mesos-stream-id:" not in data.lower()
                        request = {"source": source, "what": what, "connected": connected, "at": at, "subscribes": subscribes}
                        unanswered.append(request)
                        self.requests.append(request)
                    master.sendall(data)
                    data, at = receive(client)
            finally:
                master.shutdown(socket.SHUT_RDWR)

    @staticmethod
    def _answer(master, client, unanswered):
        with contextlib.suppress(OSError):
            while data := master.recv(65536):
                if unanswered and data.startswith(b"HTTP/1."):
                    unanswered.pop(0).update(status=int(data[9:12]), answered=time.time())
                client.sendall(data)
        with contextlib.suppress(OSError):
            client.shutdown(socket.SHUT_RDWR)
