/** Gateways as Subnets and Egresses name them: which carry traffic now, with which address, and what is wrong with one. */
import type { Inputs } from '../../model/facts.ts';
import type { Finding } from '../../model/verdict.ts';
import { type Family, formatAddress } from '../../net/address.ts';
import type { World } from '../../store/store.ts';
import { type ResolvedGateway, resolvedGateway } from './gateways.ts';

/** The accepted ones of these Gateways that are in a Vpc, by name. */
export function resolvedGateways(
  world: World<Inputs>,
  vpc: string,
  names: readonly string[],
): readonly ResolvedGateway[] {
  return byName(
    names.flatMap((name) => world.derive(resolvedGateway, name) ?? []).filter((gateway) => gateway.vpc === vpc),
  );
}

/**
 * The Gateways that share the traffic: of the ready ones those with the smallest priority. One whose next hops are all
 * down only carries it when the others are no better.
 */
export function carriersOf(gateways: readonly ResolvedGateway[]): readonly ResolvedGateway[] {
  const active = gateways.filter((gateway) => gateway.ready);
  const ready = active.some((gateway) => gateway.connected) ? active.filter((gateway) => gateway.connected) : active;
  const best = Math.min(...ready.map(({ priority }) => priority));
  return ready.filter(({ priority }) => priority === best);
}

/** Gateways in the order in which they are written. */
export const byName = (gateways: readonly ResolvedGateway[]): readonly ResolvedGateway[] =>
  [...gateways].sort((a, b) => (a.name < b.name ? -1 : 1));

/**
 * Where packets of a family go: the ends of the transit links at the routers of the Gateways that carry them. A carrier whose next hops of this
 * family are all down leaves the family to the other carriers, or else to the Gateways that may take over.
 */
export function nexthopsOf(
  {
    carriers,
    gateways,
  }: { readonly carriers: readonly ResolvedGateway[]; readonly gateways: readonly ResolvedGateway[] },
  family: Family,
): readonly string[] {
  const has = ({ transit }: ResolvedGateway): boolean => transit.some((link) => link.family === family);
  const works = (resolved: ResolvedGateway): boolean => has(resolved) && !resolved.silent.includes(family);
  const own = carriers.filter(has);
  const choices = own.length === 0 ? [] : [own.filter(works), carriersOf(gateways.filter(works)), own];
  return (choices.find((candidates) => candidates.length > 0) ?? []).flatMap(({ transit }) =>
    transit.filter((link) => link.family === family).map(({ gateway }) => formatAddress(gateway)),
  );
}

/** Whether one `NAT` row can be about a group of pods (OVN 24.03). */
export const matchesNat = (world: World<Inputs>): boolean =>
  world.get('Database', 'northbound')?.features?.includes('nat-match') === true;

/** A list of Gateways in the spec of a resource. */
export interface GatewayList {
  /** The field that holds it, for messages. */
  readonly field: string;
  readonly gateways: readonly string[];
  /** The Vpc that all of them must belong to. */
  readonly vpc: string;
  readonly snatAddresses: readonly string[] | undefined;
  /** Whether some packets are to leave without SNAT. */
  readonly keepsSources: boolean;
  /** Whether traffic leaves this way already: then a Gateway that is being deleted waits for it. */
  readonly inForce: boolean;
}

/** What a list of Gateways refers to that is missing or not allowed. */
export function gatewayListFinding(world: World<Inputs>, list: GatewayList): Finding | undefined {
  for (const name of list.gateways) {
    const finding = gatewayFinding(world, name, list);
    if (finding) return finding;
  }
  const gateways = resolvedGateways(world, list.vpc, list.gateways);
  const onNode = gateways.find((gateway) => gateway.nodeAddresses);
  if (onNode && (list.keepsSources || list.snatAddresses))
    return {
      reason: 'RefNotPermitted',
      refs: [`Gateway/${onNode.name}`],
      message: `Gateway ${onNode.name} (${list.field}) always applies SNAT to the address of its node. Remove ${list.keepsSources ? 'snat: Disabled or snatExceptions' : 'snatAddresses'}, or use a Gateway on an External Subnet.`,
    };
  const strange = list.snatAddresses?.find((address) => !gateways.some(({ addresses }) => addresses.includes(address)));
  if (strange === undefined) return undefined;
  const known = gateways.flatMap(({ addresses }) => addresses).join(', ');
  return {
    reason: 'AddressNotOfGateway',
    value: strange,
    message: `${list.field.replace(/gateways$/, 'snatAddresses')}: no Gateway in ${list.field} has address ${strange}. Use one of theirs (${known}), or add it to external.addresses of one.`,
  };
}

function gatewayFinding(world: World<Inputs>, name: string, { field, vpc, inForce }: GatewayList): Finding | undefined {
  const gateway = world.get('Gateway', name);
  if (!gateway)
    return {
      reason: 'RefNotFound',
      refs: [`Gateway/${name}`],
      message: `Gateway ${name} (${field}) not found. Create it, or reference another one: kubectl get vgw`,
    };
  if (gateway.spec.vpc !== vpc)
    return {
      reason: 'GatewayOfOtherVpc',
      refs: [`Gateway/${name}`, `Vpc/${gateway.spec.vpc}`, `Vpc/${vpc}`],
      message: `Gateway ${name} (${field}) belongs to Vpc ${gateway.spec.vpc}. Reference a Gateway of Vpc ${vpc}: kubectl get vgw --field-selector spec.vpc=${vpc}`,
    };
  if (gateway.meta.deleting && !inForce)
    return {
      reason: 'RefNotAccepted',
      refs: [`Gateway/${name}`],
      message: `Gateway ${name} (${field}) is being deleted. Reference another one: kubectl get vgw`,
    };
  if (!world.derive(resolvedGateway, name))
    return {
      reason: 'RefNotAccepted',
      refs: [`Gateway/${name}`],
      message: `Gateway ${name} (${field}) is not accepted, or has no external address yet. See kubectl describe vgw ${name}`,
    };
  return undefined;
}

/** The finding while none of the wanted Gateways is ready. */
export function notReady(wanted: readonly string[], consequence: string): Finding {
  const names =
    wanted.length === 1 ? `Gateway ${wanted[0]} is not ready` : `None of the Gateways ${wanted.join(', ')} is ready`;
  return {
    reason: 'NoGatewayReady',
    message: `${names}: ${consequence} See kubectl describe vgw ${wanted.join(' ')}`,
  };
}
