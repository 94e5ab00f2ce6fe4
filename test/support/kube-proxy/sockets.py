"""Both ends of the comparison with kube-proxy.

serve NAME PORT   answers TCP and UDP in both families with "NAME CLIENT"
ask SECONDS       reads a JSON list of [protocol, address, port], and prints what came of each
"""
import json
import socket
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor


def serve(name, port):
    stream = socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True, backlog=512)
    datagrams = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    # A node has several addresses, and must answer from the one that was asked.
    datagrams.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO, 1)
    datagrams.bind(("::", port))

    def answer(peer):
        return f"{name} {peer[0].removeprefix('::ffff:')}".encode()

    def serve_datagrams():
        while True:
            _, [(level, kind, info)], _, peer = datagrams.recvmsg(100, 100)
            try:
                datagrams.sendmsg([answer(peer)], [(level, kind, info[:16] + bytes(4))], 0, peer)
            except OSError as error:
                print(error, flush=True)

    threading.Thread(target=serve_datagrams, daemon=True).start()
    print("listening", flush=True)
    while True:
        connection, peer = stream.accept()
        with connection:
            try:
                connection.send(answer(peer))
            except OSError as error:
                print(error, flush=True)


def ask(seconds, protocol, address, port):
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM if protocol == "TCP" else socket.SOCK_DGRAM) as client:
        client.settimeout(seconds)
        try:
            client.connect((address, port))
            if protocol == "UDP":
                try:
                    client.send(b"?")
                except PermissionError:
                    pass  # The node's own filter has dropped or refused it. Only a refusal brings a message.
            return client.recv(100).decode()
        except TimeoutError:
            return "silent"
        except OSError:
            return "refused"


if sys.argv[1] == "serve":
    serve(sys.argv[2], int(sys.argv[3]))
else:
    with ThreadPoolExecutor(200) as pool:
        answers = []
        for question in json.load(sys.stdin):
            answers.append(pool.submit(ask, float(sys.argv[2]), *question))
            time.sleep(0.01)  # A burst of new flows would overflow the queues of Open vSwitch.
        print(json.dumps([each.result() for each in answers]))
