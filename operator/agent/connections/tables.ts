/** Reads the connection tables of a node: that of the kernel, and that of Open vSwitch. With the kernel's datapath they are zones of one table. */
import { type Connection, parseConnections } from '../../../src/kernel/connections.ts';
import { runCommand } from '../host/command.ts';
import { askProgram } from '../host/control-socket.ts';
import { settleEach } from '../host/retrigger.ts';

/** Room for about a million entries. */
const maxBytes = 256 * 1024 * 1024;

/** The kernel's entries that match a filter of conntrack(8). Without `-f` it lists both families. @param enter the command that enters another network namespace */
export async function kernelConnections(
  filter: readonly string[],
  enter: readonly string[] = [],
): Promise<Iterable<Connection>> {
  const [program = '', ...args] = [...enter, 'conntrack', '-L', ...filter];
  return parseConnections(await runCommand(program, args, { maxBytes }));
}

/** The entries of a datapath, in one zone or in all. */
export async function switchConnections(datapath: string, zone?: number): Promise<Iterable<Connection>> {
  const params = zone === undefined ? [datapath] : [datapath, `zone=${zone}`];
  return parseConnections(await askProgram('ovs-vswitchd', 'dpctl/dump-conntrack', 30_000, params));
}

/** Runs a deletion once for each distinct selector, until the agent stops. */
export async function deleteEach(
  selectors: readonly (readonly string[])[],
  remove: (selector: readonly string[]) => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const distinct = new Map(selectors.map((selector) => [selector.join(' '), selector]));
  // An entry may have expired since it was listed, which must not hold up the others.
  await settleEach(distinct.values(), async (selector) => {
    if (!signal.aborted) await remove(selector);
  });
}
