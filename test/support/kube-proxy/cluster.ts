// kube-proxy on the nodes of a bed, and pods whose network works as Flannel's with host-gw does: routes between nodes, and masquerading for the rest.
import { join } from 'node:path';
import { run } from '../../../tools/command.ts';
import { kubeadmPrograms } from '../../../tools/kind/kubeadm.ts';
import type { Bed } from '../bed/bed.ts';
import { podCidrs } from '../bed/cluster.ts';
import { Daemon } from '../bed/processes.ts';
import type { Host, Hosts } from './script.ts';

/** Starts kube-proxy in a network namespace that reaches the underlay. */
export async function startKubeProxy(bed: Bed, node: string, mode: 'iptables' | 'nftables'): Promise<Daemon> {
  const { server, underlayUrl } = bed.kube;
  const command = [
    join(await kubeadmPrograms(() => {}), 'kube-proxy'),
    `--kubeconfig=${await server.writeKubeconfig(`kube-proxy-${node}`, { certificate: server.admin }, underlayUrl)}`,
    `--hostname-override=${node}`,
    `--proxy-mode=${mode}`,
    `--cluster-cidr=${podCidrs.join()}`,
    // The limits of conntrack belong to the whole machine.
    '--conntrack-max-per-core=0',
    '--oom-score-adj=0',
    '--v=2',
  ];
  const ready = { kind: 'line', pattern: /Caches are synced/ } as const;
  return Daemon.start({
    name: `kube-proxy-${node}`,
    manifest: bed.manifest,
    netns: bed.node(node).netns,
    command,
    ready,
  });
}

const sh = (netns: string, script: string) => run('sh', ['-ec', script], { netns });

/** Gives a bed of two nodes without Open vSwitch the pods of the script. */
export async function routedPods(bed: Bed): Promise<Hosts> {
  const node = { netns: bed.node('n1').netns, addresses: Object.values<string>(bed.node('n1').address) };
  for (const { netns } of bed.nodes)
    await sh(
      netns,
      `sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0
      nft 'table inet pods { chain leaving { type nat hook postrouting priority 110;
        ip saddr ${podCidrs[0]} ip daddr != ${podCidrs[0]} masquerade; ip6 saddr ${podCidrs[1]} ip6 daddr != ${podCidrs[1]} masquerade; }; }'`,
    );
  const pod = async (name: string, number: number, on: string, other: string): Promise<Host> => {
    const netns = `${bed.prefix}-${name}`;
    const [four, six] = [`10.244.${number}.`, `fd00:10:244::${number}:`];
    const { ipv4, ipv6 } = bed.node(on).address;
    const configure = (device: string, ending: number): string =>
      `ip address add ${four}${ending}/24 dev ${device}; ip address add ${six}${ending}/112 dev ${device} nodad; ip link set dev ${device} up`;
    bed.manifest.recordNetns(netns);
    await run('ip', ['netns', 'add', netns]);
    await sh(
      bed.node(on).netns,
      `ip link add name ${name} type veth peer name eth0 netns ${netns}; ${configure(name, 1)}`,
    );
    await sh(netns, `${configure('eth0', 2)}; ip route add default via ${four}1; ip route add default via ${six}1`);
    await sh(bed.node(other).netns, `ip route add ${four}0/24 via ${ipv4}; ip route add ${six}0/112 via ${ipv6}`);
    if (on === 'n1') node.addresses.push(`${four}1`, `${six}1`);
    return { netns, addresses: [`${four}2`, `${six}2`] };
  };
  return {
    node,
    pod: await pod('pod', 1, 'n1', 'n2'),
    near: await pod('near', 2, 'n1', 'n2'),
    far: await pod('far', 3, 'n2', 'n1'),
  };
}
