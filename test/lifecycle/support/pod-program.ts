// What the story's pods run. Each is an HTTP server on port 8080 and an echo server on port 7000. With the variable TARGET, which has the
// addresses of a Service and of its pod, it keeps one connection to each, and opens four new ones a second to the Service.
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer } from 'node:net';
import { hostname } from 'node:os';

type Peer = 'service' | 'pod';

/** What the constant traffic has met since the last request for /reset. */
export interface Counts {
  /** Answers on the kept connections. */
  echoes: Record<Peer, number>;
  /** How often each kept connection ended and had to be opened again. */
  broken: Record<Peer, number>;
  /** New connections that got their answer. */
  answered: number;
  /** New connections that were refused, or got no answer in time. */
  failed: number;
  /** The longest time between two answered new connections, in milliseconds. */
  longestPause: number;
}

const ECHO_PORT = 7000;
const INTERVAL = 250;
const { TARGET, TIMEOUT } = process.env;

const zero = (): Counts => ({
  echoes: { service: 0, pod: 0 },
  broken: { service: 0, pod: 0 },
  answered: 0,
  failed: 0,
  longestPause: 0,
});
let counts = zero();
let lastAnswer = performance.now();

function keepConnection(peer: Peer, target: string): void {
  const socket = connect(ECHO_PORT, target);
  const timer = setInterval(() => socket.write('.'), INTERVAL);
  socket.on('data', () => counts.echoes[peer]++);
  socket.on('error', (error) => console.log(`kept connection to the ${peer}: ${error.message}`));
  socket.on('close', () => {
    counts.broken[peer]++;
    clearInterval(timer);
    setTimeout(keepConnection, INTERVAL, peer, target);
  });
}

function tryNewConnection(target: string): void {
  // A connection counts for the period in which it began.
  const period = counts;
  const socket = connect({ port: ECHO_PORT, host: target, timeout: Number(TIMEOUT) });
  socket.write('.');
  socket.on('timeout', () => socket.destroy(new Error(`no answer to port ${socket.localPort}`)));
  socket.on('error', (error) => console.log(`new connection: ${error.message}`));
  socket.on('close', () => {
    if (socket.bytesRead === 0) period.failed++;
  });
  socket.once('data', () => {
    period.answered++;
    period.longestPause = Math.max(period.longestPause, performance.now() - lastAnswer);
    lastAnswer = performance.now();
    socket.end();
  });
}

/** Serves /counts, /reset and /fetch?host=HOST. Any other path gives the pod's name, padded to fill several packets. */
async function answer({ pathname, searchParams }: URL): Promise<string> {
  if (pathname === '/reset') counts = zero();
  if (pathname === '/reset' || pathname === '/counts') return JSON.stringify(counts);
  if (pathname !== '/fetch') return hostname().padEnd(20_000);
  const signal = AbortSignal.timeout(Number(TIMEOUT));
  return (await fetch(`http://${searchParams.get('host')}:8080/`, { signal })).text();
}

createServer((socket) => socket.on('error', () => socket.destroy()).pipe(socket)).listen(ECHO_PORT);
createHttpServer((request, response) => {
  response.setHeader('Connection', 'close');
  answer(new URL(request.url ?? '/', 'http://pod')).then(
    (text) => response.end(text),
    (error: Error) => response.end(String(error.cause ?? error)),
  );
}).listen(8080);
process.on('SIGTERM', () => process.exit());

if (TARGET) {
  const [service = '', pod = ''] = TARGET.split(' ');
  keepConnection('service', service);
  keepConnection('pod', pod);
  setInterval(tryNewConnection, INTERVAL, service);
}
