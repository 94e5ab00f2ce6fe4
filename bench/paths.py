"""Measures several paths between network namespaces, in turns of milliseconds: the speed of a shared machine changes from second to second.

Input, as JSON: paths (from, to: {netns, address}), port, seconds for each path, switches (process ids of ovs-vswitchd).
Output: for each path, the means of its turns. This process is both ends of every path.
"""
import ctypes
import glob
import json
import os
import random
import select
import socket
import statistics
import struct
import sys
import time

STREAM_BYTES = 2_000_000
# The switch's socket holds as much as these two allow, so that no packet is lost.
WINDOW_BYTES = 65_536
DATAGRAMS = 128
DATAGRAM_BYTES = 64
CONNECTIONS = 16
DEADLINE = 10

job = json.load(sys.stdin)
chunk = bytes(1 << 16)
buffer = bytearray(1 << 18)


def enter(netns):
    with open(f"/run/netns/{netns}") as file:
        if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0) != 0:
            raise OSError(ctypes.get_errno(), f"cannot enter network namespace {netns}")


def socket_in(netns, kind):
    """A socket stays in the network namespace in which it was created."""
    enter(netns)
    made = socket.socket(socket.AF_INET, kind)
    made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    made.settimeout(DEADLINE)
    return made


def connect(path, kind):
    """The two ends of a connection. The sender may call a Service, so the receiver learns its peer from the first packet."""
    sender, receiver = socket_in(path["from"], kind), socket_in(path["to"]["netns"], kind)
    receiver.bind(("", job["port"]))
    target = (path["to"]["address"], job["port"])
    if kind == socket.SOCK_DGRAM:
        sender.connect(target)
        sender.send(b"x")
        receiver.connect(receiver.recvfrom(1)[1])
        return sender, receiver
    # Neither losses nor pacing decide the rate, which would differ from one connection to the next.
    receiver.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, WINDOW_BYTES)
    sender.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, b"reno")
    with receiver:
        receiver.listen()
        sender.connect(target)
        ends = sender, receiver.accept()[0]
    for end in ends:
        end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        end.settimeout(DEADLINE)
    return ends


def switch_seconds():
    threads = (file for pid in job["switches"] for file in glob.glob(f"/proc/{pid}/task/*/schedstat"))
    return sum(int(open(file).read().split()[0]) for file in threads) / 1e9


def round_trip(sender, receiver):
    began = time.perf_counter()
    sender.send(b"x")
    receiver.send(receiver.recv(1))
    sender.recv(1)
    return {"roundTripMs": (time.perf_counter() - began) * 1000}


def stream(sender, receiver):
    used, began = switch_seconds(), time.perf_counter()
    sent = received = 0
    while received < STREAM_BYTES:
        readable, writable, _ = select.select([receiver], [sender] if sent < STREAM_BYTES else [], [], DEADLINE)
        if not readable and not writable:
            raise TimeoutError("the stream stands still")
        if writable:
            sent += sender.send(chunk[: STREAM_BYTES - sent])
        if readable:
            received += receiver.recv_into(buffer)
    seconds, bits = time.perf_counter() - began, 8 * STREAM_BYTES
    return {"mbit": bits / seconds / 1e6, "cpu": (switch_seconds() - used) / (bits / 1e9)}


def datagrams(sender, receiver):
    payload, out = bytes(DATAGRAM_BYTES), sender.fileno()
    began = time.perf_counter()
    for _ in range(DATAGRAMS):
        os.write(out, payload)
    received = 0
    while received < DATAGRAMS:
        try:
            os.read(receiver.fileno(), DATAGRAM_BYTES)
            received += 1
        except BlockingIOError:
            if not select.select([receiver], [], [], 0.1)[0]:
                break
    return {"packets": received / (time.perf_counter() - began)}


def connections(path):
    """Opens connections one after the other. Only the handshakes are timed: creating a socket takes no way through the switch."""
    with socket_in(path["to"]["netns"], socket.SOCK_STREAM) as server:
        server.bind(("", job["port"]))
        server.listen(CONNECTIONS)
        enter(path["from"])
        clients = [socket.socket() for _ in range(CONNECTIONS)]
        for client in clients:
            # A reset leaves no port in TIME_WAIT.
            client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, struct.pack("ll", DEADLINE, 0))
        began = time.perf_counter()
        for client in clients:
            client.connect((path["to"]["address"], job["port"]))
        seconds = time.perf_counter() - began
        accepted = [server.accept()[0] for _ in clients]
        for each in clients + accepted:
            each.close()
    return {"connections": CONNECTIONS / seconds}


def trimmed_mean(values):
    """Without the lowest and the highest tenth. A median would jump between the machine's fast and slow periods."""
    tenth = len(values) // 10
    return statistics.fmean(sorted(values)[tenth : len(values) - tenth])


def take_turns(turn, order, share):
    end = time.perf_counter() + share * job["seconds"] * len(order)
    while time.perf_counter() < end:
        for arguments, kept in order:
            for name, value in turn(*arguments).items():
                kept.setdefault(name, []).append(value)
        # A turn is faster after one that used the same parts of the switch.
        random.shuffle(order)


random.seed(1)
samples = [{} for _ in job["paths"]]
for turn, kind, share in [(round_trip, socket.SOCK_STREAM, 0.2), (datagrams, socket.SOCK_DGRAM, 0.3), (stream, socket.SOCK_STREAM, 1)]:
    order = [(connect(path, kind), kept) for path, kept in zip(job["paths"], samples)]
    take_turns(turn, order, share)
    for ends, _ in order:
        for each in ends:
            each.close()
take_turns(connections, [([path], kept) for path, kept in zip(job["paths"], samples)], 0.3)
json.dump([{name: trimmed_mean(values) for name, values in kept.items()} for kept in samples], sys.stdout)
