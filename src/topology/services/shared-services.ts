/**
 * Services that a private Vpc shares with pods of the default Vpc. A client's address may also exist in the private Vpc, so the client's node
 * replaces it with an alias. Each client has its own alias, by which the policies of the private Vpc recognise it.
 */

import { createHash } from 'node:crypto';
import { defaultName } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { podsOfNamespace } from '../../model/indexes.ts';
import { keyOf } from '../../model/meta.ts';
import { serviceLinkName } from '../../model/port-names.ts';
import { type Address, type Family, formatAddress, parseAddress } from '../../net/address.ts';
import { parseCidr } from '../../net/cidr.ts';
import { clientAliasRanges } from '../../net/internal-ranges.ts';
import type { Derivation, World } from '../../store/store.ts';
import { sharesServices } from '../addressing/service-links.ts';
import { selectedNamespaces } from '../addressing/subnet-selection.ts';
import { nodeLinkNumber } from '../claims/node-link-numbers.ts';
import { placeOfPod } from './node-doors.ts';
import { listingVpcOf, servicesInEffect } from './offered-services.ts';
import { relaysOf, throughRelays } from './relay-ports.ts';
import { type ServiceInVpc, serviceInVpcs } from './service-vpcs.ts';

/** One address of a pod that may use a shared Service. */
export interface SharedClient {
  /** `namespace/name`. */
  readonly pod: string;
  readonly node: string;
  readonly family: Family;
  readonly address: string;
  readonly alias: string;
}

/** An IPv4 alias keeps the last 28 bits of the address, so 10.244.0.5 becomes 250.244.0.5. An IPv6 alias ends with a hash. */
export function aliasOf({ family, value }: Address): string {
  const host =
    family === 'ipv4'
      ? value & 0x0fffffffn
      : createHash('sha256').update(value.toString(16)).digest().readBigUInt64BE(0);
  return formatAddress({ family, value: parseCidr(clientAliasRanges[family])!.first + host });
}

/** The pods of a namespace that have eth0 in the default Vpc. An agent knows those of its own node only. */
const clientsInNamespace: Derivation<Inputs, readonly SharedClient[]> = {
  name: 'clientsInNamespace',
  compute: (world, namespace) =>
    world.list(podsOfNamespace, namespace).flatMap((key) => {
      const pod = world.get('Pod', key)!;
      const place = pod.terminal ? undefined : placeOfPod(world, pod);
      if (place?.vpc !== defaultName) return [];
      return place.addresses.map((address) => {
        const parsed = parseAddress(address)!;
        return { pod: key, node: pod.node, family: parsed.family, address, alias: aliasOf(parsed) };
      });
    }),
};

/** The namespaces that a Vpc shares a Service with. */
export function clientNamespacesOf(world: World<Inputs>, vpc: string, service: string): readonly string[] {
  const entry = world.get('Vpc', vpc)?.spec.sharedServices?.find((each) => keyOf(each) === service);
  return entry ? selectedNamespaces(world, entry.namespaceSelector) : [];
}

/** The clients of one shared Service. */
export const clientsOfService: Derivation<Inputs, readonly SharedClient[], [vpc: string, service: string]> = {
  name: 'clientsOfService',
  compute: (world, vpc, service) =>
    clientNamespacesOf(world, vpc, service).flatMap((namespace) => world.derive(clientsInNamespace, namespace)),
};

/** The clients of all shared Services of a Vpc. Pods with the same alias are left out, because policies could not tell them apart. */
export const clientsOfVpc: Derivation<Inputs, readonly SharedClient[]> = {
  name: 'clientsOfVpc',
  compute(world, vpc) {
    if (!world.derive(sharesServices, vpc)) return [];
    const all = world
      .derive(servicesInEffect, vpc, 'sharedServices')
      .flatMap((key) => world.derive(clientsOfService, vpc, key));
    const byAlias = new Map(all.map((client) => [client.alias, client]));
    for (const { alias, address } of all) if (byAlias.get(alias)?.address !== address) byAlias.delete(alias);
    return [...byAlias.values()];
  },
};

/** A shared Service as the default Vpc has it. A VpcPeering with the default Vpc makes that unnecessary. */
export function sharedInDefaultVpc(world: World<Inputs>, key: string): ServiceInVpc | undefined {
  const vpc = listingVpcOf(world, key, 'sharedServices');
  if (vpc === undefined || world.derive(serviceInVpcs, key).some((each) => each.vpc === defaultName)) return undefined;
  const link = world.derive(nodeLinkNumber, serviceLinkName(vpc));
  if (link === undefined) return undefined;
  const relays = world.derive(relaysOf, vpc, 'sharedServices');
  const routes = world.derive(serviceInVpcs, key).find((each) => each.vpc === vpc)?.routes ?? [];
  return { vpc: defaultName, routes: routes.map((route) => throughRelays(relays, key, route, link)) };
}
