// Leads the questions that simulated agents ask through sockets and `ping` to models.
import dgram from 'node:dgram';
import { EventEmitter } from 'node:events';
import files from 'node:fs/promises';
import net from 'node:net';
import type { Cluster } from '../cluster.ts';
import { missing } from '../host.ts';
import type { Node } from '../node.ts';

/** How the surroundings of a node answer. */
export interface Answers {
  readonly bgpd: (node: Node, command: string) => string;
  readonly isSwitchHung: (node: Node) => boolean;
  readonly answersProbe: (node: Node, address: string) => boolean;
  readonly answersPing: (node: Node) => boolean;
}

const switchSocket = '/run/openvswitch/ovs-vswitchd.11.ctl';

export function connectSockets({ time, nodes }: Cluster, answers: Answers): void {
  const here = (): Node => nodes.find(({ name }) => time.current.name === `agent-${name}`)!;
  const connect = (to: string | { readonly path: string }): EventEmitter => {
    const node = here();
    const path = typeof to === 'string' ? to : to.path;
    const reply = (text: string): void => void time.after(0.1, () => socket.emit('data', Buffer.from(text)));
    const socket = Object.assign(new EventEmitter(), {
      destroyed: false,
      setTimeout() {},
      setEncoding() {},
      destroy() {
        this.destroyed = true;
      },
      write(text: string) {
        if (path !== switchSocket) reply(answers.bgpd(node, text));
        else if (!answers.isSwitchHung(node)) reply('{"result": ""}');
      },
    });
    const exists = path === switchSocket || path.endsWith('/bgpd.vty');
    time.after(0.1, () => (exists ? socket.emit('connect') : socket.emit('error', missing(path))));
    return socket;
  };
  const createSocket = (): EventEmitter => {
    const node = here();
    const socket: EventEmitter = Object.assign(new EventEmitter(), {
      unref: () => socket,
      close() {},
      connect(_port: number, address: string) {
        if (answers.answersProbe(node, address))
          time.after(1, () => socket.emit('error', { code: 'ECONNREFUSED', syscall: 'recvmsg' }));
      },
    });
    return socket;
  };
  const access = async (path: string): Promise<void> => {
    if (path !== switchSocket) throw missing(path);
  };
  time.replaced.push([net, 'connect', connect], [dgram, 'createSocket', createSocket], [files, 'access', access]);
  for (const node of nodes) {
    node.host.files.set('/proc/self/net/unix', `0: 2 0 00010000 1 1 1 ${switchSocket}`);
    node.host.daemons.set('setpriv', (owner) => {
      const stdout = new EventEmitter();
      let isRunning = true;
      const ping = (): void => {
        if (!isRunning) return;
        stdout.emit('data', Buffer.from(answers.answersPing(node) ? '64 bytes from it' : 'no answer yet'));
        time.after(250, ping, owner);
      };
      time.after(1, ping, owner);
      const kill = (): void => {
        isRunning = false;
      };
      return Object.assign(new EventEmitter(), { stdout, kill });
    });
  }
}
