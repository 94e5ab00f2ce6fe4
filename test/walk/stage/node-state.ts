// What decides about a packet on a node, and is in no database.
import type { BedNode } from '../../support/bed/bed-node.ts';
import { askController } from './ovn.ts';

/** The content of files such as `n1/flows`. */
export type NodeState = ReadonlyMap<string, string>;

function dumpsOf(node: BedNode): Readonly<Record<string, Promise<string>>> {
  const printed = async (program: string, ...args: readonly string[]) => (await node.exec(program, args)).stdout;
  return {
    'switch-connections': node.appctl('ovs-vswitchd', 'dpctl/dump-conntrack', '-s'),
    'kernel-connections': printed('conntrack', '-L'),
    zones: askController(node, 'ct-zone-list'),
    flows: printed('ovs-ofctl', '-O', 'OpenFlow15', 'dump-flows', 'br-int'),
    nftables: printed('nft', 'list', 'ruleset'),
  };
}

/** A daemon that does not answer leaves its error instead. */
export async function stateOf(nodes: readonly BedNode[]): Promise<NodeState> {
  const files = nodes.flatMap((node) =>
    Object.entries(dumpsOf(node)).map(
      async ([name, dump]) => [`${node.name}/${name}`, await dump.catch(String)] as const,
    ),
  );
  return new Map(await Promise.all(files));
}
