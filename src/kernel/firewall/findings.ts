/** What the node's firewall denies and Subnetes does not open by itself, each as a message that names the chain and the rule to add. */
import { familyOf } from '../../net/address.ts';
import { type ChainEdit, devicesOf } from './openings.ts';
import { type BaseChain, type FirewallTable, familiesOf, type Hook, mayAccept, type Packet } from './rules.ts';

/** Traffic between this node and others that the administrator must allow. */
export interface NodePortNeed {
  /** For messages: `tunnels`. */
  readonly purpose: string;
  readonly hook: Exclude<Hook, 'forward'>;
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
  /** First and last of the ports that the suggested command opens, if the same peers need more than `port`. */
  readonly range?: readonly [number, number];
  /** This node's address. */
  readonly address: string;
  /** The other ends, each with the interface that leads to it. */
  readonly peers: readonly { readonly address: string; readonly interface: string | undefined }[];
}

/** A chain that certainly denies such traffic. */
interface Block {
  readonly table: FirewallTable;
  readonly chain: BaseChain;
  readonly peer: string;
}

/** The first chain that denies packets of a need in one state of their connection. */
export function blockOf(
  tables: readonly FirewallTable[],
  need: NodePortNeed,
  state: 'new' | 'untracked' = 'new',
): Block | undefined {
  const { hook, protocol, port: dport, address } = need;
  const family = familyOf(address);
  for (const table of tables) {
    if (!family || !familiesOf(table).includes(family)) continue;
    for (const chain of table.baseChains.filter((each) => each.hook === hook)) {
      const denied = need.peers.find((peer) => {
        const ends: Omit<Packet, 'family' | 'protocol' | 'ct'> =
          hook === 'input'
            ? { iif: peer.interface, saddr: peer.address, daddr: address, destination: 'local' }
            : { oif: peer.interface, saddr: address, daddr: peer.address, destination: 'unicast' };
        return !mayAccept(table, chain, { ...ends, family, protocol, dport, ct: [state] });
      });
      if (denied) return { table, chain, peer: denied.address };
    }
  }
  return undefined;
}

/** Messages for the needs that a chain denies. */
export function blockedPorts(tables: readonly FirewallTable[], needs: readonly NodePortNeed[]): readonly string[] {
  return needs.flatMap((need) => {
    const block = blockOf(tables, need);
    if (!block) return [];
    const { purpose, protocol, port, hook } = need;
    const traffic = `${protocol.toUpperCase()} port ${port} (${purpose}) ${hook === 'input' ? 'from' : 'to'} ${block.peer}`;
    return [
      `${nameOf(block.table, block.chain)} denies ${traffic}. Allow it for all nodes, for this one with: ${commandOf(block, need)}.`,
    ];
  });
}

/** The message for a table that does not take our rules. */
export function refusedEdit(
  table: FirewallTable,
  { chain, insert }: ChainEdit,
  interfaces: readonly string[],
  why: string,
): string {
  const devices = devicesOf(interfaces);
  const fix = isFirewalld(table)
    ? `Run: firewall-cmd --permanent --zone=trusted ${devices.map((name) => `--add-interface=${name.replace('*', '+')}`).join(' ')} && firewall-cmd --reload`
    : `Add a rule that accepts ${chain.hook === 'output' ? 'to' : chain.hook === 'input' ? 'from' : 'from and to'} each of the interfaces ${devices.join(', ')}`;
  return insert.length === 0
    ? `${nameOf(table, chain)} has rules of Subnetes that the agent cannot remove (${why}).`
    : `${nameOf(table, chain)} denies traffic of pods, and the agent cannot add rules to it (${why}). ${fix}.`;
}

const isFirewalld = ({ name, chains }: FirewallTable): boolean => name === 'firewalld' || chains.has('INPUT_ZONES');

const programOf = ({ tool, family }: FirewallTable): string =>
  family === 'ip6' ? tool.replace('iptables', 'ip6tables') : tool;

const nameOf = (table: FirewallTable, chain: BaseChain): string =>
  `Chain ${chain.name} of ${table.tool === 'nft' ? `the nftables table ${table.family} ${table.name}` : programOf(table)}`;

function commandOf({ table, chain, peer }: Block, { hook, protocol, port, range }: NodePortNeed): string {
  const ports = (between: string): string => range?.join(between) ?? String(port);
  const isInput = hook === 'input';
  const family = familyOf(peer);
  if (isInput && isFirewalld(table))
    return `firewall-cmd --permanent --add-rich-rule='rule family=${family} source address=${peer} port port=${ports('-')} protocol=${protocol} accept' && firewall-cmd --reload`;
  if (table.chains.has('ufw-user-input') || table.chains.has('ufw6-user-input'))
    return `ufw allow ${isInput ? `from ${peer} to any` : `out to ${peer}`} port ${ports(':')} proto ${protocol}`;
  if (table.tool !== 'nft')
    return `${programOf(table)} -I ${chain.name} ${isInput ? '-s' : '-d'} ${peer} -p ${protocol} --dport ${ports(':')} -j ACCEPT`;
  const address = `${family === 'ipv4' ? 'ip' : 'ip6'} ${isInput ? 'saddr' : 'daddr'} ${peer}`;
  return `nft insert rule ${table.family} ${table.name} ${chain.name} ${address} ${protocol} dport ${ports('-')} accept`;
}
