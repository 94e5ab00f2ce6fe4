/** The warnings of `subnetes status` about an installation that works today, and would not survive a fault, a restore or a hostile pod. Pure. */
import type { Gateway, Kinds, NodeNetwork, Subnet } from '../../../src/api/index.ts';
import { firstNames } from '../../../src/model/verdict.ts';
import { parseAddress } from '../../../src/net/address.ts';
import { parseCidrs } from '../../../src/net/cidr.ts';
import { type InstallSettings, isBundled } from '../../install/settings.ts';
import { calicoAddressWarning } from '../cluster/calico-address.ts';
import type { NodeObject } from '../cluster/cluster-facts.ts';
import { controllerReplicas, mayHoldDatabases, nodeNames } from '../cluster/node-states.ts';

/** The parts of a cluster that have risks. */
export interface RiskFacts {
  /** Without foreign nodes. */
  readonly nodes: readonly NodeObject[];
  readonly settings: InstallSettings;
  /** The replicas of the controller's Deployment, if there is one. */
  readonly controllers: number | undefined;
  readonly gateways: readonly Gateway[];
  readonly subnets: readonly Subnet[];
  readonly nodeNetworks: readonly NodeNetwork[];
}

/** The kinds whose objects the checks read. */
export const riskKinds = ['Gateway', 'Subnet', 'NodeNetwork'] as const;

export const riskObjects = (
  all: <K extends (typeof riskKinds)[number]>(kind: K) => readonly Kinds[K][],
): Pick<RiskFacts, 'gateways' | 'subnets' | 'nodeNetworks'> => ({
  gateways: all('Gateway'),
  subnets: all('Subnet'),
  nodeNetworks: all('NodeNetwork'),
});

/** A sentence with cause and fix for each risk. */
export const risksOf = (facts: RiskFacts): readonly string[] =>
  [
    singleController,
    singleMember,
    gatewayFailover,
    unguardedTunnels,
    unrecordedRouters,
    crashingSwitches,
    calicoAddress,
  ].flatMap((check) => check(facts) ?? []);

const calicoAddress = ({ nodes, nodeNetworks }: RiskFacts): string | undefined =>
  calicoAddressWarning(nodes, nodeNetworks);

const namesOf = (objects: readonly (Gateway | Subnet | NodeNetwork)[]): string =>
  firstNames(objects.map(({ metadata }) => metadata.name));

function singleController({ controllers, nodes, settings }: RiskFacts): string | undefined {
  if (controllers !== 1 || nodes.length < 2 || controllerReplicas(nodes, settings) < 2) return undefined;
  return 'the controller has no standby, although a second node can run one: run "subnetes install" again (Helm: controller.replicas)';
}

function singleMember({ nodes, settings: { ovn } }: RiskFacts): string | undefined {
  if (!isBundled(ovn) || nodes.length < 3) return undefined;
  const eligible = nodes.filter((node) => mayHoldDatabases(node, ovn)).length;
  const wanted = ovn.databaseNodes?.length || eligible;
  if (eligible === 0 || wanted >= 3) return undefined;
  return 'the databases are placed on one node, and no pod starts while it is down: choose three nodes that you trust with --database-selector (Helm: ovn.databaseSelector, without ovn.databaseNodes)';
}

function gatewayFailover({ gateways, nodes }: RiskFacts): string | undefined {
  const active = gateways.filter(({ spec, status }) => status?.activeNode && spec.placement?.replicas !== 1);
  if (active.length === 0 || nodes.length < 2) return undefined;
  const alone = active.filter(({ status }) => status?.standby === 0);
  if (alone.length > 0)
    return `Gateways without a standby node: ${namesOf(alone)}. Let their placement select a second healthy node with an uplink, or write placement.replicas: 1`;
  return nodes.length === 2
    ? 'with two nodes, a Gateway leaves a dead one only when Kubernetes marks it NotReady: add a third node'
    : undefined;
}

/** A node without a tunnel address of its own keeps its pods only from the tunnel ports at the Nodes' addresses. */
function unguardedTunnels({ nodes, nodeNetworks }: RiskFacts): string | undefined {
  const chosen = new Map(nodeNetworks.map(({ metadata, spec }) => [metadata.name, spec?.tunnel?.address]));
  const hasUnlistedAddress = ({ metadata, status }: NodeObject): boolean => {
    const tunnel = chosen.get(metadata.name);
    return tunnel !== undefined && !status?.addresses?.some(({ address }) => address === tunnel);
  };
  const unlisted = nodes.filter(hasUnlistedAddress);
  const without = nodes.filter(({ metadata }) => chosen.get(metadata.name) === undefined);
  if (unlisted.length === 0 || without.length === 0) return undefined;
  return `pods on ${nodeNames(without)} may be able to send into the tunnels of ${nodeNames(unlisted)}: set spec.tunnel.address in all NodeNetworks`;
}

/** A Subnet that has grown downwards keeps its router, whose address then no longer follows from its manifest. */
function unrecordedRouters({ subnets }: RiskFacts): string | undefined {
  const grown = subnets.filter(({ spec, status }) => {
    if (status?.earlierCidrs === undefined) return false;
    const written = (spec.gateways ?? []).map((text) => parseAddress(text)?.value);
    const usual = parseCidrs(status.cidrs).map(({ first }) => first + 1n);
    return status.gateways?.some((text) => ![...written, ...usual].includes(parseAddress(text)?.value));
  });
  if (grown.length === 0) return undefined;
  return `Subnets that would get another router if they were created again from their manifests: ${namesOf(grown)}. Copy status.gateways into spec.gateways`;
}

/** The userspace connection tracker of Debian 12's version fails an assertion in conn_update_state(). */
function crashingSwitches({ nodeNetworks }: RiskFacts): string | undefined {
  const affected = nodeNetworks.filter(
    ({ status }) => status?.datapath === 'Userspace' && status.versions?.openvswitch === '3.1.0',
  );
  if (affected.length === 0) return undefined;
  return `Open vSwitch 3.1.0 crashes under many connections on the userspace datapath, which these nodes use: ${namesOf(affected)}. Upgrade it, or use the kernel's datapath`;
}
