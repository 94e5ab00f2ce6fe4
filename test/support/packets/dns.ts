// Questions to a DNS server from any network namespace. Python 3 is in every Debian; the host's own resolver knows other servers.
import type { Runner } from './traffic.ts';

/** The IPv4 addresses of a name according to a server, over UDP; none if it does not answer within `seconds`. */
export async function resolve(from: Runner, server: string, name: string, seconds = 3): Promise<readonly string[]> {
  const { stdout } = await from('/usr/bin/python3', ['-c', program, server, name, String(seconds)]);
  return stdout.split('\n').filter(Boolean);
}

// RFC 1035, section 4: a header, the question, and answers, whose names are labels, a pointer, or labels and a pointer.
const program = `
import socket, struct, sys
server, name, seconds = sys.argv[1:]
question = b''.join(bytes([len(part)]) + part.encode() for part in name.split('.')) + b'\\0\\0\\1\\0\\1'
s = socket.socket(socket.AF_INET6 if ':' in server else socket.AF_INET, socket.SOCK_DGRAM)
s.settimeout(float(seconds))
s.sendto(b'\\x12\\x34\\1\\0\\0\\1\\0\\0\\0\\0\\0\\0' + question, (server, 53))
try: answer = s.recv(4096)
except TimeoutError: sys.exit(0)
at = 12 + len(question)
for _ in range(struct.unpack('!H', answer[6:8])[0]):
    while 0 < answer[at] < 0xc0: at += 1 + answer[at]
    at += 2 if answer[at] >= 0xc0 else 1
    kind, _, _, size = struct.unpack('!HHIH', answer[at:at + 10])
    if kind == 1: print(socket.inet_ntoa(answer[at + 10:at + 14]))
    at += 10 + size
`;
