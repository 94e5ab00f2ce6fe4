/** What a pod has from routes with `forwarding`, from virtual IPs with floating addresses, and from rates at Gateways. `plan` and `why` show it. */

import type { OutsideQoS } from '../api/generated/types.ts';
import { ipOfPod } from '../model/addressing/pod-ip.ts';
import type { Inputs } from '../model/facts.ts';
import { claimedAddresses, floatingByTarget, targetKey, targetOf } from '../model/indexes.ts';
import { hasFeature } from '../model/role.ts';
import type { World } from '../store/store.ts';
import { virtualAddressesOf, virtualIPsOf } from '../topology/addressing/virtual-ips.ts';
import { ipsOfPod } from '../topology/attachments/attachments.ts';
import { egressOfInterface } from '../topology/egress-table/paths.ts';
import { resolvedFloatingIP } from '../topology/gateways/floating-addresses.ts';
import { mayForward } from '../topology/peerings/forwarding.ts';

/** The sum over all interfaces of a pod. */
export interface CloudUse {
  /** The destinations of the routes for which it may forward. */
  readonly forwards: readonly string[];
  /** The floating addresses that lead to it while it holds their virtual IP. */
  readonly floating: readonly string[];
  /** For example `Gateway edge (egress 100M)`. */
  readonly rates: readonly string[];
}

/** For example `ingress 1G, egress 100M`; empty without a rate. */
export const ratesText = (qos: OutsideQoS | undefined): string =>
  (['ingress', 'egress'] as const)
    .flatMap((direction) => (qos?.[direction] ? `${direction} ${qos[direction].rate}` : []))
    .join(', ');

function ratesOf(world: World<Inputs>, kind: 'Gateway' | 'IP', key: string): readonly string[] {
  const text = ratesText(world.get(kind, key)?.spec.qos);
  return text === '' ? [] : [`${kind} ${key} (${text})`];
}

function useOfInterface(world: World<Inputs>, key: string): CloudUse {
  const ip = world.get('IP', key)!;
  const hops = [...(mayForward(ip) ? claimedAddresses(ip) : []), ...virtualAddressesOf(world, key, ip)];
  const routes = world.get('Vpc', world.get('Subnet', ip.spec.subnet)?.spec.vpc ?? '')?.spec.staticRoutes ?? [];
  const virtual = virtualIPsOf(world, key, ip).map((each) =>
    targetKey('IP', ip.meta.namespace, world.get('IP', each)!.meta.name),
  );
  const floatingIPs = [targetOf(ip), ...virtual]
    .flatMap((target) => world.list(floatingByTarget, target))
    .flatMap((floating) => {
      const resolved = world.derive(resolvedFloatingIP, floating);
      return resolved.state === 'leads' ? [{ ...resolved, floating }] : [];
    });
  const gateways = [
    ...world.derive(egressOfInterface, key).flatMap((path) => path.gateways),
    ...floatingIPs.map(({ gateway }) => gateway),
  ];
  return {
    forwards: routes.flatMap(({ forwarding, nextHops = [], destination = [] }) =>
      forwarding && nextHops.some((hop) => hops.includes(hop)) ? destination : [],
    ),
    floating: floatingIPs
      .filter((resolved) => resolved.ip !== key)
      .flatMap(({ translations }) => translations.map(({ outside }) => outside)),
    rates: [
      ...floatingIPs.flatMap(({ floating }) => ratesOf(world, 'IP', floating)),
      ...gateways.flatMap(({ name }) => ratesOf(world, 'Gateway', name)),
    ],
  };
}

/** The keys of the IPs of a pod's interfaces, that of eth0 first; none while the pod waits for that one. */
export function ipsOfConnectedPod(world: World<Inputs>, key: string): readonly string[] {
  const pod = world.get('Pod', key);
  if (!pod || (hasFeature(world, 'mainInterface') && ipOfPod(world, pod.meta) === undefined)) return [];
  return ipsOfPod(world, pod);
}

/** What a pod has, by its key. */
export function cloudUseOf(world: World<Inputs>, pod: string): CloudUse {
  const uses = ipsOfConnectedPod(world, pod).map((key) => useOfInterface(world, key));
  const all = (field: keyof CloudUse): readonly string[] => [...new Set(uses.flatMap((use) => use[field]))];
  return { forwards: all('forwards'), floating: all('floating'), rates: all('rates') };
}
