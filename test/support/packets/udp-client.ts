// A UDP client that never pauses, as one of StatsD or syslog: all its datagrams are one flow.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

/** Sends a datagram every 3 ms from one port. */
export class UdpClient {
  /** The text of the latest answer. */
  answer: string | undefined;
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;

  constructor(netns: string, address: string, port: number) {
    const python = ['/usr/bin/python3', '-u', '-c', program, address, String(port)];
    const child = spawn('ip', ['netns', 'exec', netns, ...python], { stdio: ['ignore', 'pipe', 'inherit'] });
    createInterface(child.stdout).on('line', (line) => {
      this.answer = line;
    });
    this.#child = child;
    this.#closed = once(child, 'close');
  }

  async stop(): Promise<void> {
    this.#child.kill();
    await this.#closed;
  }
}

const program = `
import select, socket, sys, time
s, last = socket.socket(socket.AF_INET6 if ':' in sys.argv[1] else socket.AF_INET, socket.SOCK_DGRAM), None
while True:
    try: s.sendto(b'question', (sys.argv[1], int(sys.argv[2])))
    except OSError: pass
    time.sleep(0.003)
    while select.select([s], [], [], 0)[0]:
        text = s.recv(999).decode().strip()
        if text != last: print(text)
        last = text
`;
