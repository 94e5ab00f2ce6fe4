/** How the agent tells its kernel objects from those of other programs. Nodes keep them across upgrades, so they never change. */

/** `rtm_protocol` of the agent's routes (rtnetlink(7)). No program in iproute2's list has this number. */
export const agentProtocol = '83';

/** Routing tables that belong to the agent, with all their routes and rules. No program in iproute2's list uses these numbers. */
export const ourRoutingTables = { fallback: 8300 } as const;

/** Whether a routing table, as `ip` shows it, is one of them. */
export const isOurRoutingTable = (table: string | number | undefined): boolean =>
  Object.values<number>(ourRoutingTables).includes(Number(table));

/** Whether a table of nftables on the node is one of Subnetes. */
export const isOurTable = (name: string): boolean => /^subnetes(-|$)/.test(name);

/** How the names of the node's ends of a node link begin; a number follows. */
export const linkDevicePrefixes = { port: 'vpcport', veth: 'vpclink' } as const;

/** The veth pair's prefix beside another plugin. Calico takes the newest interface with a global address for the node's own, unless it is named cni…. */
export const cniVethPrefix = 'cnivpc';

/** Whether an interface of the node is an end of one of the agent's veth pairs: those of node links. */
export const isLinkDevice = (name: string): boolean => /^(vpcport|vpclink|cnivpc)[0-9]+$/.test(name);

/** Whether an interface is an end of a veth pair on a physical network: that of a shared NIC, that for address checks, or a routed one. */
export const isUplinkDevice = (name: string): boolean => /^(s[aor]|cnir)[0-9a-f]{11}$/.test(name);

/** Whether it is one of the two ends of a routed uplink. */
export const isRoutedDevice = (name: string): boolean => /^(s[pr]|cnir)[0-9a-f]{11}$/.test(name);

/** The handle of the agent's qdiscs. Those of other programs, such as the CNI bandwidth plugin, have other ones. */
export const qdiscHandle = '5b4e:';

/** The monitor (operator/cni/monitor.go) does not report a transaction that begins by creating and deleting this table. */
export const ownWriteTable = 'inet subnetes-own-write';

/** The table for domain names. It belongs to a process of the agent, and ends with it. */
export const namesTable = 'inet subnetes-names';

/** The table that keeps the kernel off the node's NIC in the userspace datapath. It belongs to the bundled Open vSwitch, and not to the agent. */
export const nicShieldTable = 'netdev subnetes-openvswitch';

/** The agent's table that does the same for the NICs of ProviderNetworks. The bundled Open vSwitch deletes it when it gives them back. */
export const uplinkShieldTable = 'subnetes-uplinks';

/** Routing tables in a pod with several interfaces: each has one of these. */
export const interfaceTables = { first: 1000, last: 1999 } as const;

/** Routing tables of encryption: the routes to peers, and what drops the tunnel packets for all others. Their rules are the agent's, too. */
export const encryptionTables = { peers: 8310, closed: 8311 } as const;

/** Whether a routing table, as `ip` shows it, is one of them. */
export const isEncryptionTable = (table: string | number | undefined): boolean =>
  Object.values<number>(encryptionTables).includes(Number(table));

/** How the names of WireGuard devices begin; the generation of the key follows. */
export const wireGuardPrefix = 'subnetes-wg';

/** The generation of one of these devices; `undefined` for any other interface. */
export function generationOfDevice(name: string): number | undefined {
  const [, number] = /^subnetes-wg([0-9]+)$/.exec(name) ?? [];
  return number === undefined ? undefined : Number(number);
}

/** The WireGuard device under the links to other clusters. */
export const borderDevice = 'subnetes-link';

/** The table that drops clear tunnel packets. operator/ovn/image/encryption-guard.sh writes it, too. */
export const guardTable = 'subnetes-encryption';

/** The routing table into which the BGP speaker puts what it learns. The rules that lead there are the agent's. */
export const learntRoutesTable = 8320;

/** The priorities of those rules: just before the kernel's rule for the main table. */
export const learntRulePriorities = { own: 32_683, learnt: 32_684 } as const;
