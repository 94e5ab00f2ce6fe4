// The state of a cluster and its nodes as lines, so that a test can say what an installation has added or removed.
import { DebianPrograms } from '../../../tools/debian-programs.ts';
import type { BedNode } from '../../support/bed/bed-node.ts';
import type { Cluster } from '../../support/bed/cluster.ts';

const commands = {
  file: 'find /etc/cni/net.d /opt/cni/bin -type d -print -o -printf "%p %s %T@\\n"; find /var/lib/subnetes /run/subnetes* ! -type d 2>/dev/null || true',
  link: "ip -o link | cut -d' ' -f2,4,5",
  address: "ip -o address show scope global | awk '{print $2, $4}'",
  route: 'ip route show table all',
  rule: 'ip rule; ip -6 rule',
  nft: 'nft list tables; nft -s list table ip flannel-ipv4 2>/dev/null || true',
  // The machine need not have iptables. The arguments are the unpacked packages and their libraries.
  iptables:
    'for each in ip ip6; do XTABLES_LIBDIR="$1/$2/xtables" LD_LIBRARY_PATH="$1/$2" "$1/usr/sbin/xtables-nft-multi" "$each"tables-nft-save; done | grep ^-A',
  sysctl:
    'cd /proc/sys/net; grep -sr . ipv[46]/conf/all ipv[46]/conf/default ipv[46]/conf/eth0 netfilter | grep -v _count:',
};

/** The other plugin creates these for each pod or policy, with random names. */
const ofPods = /\bveth|KUBE-(POD-FW|NWPLCY)-\w{16}/;

/** kube-router saves and restores the whole filter table when a pod changes, and can undo what kube-proxy writes there at the same moment. */
const contested = / has no endpoints/;

async function nodeState({ name, machine }: BedNode): Promise<readonly string[]> {
  const { tree, libraryFolder } = await DebianPrograms.of('agent');
  const lines: string[] = [];
  for (const [what, command] of Object.entries(commands)) {
    const { stdout } = await machine!.exec('sh', ['-c', command, 'sh', tree, libraryFolder]);
    lines.push(...(stdout.match(/.+/g) ?? []).map((line) => `${name} ${what} ${line.trim()}`));
  }
  return lines.filter((line) => !ofPods.test(line) && !contested.test(line));
}

const clusterKinds =
  'namespaces,crd,clusterroles,clusterrolebindings,validatingadmissionpolicies,validatingadmissionpolicybindings,endpointslices,daemonsets';

async function apiState({ bed: { kube } }: Cluster): Promise<readonly string[]> {
  const { items } = JSON.parse(await kube.server.kubectl(['get', 'nodes,services', '-A', '-o', 'json']));
  const lines = (await kube.server.kubectl(['get', clusterKinds, '-A', '-o', 'name'])).trim().split('\n');
  for (const { kind, metadata, spec, status } of items) {
    const fields = { ...metadata.labels, ...metadata.annotations, spec, balancer: status.loadBalancer };
    for (const condition of status.conditions ?? []) fields[condition.type] = [condition.status, condition.reason];
    lines.push(
      ...Object.entries(fields).map(([key, value]) => `${kind} ${metadata.name} ${key} ${JSON.stringify(value)}`),
    );
  }
  return lines;
}

/** The other plugin does this with a node's first pod, which would look like a change of ours. */
export async function enableForwarding({ bed }: Cluster): Promise<void> {
  for (const node of bed.nodes) await node.exec('sysctl', ['-qw', 'net.ipv4.ip_forward=1']);
}

export async function snapshot(cluster: Cluster): Promise<readonly string[]> {
  return (await Promise.all([apiState(cluster), ...cluster.bed.nodes.map(nodeState)])).flat();
}

export async function changesSince(before: readonly string[], cluster: Cluster) {
  const now = await snapshot(cluster);
  return { removed: before.filter((line) => !now.includes(line)), added: now.filter((line) => !before.includes(line)) };
}

/** Our pods on a node, and the lines that it has gained, except those of the other plugin's first pod, of kube-proxy and of the bed's own OVN. */
export async function tracesOn(node: string, before: readonly string[], cluster: Cluster): Promise<readonly string[]> {
  const { added } = await changesSince(before, cluster);
  const selection = ['-n', 'subnetes-system', `--field-selector=spec.nodeName=${node}`];
  const pods = (await cluster.kubectl('get', 'pods', ...selection, '-o', 'name')).match(/.+/g) ?? [];
  const ofOthers = (line: string): boolean =>
    /\b(cni0|flannel\.1)\b| -A KUBE-/.test(line) ||
    (line.includes(' link br-int: ') && before.some((each) => each.startsWith(`${node} link br-int: `)));
  return [...pods, ...added.filter((line) => new RegExp(`^(Node )?${node} `).test(line) && !ofOthers(line))];
}
