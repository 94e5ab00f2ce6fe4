# Answers TCP and UDP with its name and the address that it sees, and asks others. Each line of input is a question; see witness.ts.
import asyncio, json, socket, struct, sys

name, ports = sys.argv[1], [int(port) for port in sys.argv[2:]]
GROUP_PORT = 8090
family_of = lambda address: socket.AF_INET6 if ':' in address else socket.AF_INET
seen = lambda peer: name + '|' + peer[0].removeprefix('::ffff:')

def open_socket(family, kind):
    s = socket.socket(family, kind)
    s.setblocking(False)
    return s

def serve(port):
    tcp = socket.create_server(('::', port), family=socket.AF_INET6, dualstack_ipv6=True, backlog=1024)
    tcp.setblocking(False)
    def accept():
        try:
            client, peer = tcp.accept()
            with client: client.send(seen(peer).encode())
        except OSError: pass
    loop.add_reader(tcp, accept)
    udp = open_socket(socket.AF_INET6, socket.SOCK_DGRAM)
    udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO, 1)
    udp.bind(('::', port))
    def answer():
        try:
            _, [(level, kind, info)], _, peer = udp.recvmsg(99, 99)
            # From the address that was asked. The routes choose the interface.
            udp.sendmsg([seen(peer).encode()], [(level, kind, info[:16] + bytes(4))], 0, peer)
        except OSError: pass
    loop.add_reader(udp, answer)

async def tcp(address, port):
    with open_socket(family_of(address), socket.SOCK_STREAM) as s:
        await loop.sock_connect(s, (address, port))
        return (await loop.sock_recv(s, 200)).decode() or None

async def datagram(address, port, payload):
    with open_socket(family_of(address), socket.SOCK_DGRAM) as s:
        s.connect((address, port))
        while True:
            s.send(payload)
            try: return await asyncio.wait_for(loop.sock_recv(s, 4096), 0.7)
            except asyncio.TimeoutError: pass

# RFC 1035, section 4. The answer has one record, whose address is at the end.
async def resolve(server, host):
    labels = b''.join(bytes([len(part)]) + part.encode() for part in host.split('.'))
    kind, size = (28, 16) if ':' in server else (1, 4)
    reply = await datagram(server, 53, b'\x12\x34\1\0\0\1\0\0\0\0\0\0' + labels + b'\0' + struct.pack('!HH', kind, 1))
    return socket.inet_ntop(family_of(server), reply[-size:]) if reply[6:8] == b'\0\1' else None

async def send(group, token):
    with open_socket(family_of(group), socket.SOCK_DGRAM) as s:
        if ':' in group: s.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 4)
        else: s.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, 4)
        while True:
            s.sendto(token.encode(), (group, GROUP_PORT))
            await asyncio.sleep(0.5)

joined, listeners = set(), {}
def join(group):
    s = open_socket(family_of(group), socket.SOCK_DGRAM)
    s.bind((group, GROUP_PORT))
    address, device = socket.inet_pton(family_of(group), group), struct.pack('i', socket.if_nametoindex('eth0'))
    if ':' in group: s.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, address + device)
    else: s.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, address + bytes(4) + device)
    def heard():
        token, peer = s.recvfrom(99)
        listener = listeners.pop((group, token.decode()), None)
        if listener and not listener.done(): listener.set_result(seen(peer))
    loop.add_reader(s, heard)
    joined.add(group)

async def ask(how, address, port=0, text=''):
    if how == 'send': return await send(address, text)
    if how == 'hear':
        if address not in joined: join(address)
        listeners[address, text] = loop.create_future()
        return await listeners[address, text]
    if how == 'resolve': return await resolve(address, text)
    if text: address = await resolve(address, text)
    if address is None: return None
    return await tcp(address, port) if how == 'TCP' else (await datagram(address, port, b'?')).decode()

async def respond(request):
    try: answer = await asyncio.wait_for(ask(**request['question']), request['seconds'])
    except (OSError, asyncio.TimeoutError): answer = None
    print(json.dumps({'id': request['id'], 'answer': answer}), flush=True)

async def main():
    global loop
    loop = asyncio.get_running_loop()
    for port in ports: serve(port)
    lines, tasks = asyncio.StreamReader(), set()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    print('{"id": 0}', flush=True)
    while line := await lines.readline():
        task = loop.create_task(respond(json.loads(line)))
        tasks.add(task)
        task.add_done_callback(tasks.discard)

asyncio.run(main())
