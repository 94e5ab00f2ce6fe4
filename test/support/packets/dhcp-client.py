"""Asks for an address by DHCP (RFC 2131) from the interface in argument 1, with its MAC, and prints the answer's options as JSON."""

import json
import random
import socket
import struct
import sys
import time

interface = sys.argv[1]
link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x0800))
link.bind((interface, 0))
link.settimeout(1)
mac = link.getsockname()[4]
transaction = random.randbytes(4)


def checksum(data: bytes) -> int:
    total = sum(struct.unpack(f"!{len(data) // 2}H", data))
    total = (total & 0xFFFF) + (total >> 16)
    return ~(total + (total >> 16)) & 0xFFFF


def ask(options: bytes) -> tuple[bytes, dict[int, bytes]]:
    """Sends one message until it is answered; the address in the answer, and its options by their numbers."""
    # Asks for netmask, router, DNS, MTU and classless routes.
    body = options + bytes([55, 5, 1, 3, 6, 26, 121, 255])
    bootp = struct.pack("!BBBB4sHH16x16s64x128x4s", 1, 1, 6, 0, transaction, 0, 0x8000, mac, b"\x63\x82\x53\x63") + body
    udp = struct.pack("!HHHH", 68, 67, 8 + len(bootp), 0) + bootp
    head = struct.pack("!BBHHHBBH4s4s", 0x45, 0, 20 + len(udp), 0, 0, 64, 17, 0, bytes(4), b"\xff" * 4)
    head = head[:10] + struct.pack("!H", checksum(head)) + head[12:]
    deadline = time.monotonic() + 30
    while time.monotonic() < deadline:
        link.send(b"\xff" * 6 + mac + b"\x08\x00" + head + udp)
        try:
            while True:
                frame = link.recv(2048)
                packet = frame[14:]
                if packet[9] != 17 or packet[22:24] != b"\x00\x44" or packet[32:36] != transaction:
                    continue
                found, at = {}, 28 + 240
                while at < len(packet) and packet[at] != 255:
                    # Padding has no length.
                    length = packet[at + 1] + 1 if packet[at] else 0
                    found[packet[at]] = packet[at + 2 : at + 1 + length]
                    at += 1 + length
                return packet[44:48], found
        except TimeoutError:
            pass
    sys.exit("no DHCP server answered within 30 s")


offered, offer = ask(bytes([53, 1, 1]))
address, lease = ask(bytes([53, 1, 3, 50, 4]) + offered + bytes([54, 4]) + offer[54])
text = socket.inet_ntoa


def routes(option: bytes) -> list[str]:
    """Classless routes (RFC 3442) as `10.96.0.0/16 10.1.0.1`."""
    found = []
    while option:
        size = (option[0] + 7) // 8
        network = option[1 : 1 + size] + bytes(4 - size)
        found.append(f"{text(network)}/{option[0]} {text(option[1 + size : 5 + size])}")
        option = option[5 + size :]
    return found


print(
    json.dumps(
        {
            "address": text(address),
            "netmask": text(lease[1]),
            **({"router": text(lease[3])} if 3 in lease else {}),
            **({"hostname": lease[12].decode(), "domain": lease[15].decode()} if 12 in lease else {}),
            "server": text(lease[54]),
            "mtu": int.from_bytes(lease[26], "big"),
            "routes": routes(lease.get(121, b"")),
        }
    )
)
