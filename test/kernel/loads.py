"""Loads that only the kernel's datapath carries: large TCP writes with offloads, fragmented UDP, SCTP.
serve PORT [ADDRESS...]: echoes all three, SCTP only at these addresses if there are any.
ask ADDRESS PORT KIND...: prints the kinds that failed, as JSON.
hosts: does both in any network namespace, for each line of input; see hosts.ts."""
import json, os, select, socket, sys, threading, time

# A server answers this with its name and the client's address, instead of an echo.
WHO = b'who asks?'

def spawn(job, *args): threading.Thread(target=job, args=args, daemon=True).start()

def serve(port, addresses, name=''):
    def answer(data, peer): return f"{name} {peer[0].removeprefix('::ffff:')}".encode() if data == WHO else data
    def echo(c, peer):
        try:
            with c:
                while data := c.recv(1 << 18): c.sendall(answer(data, peer))
        except OSError: pass
    def accept(s):
        while True: spawn(echo, *s.accept())
    def datagrams(s):
        while True:
            data, control, _, peer = s.recvmsg(65535, 256)
            try: s.sendmsg([answer(data, peer)], control, 0, peer)
            except OSError: pass
    sctp = [(socket.SOCK_STREAM, 132, address) for address in addresses or ['::']]
    for kind, protocol, address in [(socket.SOCK_STREAM, 0, '::'), (socket.SOCK_DGRAM, 0, '::'), *sctp]:
        s = socket.socket(socket.AF_INET6 if ':' in address else socket.AF_INET, kind, protocol)
        s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        s.bind((address, port))
        if kind == socket.SOCK_DGRAM:
            s.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO, 1)
            spawn(datagrams, s)
        else:
            s.listen(64)
            spawn(accept, s)

def stream(family, target, protocol, size, piece):
    with socket.socket(family, socket.SOCK_STREAM, protocol) as s:
        s.settimeout(8 if size > 100 else 4)
        s.connect(target)
        sent, got, end = os.urandom(size), bytearray(), time.time() + 20
        def send():
            try:
                for at in range(0, size, piece): s.sendall(sent[at:at + piece])
            except OSError: pass
        spawn(send)
        try:
            while len(got) < size and time.time() < end and (data := s.recv(1 << 18)): got += data
        except TimeoutError: pass
        return None if got == sent else f'{len(got)} of {size} bytes'

def datagram(family, target, size):
    # The first ones may be spent on learning an MTU, in each direction.
    with socket.socket(family, socket.SOCK_DGRAM) as s:
        s.settimeout(0.6)
        s.connect(target)
        marks = ''
        for _ in range(6):
            sent = os.urandom(size)
            try:
                s.send(sent)
                while s.recv(65535) != sent: pass
                marks += '+'
            except OSError: marks += '-'
        return None if marks.endswith('++') else marks

def ask(address, port, kinds):
    family, target, failed = socket.AF_INET6 if ':' in address else socket.AF_INET, (address, port), {}
    for kind in kinds:
        name, size = kind.split(':')
        try:
            if name == 'udp': problem = datagram(family, target, int(size))
            else: problem = stream(family, target, 132 if name == 'sctp' else 0, int(size), 20000 if name == 'sctp' else 1 << 18)
        except OSError as error: problem = str(error)
        if problem: failed[kind] = problem
    return failed

flows = {}

def who(address, port, protocol, seconds, flow):
    """Questions with the same flow share a UDP socket, and so a source port."""
    kind = socket.SOCK_DGRAM if protocol == 'UDP' else socket.SOCK_STREAM
    s = flows.get(flow) or socket.socket(socket.AF_INET6 if ':' in address else socket.AF_INET, kind, 132 if protocol == 'SCTP' else 0)
    if flow: flows[flow] = s
    try:
        # Late answers to earlier questions.
        while flow and select.select([s], [], [], 0)[0]: s.recv(200)
        s.settimeout(seconds)
        s.connect((address, port))
        s.send(WHO)
        return s.recv(200).decode() or None
    except OSError: return None
    finally:
        if not flow: s.close()

def hosts():
    import ctypes
    libc = ctypes.CDLL(None, use_errno=True)
    def respond(id, netns, job, args):
        try:
            # This moves only the calling thread, and the threads that it starts.
            with open('/run/netns/' + netns) as file:
                if libc.setns(file.fileno(), 0) != 0: raise OSError(ctypes.get_errno(), 'setns')
            reply = {'id': id, 'result': {'serve': serve, 'ask': ask, 'who': who}[job](*args)}
        except Exception as error: reply = {'id': id, 'error': repr(error)}
        os.write(1, (json.dumps(reply) + '\n').encode())
    for line in sys.stdin: spawn(respond, *json.loads(line))

if sys.argv[1] == 'hosts': hosts()
elif sys.argv[1] == 'ask': print(json.dumps(ask(sys.argv[2], int(sys.argv[3]), sys.argv[4:])))
else:
    serve(int(sys.argv[2]), sys.argv[3:])
    print('ready', flush=True)
    threading.Event().wait()
