"""Ports for the servers that tests start."""

import contextlib
import random
import socket


def free_port(address="127.0.0.1"):
    """Below those that the system gives to clients, since it has to stay free while its server is killed. The server
    may not listen yet, so an abstract socket keeps other calls, of any test, from taking it until this process ends."""
    for _ in range(1000):
        port = random.randrange(20000, 30000)
        with socket.socket() as probe, socket.socket(socket.AF_UNIX) as claim, contextlib.suppress(OSError):
            claim.bind(f"\0esaas-test-port-{port}")
            probe.bind((address, port))
            claim.detach()
            return port
    raise OSError(f"no port of {address} can be bound")
