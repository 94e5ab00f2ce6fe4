"""Sends each request from a new socket, to a server that answers with its name.

serve NAME PORT
tcp|udp ADDRESS PORT    prints a line for each request: the answer, or "lost"
"""
import select
import socket
import sys
import time

if sys.argv[1] == "serve":
    name, port = sys.argv[2].encode(), int(sys.argv[3])
    tcp = socket.create_server(("", port), family=socket.AF_INET6, dualstack_ipv6=True)
    udp = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    udp.bind(("", port))
    print("listening", flush=True)
    while True:
        if udp in select.select([tcp, udp], [], [])[0]:
            udp.sendto(name, udp.recvfrom(99)[1])
        else:
            with tcp.accept()[0] as client:
                client.send(name)

protocol, address, port = sys.argv[1:]
family = socket.AF_INET6 if ":" in address else socket.AF_INET
while True:
    with socket.socket(family, socket.SOCK_DGRAM if protocol == "udp" else socket.SOCK_STREAM) as each:
        each.settimeout(5)
        try:
            each.connect((address, int(port)))
            if protocol == "udp":
                each.send(b"?")
            print(each.recv(99).decode(), flush=True)
        except OSError as error:
            print(f"{protocol} from port {each.getsockname()[1]} to {address}: {error}", file=sys.stderr)
            print("lost", flush=True)
    time.sleep(0.05)
