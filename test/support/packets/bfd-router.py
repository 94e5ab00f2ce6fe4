"""A router that answers BFD (RFC 5880, asynchronous mode) from any peer. Argument: its own address."""

import random
import select
import socket
import struct
import sys
import time

PORT = 3784
DOWN, INIT, UP = 1, 2, 3
INTERVAL = 0.1

family = socket.AF_INET6 if ":" in sys.argv[1] else socket.AF_INET
hears = socket.socket(family, socket.SOCK_DGRAM)
hears.bind((sys.argv[1], PORT))
tells = socket.socket(family, socket.SOCK_DGRAM)
tells.bind((sys.argv[1], random.randint(49152, 65535)))
# Single-hop BFD demands this (RFC 5881).
if family == socket.AF_INET:
    tells.setsockopt(socket.IPPROTO_IP, socket.IP_TTL, 255)
else:
    tells.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_UNICAST_HOPS, 255)

sessions: dict[str, dict] = {}
print("ready", flush=True)
while True:
    if hears in select.select([hears], [], [], INTERVAL)[0]:
        packet, (peer, *_) = hears.recvfrom(1500)
        own = random.randint(1, 2**32 - 1)
        session = sessions.setdefault(peer, {"state": DOWN, "own": own, "next": 0.0})
        theirs = packet[1] >> 6
        session["their"] = struct.unpack("!I", packet[4:8])[0]
        if session["state"] == DOWN:
            session["state"] = {DOWN: INIT, INIT: UP}.get(theirs, DOWN)
        elif theirs in (INIT, UP):
            session["state"] = UP
        elif session["state"] == UP:
            session["state"] = DOWN
        if packet[1] & 0x20:  # Poll: answered at once with Final.
            session["final"] = True
            session["next"] = 0.0
    for peer, session in sessions.items():
        if time.monotonic() < session["next"]:
            continue
        session["next"] = time.monotonic() + INTERVAL
        flags = 0x10 if session.pop("final", False) else 0
        head = struct.pack("!BBBB", 1 << 5, session["state"] << 6 | flags, 3, 24)
        body = struct.pack("!IIIII", session["own"], session["their"], 100_000, 100_000, 0)
        tells.sendto(head + body, (peer, PORT))
