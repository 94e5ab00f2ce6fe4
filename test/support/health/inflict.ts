// The faults of the law of traffic on a test bed.

import { systemNamespace } from '../../../src/api/index.ts';
import { linkPorts } from '../../../src/net/cluster-link.ts';
import { wireGuardPorts } from '../../../src/net/wireguard.ts';
import { run } from '../../../tools/command.ts';
import type { Router } from '../bed/bgp.ts';
import type { Cluster } from '../bed/cluster.ts';
import { kernelDatapath } from '../bed/datapath.ts';
import type { Fault } from './faults.ts';

/** Agents with these options find broken tunnels in seconds. */
export const probing = { args: ['--probe-interval', '2'] };

type Cure = () => Promise<unknown>;

/** Begins a fault, and returns a function that ends it. */
export async function inflict(cluster: Cluster, router: Router, { what, node = '' }: Fault): Promise<Cure> {
  const { kube, underlay } = cluster.bed;
  const nft = (text: string) => run('nft', [text], { netns: underlay });
  switch (what) {
    case 'controller away':
      await cluster.controller.kill();
      return () => cluster.restartController();
    case 'agent lost':
      return loseAgent(cluster, node);
    case 'switch hung':
      return hangSwitch(cluster, node);
    case 'keys missing':
      return takeKeys(cluster, node);
    case 'session down':
      await router.ask(`disable ${node}`);
      // Its BFD sessions with the other cluster end too.
      await nft(
        `table netdev link-${node} { chain link { type filter hook ingress device u-${node} priority 0; udp dport ${linkPorts.clear} drop; }; }`,
      );
      return () => Promise.all([router.ask(`enable ${node}`), nft(`delete table netdev link-${node}`)]);
    case 'cordon': {
      const set = (unschedulable: boolean) =>
        kube.api.call('PATCH', `/api/v1/nodes/${node}`, { spec: { unschedulable } });
      await set(true);
      return () => set(false);
    }
    case 'tunnels cut': {
      const chains = cluster.bed.nodes.map(({ name }) => {
        const to = name === node ? '' : `ip daddr ${cluster.bed.node(node).address.ipv4}`;
        return `chain ${name} { type filter hook ingress device u-${name} priority 0; ${to} udp dport { 6081, ${wireGuardPorts} } drop; };`;
      });
      await nft(`table netdev cut-${node} { ${chains.join(' ')} }`);
      return () => nft(`delete table netdev cut-${node}`);
    }
  }
}

/** The bed's agents are no pods, so a pod that is not Ready stands in for the lost one. */
export async function loseAgent(cluster: Cluster, node: string): Promise<Cure> {
  const { api } = cluster.bed.kube;
  const labels = { 'app.kubernetes.io/component': 'agent' };
  const name = `lost-agent-${node}`;
  await cluster.runPod(name, { node, namespace: systemNamespace, labels, hostNetwork: true });
  await cluster.agents.get(node)?.kill();
  const status = { conditions: [{ type: 'Ready', status: 'False' }] };
  await api.call('PATCH', `/api/v1/namespaces/${systemNamespace}/pods/${name}/status`, { status });
  return async () => {
    await cluster.restartAgent(node, probing);
    await api.call('PATCH', `/api/v1/namespaces/${systemNamespace}/pods/${name}/status`, {
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    });
    await cluster.deletePod(name, systemNamespace);
  };
}

async function hangSwitch({ bed }: Cluster, node: string): Promise<Cure> {
  const set = async (signal: NodeJS.Signals, ready: string): Promise<void> => {
    // The daemon's own process is only the monitor of the one that forwards.
    process.kill(-bed.node(node).daemon('ovs-vswitchd').pid, signal);
    if (kernelDatapath) return;
    // The userspace datapath also carries the node's own traffic. Kubernetes would notice that, and the bed has no controller for it.
    const path = `/api/v1/nodes/${node}/status`;
    const before = (await bed.kube.api.call('GET', path)).status?.conditions as readonly { readonly type: string }[];
    const conditions = before.map((each) => (each.type === 'Ready' ? { ...each, status: ready } : each));
    await bed.kube.api.call('PATCH', path, { status: { conditions } });
  };
  await set('SIGSTOP', 'Unknown');
  return () => set('SIGCONT', 'True');
}

/** The private key goes with its device. Another interface takes that name, so the agent cannot make a new one. */
async function takeKeys(cluster: Cluster, node: string): Promise<Cure> {
  const on = async (line: string): Promise<string> => (await cluster.bed.node(node).exec('sh', ['-ec', line])).stdout;
  const [device] = /subnetes-wg\d+/.exec(await on('ip -o link')) ?? [];
  const agent = cluster.agents.get(node)?.daemon;
  agent?.signal('SIGSTOP');
  await on(`ip link delete ${device}; ip link add ${device} type veth`).finally(() => agent?.signal('SIGCONT'));
  return () => on(`ip link delete ${device}`);
}
