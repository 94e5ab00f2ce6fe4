"""Numbered datagrams, 100 a second. serve PORT echoes them. send ADDRESS PORT sends them until its input ends: it prints a line for each
hundred answers, and at the end the numbers that were not answered."""
import json, select, socket, sys, time

if sys.argv[1] == 'serve':
    s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    s.setsockopt(socket.SOL_SOCKET, 33, 1 << 24)  # SO_RCVBUFFORCE: a busy machine must lose nothing here
    s.bind(('', int(sys.argv[2])))
    print('ready', flush=True)
    while True:
        s.sendto(*s.recvfrom(100))

s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
s.setsockopt(socket.SOL_SOCKET, 33, 1 << 24)
target = (sys.argv[2], int(sys.argv[3]))
waiting, sent, answered, due, end = set(), 0, 0, 0, None
while end is None or (waiting and time.monotonic() < end):
    if end is None and time.monotonic() >= due:
        # Packets before the first answer wait for neighbours.
        if answered: waiting.add(sent)
        s.sendto(str(sent).encode(), target)
        sent, due = sent + 1, time.monotonic() + 0.01
    ready = select.select([s] if end else [s, sys.stdin], [], [], 0.01)[0]
    if s in ready:
        waiting.discard(int(s.recv(100)))
        answered += 1
        if answered % 100 == 0: print('answers', flush=True)
    if sys.stdin in ready: end = time.monotonic() + 5
print(json.dumps(sorted(waiting)))
