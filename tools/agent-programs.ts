// The programs of other projects that the agent starts. The set `agent` of lock/wanted.ts brings their packages into the image.

/** The programs that the agent calls (operator/agent/host/command.ts, netlink-monitor.ts), by the packages that have them. */
export const agentPrograms = {
  iproute2: ['ip', 'tc', 'genl', 'bridge'],
  conntrack: ['conntrack'],
  'iputils-ping': ['ping'],
  nftables: ['nft'],
  ethtool: ['ethtool'],
  procps: ['sysctl'],
  'util-linux': ['nsenter', 'setpriv', 'unshare'],
  mount: ['mount', 'umount'],
  'wireguard-tools': ['wg'],
  // Pipes a private key from one wg to another.
  dash: ['dash'],
} as const;

/** Those that it calls only on nodes that have rules of iptables or IPVS. Tests unpack them, because a kubelet that finds iptables adds rules. */
export const firewallPrograms = {
  iptables: ['xtables-nft-multi', 'xtables-legacy-multi'],
  ipvsadm: ['ipvsadm'],
} as const;
