/** Which Services of private Vpcs the nodes may use (`Vpc.spec.servicesForNodes`), and what the others are told. */

import { importOfService } from '../../model/clusters/service-exports.ts';
import type { Inputs } from '../../model/facts.ts';
import type { NodeReach } from '../../model/kubernetes/kubernetes.ts';
import type { Finding } from '../../model/verdict.ts';
import type { Derivation, World } from '../../store/store.ts';
import { hasNodePorts } from '../addressing/join-network.ts';
import { hasServiceLink } from '../addressing/service-links.ts';
import { isOnPhysicalNetwork, outside, placesOfService, vpcsOfService } from './service-vpcs.ts';
import { endpointsOfService, isForwarded } from './services.ts';

/** The keys of the Services that a Vpc lists; none if nodes are attached to it. */
const listedBy = (world: World<Inputs>, vpc: string): readonly string[] =>
  world.derive(hasServiceLink, vpc)
    ? (world.get('Vpc', vpc)?.spec.servicesForNodes ?? []).map(({ namespace, name }) => `${namespace}/${name}`)
    : [];

/**
 * Why a Vpc can't offer a Service. All endpoints must be its own: an entry must not lead a node to this Vpc's pods for a Service of another
 * tenant, and a node has one route for the ClusterIP.
 */
const obstacleOf: Derivation<Inputs, Finding | undefined, [vpc: string, service: string]> = {
  name: 'offerObstacle',
  compute(world, vpc, key) {
    const service = world.get('Service', key);
    if (!service)
      return {
        reason: 'RefNotFound',
        refs: [`Service/${key}`],
        message: `Service ${key} (servicesForNodes) not found. Create it, or remove the entry: kubectl get services -A`,
      };
    if (!isForwarded(service))
      return {
        reason: 'ServiceOutOfReach',
        refs: [`Service/${key}`],
        message: `Service ${key} (servicesForNodes) has no ClusterIP at which nodes could use it. List a Service with a ClusterIP.`,
      };
    if (importOfService(service) !== undefined)
      return {
        reason: 'ServiceOutOfReach',
        refs: [`Service/${key}`],
        message: `Service ${key} (servicesForNodes) belongs to a ServiceImport, and nodes do not reach other clusters. List the exported Service itself.`,
      };
    const others = world.derive(placesOfService, key).filter((each) => each !== vpc);
    // Without endpoints it is in the Vpcs that serve its namespace.
    if (others.length === 0 && world.derive(vpcsOfService, key).includes(vpc)) return undefined;
    const where =
      others.length === 0
        ? 'has no pods in this Vpc'
        : others.includes(outside)
          ? 'has endpoints outside of this Vpc'
          : `belongs to Vpc ${others.join(', ')}`;
    return {
      reason: 'ServiceOutOfReach',
      refs: [`Service/${key}`],
      message: `Service ${key} (servicesForNodes) ${where}. Run all its pods in Vpc ${vpc}, or remove the entry.`,
    };
  },
};

/** The Services that a Vpc offers to the nodes. */
export const offeredServices: Derivation<Inputs, readonly string[]> = {
  name: 'offeredServices',
  compute: (world, vpc) => listedBy(world, vpc).filter((key) => !world.derive(obstacleOf, vpc, key)),
};

/** What is wrong with the list of a Vpc. */
export const offerFinding = (world: World<Inputs>, vpc: string): Finding | undefined =>
  listedBy(world, vpc)
    .map((key) => world.derive(obstacleOf, vpc, key))
    .find((finding) => finding);

/** Whether nodes reach a Service whose endpoints are all in private Vpcs; `undefined` for every other Service. */
export function nodeReachOf(world: World<Inputs>, key: string): NodeReach | undefined {
  const homes = world.derive(vpcsOfService, key);
  const [vpc] = homes;
  const places = world.derive(placesOfService, key);
  if (vpc === undefined || places.includes(outside) || homes.some((each) => world.derive(hasNodePorts, each)))
    return undefined;
  // A Service gets the condition with its first endpoint, and keeps it while its pods are replaced.
  if (places.length === 0 && !world.get('Service', key)?.nodeReach) return undefined;
  if (world.derive(offeredServices, vpc).includes(key))
    return { reason: 'Offered', message: `Vpc ${vpc} offers this Service to the nodes, at its ClusterIP.` };
  const service = world.get('Service', key);
  const [namespace, name] = ((service && importOfService(service)) ?? key).split('/');
  const cure = `ask the network admin to add {namespace: ${namespace}, name: ${name}} to spec.servicesForNodes of`;
  const isPhysical = world.derive(endpointsOfService, key).some((endpoint) => isOnPhysicalNetwork(world, endpoint));
  const unless = isPhysical ? ' without their own route to its physical network' : '';
  const cause = `Nodes, and so the API server, do not reach this Service${unless}: its endpoints are in`;
  return {
    reason: 'NotOffered',
    message:
      homes.length === 1
        ? `${cause} Vpc ${vpc}, which has no nodeAttachment. If they must, ${cure} the Vpc.`
        : `${cause} the Vpcs ${homes.join(', ')}, which have no nodeAttachment. If they must, run its pods in one Vpc, and ${cure} that Vpc.`,
  };
}
