"""Watches all cables of the underlay. Arguments: a marker in hexadecimal, then the addresses of the nodes.
For each line of its input it prints, as JSON, what has passed since the last one."""
import json, select, socket, struct, sys

marker = bytes.fromhex(sys.argv[1])
nodes = {socket.inet_pton(socket.AF_INET6 if ':' in each else socket.AF_INET, each) for each in sys.argv[2:]}
s = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
s.setsockopt(socket.SOL_SOCKET, 33, 1 << 27)  # SO_RCVBUFFORCE
s.setblocking(False)
fresh = lambda: {'encrypted': 0, 'fragments': 0, 'marked': 0, 'clear': {}}
seen = fresh()

def count(frame):
    if marker in frame: seen['marked'] += 1
    if frame[12:14] == b'\x08\x00':
        ends, protocol, at = (frame[26:30], frame[30:34]), frame[23], 14 + (frame[14] & 15) * 4
        offset = int.from_bytes(frame[20:22], 'big') & 0x3fff
        is_fragment, is_first = offset != 0, offset & 0x1fff == 0
    elif frame[12:14] == b'\x86\xdd':
        ends, protocol, at = (frame[22:38], frame[38:54]), frame[20], 54
        is_fragment, is_first = protocol == 44, True
        if is_fragment: protocol, at, is_first = frame[54], 62, int.from_bytes(frame[56:58], 'big') >> 3 == 0
    else: return
    if not nodes.issuperset(ends): return
    if is_fragment: seen['fragments'] += 1
    if not is_first or (protocol == 58 and frame[at] in (135, 136)): return
    # An ICMP error counts as the packet that it quotes.
    if protocol == 1 and frame[at] == 3: protocol, at = frame[at + 17], at + 28
    elif protocol == 58 and frame[at] == 1: protocol, at = frame[at + 14], at + 48
    port = int.from_bytes(frame[at + 2:at + 4], 'big')
    if protocol == 17 and port in (51880, 51881): seen['encrypted'] += 1
    else:
        what = f'udp {port}' if protocol == 17 else f'protocol {protocol}'
        seen['clear'][what] = seen['clear'].get(what, 0) + 1

def drain():
    while True:
        try: frame, (device, _, kind, _, _) = s.recvfrom(1 << 16)
        except BlockingIOError: return
        if device.startswith('u-') and kind != socket.PACKET_OUTGOING: count(frame)

print('ready', flush=True)
while True:
    # In portions, because waking up for each packet is costly in a guest.
    asked = select.select([sys.stdin], [], [], 0.1)[0]
    drain()
    if not asked: continue
    if not sys.stdin.readline(): break
    missed = struct.unpack('II', s.getsockopt(263, 6, 8))[1]  # SOL_PACKET, PACKET_STATISTICS
    print(json.dumps({**seen, 'missed': missed}), flush=True)
    seen = fresh()
