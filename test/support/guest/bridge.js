// A program: both sides of on-host.ts. Plain JavaScript, because TypeScript takes four times the CPU time to start.
//   bridge.js host ADDRESS
//   bridge.js guest ADDRESS PORT PROGRAM [ARGUMENT…]
// Each connection to the host begins with one line of JSON: a command to run for as long as it lasts, or a port to connect it to.
import { spawn } from 'node:child_process';
import { connect, createServer } from 'node:net';

const [side, address, port, ...command] = process.argv.slice(2);
const hostPort = 7070;

function join(one, other) {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ]) {
    from.setNoDelay(true);
    from.pipe(to);
    from.on('error', () => to.destroy());
    from.on('close', () => to.destroy());
  }
}

function serve(socket, request) {
  if (request.command === undefined) return join(socket, connect(request.port, '127.0.0.1'));
  const child = spawn(request.command[0], request.command.slice(1), { env: request.env });
  for (const output of [child.stdout, child.stderr]) output.pipe(socket, { end: false });
  child.on('error', (error) => socket.end(`${error}\n`));
  child.on('close', () => socket.end());
  socket.on('close', () => child.kill('SIGKILL')).resume();
}

function ask(request) {
  const socket = connect(hostPort, address);
  socket.write(`${JSON.stringify(request)}\n`);
  return socket;
}

if (side === 'host') {
  createServer((socket) => {
    let received = Buffer.alloc(0);
    socket.on('error', () => {});
    socket.on('data', function readRequest(chunk) {
      received = Buffer.concat([received, chunk]);
      const end = received.indexOf('\n');
      if (end === -1) return;
      socket.off('data', readRequest).pause();
      socket.unshift(received.subarray(end + 1));
      serve(socket, JSON.parse(received.subarray(0, end)));
    });
  }).listen(hostPort, address, () => console.log('serving'));
} else {
  const server = ask({ command, env: process.env });
  server.pipe(process.stdout);
  server.on('close', () => process.exit(1));
  createServer((inbound) => join(inbound, ask({ port: Number(port) }))).listen(Number(port), '127.0.0.1');
}
