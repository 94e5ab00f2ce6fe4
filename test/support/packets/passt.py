"""passt.py ADDRESS PORT FILE imitates how passt migrates a guest's TCP connection, on which it echoes.

The first SIGUSR1 closes the socket silently, as the old pod does. The second one restores it in the network namespace that FILE names.
"""
import ctypes, os, signal, socket, sys

REPAIR, REPAIR_QUEUE, QUEUE_SEQ = 19, 20, 21
peer = (sys.argv[1], int(sys.argv[2]))
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])


def serve_qemu():
    listener = socket.socket(socket.AF_UNIX)
    listener.bind("\0/var/run/libvirt/qemu/run/passt/1-guest-ua-default.socket")
    return listener


def report_and_wait(state):
    print(state, flush=True)
    signal.sigwait([signal.SIGUSR1])


def queues(connection):
    connection.setsockopt(socket.IPPROTO_TCP, REPAIR, 1)
    for queue in 1, 2:
        connection.setsockopt(socket.IPPROTO_TCP, REPAIR_QUEUE, queue)
        yield queue


listeners = [serve_qemu()]
old = socket.create_connection(peer)
own = old.getsockname()
report_and_wait("connected")
numbers = {queue: old.getsockopt(socket.IPPROTO_TCP, QUEUE_SEQ, 4) for queue in queues(old)}
old.close()
assert ctypes.CDLL(None).setns(os.open("/run/netns/" + open(sys.argv[3]).read(), os.O_RDONLY), 0) == 0
listeners.append(serve_qemu())
report_and_wait("closed")
new = socket.socket(old.family)
for queue in queues(new):
    new.setsockopt(socket.IPPROTO_TCP, QUEUE_SEQ, numbers[queue])
new.bind(own)
new.connect(peer)
new.setsockopt(socket.IPPROTO_TCP, REPAIR, 0)
while data := new.recv(1):
    new.send(data)
