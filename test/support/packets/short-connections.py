# Many short connections to a test's own server.
#   serve PORT                     closes each TCP connection after its client has
#   fin|rst ADDRESS PORT COUNT     opens and closes connections until one fails, and prints how many worked
#   syn|udp ADDRESS PORT COUNT     sends the first packet of so many flows, to the ports from PORT on
import socket
import struct
import sys
import time

mode, *arguments = sys.argv[1:]
if mode == 'serve':
    server = socket.create_server(('', int(arguments[0])), family=socket.AF_INET6, dualstack_ipv6=True, backlog=1024)
    print('listening', flush=True)
    while True:
        client, _ = server.accept()
        with client:
            client.settimeout(2)
            try:
                client.send(b'x')
                client.recv(1)
            except OSError:
                pass

address, port, count = arguments[0], int(arguments[1]), int(arguments[2])
family = socket.AF_INET6 if ':' in address else socket.AF_INET
done = 0
while done < count:
    with socket.socket(family, socket.SOCK_DGRAM if mode == 'udp' else socket.SOCK_STREAM) as each:
        if mode in ('syn', 'udp'):
            each.setblocking(False)
            each.connect_ex((address, port + done))
            if mode == 'udp':
                each.send(b'x')
            # Nothing else slows the sender down, and the switch would lose the packets in its queue.
            time.sleep(0.001)
        else:
            each.settimeout(5)
            if mode == 'rst':
                each.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
            try:
                each.connect((address, port))
                each.recv(1)
            except OSError:
                break
    done += 1
print(done)
