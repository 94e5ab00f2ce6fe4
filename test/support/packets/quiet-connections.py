"""TCP connections that are silent until they are told to speak. Both ends take orders on a port of their loopback, and answer with one line.

serve PORT ORDERS   echoes; "push" sends a dot on every connection
dial ORDERS         "open ADDRESS PORT COUNT" adds connections; "ask SECONDS" counts those that echo, were reset, or stay silent;
                    "hear SECONDS" does so for the dot, and sends nothing
"""
import collections
import contextlib
import socket
import sys
import threading
import time

connections = []


def echo(connection):
    try:
        while data := connection.recv(100):
            connection.sendall(data)
    except OSError:
        pass
    connections.remove(connection)


def accept(server):
    while True:
        connection, _ = server.accept()
        connections.append(connection)
        threading.Thread(target=echo, args=(connection,), daemon=True).start()


def push():
    for connection in list(connections):
        with contextlib.suppress(OSError):
            connection.sendall(b".")
    return "pushed"


def dial(address, port, count):
    connections.extend(socket.create_connection((address, int(port)), 30) for _ in range(int(count)))
    return "open"


def outcome(connection, awaited, deadline):
    try:
        while True:
            connection.settimeout(max(deadline - time.monotonic(), 0.01))
            data = connection.recv(100)
            if not data:
                return "reset"
            if awaited in data:
                # A delayed acknowledgement would be a packet that nobody has ordered.
                connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)
                return "alive"
    except TimeoutError:
        return "silent"
    except OSError:
        return "reset"


def ask(seconds):
    for connection in connections:
        with contextlib.suppress(OSError):
            connection.sendall(b"?")
    return hear(seconds, b"?")


def hear(seconds, awaited=b"."):
    deadline = time.monotonic() + float(seconds)
    counts = collections.Counter(outcome(connection, awaited, deadline) for connection in connections)
    return ", ".join(f"{count} {name}" for name, count in sorted(counts.items()))


if sys.argv[1] == "serve":
    listener = socket.create_server(("::", int(sys.argv[2])), family=socket.AF_INET6, dualstack_ipv6=True)
    threading.Thread(target=accept, args=(listener,), daemon=True).start()
orders = socket.create_server(("127.0.0.1", int(sys.argv[-1])))
print("ready", flush=True)
while True:
    with orders.accept()[0] as caller:
        order, *words = caller.recv(200).decode().split()
        caller.sendall({"push": push, "open": dial, "ask": ask, "hear": hear}[order](*words).encode())
