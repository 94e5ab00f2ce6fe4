/** The limits on the numbers of links, from which their addresses follow. */
import { isNearLimit, type LimitUse, mostOf, withCommas } from '../../model/capacity.ts';
import { gatewaysWithLink, peeringsByVpc, vpcsWithLink } from '../../model/capacity-indexes.ts';
import type { Inputs } from '../../model/facts.ts';
import { gatewaysOfVpc } from '../../model/indexes.ts';
import { serviceLinkName } from '../../model/port-names.ts';
import type { Finding } from '../../model/verdict.ts';
import type { Derivation, World } from '../../store/store.ts';
import { mostTransitLinks, transitSlot } from '../gateways/gateways.ts';
import { gatewayLinkNumber } from '../gateways/node-gateways.ts';
import { mostVeths, nodeLinkNumber } from '../node-links/node-link-numbers.ts';
import { hasServiceLink, mostNodes, nodeNumbers, nodesOnLink } from '../node-links/service-links.ts';
import { mostLinks } from '../peerings/links.ts';
import { hasNodeLink } from '../services/cluster-services.ts';

const takers =
  'Each Vpc takes one, and so does each Gateway with external.nodeAddress. A private Vpc takes a second one if it exposes, shares or offers Services.';

const noNumber = (effect: string): Finding => ({
  reason: 'NoLinkNumber',
  message: `All ${withCommas(mostVeths)} numbers for links to the nodes are in use, so ${effect}. ${takers} Delete unused Vpcs or Gateways, or use another cluster.`,
});

/** The nodes without a number on the service links. */
const unnumberedNodes: Derivation<Inputs, readonly string[]> = {
  name: 'unnumberedNodes',
  compute(world) {
    const numbers = world.derive(nodeNumbers, '');
    return numbers.size < mostNodes ? [] : world.all('NodeNetwork').filter((node) => !numbers.has(node));
  },
};

/** The finding if a Vpc's node link has no number. */
export function missingNodeLink(world: World<Inputs>, vpc: string): Finding | undefined {
  if (!world.derive(hasNodeLink, vpc) || world.derive(nodeLinkNumber, vpc) !== undefined) return undefined;
  return noNumber("the pods of this Vpc lack cluster DNS, the kubelet's probes and egress through the nodes");
}

/** The finding if a link that a Vpc needs has no number. */
export function missingVpcLink(world: World<Inputs>, vpc: string): Finding | undefined {
  const ofNodeLink = missingNodeLink(world, vpc);
  if (ofNodeLink || !world.derive(hasServiceLink, vpc)) return ofNodeLink;
  if (world.derive(nodeLinkNumber, serviceLinkName(vpc)) === undefined)
    return noNumber('the nodes do not reach the Services that this Vpc lists, or its migrating machines');
  const unserved = world.derive(unnumberedNodes, '').find((node) => nodesOnLink(world, vpc)?.includes(node) ?? true);
  if (unserved === undefined) return undefined;
  return {
    reason: 'NoLinkNumber',
    message: `Only ${withCommas(mostNodes)} nodes can reach the Services of private Vpcs, and node ${unserved} is not among them. Remove nodes from the cluster.`,
  };
}

/** The finding if a link that a Gateway needs has no number. */
export function missingGatewayLink(world: World<Inputs>, gateway: Inputs['Gateway']): Finding | undefined {
  // A Gateway gets its numbers through its Vpc. ResolvedRefs reports a Vpc that does not exist.
  if (!world.get('Vpc', gateway.spec.vpc)) return undefined;
  if (transitSlot(world, gateway) === undefined)
    return {
      reason: 'NoLinkNumber',
      message: `A Vpc can have ${withCommas(mostTransitLinks)} Gateways, and Vpc ${gateway.spec.vpc} has more. Delete unused Gateways.`,
    };
  const isMissing = gateway.spec.external.nodeAddress && gatewayLinkNumber(world, gateway.meta.name) === undefined;
  return isMissing ? noNumber('this Gateway carries no traffic') : undefined;
}

/** The limits of the whole cluster. */
export function linkLimits(world: World<Inputs>): Readonly<Record<'numbers' | 'nodes', LimitUse>> {
  const used =
    world.count(vpcsWithLink, 'node') + world.count(vpcsWithLink, 'service') + world.count(gatewaysWithLink, '');
  return { numbers: [used, mostVeths], nodes: [world.all('NodeNetwork').length, mostNodes] };
}

/** The warnings for the whole cluster. */
export function linkWarnings(world: World<Inputs>): readonly (string | false)[] {
  const { numbers, nodes } = linkLimits(world);
  return [
    isNearLimit(...numbers) &&
      `${mostOf(mostVeths)} numbers for links to the nodes are in use. ${takers} Delete unused Vpcs, or put new tenants into another cluster.`,
    isNearLimit(...nodes) &&
      `${mostOf(mostNodes)} nodes that can reach the Services of private Vpcs have joined. Put further nodes into another cluster.`,
  ];
}

/** The warnings for one Vpc. */
export const vpcLinkWarnings = (world: World<Inputs>, vpc: string): readonly (string | false)[] => [
  isNearLimit(world.count(peeringsByVpc, vpc), mostLinks) &&
    `${mostOf(mostLinks)} VpcPeerings that a Vpc can have exist. Delete unused ones, or peer further Vpcs with another Vpc.`,
  isNearLimit(world.count(gatewaysOfVpc, vpc), mostTransitLinks) &&
    `${mostOf(mostTransitLinks)} Gateways that a Vpc can have exist. Delete unused ones.`,
];
