"""Short TCP and UDP exchanges of a fixed size, whose replies are twice as large as their requests.

transfers.py serve PORT...
transfers.py send ADDRESS,PORT,BYTES...    until its standard input ends. It prints a line for each round in which all were answered.
"""
import select
import socket
import sys
import threading

DATAGRAM = 300


def read_all(connection):
    return sum(map(len, iter(lambda: connection.recv(65536), b"")))


def answer(connection):
    with connection:
        try:
            connection.sendall(bytes(2 * read_all(connection)))
        except OSError:
            pass


def serve(ports):
    servers = []
    for port in ports:
        servers.append(socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True))
        servers.append(socket.socket(socket.AF_INET6, socket.SOCK_DGRAM))
        servers[-1].bind(("::", port))
    print("ready", flush=True)
    while True:
        for server in select.select(servers, [], [])[0]:
            if server.type == socket.SOCK_STREAM:
                threading.Thread(target=answer, args=[server.accept()[0]], daemon=True).start()
            else:
                data, client = server.recvfrom(DATAGRAM)
                server.sendto(2 * data, client)


def exchange(address, port, size):
    try:
        with socket.create_connection((address, int(port)), timeout=2) as connection:
            with socket.socket(connection.family, socket.SOCK_DGRAM) as datagrams:
                datagrams.sendto(bytes(DATAGRAM), (address, int(port)))
                connection.sendall(bytes(int(size)))
                connection.shutdown(socket.SHUT_WR)
                return read_all(connection) == 2 * int(size)
    except OSError as error:
        print("failed", address, port, error, flush=True)
        return False


if sys.argv[1] == "serve":
    serve(map(int, sys.argv[2:]))
while not select.select([sys.stdin], [], [], 0.3)[0]:
    if all([exchange(*target.split(",")) for target in sys.argv[2:]]):
        print("round", flush=True)
