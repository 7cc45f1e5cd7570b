"""Ports and loopback addresses for the servers that tests start."""

import contextlib
import errno
import functools
import ipaddress
import random
import socket
import time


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


def claim_addresses(first, count=1):
    """Waits until no other test has one of these agent addresses, and keeps them until this process ends. Agents of all
    tests offer the same ports, so two tests with one address would talk to each other's nodes."""
    for number in range(count):
        _claim_address(ipaddress.ip_address(first) + number)


@functools.cache
def _claim_address(address):
    with socket.socket(socket.AF_UNIX) as claim:
        if not _binds(claim, address):
            print(f"waiting for the test that has {address}", flush=True)
            while not _binds(claim, address):
                time.sleep(0.2)
        claim.detach()


def _binds(claim, address):
    try:
        claim.bind(f"\0esaas-test-address-{address}")
    except OSError as error:
        if error.errno != errno.EADDRINUSE:
            raise
        return False
    return True
