// A program: runs a command in a guest whose kernel has the module openvswitch, prints its output and exits with its code.
//   node --import tsx test/support/guest/run.ts node_modules/.bin/mocha test/e2e/every-ovn/reach.test.ts
// The guest sees this machine's files, but what it writes is gone afterwards, except in the folder GUEST_WRITES.
// GUEST chooses the kind of guest, and GUEST_CORE its core.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { type GuestKernel, guestKernel } from '../../../tools/guest-kernel/build.ts';
import { debianKernel } from '../../../tools/guest-kernel/debian.ts';
import { BedLedger } from '../bed/bed-ledger.ts';
import { installedData } from '../bed/installed-data.ts';
import { newLogFolder, settleLogFolder } from '../bed/kept-logs.ts';
import { Daemon, tail } from '../bed/processes.ts';
import { emulatedEnvironment, startEmulatedGuest } from './emulated-guest.ts';
import { layCable, startGuest } from './guest.ts';
import { guestKind } from './guest-kind.ts';
import { hostLink } from './on-host.ts';

const command = process.argv.slice(2);
if (command.length === 0) throw new Error('usage: run.ts PROGRAM [ARGUMENT…]');
const here = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

// What the guest would add to the cache is lost with it.
await installedData();
const kind = guestKind();
const inheritedLogs = process.env.SUBNETES_LOGS;
const logs = inheritedLogs || newLogFolder('guest');
const manifest = BedLedger.create(logs);
const job = join(manifest.directory, 'job');
const netns = `${manifest.prefix}-host`;
const events = process.env.SUBNETES_EVENTS;
const shared = [job, logs, events && dirname(events), process.env.GUEST_WRITES].flatMap((folder) => folder || []);
try {
  await mkdir(job);
  await writeFile(join(job, 'output'), '');
  manifest.recordNetns(netns);
  await run('ip', ['netns', 'add', netns]);
  process.exitCode = await follow(kind === 'uml' ? await bootUserModeLinux() : await bootDebian());
} finally {
  await manifest.remove();
  if (!inheritedLogs && settleLogFolder(logs, process.exitCode !== 0)) console.log(`logs and databases: ${logs}`);
}

async function bootUserModeLinux(): Promise<Daemon> {
  const kernel = await guestKernel(console.log);
  const cable = await layCable(manifest, netns, 'guest');
  await Promise.all([startHostSide(), writeSettings(kernel)]);
  return startGuest({
    manifest,
    kernel,
    directory: manifest.directory,
    cable,
    mac: '02:00:00:00:00:02',
    core: Number(process.env.GUEST_CORE || 0),
    gigabytes: 8,
    parameters: ['root=/dev/root', 'rootfstype=hostfs', 'ro', `init=${here('init.sh')}`, `JOB=${job}`],
  });
}

async function bootDebian(): Promise<Daemon> {
  const kernel = await debianKernel(console.log);
  await run('ip', ['-n', netns, '-batch', '-'], { input: 'tuntap add guest mode tap\nlink set guest up\n' });
  await Promise.all([startHostSide(), writeSettings(kernel)]);
  const parameters = [`INIT=${here('init.sh')}`, `JOB=${job}`];
  return startEmulatedGuest({ manifest, kernel, netns, tap: 'guest', shared, parameters });
}

async function writeSettings(kernel: GuestKernel): Promise<void> {
  const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;
  // Further authorities triple the time in which Node.js starts, and a guest reaches no server that needs them.
  const { NODE_EXTRA_CA_CERTS: _, ...inherited } = process.env;
  const environment = {
    ...inherited,
    ...(kind === 'debian' && emulatedEnvironment),
    DATAPATH: 'kernel',
    SUBNETES_HOST_FOLDER: job,
    SUBNETES_LOGS: logs,
  };
  const settings: Readonly<Record<string, readonly string[]>> = {
    release: [kernel.release],
    modules: [kernel.modules],
    kind: [kind],
    shared,
    transpiled: [join(tmpdir(), 'tsx-0')],
    address: [`${hostLink.guest}/30`],
    directory: [process.cwd()],
    environment: Object.entries(environment).map((pair) => pair.join('=')),
    command,
  };
  const lines = Object.entries(settings).map(([name, words]) => `${name}=(${words.map(quoted).join(' ')})\n`);
  await writeFile(join(job, 'settings'), lines.join(''), { mode: 0o600 });
}

async function startHostSide(): Promise<void> {
  const input = `link set lo up\naddress add ${hostLink.host}/30 dev guest\n`;
  await run('ip', ['-n', netns, '-batch', '-'], { input });
  await Daemon.start({
    name: 'host-side',
    manifest,
    netns,
    command: [process.execPath, here('bridge.js'), 'host', hostLink.host],
    ready: { kind: 'line', pattern: /^serving$/ },
  });
}

/** Prints the command's output as it grows, and returns its exit code. */
async function follow(guest: Daemon): Promise<number> {
  for (let printed = 0; ; await delay(250)) {
    const { running } = guest;
    const code = await readFile(join(job, 'exit-code'), 'utf8').catch(() => '');
    const output = await readFile(join(job, 'output'));
    process.stdout.write(output.subarray(printed));
    printed = output.length;
    if (code === '0\n') return 0;
    if (code.endsWith('\n')) {
      process.stdout.write(await readFile(join(job, 'kernel-errors')));
      return Number(code);
    }
    if (!running) throw new Error(`the guest stopped before its command had exited:\n${tail(guest.logFile, 100)}`);
  }
}
