// A program: runs a command in a guest whose kernel has the module openvswitch, prints its output and exits with its code.
//   node --import tsx test/support/guest/run.ts node_modules/.bin/mocha test/e2e/every-ovn/reach.test.ts
// The guest sees this machine's files, but what it writes is gone afterwards. GUEST_CORE chooses its core.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { guestKernel } from '../../../tools/guest-kernel/build.ts';
import { BedLedger } from '../bed/bed-ledger.ts';
import { installedData } from '../bed/installed-data.ts';
import { Daemon, tail } from '../bed/processes.ts';
import { layCable, startGuest } from './guest.ts';
import { hostLink } from './on-host.ts';

const command = process.argv.slice(2);
if (command.length === 0) throw new Error('usage: run.ts PROGRAM [ARGUMENT…]');
const here = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

// What the guest would add to the cache is lost with it.
const [kernel] = await Promise.all([guestKernel(console.log), installedData()]);
const manifest = BedLedger.create();
try {
  const job = join(manifest.directory, 'job');
  const netns = `${manifest.prefix}-host`;
  await mkdir(job);
  const [cable] = await Promise.all([startHostSide(netns), writeSettings(job), writeFile(join(job, 'output'), '')]);
  const guest = await startGuest({
    manifest,
    kernel,
    directory: manifest.directory,
    cable,
    mac: '02:00:00:00:00:02',
    core: Number(process.env.GUEST_CORE || 0),
    gigabytes: 8,
    parameters: ['root=/dev/root', 'rootfstype=hostfs', 'ro', `init=${here('init.sh')}`, `JOB=${job}`],
  });
  process.exitCode = await follow(job, guest);
} finally {
  await manifest.remove();
}

async function writeSettings(job: string): Promise<void> {
  const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;
  const events = process.env.SUBNETES_EVENTS;
  const environment = { ...process.env, DATAPATH: 'kernel', SUBNETES_HOST_FOLDER: job };
  const settings: Readonly<Record<string, readonly string[]>> = {
    release: [kernel.release],
    modules: [kernel.modules],
    shared: [job, ...(events ? [dirname(events)] : [])],
    address: [`${hostLink.guest}/30`],
    directory: [process.cwd()],
    environment: Object.entries(environment).map((pair) => pair.join('=')),
    command,
  };
  const lines = Object.entries(settings).map(([name, words]) => `${name}=(${words.map(quoted).join(' ')})\n`);
  await writeFile(join(job, 'settings'), lines.join(''), { mode: 0o600 });
}

/** Returns the guest's cable. */
async function startHostSide(netns: string): Promise<string> {
  manifest.recordNetns(netns);
  await run('ip', ['netns', 'add', netns]);
  const cable = await layCable(manifest, netns, 'guest');
  const input = `link set lo up\naddress add ${hostLink.host}/30 dev guest\n`;
  await run('ip', ['-n', netns, '-batch', '-'], { input });
  await Daemon.start({
    name: 'host-side',
    manifest,
    netns,
    command: [process.execPath, here('bridge.js'), 'host', hostLink.host],
    ready: { kind: 'line', pattern: /^serving$/ },
  });
  return cable;
}

/** Prints the command's output as it grows, and returns its exit code. */
async function follow(job: string, guest: Daemon): Promise<number> {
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
