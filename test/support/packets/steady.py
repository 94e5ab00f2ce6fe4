"""Flows that never pause and never change their source port. A server answers with its name and the client's address.

steady.py serve NAME PORT
steady.py udp|tcp ADDRESS PORT SOURCE_PORT    prints each answer
"""
import socket, struct, sys, threading, time


def serve(name, port):
    def answer(client):
        return f"{name} {client[0].removeprefix('::ffff:')}".encode()

    def datagrams():
        while True:
            # The answer must come from the address that was asked.
            question, asked, _, client = udp.recvmsg(99, 99)
            udp.sendmsg([bytes(4000) if question == b'large' else answer(client)], [(level, kind, data[:16] + bytes(4)) for level, kind, data in asked], 0, client)

    def stream(connection, client):
        with connection:
            try:
                while connection.recv(99):
                    connection.send(answer(client))
            except OSError:
                pass

    udp = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO, 1)
    udp.bind(('::', port))
    tcp = socket.create_server(('::', port), family=socket.AF_INET6, dualstack_ipv6=True)
    threading.Thread(target=datagrams, daemon=True).start()
    print('ready')
    while True:
        threading.Thread(target=stream, args=tcp.accept(), daemon=True).start()


def ask(protocol, address, port, source_port):
    family = socket.AF_INET6 if ':' in address else socket.AF_INET
    while True:
        with socket.socket(family, socket.SOCK_STREAM if protocol == 'tcp' else socket.SOCK_DGRAM) as client:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            # Like an NFS client, it resets a silent connection and connects again from the same port.
            client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
            client.settimeout(2)
            try:
                client.bind(('', source_port))
                client.connect((address, port))
                while True:
                    client.send(b'?')
                    print(client.recv(99).decode())
                    time.sleep(0.2)
            except OSError:
                print('nothing')
                time.sleep(0.2)


if sys.argv[1] == 'serve':
    serve(sys.argv[2], int(sys.argv[3]))
else:
    ask(sys.argv[1], sys.argv[2], int(sys.argv[3]), int(sys.argv[4]))
