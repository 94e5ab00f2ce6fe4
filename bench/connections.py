"""Opens connections from one network namespace to an address, and prints how many a second.

    connections.py tcp   FROM ADDRESS PORT SECONDS TO     one after the other; this process also accepts them in namespace TO
    connections.py flood FROM ADDRESS RATE SECONDS        UDP datagrams, each of another connection
"""
import ctypes
import socket
import struct
import sys
import time

mode, sender, address, number, seconds = sys.argv[1], sys.argv[2], sys.argv[3], int(sys.argv[4]), float(sys.argv[5])


def enter(netns):
    with open(f"/run/netns/{netns}") as file:
        if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0) != 0:
            raise OSError(ctypes.get_errno(), f"cannot enter network namespace {netns}")


if mode == "tcp":
    enter(sys.argv[6])
    server = socket.create_server(("", number))
    server.settimeout(10)
enter(sender)
count, began = 0, time.monotonic()
while (spent := time.monotonic() - began) < seconds:
    if mode == "tcp":
        with socket.create_connection((address, number), 10) as client:
            # A reset leaves no port in TIME_WAIT.
            client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            accepted = server.accept()[0]
        accepted.close()
        count += 1
    elif count > number * spent:
        time.sleep(0.002)
    else:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
            for port in range(1000, 1100):
                client.sendto(b"x", (address, port))
        count += 100
print(count / spent)
