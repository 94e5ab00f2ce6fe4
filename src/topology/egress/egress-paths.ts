/**
 * How an interface reaches the outside now: by its floating address, by Egresses, or as its Subnet does. The nodes, `why`, plans and the
 * topology page all ask here. An agent watches no Gateways, so its answers have their names only.
 */

import { isPhysical } from '../../model/addressing/physical.ts';
import type { Inputs, IPFacts } from '../../model/facts.ts';
import { floatingByTarget, targetOf } from '../../model/indexes.ts';
import { keyOf } from '../../model/meta.ts';
import type { Family } from '../../net/address.ts';
import { parseCidr } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';
import { subnetNetwork } from '../addressing/subnets.ts';
import { carriersOf, visibleAddress, waysOf } from './carriers.ts';
import { egressOf, everything } from './egress.ts';
import { egressWay, presentCarriers } from './egress-gateways.ts';
import { floatingWay } from './floating-addresses.ts';
import { type GatewayWay, gatewayWay } from './gateways.ts';
import { egressesOfIP } from './selected-pods.ts';

/** One path to the outside. */
export interface EgressPath {
  /** The object that chooses it: a floating address by the key of its IP, an Egress or a Subnet. */
  readonly by: { readonly kind: 'IP' | 'Egress' | 'Subnet'; readonly name: string };
  /** `physical`: the router of the physical network that the interface is in. `nothing`: the packets are dropped. */
  readonly through: 'node' | 'gateways' | 'physical' | 'nothing';
  readonly gateways: readonly PathGateway[];
  /** Absent: everything that no earlier path takes. */
  readonly destinations?: readonly string[];
  /** It takes no packets until one of its Gateways is ready for the first time. */
  readonly waiting?: true;
  /** The Service, as `namespace/name`, whose external addresses are the source addresses. */
  readonly service?: string;
}

/** A Gateway of a path. */
export interface PathGateway {
  readonly name: string;
  /** Whether the packets pass it now. */
  readonly carries: boolean;
  /** The source addresses that the outside sees, one of each family; empty without source NAT. */
  readonly sources: readonly string[];
}

/** The paths of an interface, by the key of its IP, in the order in which they apply. */
export const egressOfInterface: Derivation<Inputs, readonly EgressPath[]> = {
  name: 'egressOfInterface',
  compute(world, key) {
    const ip = world.get('IP', key);
    if (!ip) return [];
    const { subnet } = ip.spec;
    const paths = [
      ...floatingPath(world, key, ip),
      ...world.derive(egressesOfIP, key).joined.map((name) => pathOfEgress(world, name, subnet)),
      world.derive(egressOfSubnet, subnet),
    ];
    return paths.slice(0, paths.findIndex(({ destinations, waiting }) => !destinations && !waiting) + 1);
  },
};

/** The path of the interfaces of a Subnet that nothing else applies to. */
export const egressOfSubnet: Derivation<Inputs, EgressPath> = {
  name: 'egressOfSubnet',
  compute(world, name) {
    const by = { kind: 'Subnet', name } as const;
    const subnet = world.get('Subnet', name);
    if (isPhysical(subnet)) return { by, through: 'physical', gateways: [] };
    const wanted = world.derive(egressOf, name);
    // The status says what the rows do, also while the spec is invalid or waits for a Gateway.
    const mode = subnet?.egressInForce?.mode ?? wanted?.mode;
    if (!subnet || mode !== 'Centralized')
      return { by, through: mode === 'Distributed' ? 'node' : 'nothing', gateways: [] };
    const { vpc = '', egress } = subnet.spec;
    const carriers =
      wanted?.mode === mode ? wanted.carriers : carriersOf(waysOf(world, vpc, subnet.egressInForce?.gateways ?? []));
    return { by, through: 'gateways', gateways: gatewaysOf(world, egress, carriers, name) };
  },
};

/** The status of the interface's IP names the Gateway, so that the agent of its node knows it too. */
function floatingPath(world: World<Inputs>, key: string, ip: IPFacts): readonly EgressPath[] {
  if (ip.gateway === undefined) return [];
  const leading = world.list(floatingByTarget, targetOf(ip)).flatMap((name) => {
    const way = world.derive(floatingWay, name);
    return way.state === 'leads' && way.ip === key ? [{ name, way }] : [];
  });
  const unknown = { name: ip.gateway, carries: false, sources: [] };
  if (leading.length === 0) return [{ by: { kind: 'IP', name: '' }, through: 'gateways', gateways: [unknown] }];
  return leading.map(({ name, way: { gateway, translations } }) => ({
    by: { kind: 'IP', name },
    through: 'gateways',
    gateways: [{ name: gateway.name, carries: gateway.ready, sources: translations.map(({ outside }) => outside) }],
    ...(translations.length < familiesOf(world, ip.spec.subnet).length
      ? { destinations: translations.map(({ family }) => everything[family]) }
      : {}),
  }));
}

function pathOfEgress(world: World<Inputs>, name: string, subnet: string): EgressPath {
  const egress = world.get('Egress', name)!;
  const way = world.derive(egressWay, name)!;
  const { destinations, snatService } = egress.spec;
  return {
    by: { kind: 'Egress', name },
    through: 'gateways',
    gateways: gatewaysOf(world, egress.spec, presentCarriers(world, egress, way), subnet),
    ...(destinations ? { destinations } : {}),
    ...(snatService ? { service: keyOf(snatService) } : {}),
    ...(way.state === 'waiting' ? { waiting: true } : {}),
  };
}

/** The spec of an Egress, or a Subnet's `egress`. */
type GatewaySpec = Partial<
  Pick<Inputs['Egress']['spec'], 'gateways' | 'snat' | 'snatAddresses' | 'snatService' | 'destinations'>
>;

/** The Gateways of a spec, or the previous ones while those still carry the traffic. */
function gatewaysOf(
  world: World<Inputs>,
  { gateways = [], snat, snatAddresses, snatService, destinations }: GatewaySpec,
  carriers: readonly GatewayWay[],
  subnet: string,
): readonly PathGateway[] {
  const carrying = carriers.map(({ name }) => name);
  const names = carrying.every((name) => gateways.includes(name)) ? gateways : carrying;
  const isUsed = (family: Family) => destinations?.some((text) => parseCidr(text)?.family === family) ?? true;
  const families = snat === 'Disabled' ? [] : familiesOf(world, subnet).filter(isUsed);
  return names.map((name) => {
    const way = snatService ? carriers.find((each) => each.name === name) : world.derive(gatewayWay, name);
    const sources = families.flatMap((family) => (way && visibleAddress(way, family, snatAddresses)) ?? []);
    return { name, carries: carrying.includes(name), sources };
  });
}

const familiesOf = (world: World<Inputs>, subnet: string): readonly Family[] =>
  (world.derive(subnetNetwork, subnet)?.families ?? []).map(({ family }) => family);
