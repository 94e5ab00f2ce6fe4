/** Runs ovn-trace(8) on the southbound database. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { TlsMaterial } from '../../../src/ovsdb/index.ts';
import { serveNodeView, type TracedNode } from './node-view.ts';

/** The southbound database. */
export interface Southbound {
  readonly endpoints: readonly string[];
  readonly tls: TlsMaterial | (() => Promise<TlsMaterial>) | undefined;
}

/** ovn-trace can't run, or can't be believed. The message says why. */
export class OvnTraceError extends Error {
  override readonly name = 'OvnTraceError';
}

/**
 * Where the image has ovn-trace, by its version, each with the libraries and the loader that it was made for. The second is asked only
 * about flows that the first does not understand.
 */
export const ovnTraceRoots = { '25.03': '/usr/lib/subnetes/ovn', '26.03': '/usr/lib/subnetes/ovn-newest' } as const;

/** Reading a large database takes a few seconds. */
const timeoutMs = 60_000;

/** The packet is the first of its connection in each zone of connection tracking that it passes. */
const firstPacket = Array.from({ length: 24 }, () => '--ct=new');

/**
 * Traces a packet and hands back what ovn-trace printed.
 * @param flow an expression without text of users
 * @param node where the packet is when rules for single nodes are asked
 * @param bundled the commands to try, in their order
 * @throws OvnTraceError
 */
export async function ovnTrace(
  { endpoints, tls }: Southbound,
  flow: string,
  node: TracedNode,
  bundled: readonly (readonly string[])[] = bundledOvnTraces(),
): Promise<string> {
  if (endpoints.length === 0)
    throw new OvnTraceError(
      'The address of the southbound database is missing: set spec.database.southbound in NetworkConfig default.',
    );
  const folder = await mkdtemp(join(tmpdir(), 'ovn-trace-'));
  const view = await serveNodeView(endpoints, typeof tls === 'function' ? await tls() : tls, node, folder);
  try {
    // A relay is never the leader.
    const args = [`--db=${view.endpoints.join(',')}`, '--no-leader-only', '--no-friendly-names', ...firstPacket, flow];
    // Outside of the image it is the system's.
    const present = bundled.filter(([program = '']) => existsSync(program));
    for (const [program, ...loader] of present.length > 0 ? present : [['ovn-trace']]) {
      const { stdout, stderr } = await promisify(execFile)(program!, [...loader, ...args], {
        timeout: timeoutMs,
        maxBuffer: 16 * 1024 * 1024,
        env: { ...process.env, LC_ALL: 'C' },
      });
      if (!stderr.split('\n').some(isNotUnderstood)) return stdout;
    }
    throw new OvnTraceError(tooOld(present.length > 0, flow));
  } catch (error) {
    throw error instanceof OvnTraceError ? error : new OvnTraceError(explained(error, view.failures));
  } finally {
    view.close();
    await rm(folder, { recursive: true });
  }
}

/**
 * Whether a line of ovn-trace's log is about a flow of a newer ovn-northd. A flow that names a group without ports is no such: the southbound
 * database does not have the group, and no packet matches. Nor is one with a template variable that the node lacks: ovn-controller leaves it out.
 */
const isNotUnderstood = (line: string): boolean =>
  /parsing (expression|actions) failed|error parsing column/.test(line) &&
  !/expecting (address set|port group) name|\^s_[0-9a-f]{32}/.test(line);

/** Who has a newer OVN has its ovn-trace, too. */
const tooOld = (isBundled: boolean, flow: string): string =>
  isBundled
    ? `ovn-northd is newer than the ovn-trace in the controller's image, which does not understand all flows. Ask the ovn-trace of your OVN: ovn-trace --ct=new '${flow}'`
    : "ovn-northd is newer than the ovn-trace in the controller's PATH, which does not understand all flows. Install that of the same version there.";

function explained(error: unknown, failures: readonly string[]): string {
  const { code, killed, stderr, message } = error as NodeJS.ErrnoException & {
    readonly killed?: boolean;
    readonly stderr?: string;
  };
  if (code === 'ENOENT')
    return 'The controller has no program ovn-trace. Run it from its own image, or install the package ovn-common.';
  if (killed) return `The southbound database did not answer ovn-trace within ${timeoutMs / 1000} seconds.`;
  if (failures.length > 0) return `The southbound database can't be reached: ${failures.join('; ')}`;
  return `ovn-trace failed: ${(stderr?.trim() || message).split('\n').at(-1)}`;
}

const architectures: Readonly<Record<string, { readonly loader: string; readonly libraries: string }>> = {
  x64: { loader: 'lib64/ld-linux-x86-64.so.2', libraries: 'lib/x86_64-linux-gnu' },
  arm64: { loader: 'lib/ld-linux-aarch64.so.1', libraries: 'lib/aarch64-linux-gnu' },
};

/** How each ovn-trace of the image is started, the oldest first. */
export function bundledOvnTraces(): readonly (readonly string[])[] {
  const own = architectures[process.arch];
  if (!own) return [];
  return Object.values(ovnTraceRoots).map((root) => {
    const path = (name: string) => join(root, 'usr', name);
    return [path(own.loader), '--library-path', path(own.libraries), path('bin/ovn-trace')];
  });
}
