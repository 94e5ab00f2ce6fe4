/** Which entries of a private Vpc's `servicesForNodes`, `exposedServices` and `sharedServices` are in effect, and why the others are not. */

import { defaultName } from '../../api/index.ts';
import { importOfService } from '../../model/clusters/service-exports.ts';
import type { Inputs } from '../../model/facts.ts';
import type { NodeReach } from '../../model/kubernetes/kubernetes.ts';
import { keyOf } from '../../model/meta.ts';
import { byAge } from '../../model/precedence.ts';
import { hasFeature } from '../../model/role.ts';
import {
  entriesFor,
  entriesOf,
  requestedServices,
  type ServiceList,
  selectorFields,
  serviceLists,
} from '../../model/service-entries.ts';
import type { Finding } from '../../model/verdict.ts';
import { isWithin } from '../../net/cidr.ts';
import { clientAliasRanges } from '../../net/internal-ranges.ts';
import type { Derivation, World } from '../../store/store.ts';
import { exposesServices } from '../egress/egress.ts';
import { isAttachedToNodes } from '../join-network/join-network.ts';
import { exposingNodes, hasServiceLink, sharesServices } from '../node-links/service-links.ts';
import { acceptedSubnetsOf } from '../subnets/subnets.ts';
import { listedBy } from './offers-in-status.ts';
import { isOnPhysicalNetwork, outside, placesOfService, servingVpcs, vpcsOfService } from './service-vpcs.ts';
import { endpointsOfService, isForwarded } from './services.ts';

/**
 * Why a Vpc can't offer a Service. All endpoints must be its own: an entry must not lead a node to this Vpc's pods for a Service of another
 * tenant, and a node has one route for the ClusterIP.
 */
const obstacleOf: Derivation<Inputs, Finding | undefined, [vpc: string, field: ServiceList, service: string]> = {
  name: 'offerObstacle',
  compute(world, vpc, field, key) {
    const service = world.get('Service', key);
    if (!service)
      return {
        reason: 'RefNotFound',
        refs: [`Service/${key}`],
        message: `Service ${key} (${field}) not found. Create it, or remove the entry: kubectl get services ${field === 'servicesForNodes' ? '-A' : `-n ${key.split('/')[0]}`}`,
      };
    if (!isForwarded(service))
      return {
        reason: 'ServiceOutOfReach',
        refs: [`Service/${key}`],
        message: `Service ${key} (${field}) has no ClusterIP at which nodes could use it. List a Service with a ClusterIP.`,
      };
    if (importOfService(service) !== undefined)
      return {
        reason: 'ServiceOutOfReach',
        refs: [`Service/${key}`],
        message: `Service ${key} (${field}) belongs to a ServiceImport, and nodes do not reach other clusters. List the exported Service itself.`,
      };
    if (field === 'exposedServices' && service.type === 'ClusterIP')
      return {
        reason: 'ServiceOutOfReach',
        refs: [`Service/${key}`],
        message: `Service ${key} (${field}) has type ClusterIP. Change its type to NodePort or LoadBalancer, or remove the entry.`,
      };
    const others = world.derive(placesOfService, key).filter((each) => each !== vpc);
    // Without endpoints it is in the Vpcs that serve its namespace.
    if (others.length === 0 && world.derive(vpcsOfService, key).includes(vpc)) return undefined;
    const where =
      others.length === 0
        ? 'has no pods in this Vpc'
        : // A tenant reads the messages about the other two lists in its VpcClaim, so these name no other Vpc.
          others.includes(outside) || field !== 'servicesForNodes'
          ? 'has endpoints outside of this Vpc'
          : `belongs to Vpc ${others.join(', ')}`;
    return {
      reason: 'ServiceOutOfReach',
      refs: [`Service/${key}`],
      // Without endpoints, the namespace is at fault.
      ...(others.length === 0 && { value: service.meta.namespace }),
      message: `Service ${key} (${field}) ${where}. Run all its pods in Vpc ${vpc}, or remove the entry.`,
    };
  },
};

/** Why a Vpc can share no Service at all. */
function sharingObstacle(world: World<Inputs>, vpc: string): Finding | undefined {
  if (entriesOf(world.get('Vpc', vpc)?.spec, 'sharedServices').length === 0 || !hasFeature(world, 'servicesForNodes'))
    return undefined;
  const field = world.get('Vpc', vpc)?.spec.sharedServices?.length ? 'sharedServices' : selectorFields.sharedServices;
  const refusal = (message: string): Finding => ({ reason: 'ServiceOutOfReach', message });
  if (world.derive(isAttachedToNodes, vpc))
    return refusal(
      `${field} is for Vpcs without nodeAttachment. Remove it, and list the Services in clusterServices of the clients' Vpc.`,
    );
  if (!world.derive(isAttachedToNodes, defaultName))
    return refusal(`${field} needs the Vpc default with a nodeAttachment. Create that Vpc, or remove ${field}.`);
  const overlapping = world
    .derive(acceptedSubnetsOf, vpc)
    .find((name) => world.get('Subnet', name)?.spec.cidrs.some((cidr) => isWithin(cidr, clientAliasRanges.ipv4)));
  if (overlapping === undefined) return undefined;
  return refusal(
    `Subnet ${overlapping} is in ${clientAliasRanges.ipv4}, from which the clients of ${field} connect. Use another range, or remove ${field}.`,
  );
}

/** Whether a Vpc has entries for shared Services, and nothing keeps it from sharing. */
export const canShare: Derivation<Inputs, boolean> = {
  name: 'canShare',
  compute: (world, vpc) => world.derive(sharesServices, vpc) && !sharingObstacle(world, vpc),
};

/** How many Services the selectors of one list can add. Every agent gets their names with the Vpc's status. */
const MOST_SELECTED = 256;

/** The Services that only selectors add to a list, the oldest first. A selector skips what the Vpc can't offer, and that is no mistake. */
const selectedServices: Derivation<Inputs, readonly string[], [vpc: string, field: ServiceList]> = {
  name: 'selectedServices',
  compute(world, vpc, field) {
    const named = listedBy(world, vpc, field);
    return requestedServices(world, vpc, field)
      .filter((key) => !named.includes(key) && !world.derive(obstacleOf, vpc, field, key))
      .map((key) => world.get('Service', key)!)
      .sort(byAge)
      .map(({ meta }) => keyOf(meta));
  },
};

/** Why a selector that matches a Service skips it. No condition says that. */
export function whySkipped(world: World<Inputs>, key: string): string | undefined {
  for (const vpc of world.derive(servingVpcs, key.split('/')[0]!))
    for (const field of ['sharedServices', 'exposedServices'] as const) {
      const isSelected = entriesFor(world, vpc, field, key).some(({ serviceSelector }) => serviceSelector);
      const obstacle = isSelected && world.derive(hasServiceLink, vpc) && world.derive(obstacleOf, vpc, field, key);
      if (obstacle) return `${selectorFields[field]} matches the Service, but skips it. ${obstacle.message}`;
    }
  return undefined;
}

/** Warnings about the selectors of a Vpc, for the message of its condition Ready. */
export function selectorWarnings(world: World<Inputs>, vpc: string): readonly string[] {
  if (!world.derive(hasServiceLink, vpc)) return [];
  return (['exposedServices', 'sharedServices'] as const)
    .filter((field) => world.derive(selectedServices, vpc, field).length > MOST_SELECTED)
    .map(
      (field) =>
        `${selectorFields[field]} selects more than ${MOST_SELECTED} Services, so the newest are left out. Narrow the selectors.`,
    );
}

/** The finding if no node serves the exposed Services of a Vpc. A tenant may read it. */
export function emptyNodeSelection(world: World<Inputs>, vpc: string): Finding | undefined {
  if (!exposesServices(world, vpc) || exposingNodes(world, vpc)?.length !== 0) return undefined;
  return {
    reason: 'NoMatchingNodes',
    message:
      'exposedNodeSelector selects no node, so the exposed Services do not answer. The network admin must label a node, or change the selector.',
  };
}

/** The Services of one list and of its selectors that are in effect. */
export const servicesInEffect: Derivation<Inputs, readonly string[], [vpc: string, field: ServiceList]> = {
  name: 'servicesInEffect',
  compute(world, vpc, field) {
    if (!world.derive(field === 'sharedServices' ? canShare : hasServiceLink, vpc)) return [];
    return [
      ...listedBy(world, vpc, field).filter((key) => !world.derive(obstacleOf, vpc, field, key)),
      ...world.derive(selectedServices, vpc, field).slice(0, MOST_SELECTED),
    ];
  },
};

/** The Services that a Vpc offers to the nodes. */
export const offeredServices: Derivation<Inputs, readonly string[]> = {
  name: 'offeredServices',
  compute: (world, vpc) => world.derive(servicesInEffect, vpc, 'servicesForNodes'),
};

/** What is wrong with the lists of a Vpc. */
export const offerFinding = (world: World<Inputs>, vpc: string): Finding | undefined =>
  sharingObstacle(world, vpc) ??
  serviceLists
    .flatMap((field) => listedBy(world, vpc, field).map((key) => world.derive(obstacleOf, vpc, field, key)))
    .find((finding) => finding);

/** The private Vpc that has a Service in one of its lists, if the entry is in effect. */
export const listingVpcOf = (world: World<Inputs>, key: string, field: ServiceList): string | undefined =>
  world
    .derive(vpcsOfService, key)
    .find((vpc) => world.derive(hasServiceLink, vpc) && world.derive(servicesInEffect, vpc, field).includes(key));

/** Whether nodes reach a Service whose endpoints are all in private Vpcs; `undefined` for every other Service. */
export function nodeReachOf(world: World<Inputs>, key: string): NodeReach | undefined {
  if (!hasFeature(world, 'servicesForNodes')) return undefined;
  const homes = world.derive(vpcsOfService, key);
  const [vpc] = homes;
  const places = world.derive(placesOfService, key);
  if (vpc === undefined || places.includes(outside) || homes.some((each) => world.derive(isAttachedToNodes, each)))
    return undefined;
  // A Service gets the condition with its first endpoint, and keeps it while its pods are replaced.
  if (places.length === 0 && !world.get('Service', key)?.nodeReach) return undefined;
  if (world.derive(offeredServices, vpc).includes(key))
    return { reason: 'Offered', message: `Vpc ${vpc} offers this Service to the nodes, at its ClusterIP.` };
  const service = world.get('Service', key);
  const [namespace, name] = ((service && importOfService(service)) ?? key).split('/');
  const fix = `ask the network admin to add {namespace: ${namespace}, name: ${name}} to spec.servicesForNodes of`;
  const isPhysical = world.derive(endpointsOfService, key).some((endpoint) => isOnPhysicalNetwork(world, endpoint));
  const unless = isPhysical ? ' without their own route to its physical network' : '';
  const what =
    listingVpcOf(world, key, 'exposedServices') === undefined
      ? 'this Service'
      : 'the ClusterIP of this exposed Service';
  const cause = `Nodes, and so the API server, do not reach ${what}${unless}: its endpoints are in`;
  return {
    reason: 'NotOffered',
    message:
      homes.length === 1
        ? `${cause} Vpc ${vpc}, which has no nodeAttachment. If they must, ${fix} the Vpc.`
        : `${cause} the Vpcs ${homes.join(', ')}, which have no nodeAttachment. If they must, run its pods in one Vpc, and ${fix} that Vpc.`,
  };
}
