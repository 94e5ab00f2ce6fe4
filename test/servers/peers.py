"""Many peers in one network namespace, which has a local route for all their addresses.
serve PORT: echoes each datagram from the address to which it was sent.
ask PORT SECONDS: sends one datagram to each address on the standard input, and prints how many of them answered. It gives up after SECONDS of silence."""
import socket, sys

IP_FREEBIND = 15
# So few datagrams are under way at a time that no queue overflows.
WINDOW = 25

def serve(port):
    server = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    server.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO, 1)
    server.setsockopt(socket.IPPROTO_IP, IP_FREEBIND, 1)
    server.bind(('::', port))
    print('ready', flush=True)
    while True:
        data, destination, _, peer = server.recvmsg(100, 256)
        server.sendmsg([data], destination, 0, peer)

def ask(port, seconds, addresses):
    client = socket.socket(socket.AF_INET6 if ':' in addresses[0] else socket.AF_INET, socket.SOCK_DGRAM)
    client.settimeout(seconds)
    answered = set()
    try:
        for start in range(0, len(addresses), WINDOW):
            batch = addresses[start:start + WINDOW]
            for address in batch: client.sendto(b'x', (address, port))
            for _ in batch: answered.add(client.recvfrom(100)[1][0])
    except OSError as error: print(error, file=sys.stderr)
    print(len(answered))

if sys.argv[1] == 'serve': serve(int(sys.argv[2]))
else: ask(int(sys.argv[2]), int(sys.argv[3]), sys.stdin.read().split())
