# A DNS server for tests, and a client that resolves and connects in one go. Both speak the little of RFC 1035 that they need.
import socket, struct, sys, threading

def labels_of(name):
    return b''.join(bytes([len(part)]) + part.encode() for part in name.split('.'))

def name_at(message, at):
    labels = []
    while message[at]:
        labels.append(message[at + 1:at + 1 + message[at]].decode())
        at += 1 + message[at]
    return '.'.join(labels).lower(), at + 1

# NUMBER.anything is 198.18.0.NUMBER and 2001:db8:18::NUMBER; the zone file has lines "name address".
# FIRST.alias.test is an alias of FIRST.cdn.example.org. The answer for forged.alias.test has the address of other.org.
def answer(query, zone):
    name, end = name_at(query, 12)
    kind = struct.unpack('!H', query[end:end + 2])[0]
    first = name.split('.')[0]
    alias, owner = b'', 0xc00c
    if name.endswith('.alias.test'):
        target = labels_of(first + '.cdn.example.org') + b'\0'
        alias, owner = struct.pack('!HHHIH', 0xc00c, 5, 1, 5, len(target)) + target, 0xc000 + end + 4 + 12
        if first == 'forged': name = 'other.org'
    addresses = zone.get(name) or (['198.18.0.' + first, '2001:db8:18::' + first] if first.isdigit() else [])
    family = {1: socket.AF_INET, 28: socket.AF_INET6}.get(kind)
    records = [socket.inet_pton(family, a) for a in addresses if (':' in a) == (kind == 28)] if family else []
    head = query[:2] + struct.pack('!HHHHH', 0x8180 if addresses else 0x8183, 1, len(records) + bool(alias), 0, 0)
    body = alias + b''.join(struct.pack('!HHHIH', owner, kind, 1, 5, len(r)) + r for r in records)
    return head + query[12:end + 4] + body

def serve(zone_file):
    zone = {}
    for line in open(zone_file):
        name, address = line.split()
        zone.setdefault(name, []).append(address)
    udp = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    udp.bind(('::', 53))
    tcp = socket.create_server(('::', 53), family=socket.AF_INET6, dualstack_ipv6=True)
    def datagrams():
        while True:
            query, client = udp.recvfrom(4096)
            udp.sendto(answer(query, zone), client)
    threading.Thread(target=datagrams, daemon=True).start()
    print('ready', flush=True)
    while True:
        client, _ = tcp.accept()
        with client:
            size = client.recv(2)
            if len(size) == 2:
                reply = answer(client.recv(struct.unpack('!H', size)[0]), zone)
                client.sendall(struct.pack('!H', len(reply)) + reply)

def resolve(server, name, kind, over_tcp):
    labels = labels_of(name)
    query = b'\x12\x34\x01\0\0\x01\0\0\0\0\0\0' + labels + b'\0' + struct.pack('!HH', kind, 1)
    family = socket.AF_INET6 if ':' in server else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM if over_tcp else socket.SOCK_DGRAM) as s:
        s.settimeout(5)
        s.connect((server, 53))
        s.sendall((struct.pack('!H', len(query)) if over_tcp else b'') + query)
        reply = s.recv(4096)[2 if over_tcp else 0:]
    at, found = 12 + len(labels) + 5, []
    for _ in range(struct.unpack('!H', reply[6:8])[0]):
        size = struct.unpack('!H', reply[at + 10:at + 12])[0]
        data = reply[at + 12:at + 12 + size]
        if reply[at + 3] == kind: found.append(socket.inet_ntop(socket.AF_INET if size == 4 else socket.AF_INET6, data))
        at += 12 + size
    return found

# Prints for each name what came of a connection to it: ok, lost (a packet), silent, or unresolved.
def connect(server, port, kind, how, names):
    for name in names:
        print(name, outcome(server, port, kind, how, name), flush=True)

def outcome(server, port, kind, how, name):
    try:
        addresses = resolve(server, name, kind, how == 'tcp')
    except OSError:
        addresses = []
    if not addresses: return 'unresolved'
    with socket.socket(socket.AF_INET6 if ':' in addresses[0] else socket.AF_INET) as s:
        s.settimeout(3)
        try:
            s.connect((addresses[0], port))
        except OSError:
            return 'silent'
        # tcpi_total_retrans of struct tcp_info (linux/tcp.h)
        return 'lost' if struct.unpack('I', s.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 104)[100:104])[0] else 'ok'

if sys.argv[1] == 'serve': serve(sys.argv[2])
else: connect(sys.argv[2], int(sys.argv[3]), int(sys.argv[4]), sys.argv[5], sys.argv[6:])
