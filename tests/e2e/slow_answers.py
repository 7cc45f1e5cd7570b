"""A relay between the controller and the agents that delays every answer of an engine. Clients, nodes and proxies reach each
other directly. support/through_relay.cc sends the controller here."""

import asyncio
import contextlib
import ipaddress
import os
import socket
import threading
import time

TLS_HANDSHAKE, TLS_DATA = 22, 23


def has_request(data):
    """Plain HTTP, or TLS records beyond the handshake: a busy engine still accepts connections at once."""
    while len(data) >= 5 and data[0] <= TLS_HANDSHAKE:
        data = data[5 + int.from_bytes(data[3:5], "big"):]
    return bool(data) and data[0] >= TLS_DATA


class SlowAnswers:
    """`delay` (seconds) may change at any time. `is_engine(host, port)` tells nodes from proxies and agents."""

    def __init__(self, folder, is_engine, delay):
        self.folder = folder
        folder.mkdir(exist_ok=True)
        self.is_engine, self.delay = is_engine, delay
        self.requests = []  # first lines, of plain HTTP only
        self.tasks = set()  # the event loop holds them only weakly
        self.listener = socket.create_server(("127.0.0.1", 0), backlog=512)
        threading.Thread(target=lambda: asyncio.run(self.serve()), daemon=True).start()

    def setting(self):
        return f"{self.listener.getsockname()[1]}{self.folder}"

    async def serve(self):
        await (await asyncio.start_server(self.relay, sock=self.listener)).serve_forever()

    async def relay(self, from_controller, to_controller):
        task = asyncio.current_task()
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)
        number, port = map(int, os.readlink(self.folder / str(to_controller.get_extra_info("peername")[1])).split())
        host = str(ipaddress.ip_address(number))
        due = 0

        async def forward_requests(to_node, is_slow):
            nonlocal due
            with contextlib.suppress(OSError), contextlib.closing(to_node):
                while data := await from_controller.read(1 << 16):
                    if is_slow and has_request(data):
                        due = time.monotonic() + self.delay
                    if data.startswith((b"GET /", b"PUT /", b"POST /", b"DELETE /")):
                        self.requests.append(data.partition(b" HTTP/")[0].decode())
                    to_node.write(data)
                    await to_node.drain()

        with contextlib.suppress(OSError), contextlib.closing(to_controller):
            from_node, to_node = await asyncio.open_connection(host, port)
            requests = asyncio.create_task(forward_requests(to_node, await asyncio.to_thread(self.is_engine, host, port)))
            while data := await from_node.read(1 << 16):
                await asyncio.sleep(due - time.monotonic())
                to_controller.write(data)
                await to_controller.drain()
            requests.cancel()
