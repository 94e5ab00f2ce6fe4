// Snapshots of what must be the same before and after: the network settings of a node, and the settings of the shared kernel.
import { run } from '../../../tools/command.ts';
import type { KindCluster } from './cluster.ts';

const nodeQueries = [
  'ip -oneline link',
  'ip -brief address',
  'ip -4 route show table all',
  'ip -6 route show table all',
  'ip -4 rule',
  'ip -6 rule',
  'ip netns',
  'tc qdisc',
  'ethtool --show-features eth0',
  'nft list tables',
  'iptables-nft-save',
  'ip6tables-nft-save',
  'sysctl --all --pattern ^net',
];

/** Lines that change without Subnetes: comments and counters, kube-proxy's rules, and the namespaces of sandboxes that wait for a network. */
const volatile = /^$|^#|^:(INPUT|OUTPUT|FORWARD|PREROUTING|POSTROUTING) ACCEPT|KUBE-|nf_conntrack_count|^cni-/;

/** Returns a node's network settings, one per line. */
export async function nodeSettings(cluster: KindCluster, node: string): Promise<readonly string[]> {
  const settings: string[] = [];
  for (const query of nodeQueries) {
    const lines = (await cluster.on(node, ...query.split(' '))).split('\n');
    settings.push(...lines.filter((line) => !volatile.test(line)).map((line) => `${node}: ${query}: ${line.trim()}`));
  }
  return settings;
}

/** Returns the settings of the whole kernel that systemd, the kubelet, kube-proxy or Subnetes write on a real machine. */
export async function sharedKernelSettings(): Promise<readonly string[]> {
  const patterns = [
    '^vm.(overcommit|panic)',
    '^kernel.(panic|keys|core_|pid_max|sysrq)',
    '^fs.(file-max|nr_open|inotify|protected)',
    '^net.core.[rw]mem',
    'gc_thresh',
    'nf_conntrack_(max|buckets)',
  ];
  return (await run('sysctl', ['--all', '--pattern', patterns.join('|')])).stdout.split('\n');
}

/** Returns the lines that only one of two snapshots has, marked as in a diff. */
export function differences(before: readonly string[], after: readonly string[]): readonly string[] {
  return [
    ...before.filter((line) => !after.includes(line)).map((line) => `- ${line}`),
    ...after.filter((line) => !before.includes(line)).map((line) => `+ ${line}`),
  ];
}
