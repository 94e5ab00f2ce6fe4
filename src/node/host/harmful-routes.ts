/** Finds routes of the agent that cut the node off, without any object of the API. While the API server answers, `nodeAttachments` decides. */
import type { IpCommand } from '../../kernel/batch.ts';
import type { SeenRoute } from '../../kernel/link-diff.ts';
import { agentProtocol } from '../../kernel/marks.ts';
import { parseHostNetworks } from '../../model/addressing/host-networks.ts';
import { parseCidr } from '../../net/cidr.ts';
import { hostNetworkOf } from '../../topology/host/host-networks.ts';
import type { HostFacts } from '../facts.ts';
import { cutBy, networksOfRoute } from './host-networks.ts';

/**
 * Commands that delete the harmful ones among the agent's routes.
 * @param devices the node's interfaces into Vpcs: their routes are the agent's, also those that the kernel made for an address
 */
export function harmfulRoutes(
  all: readonly SeenRoute[],
  devices: readonly string[],
  servers: NonNullable<HostFacts['serverAddresses']>,
): readonly IpCommand[] {
  const routes = all.filter(({ table }) => table === undefined);
  const isOurs = (route: SeenRoute) => route.ours || devices.includes(route.interface ?? '');
  const used = parseHostNetworks([
    ...servers.flatMap(({ address, use }) => hostNetworkOf(address, use)),
    ...routes.filter((route) => !isOurs(route)).flatMap(networksOfRoute),
  ]);
  // As in `nodeAttachments`: the way to a single address may lead out of a network that the node is connected to.
  const vital = used.filter(({ use }) => use !== 'Connected' && use !== 'Routed');
  const isHarmful = ({ destination }: SeenRoute): boolean => {
    const range = parseCidr(destination);
    return cutBy(destination, range?.first === range?.last ? vital : used) !== undefined;
  };
  return routes
    .filter((route) => isOurs(route) && isHarmful(route))
    .map(({ destination, interface: device = '', ours }) => [
      ...['route', 'delete', destination, 'dev', device, 'proto', ours ? agentProtocol : 'kernel'],
    ]);
}
