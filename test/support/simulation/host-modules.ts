// While a simulation runs, Node's modules for processes, files and servers lead each agent to the host that it runs on.
import child_process from 'node:child_process';
import dns from 'node:dns/promises';
import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import files from 'node:fs/promises';
import http from 'node:http';
import net from 'node:net';
import { Duplex } from 'node:stream';
import { type Host, missing } from './host.ts';
import type { Json } from './json.ts';
import type { Process, Time } from './time.ts';

/** A connection to a program that is not simulated. A real socket would fail in real time, which the simulation does not wait for. */
function refused(time: Time, path: string): Duplex {
  const [socket] = socketPair();
  time.after(0.1, () => socket.destroy(missing(path)));
  return Object.assign(socket, { setTimeout: () => socket });
}

/** One connection to a unix socket of a host: both ends in this process. */
function socketPair(): readonly [Duplex, Duplex] {
  const ends: Duplex[] = [0, 1].map(
    (index) =>
      new Duplex({
        allowHalfOpen: true,
        read() {},
        write(chunk, _encoding, done) {
          ends[1 - index]!.push(chunk);
          done();
        },
        final(done) {
          ends[1 - index]!.push(null);
          done();
        },
      }),
  );
  return ends as unknown as readonly [Duplex, Duplex];
}

/** Sends one line to a unix socket of a host, and resolves with the line that comes back; `undefined` when no process listens or the other end dies. */
export function ask(time: Time, host: Host, path: string, request: unknown): Promise<Json> {
  const serve = host.listeners.get(path);
  if (!serve) return Promise.resolve(undefined);
  return new Promise((resolve) => {
    const [near, far] = socketPair();
    let text = '';
    const kubelet = time.current;
    near.on('data', (chunk: Buffer) => {
      text += chunk.toString();
      if (text.includes('\n')) time.after(0.1, () => resolve(JSON.parse(text)), kubelet);
    });
    const owner = listenersOf.get(serve)!;
    owner.onKill.add(() => time.after(0.1, () => resolve(undefined), kubelet));
    time.after(
      0.1,
      () => {
        serve(far);
        near.write(`${JSON.stringify(request)}\n`);
      },
      owner,
    );
  });
}

/** A file descriptor that no real file has. */
const emptyFolder = -1;

const listenersOf = new WeakMap<object, Process>();

/** Leads programs with a host to it, instead of this machine. Returns the replacements of Node's modules, for {@link Time}. */
export function hostModules(
  time: Time,
  hostOf: (process: Process) => Host | undefined,
): readonly (readonly [object, string, unknown])[] {
  const here = (): Host | undefined => hostOf(time.current);
  /** The real function for programs without a host. */
  const via = (owner: Json, name: string, ours: (host: Host, ...args: Json[]) => unknown) => {
    const real = owner[name];
    return [
      owner,
      name,
      (...args: Json[]) => {
        const host = here();
        return host ? ours(host, ...args) : real.apply(owner, args);
      },
    ] as const;
  };
  const listening = (host: Host, accept?: (socket: Duplex) => void) => {
    const owner = time.current;
    let at: string | undefined;
    const server = Object.assign(new EventEmitter(), {
      listening: false,
      maxConnections: 0,
      listen: (path: unknown, done?: () => void) => {
        server.listening = true;
        at = String(path);
        if (accept) {
          listenersOf.set(accept, owner);
          host.listeners.set(at, accept);
          owner.onKill.add(() => {
            if (host.listeners.get(String(path)) === accept) host.listeners.delete(String(path));
          });
        }
        if (done) time.after(0, done);
      },
      closeAllConnections: () => {},
      close: (done?: () => void) => {
        server.listening = false;
        if (at !== undefined) host.listeners.delete(at);
        if (done) time.after(0, done);
      },
    });
    return server;
  };
  const { readFileSync, openSync, closeSync } = fs;
  const statfs = (host: Host, path: string) => {
    if (!host.namespaces.has(path)) throw missing(path);
    return { type: 0x6e736673 };
  };
  const done = async (): Promise<void> => {};
  return [
    via(child_process, 'spawn', (host, file, args) => host.spawn(time.current, file, args)),
    via(files, 'readFile', async (host, path) => host.read(path)),
    via(files, 'writeFile', async (host, path, text) => void host.files.set(path, String(text))),
    via(files, 'rename', async (host, from, to) => {
      host.files.set(to, host.read(from));
      host.files.delete(from);
    }),
    via(files, 'rm', async (host, path) => void host.files.delete(path)),
    via(files, 'unlink', async (host, path) => void host.files.delete(path)),
    via(files, 'mkdir', done),
    via(files, 'chmod', done),
    via(files, 'readdir', async (host, path) => {
      if (path === '/proc') return [...host.processes.keys()];
      const files = [...host.files.keys()].filter((each) => each.startsWith(`${path}/`));
      if (files.length > 0) return files.map((each) => each.slice(path.length + 1));
      return /^\/proc\/\d+\/fd$/.test(path) ? ['3'] : [];
    }),
    via(files, 'readlink', async (host, path) =>
      path.endsWith('/ns/net') ? 'net:[1]' : (host.folders.get(path) ?? `socket:[${path.split('/')[2]}]`),
    ),
    via(files, 'stat', async (host, path) => {
      if (path === '/proc/self/ns/net') return { ino: 1, dev: 4 };
      if (!host.namespaces.has(path)) throw missing(path);
      return { ino: 2, dev: 4, isSocket: () => false };
    }),
    via(files, 'statfs', async (host, path) => statfs(host, path)),
    via(fs, 'statfsSync', statfs),
    // The folders of other namespaces have no settings.
    via(fs, 'openSync', (host, path, flags, mode) => {
      if (host.folders.has(path)) return emptyFolder;
      if (String(path).startsWith(`/proc/self/fd/${emptyFolder}/`)) throw missing(path);
      return openSync(path, flags, mode);
    }),
    via(fs, 'closeSync', (_host, file) => file === emptyFolder || closeSync(file)),
    via(fs, 'writeFileSync', (host, path, text) => void host.files.set(path, String(text))),
    via(fs, 'watch', () => Object.assign(new EventEmitter(), { close: () => {} })),
    via(fs, 'readFileSync', (host, path, options) =>
      /^\/proc\/(\d+|sys\/net)\//.test(path) ? host.read(path) : readFileSync(path, options),
    ),
    via(
      fs,
      'existsSync',
      (host, path) =>
        path === '/proc/sys/net/ipv6' || host.files.has(path) || host.namespaces.has(path) || host.listeners.has(path),
    ),
    via(net, 'connect', (_host, to) => refused(time, to.path ?? to)),
    via(net, 'createServer', (host, accept) => listening(host, accept)),
    via(http, 'createServer', (host) => listening(host)),
    via(dns, 'lookup', async () => [{ address: '192.0.2.1', family: 4 }]),
  ];
}
