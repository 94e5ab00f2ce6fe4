// Brings up the cluster of a walk: three nodes, two physical networks and their routers.
import { run } from '../../../tools/command.ts';
import { Cluster } from '../../support/bed/cluster.ts';
import { clusterNetworkPolicyCrd } from '../../support/bed/cluster-network-policy-crd.ts';
import { farAway, networkConfig, nodes, routers } from '../steps/setting.ts';

/** Steps pause the controller, which must not cost it its Lease. */
export const controllerOptions = {
  args: ['--lease-duration=120', '--renew-deadline=100', '--retry-period=5', '--log-level=info'],
};
export const agentOptions = { args: ['--log-level=info'] };

export const ipBatch = (netns: string, commands: readonly string[]) =>
  run('ip', ['-n', netns, '-batch', '-'], { input: `${commands.join('\n')}\n` });

export async function walkCluster(log: (line: string) => void): Promise<Cluster> {
  const cluster = await Cluster.up({
    nodes: nodes.length,
    external: true,
    networkConfig,
    definitions: [clusterNetworkPolicyCrd],
    controller: controllerOptions,
    agent: agentOptions,
    log,
  });
  const { external } = cluster.bed;
  for (const [name, { vlan, ipv4, ipv6, cidrs }] of Object.entries(routers)) {
    const addresses = [`${ipv4}/${cidrs[0]!.split('/')[1]}`, `${ipv6}/64`];
    const host = await external.host({ name, vlan, addresses });
    await ipBatch(host.netns, [`address add ${farAway.ipv4} dev lo`, `address add ${farAway.ipv6} dev lo nodad`]);
    if (name === 'office') await external.routeFromNodes(host, cidrs);
  }
  return cluster;
}
