// Two private Vpcs with the ranges of the default Vpc. In each of the three, a pod has the same addresses.
import { endpointSlices, forPod, ip, namespaceNamed, service, subnet, vpc } from '../expect/objects.ts';
import { eventually, fetchTcp, type Runner, serveTcp, serveUdp } from '../packets/traffic.ts';
import { serveWhoAsks, untilSeen } from '../packets/who-asks.ts';
import type { Cluster, RunningPod } from './cluster.ts';
import { underlayHostAddress } from './external.ts';
import { runSubnetes } from './subnetes.ts';

export const tenants = ['red', 'blue'] as const;
export type Tenant = (typeof tenants)[number];

/** At `name` a tenant's pod answers with its name, over TCP and UDP. At `who` servers answer with the client's address. */
export const ports = { name: 8080, who: 7000 } as const;
export const nodePorts = { red: { name: 30180, who: 30181 }, blue: { name: 30280, who: 30281 } } as const;

/** Addresses of the test's own outside host: documentation ranges, which count as public, and the nodes' private network. */
export const publicHost = Object.values(underlayHostAddress.far);
export const privateHost = [underlayHostAddress.ipv4, underlayHostAddress.ipv6];

const targetPorts = [
  { name: 'name', protocol: 'TCP', port: ports.name },
  { name: 'udp', protocol: 'UDP', port: ports.name },
  { name: 'who', protocol: 'TCP', port: ports.who },
];

type Spec = Readonly<Record<string, unknown>>;

export const nodeGateway = (name: string, vpcName: string, placement: Spec) => ({
  apiVersion: 'subnetes.io/v1alpha1',
  kind: 'Gateway',
  metadata: { name },
  spec: { vpc: vpcName, external: { nodeAddress: true }, placement },
});

/** Waits until a server answers with this name at each address. */
export async function untilAnswers(from: Runner, addresses: readonly string[], port: number, name: string) {
  for (const address of addresses)
    await eventually(
      `${address} port ${port} answers ${name}`,
      30,
      async () => (await fetchTcp(from, address, port, 1))?.trim() === name,
    );
}

/** Starts the pods: `client` in namespace ingress of the default Vpc on n1, and the tenants' on n2, each with a NodePort Service `web`. */
export async function twinTenants(cluster: Cluster) {
  const { manifest, external } = cluster.bed;
  const outside = external.underlayHost;
  await cluster.namespaces('ingress', ...tenants);
  const client = await cluster.runPod('client', { node: 'n1', namespace: 'ingress', labels: { app: 'proxy' } });
  const ranges: string[] = JSON.parse(await cluster.kubectl('get', 'vsub', 'default', '-o', 'jsonpath={.spec.cidrs}'));
  const subnetOf = (name: Tenant, spec: Spec = {}) => subnet(name, name, ranges, { ...namespaceNamed(name), ...spec });
  const serviceOf = (name: Tenant, spec: Spec = {}) => {
    const withNodePorts = targetPorts.map((each) => ({
      ...each,
      nodePort: nodePorts[name][each.name === 'who' ? 'who' : 'name'],
    }));
    return service('web', name, withNodePorts, { type: 'NodePort', ...spec });
  };
  const slicesOf = (pod: RunningPod) => endpointSlices('web', pod.namespace, targetPorts, [pod]);
  const start = async (name: Tenant) => {
    await cluster.apply(
      vpc(name),
      subnetOf(name),
      ip(name, name, name, { addresses: client.addresses, ...forPod(name) }),
    );
    await cluster.wait(`ips.subnetes.io/${name}`, 'condition=Ready', 30, '-n', name);
    const pod = await cluster.runPod(name, { node: 'n2', namespace: name });
    await Promise.all([
      serveTcp(manifest, pod.netns, ports.name, name),
      serveUdp(manifest, pod.netns, ports.name, name),
      serveWhoAsks(manifest, pod.netns, ports.who),
      cluster.apply(serviceOf(name), ...slicesOf(pod)),
    ]);
    const clusterIPs: string[] = JSON.parse(
      await cluster.kubectl('-n', name, 'get', 'service/web', '-o', 'jsonpath={.spec.clusterIPs}'),
    );
    return { ...pod, clusterIPs };
  };
  const [red, blue] = await Promise.all([
    start('red'),
    start('blue'),
    serveWhoAsks(manifest, outside.netns, ports.who),
  ]);
  return {
    client,
    red,
    blue,
    outside,
    subnetOf,
    serviceOf,
    slicesOf,
    addressesOf: (node: string) => Object.values(cluster.bed.node(node).address),
    /** The Vpc of a tenant that exposes its Service, and shares it with namespace ingress. */
    openVpc: (name: Tenant, spec: Spec = {}) => {
      const web = { namespace: name, name: 'web' };
      return vpc(name, { exposedServices: [web], sharedServices: [{ ...web, ...namespaceNamed('ingress') }], ...spec });
    },
    /** Waits until the outside host sees a pod with the addresses of a node. */
    untilLeavesAs: (pod: RunningPod, node: string, addresses: readonly string[] = publicHost) =>
      untilSeen(
        `${pod.name} leaves as ${node}`,
        30,
        pod.from,
        { netns: outside.netns, addresses, port: ports.who },
        Object.values(cluster.bed.node(node).address),
      ),
    trace: async (...args: readonly (string | number)[]) => {
      const { stdout, stderr } = await runSubnetes(cluster.bed.kube.kubeconfig, ['trace', ...args.map(String)]);
      return (stdout + stderr).replace(/\s+/g, ' ');
    },
  };
}

export type TwinTenants = Awaited<ReturnType<typeof twinTenants>>;
