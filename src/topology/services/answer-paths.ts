/** Which path the answers of a Service's endpoints take, as far as an agent can know. A node keeps a client's address only if they pass it. */

import type { Inputs } from '../../model/facts.ts';
import { balancedServices } from '../../model/indexes.ts';
import { parseAddress } from '../../net/address.ts';
import { contains, parseCidr } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';
import { leavesByNodeLink } from '../egress/egress.ts';
import { egressOfInterface, leavesByNode } from '../egress/egress-paths.ts';
import { ipOfBackend } from './service-vpcs.ts';
import type { Backend } from './services.ts';

/**
 * Whether a Gateway serves a Service of type LoadBalancer: its address is one of an External Subnet. What its endpoints
 * send from the Service's target port then leaves through the Gateway.
 */
export function isOnGateway(world: World<Inputs>, { pooled, ingress }: Inputs['Service']): boolean {
  const cidrs = pooled ? world.derive(externalCidrs, '') : [];
  return ingress.some((text) => {
    const address = parseAddress(text);
    return address !== undefined && cidrs.some((cidr) => contains(parseCidr(cidr)!, address));
  });
}

/** The ranges of all External Subnets. */
const externalCidrs: Derivation<Inputs, readonly string[]> = {
  name: 'externalCidrs',
  compute: (world) =>
    world.all('Subnet').flatMap((name) => {
      const { type, cidrs } = world.get('Subnet', name)!.spec;
      return type === 'External' ? cidrs.filter((text) => parseCidr(text)) : [];
    }),
};

/** Whether an endpoint in a private Vpc can see the addresses of its clients: the Service asks for that, and all answers return through this node's link. */
export function keepsClientAddresses(
  world: World<Inputs>,
  node: string,
  vpc: string,
  key: string,
  backend: Backend,
): boolean {
  const service = world.get('Service', key);
  const ip = service?.externalLocal ? ipOfBackend(world, backend) : undefined;
  const facts = ip === undefined ? undefined : world.get('IP', ip);
  if (!service || ip === undefined || facts?.bound?.node !== node) return false;
  const { staticRoutes = [], policyRoutes = [] } = world.get('Vpc', vpc)?.spec ?? {};
  const isRerouted =
    staticRoutes.some(({ source }) => source !== undefined) || policyRoutes.some(({ action }) => action === 'Reroute');
  return (
    !isRerouted &&
    world.derive(leavesByNodeLink, facts.spec.subnet) &&
    leavesByNode(world.derive(egressOfInterface, ip)) &&
    !world.derive(hasServiceOnGateway, service.meta.namespace)
  );
}

/** The endpoints of a Service on a Gateway answer through that Gateway, and any Service of the namespace may have the same endpoints. */
const hasServiceOnGateway: Derivation<Inputs, boolean, [namespace: string]> = {
  name: 'hasServiceOnGateway',
  compute: (world, namespace) =>
    world
      .list(balancedServices, '')
      .some((key) => key.startsWith(`${namespace}/`) && isOnGateway(world, world.get('Service', key)!)),
};
