"""Streams of datagrams that go on whether anybody listens or not, as those of media servers and VPNs do.

serve PORT               streams to everybody who has sent it one datagram
subscribe PORT ADDRESS…  asks these servers, at PORT and from PORT, until each streams
push PORT ADDRESS…       streams to PORT of these addresses
count PORT CONTROL       prints the senders of datagrams to PORT, while 100 arrive from a new stream of the server at CONTROL
"""
import select
import socket
import sys
import time

mode, port, *addresses = sys.argv[1:]
port = int(port)


def bound(number):
    own = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    own.bind(('::', number))
    return own


def peer(address, number=port):
    return (address if ':' in address else '::ffff:' + address, number)


def send(own, text, to):
    try:
        own.sendto(text, to)
    except OSError:
        pass


if mode in ('serve', 'push'):
    own = bound(port if mode == 'serve' else 0)
    peers = {peer(address) for address in addresses}
    print('ready', flush=True)
    while True:
        while select.select([own], [], [], 0)[0]:
            text, sender = own.recvfrom(64)
            (peers.add if text == b'start' else peers.discard)(sender[:2])
        for each in peers:
            send(own, b'data', each)
        time.sleep(0.005)
elif mode == 'subscribe':
    own = bound(port)
    silent = {peer(address) for address in addresses}
    while silent:
        for each in silent:
            send(own, b'start', each)
        end = time.monotonic() + 0.2
        while time.monotonic() < end and select.select([own], [], [], 0.2)[0]:
            silent.discard(own.recvfrom(64)[1][:2])
else:
    old, new = bound(port), bound(0)
    server, _, number = addresses[0].rpartition(':')
    control = peer(server, int(number))
    senders, arrived = set(), 0
    while arrived < 100:
        if arrived == 0:
            send(new, b'start', control)
        for own in select.select([old, new], [], [], 0.2)[0]:
            sender = own.recvfrom(64)[1][0].removeprefix('::ffff:')
            if own is new:
                arrived += 1
            else:
                senders.add(sender)
    send(new, b'stop', control)
    print(' '.join(sorted(senders)))
