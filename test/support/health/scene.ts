// The law of traffic with packets. n1, n2 and n3 carry two Gateways with an Egress each, an announced Service and a link to another cluster,
// all for pods on n4. Whether packets arrive is found out by sending them.
import assert from 'node:assert/strict';
import { apiVersion, findCondition, type Gateway, type KindName, kinds } from '../../../src/api/index.ts';
import { Router, startSpeaker } from '../bed/bgp.ts';
import { bgpPeer, only, onNodes } from '../bed/bgp-scene.ts';
import type { Cluster } from '../bed/cluster.ts';
import { kernelDatapath } from '../bed/datapath.ts';
import { type ExternalHost, underlayHostAddress } from '../bed/external.ts';
import { routedSubnet } from '../bed/routed-scene.ts';
import { TwoClusters } from '../bed/two-clusters.ts';
import { endpointSlices, forPod, ip, namespaceNamed, service, subnet, vpc } from '../expect/objects.ts';
import { eventually } from '../packets/traffic.ts';
import { seenAs, serveWhoAsks } from '../packets/who-asks.ts';
import { breaches, type Fault, type Observation, titleOf } from './faults.ts';
import { inflict, probing } from './inflict.ts';

const carriers = ['n1', 'n2', 'n3'];
const placement = { ...onNodes(...carriers), replicas: 2, preferredNodes: carriers };
const serviceAddress = '198.20.0.1';

/** The first three parts of the addresses of each External Subnet. The Gateway has .10, and its floating address is .110. */
const ranges = { vlan: '203.0.113', routed: '192.0.2' } as const;
const sorts = ['vlan', 'routed'] as const;

const ours = (kind: KindName, name: string, spec: object) => ({ apiVersion, kind, metadata: { name }, spec });

/** One sort of traffic, and the object that reports on it. */
interface Path {
  readonly kind: KindName;
  readonly name: string;
  readonly connects: () => Promise<unknown>;
  readonly needsOneSession?: true;
}

/** Starts the clusters, runs each case in them, and ends its faults again. A case's title names its faults, so `-g` selects it. */
export function describeLaw(
  title: string,
  cases: readonly (readonly Fault[])[],
  networkConfig: Record<string, unknown> = {},
): void {
  describe(title, function () {
    this.timeout(600_000);
    let both: TwoClusters;
    let cluster: Cluster;
    let router: Router;
    const paths: Path[] = [];
    const cures: { readonly fault: Fault; readonly end: () => Promise<unknown> }[] = [];

    async function observe({ kind, name, connects, ...rest }: Path): Promise<Observation> {
      const { status } = await cluster.bed.kube.api.call<Gateway>(
        'GET',
        `/apis/${apiVersion}/${kinds[kind].plural}/${name}`,
      );
      const ready = findCondition(status?.conditions, 'Ready');
      // The router spreads connections over its routes by their ports.
      let arrives = true;
      for (let count = 0; arrives && count < 12; count++) arrives = Boolean(await connects());
      return { ...rest, subject: `${kind} ${name} (${ready?.reason})`, isReady: ready?.status === 'True', arrives };
    }

    /** Packets also arrive before a fault has had its effect. So this first waits until the router avoids the nodes with one. */
    async function assertLaw(faults: readonly Fault[]): Promise<void> {
      const healthy = carriers.filter((name) => faults.every(({ node }) => node !== name));
      let found: readonly string[] = [];
      await eventually('the law holds', 120, async () => {
        const routes = await router.routes(only(serviceAddress));
        const preferred = routes
          .filter(({ attributes }) => attributes.as_path === '65001')
          .map(({ session }) => session)
          .sort();
        found =
          preferred.join() === healthy.join()
            ? breaches(faults, carriers, await Promise.all(paths.map(observe)))
            : [`the router prefers ${preferred}`];
        return found.length === 0;
      }).catch(async (error: unknown) => {
        const objects = await cluster.kubectl('get', 'vnode,vgw,vpeer,vbgp', '-o', 'wide');
        assert.fail(
          [`with ${titleOf(faults) || 'no fault'}: ${error}`, ...found, objects, cluster.troubles()].join('\n'),
        );
      });
    }

    async function addGateway(sort: (typeof sorts)[number], outside: ExternalHost): Promise<void> {
      const range = ranges[sort];
      const uplink = sort === 'vlan' ? { interface: 'eth1' } : { routed: true };
      await cluster.apply(
        ours('ProviderNetwork', sort, { uplinks: [{ ...uplink, ...onNodes(...carriers) }] }),
        ours('Subnet', sort, { ...routedSubnet(sort, [`${range}.0/24`]).spec, physical: { providerNetwork: sort } }),
        ours('Gateway', sort, { vpc: 'red', external: { subnet: sort, addresses: [`${range}.10`] }, placement }),
        ours('Egress', sort, { gateways: [sort], ...namespaceNamed('red'), podSelector: { matchLabels: { sort } } }),
        ip(sort, 'red', sort, { floating: true, addresses: [`${range}.110`], ...forPod(`server-${sort}`) }),
      );
      const place = { node: 'n4', namespace: 'red', labels: { sort } };
      const [server, client] = await Promise.all([
        cluster.runPod(`server-${sort}`, place),
        cluster.runPod(`client-${sort}`, place),
      ]);
      for (const { netns } of [server, outside]) await serveWhoAsks(cluster.bed.manifest, netns, 8080);
      const common = { name: sort, ...(sort === 'routed' ? { needsOneSession: true as const } : {}) };
      paths.push(
        { ...common, kind: 'Gateway', connects: () => seenAs(outside.from, `${range}.110`, 8080) },
        {
          ...common,
          kind: 'Egress',
          connects: async () => (await seenAs(client.from, outside.addresses[0]!, 8080)) === `${range}.10`,
        },
      );
    }

    async function addLink({ east, west }: TwoClusters): Promise<void> {
      await both.connect({ east: { placement, clearTraffic: 'Allowed' } });
      await east.peer('link', { vpc: 'red', peer: 'default', peerCidrs: ['10.244.0.0/16'] });
      await west.peer('link', { vpc: 'default', peer: 'red', peerCidrs: ['10.1.0.0/24'] });
      const far = await west.cluster.runPod('far', { node: 'n1' });
      const { ipv4 = '' } = await cluster.pod('server-vlan', 'red');
      paths.push({
        kind: 'VpcPeering',
        name: 'link',
        needsOneSession: true,
        connects: () => seenAs(far.from, ipv4, 8080),
      });
    }

    /** A link does not fail back, so faults of n1 would pass it by. */
    async function returnLink(): Promise<void> {
      if ((await both.east.get('VpcPeering', 'link')).status?.activeNode === 'n1') return;
      const ends = await Promise.all(['n2', 'n3'].map((node) => inflict(cluster, router, { what: 'cordon', node })));
      await cluster.wait('vpeer/link', 'jsonpath={.status.activeNode}=n1', 120);
      for (const end of ends) await end();
    }

    /** What the faults show besides moving traffic. */
    async function assertShown({ what, node }: Fault): Promise<void> {
      if (what === 'agent lost') {
        await cluster.wait('vbgp/fabric', 'jsonpath={.status.failing[0].lastResort}=true');
        await cures.pop()?.end();
        await eventually('the next agent tells of the last resort', 30, async () =>
          /were a last resort until/.test(
            await cluster.kubectl('get', `vnode/${node}`, '-o', 'jsonpath={.status.bgp}'),
          ),
        );
      }
      if (what !== 'tunnels cut' && what !== 'keys missing' && !(what === 'switch hung' && kernelDatapath)) return;
      for (const name of carriers) {
        const url = `http://${cluster.bed.node(name).address.ipv4}:10256/healthz`;
        const { stdout } = await cluster.bed.external.underlayHost.from('curl', [
          '-si',
          '--noproxy',
          '*',
          '-m',
          '10',
          url,
        ]);
        assert.equal(stdout.split(' ')[1], name === node ? '503' : '200', `the health check of ${name}`);
      }
    }

    before(async () => {
      both = await TwoClusters.up({ east: { nodes: 4, external: true, agent: probing, networkConfig } });
      ({ cluster } = both.east);
      const { manifest, external } = cluster.bed;
      const sessions = carriers.map((name) => ({ name, address: cluster.bed.node(name).address.ipv4 }));
      router = await Router.start(manifest, external.underlayHost.netns, { sessions });
      for (const name of carriers) await startSpeaker(manifest, cluster.bed.node(name));
      const web = await cluster.runPod('web', { node: 'n4' });
      await serveWhoAsks(manifest, web.netns, 8080);
      await cluster.namespaces('red');
      await cluster.apply(
        vpc('red'),
        subnet('red', 'red', ['10.1.0.0/24'], namespaceNamed('red')),
        ours('LoadBalancerIPPool', 'public', { ranges: [`${serviceAddress}-${serviceAddress}`] }),
        service('web', 'default', [{ port: 80 }], { type: 'LoadBalancer', ipFamilyPolicy: 'SingleStack' }),
        ...endpointSlices('web', 'default', [{ port: 8080 }], [web]),
        bgpPeer('fabric', {
          ...onNodes(...carriers),
          routers: [{ address: underlayHostAddress.ipv4 }],
          announce: [{ loadBalancerIPPool: 'public' }, { subnet: 'routed' }],
        }),
      );
      paths.push({
        kind: 'BGPPeer',
        name: 'fabric',
        connects: () => seenAs(external.underlayHost.from, serviceAddress, 80),
      });
      await addGateway('vlan', await external.host({ name: 'vlan', addresses: [`${ranges.vlan}.1/24`] }));
      await addGateway('routed', external.underlayHost);
      await addLink(both);
      await returnLink();
      await assertLaw([]);
    });

    afterEach(async () => {
      // A new agent gets ready only on a node that works.
      const isAgent = ({ fault }: (typeof cures)[number]): number => Number(fault.what === 'agent lost');
      for (const { end } of cures.splice(0).sort((a, b) => isAgent(a) - isAgent(b))) await end();
      for (const sort of sorts) await cluster.wait(`vgw/${sort}`, 'jsonpath={.status.activeNode}=n1', 120);
      await returnLink();
      await assertLaw([]);
    });

    after(() => both?.down());

    for (const faults of cases)
      it(`holds with ${titleOf(faults)}`, async () => {
        for (const fault of faults) {
          const present = faults.slice(0, cures.length + 1);
          cures.push({ fault, end: await inflict(cluster, router, fault) });
          if (fault.node === 'n1' && present.every(({ what }) => what !== 'controller away')) {
            const successor = carriers.find((name) => present.every(({ node }) => node !== name));
            for (const sort of fault.what === 'session down' ? ['routed'] : sorts) {
              // A Gateway on a VLAN needs no session.
              const isOnN2 =
                sort === 'vlan' && present.every(({ node, what }) => node !== 'n2' || what === 'session down');
              await cluster.wait(`vgw/${sort}`, `jsonpath={.status.activeNode}=${isOnN2 ? 'n2' : successor}`, 120);
            }
          }
          await assertLaw(present);
        }
        if (faults.length === 1) await assertShown(faults[0]!);
      });
  });
}
