"""Many UDP flows to one server.

serve ADDRESS PORT                       echoes each datagram
ask ADDRESS PORT FIRST COUNT TEXT        sends TEXT from COUNT source ports from FIRST on, and prints as JSON how often each answer came
"""
import collections
import json
import select
import socket
import sys
import time

if sys.argv[1] == "serve":
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind((sys.argv[2], int(sys.argv[3])))
    print("listening", flush=True)
    while True:
        server.sendto(*server.recvfrom(100))

address, port, first, count, text = sys.argv[2:]
waiting = []
for source in range(int(first), int(first) + int(count)):
    flow = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    flow.bind(("", source))
    flow.connect((address, int(port)))
    flow.send(text.encode())
    waiting.append(flow)
answers = collections.Counter()
deadline = time.monotonic() + 5
while waiting and time.monotonic() < deadline:
    for flow in select.select(waiting, [], [], 0.1)[0]:
        answers[flow.recv(100).decode()] += 1
        waiting.remove(flow)
print(json.dumps(answers))
