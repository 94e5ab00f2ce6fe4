"""A Gateway as a neighbour sees it: answers ARP and ping for one address at an interface. Started by shared-nic.test.ts.

Arguments: the interface and the address. Each line of the input is an address to ask for. Prints who asks and who answers.
"""

import select
import socket
import struct
import sys

device, address = sys.argv[1], socket.inet_aton(sys.argv[2])
mac = b"\x0a\x58" + address
OUTGOING = 4
ARP, IPV4 = b"\x08\x06", b"\x08\x00"


def checksum(data: bytes) -> bytes:
    total = sum(struct.unpack(f"!{len(data) // 2}H", data))
    while total >> 16:
        total = (total & 0xFFFF) + (total >> 16)
    return struct.pack("!H", ~total & 0xFFFF)


def arp(to: bytes, operation: int, target_mac: bytes, target: bytes) -> bytes:
    head = struct.pack("!HHBBH", 1, 0x0800, 6, 4, operation)
    return to + mac + ARP + head + mac + address + target_mac + target


link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
link.bind((device, 0))
print("ready", flush=True)
while True:
    readable, _, _ = select.select([link, sys.stdin], [], [])
    if sys.stdin in readable:
        line = sys.stdin.readline()
        if not line:
            break
        link.send(arp(b"\xff" * 6, 1, b"\0" * 6, socket.inet_aton(line.strip())))
    if link not in readable:
        continue
    frame, origin = link.recvfrom(65535)
    if origin[2] == OUTGOING:
        continue
    source, kind = frame[6:12], frame[12:14]
    if kind == ARP:
        sender, target = socket.inet_ntoa(frame[28:32]), socket.inet_ntoa(frame[38:42])
        if frame[20:22] == b"\0\x01":
            print(f"{sender} asks for {target}", flush=True)
            if frame[38:42] == address:
                link.send(arp(source, 2, frame[22:28], frame[28:32]))
        else:
            print(f"{sender} answers", flush=True)
    elif kind == IPV4 and frame[:6] == mac and frame[23] == 1 and frame[34] == 8:
        echo = b"\0\0" + checksum(b"\0\0\0\0" + frame[38:]) + frame[38:]
        # Swapped addresses don't change the checksum of the header.
        link.send(source + mac + kind + frame[14:26] + frame[30:34] + frame[26:30] + echo)
