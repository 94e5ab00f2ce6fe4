// Gateways of a simulated cluster, as far as addresses are concerned: no simulated node carries one.
import { sources } from '../../../src/model/sources.ts';
import type { ApiServer } from './api-server.ts';
import { connectNics } from './second-nic.ts';

const subnet = 'outside';

/** Creates a Gateway with these addresses, or changes its list. */
export function giveGateway(api: ApiServer, name: string, addresses: readonly string[]): void {
  connectNics(api);
  if (!api.all('Subnet').has(subnet))
    api.call('POST', sources.Subnet.type, {
      metadata: { name: subnet },
      spec: {
        type: 'External',
        physical: { providerNetwork: 'physical' },
        cidrs: ['203.0.113.0/24'],
        gateways: ['203.0.113.1'],
      },
    });
  const object = { metadata: { name }, spec: { vpc: 'default', external: { subnet, addresses } } };
  api.call(api.all('Gateway').has(name) ? 'PATCH' : 'POST', sources.Gateway.type, object);
}

export function deleteGateway(api: ApiServer, name: string): void {
  if (api.all('Gateway').has(name)) api.call('DELETE', sources.Gateway.type, { metadata: { name } });
}

/**
 * Each Gateway holds the addresses that it asks for and no others, unless another Gateway has one of them: then it keeps what it had. No address is
 * held twice.
 */
export function gatewayProblems(api: ApiServer): readonly string[] {
  const gateways = [...api.all('Gateway').values()];
  const held = [...api.all('IP').values()]
    .filter(({ spec }) => spec.target?.kind === 'Gateway')
    .map(({ spec }) => ({ address: String(spec.addresses), by: String(spec.target.uid) }));
  const uids = new Set(gateways.map(({ metadata }) => metadata.uid));
  const twice = held.filter((ip) => held.some((other) => other !== ip && other.address === ip.address));
  const orphans = held.filter(({ by }) => !uids.has(by));
  return [
    ...twice.map(({ address }) => `${address} is held by several Gateways`),
    ...orphans.map(({ address }) => `${address} is held by a Gateway that is gone`),
    ...gateways.flatMap(({ metadata: { name, uid, deletionTimestamp }, spec }) => {
      if (deletionTimestamp) return [`Gateway ${name} is still there`];
      const wanted: readonly string[] = spec.external.addresses;
      if (held.some(({ address, by }) => by !== uid && wanted.includes(address))) return [];
      const has = held.filter(({ by }) => by === uid).map(({ address }) => address);
      return has.sort().join() === wanted.join() ? [] : [`Gateway ${name} holds ${has}, and asks for ${wanted}`];
    }),
  ];
}
