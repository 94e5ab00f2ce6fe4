/** Why an IP is not accepted: missing references, invalid addresses, conflicts with other IPs, and the limit of its namespace. */

import { isPhysical, isRouterIP } from '../../model/addressing/physical.ts';
import { mainInterface } from '../../model/addressing/pod-ip.ts';
import type { Inputs, IPFacts } from '../../model/facts.ts';
import {
  claimedAddresses,
  claimedMac,
  ipsByAddress,
  ipsByMac,
  ipsByTarget,
  ipsOfShare,
  targetOf,
} from '../../model/indexes.ts';
import { selects } from '../../model/kubernetes/selector.ts';
import { precedes } from '../../model/precedence.ts';
import { type Finding, noNetworkConfig } from '../../model/verdict.ts';
import { formatAddress, parseAddress } from '../../net/address.ts';
import { contains } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';
import { refusedFloating } from './floating-targets.ts';
import { foreignFinding } from './foreign-finding.ts';
import { hybridFinding } from './hybrid-finding.ts';
import { isAllocated, missingFamilies, portOf } from './ip.ts';
import { configOf } from './join-network.ts';
import { isLeftOver } from './stateful-sets.ts';
import { poolFinding, poolRefusal } from './subnet-pools.ts';
import { permission } from './subnet-selection.ts';
import { familyFor, type SubnetNetwork, subnetFinding, subnetNetwork } from './subnets.ts';
import { hasStanding, winnerOf } from './winner.ts';

/** What a Subnet is to the IPs that name it. */
interface NamedSubnet {
  /** What they all lack, if it is not in force. */
  readonly finding?: Finding;
  readonly deleting: boolean;
  readonly external: boolean;
  /** Whether it connects pods. */
  readonly connects: boolean;
}

const namedSubnet: Derivation<Inputs, NamedSubnet> = {
  name: 'namedSubnet',
  compute(world, name) {
    const subnet = world.get('Subnet', name);
    const finding = lackOf(world, name, subnet);
    const external = subnet?.spec.type === 'External';
    const rest = { deleting: subnet?.meta.deleting ?? false, external, connects: !external || isPhysical(subnet) };
    return finding ? { finding, ...rest } : rest;
  },
};

/** Why a Subnet can't give addresses to any IP. */
function lackOf(world: World<Inputs>, name: string, subnet: Inputs['Subnet'] | undefined): Finding | undefined {
  if (!configOf(world)) return noNetworkConfig;
  if (!subnet)
    return {
      reason: 'RefNotFound',
      message: `There is no Subnet ${name}. Create it, or reference another one: kubectl get vsub`,
    };
  const finding = world.derive(subnetFinding, name);
  if (finding && !subnet.programmed)
    return { reason: 'RefNotAccepted', message: `Subnet ${name} is not accepted: ${finding.message}` };
  if (!world.derive(subnetNetwork, name))
    return {
      reason: 'RefNotAccepted',
      message: `Subnet ${name} is not in force: see its conditions with kubectl describe vsub ${name}`,
    };
  return undefined;
}

/** What an IP's references lack. */
export const ipReferences: Derivation<Inputs, Finding | undefined> = {
  name: 'ipReferences',
  isPlain: true,
  compute(world, key) {
    const ip = world.get('IP', key);
    if (!ip) return undefined;
    const name = ip.spec.subnet;
    const { finding, deleting, external, connects } = world.derive(namedSubnet, name);
    if (finding) return finding.reason === 'RefNotFound' ? byRecreation(ip, finding, 'subnet') : finding;
    if (deleting && !ip.programmed) return byRecreation(ip, beingDeleted(name), 'subnet');
    const device = ip.programmed ? undefined : missingDevice(world, ip);
    if (device) return device;
    // The Subnet of an additional interface is a user's choice, in a NetworkAttachment. A running pod keeps the interface.
    if (ip.made && ip.spec.interface !== mainInterface)
      return ip.programmed ? undefined : subnetRefusal(world, name, ip.meta.namespace);
    if (!connects && ip.spec.target && !ip.spec.floating && !ip.made)
      return {
        reason: 'RefNotPermitted',
        message: `Subnet ${name} has type External and no vpc, so it can't connect pods or virtual machines. Recreate this IP with spec.floating: true to make it a floating address, or in another Subnet.`,
      };
    if (!external && ip.spec.floating)
      return {
        reason: 'NotExternal',
        message: `Subnet ${name} is not of type External, so it has no floating addresses. Recreate this IP in an External Subnet, or without spec.floating: kubectl get vsub --field-selector spec.type=External`,
      };
    if (ip.spec.virtual) return connects ? virtualRefusal(world, name, ip.meta.namespace) : noPods(name);
    // The controller chose the Subnet by its selectors. Only users who reference a Subnet need permission.
    if (ip.made) return undefined;
    const subnet = world.get('Subnet', name);
    return byRecreation(ip, subnet && permission(world, subnet, ip.meta.namespace), 'subnet');
  },
};

/** Adds to a cure that the API server refuses it as an edit. A command stays at the end of the message. */
export function byRecreation(
  ip: IPFacts,
  finding: Finding | undefined,
  field: 'subnet' | 'addresses' | 'mac',
): Finding | undefined {
  if (!finding || ip.made) return finding;
  const [text = '', command] = finding.message.split(/: (?=kubectl )/);
  const note = `To change spec.${field}, recreate this IP.`;
  return { ...finding, message: command ? `${text}. ${note} See ${command}` : `${text} ${note}` };
}

/** Why no additional interface of a namespace's pods can be in a Subnet. */
export function subnetRefusal(world: World<Inputs>, name: string, namespace: string): Finding | undefined {
  const { finding, deleting, connects } = world.derive(namedSubnet, name);
  if (finding) return finding;
  if (deleting) return beingDeleted(name);
  if (!connects) return noPods(name);
  const subnet = world.get('Subnet', name);
  return subnet && permission(world, subnet, namespace);
}

/** Why a namespace may not have virtual IPs in a Subnet. */
function virtualRefusal(world: World<Inputs>, name: string, namespace: string): Finding | undefined {
  const subnet = world.get('Subnet', name)!;
  if (selects(subnet.spec.virtualIPs?.namespaceSelector, world.get('Namespace', namespace)?.labels ?? {}))
    return permission(world, subnet, namespace);
  return {
    reason: 'RefNotPermitted',
    message: `Subnet ${name} does not permit virtual IPs in namespace ${namespace}. Ask the network admin to select the namespace in spec.virtualIPs.namespaceSelector of the Subnet.`,
  };
}

/** Why an interface can't be the device that it is to be: its pod has none. */
function missingDevice(world: World<Inputs>, { attachment, meta, pod, spec }: IPFacts): Finding | undefined {
  const resource = attachment?.device?.resource;
  if (resource === undefined) return undefined;
  const name = pod ?? spec.target?.name;
  const facts = world.get('Pod', `${meta.namespace}/${name}`);
  if (!facts || facts.devices?.includes(resource)) return undefined;
  return {
    reason: 'DeviceNotRequested',
    message: `Interface ${spec.interface} of pod ${name} is to be a device of ${resource}, and no container of the pod requests one. Add ${resource} to resources.limits of a container, and recreate the pod.`,
  };
}

const beingDeleted = (name: string): Finding => ({
  reason: 'RefNotAccepted',
  message: `Subnet ${name} is being deleted. Reference another one.`,
});

const noPods = (name: string): Finding => ({
  reason: 'RefNotPermitted',
  message: `Subnet ${name} has type External and no vpc, so it can't connect pods. Use another Subnet, or ask the network admin to add spec.vpc: kubectl get vsub`,
});

/** Why an IP is not accepted. */
export function ipFinding(world: World<Inputs>, key: string): Finding | undefined {
  const ip = world.get('IP', key);
  const network = ip && world.derive(subnetNetwork, ip.spec.subnet);
  if (!ip || !network) return undefined;
  return (
    world.derive(ipFault, key) ??
    quota(world, key, ip, network) ??
    // An IP with all its addresses can still be refused to a pod.
    (missingFamilies(ip, network).length > 0 || !(ip.made || ip.bound) ? world.get('Allocation', key) : undefined)
  );
}

/** What is wrong with the addresses, MAC or target of an IP, whatever its namespace's share of the Subnet. */
const ipFault: Derivation<Inputs, Finding | undefined> = {
  name: 'ipFault',
  compute(world, key) {
    const ip = world.get('IP', key);
    const network = ip && world.derive(subnetNetwork, ip.spec.subnet);
    if (!ip || !network) return undefined;
    const recreated = (finding: Finding | undefined) => byRecreation(ip, finding, 'addresses');
    return (
      recreated(foreignFinding(world, ip)) ??
      recreated((ip.spec.addresses ?? []).map((text) => addressFinding(text, network, ip)).find(Boolean)) ??
      recreated(twoOfOneFamily(ip)) ??
      recreated(hybridFinding(world, ip)) ??
      pinned(ip) ??
      (isAllocated(ip) || ip.accepted ? undefined : recreated(poolFinding(world, ip, network))) ??
      (hasStanding(world, key)
        ? (recreated(addressConflict(world, key, ip)) ?? byRecreation(ip, macConflict(world, key, ip, network), 'mac'))
        : undefined) ??
      targetConflict(world, key, ip)
    );
  },
};

/** Whether an IP has all its addresses, so that it may be programmed. */
export function isComplete(world: World<Inputs>, key: string): boolean {
  const ip = world.get('IP', key);
  const network = ip && world.derive(subnetNetwork, ip.spec.subnet);
  return network !== undefined && ip !== undefined && missingFamilies(ip, network).length === 0;
}

/** Whether nothing is wrong with an IP, and it has all its addresses. */
export const isSound = (world: World<Inputs>, key: string): boolean =>
  !world.derive(ipReferences, key) && !ipFinding(world, key) && isComplete(world, key);

/**
 * The limit of a namespace, for an IP whose addresses a user wrote (the pools check all others). Accepted IPs stay,
 * also if the limit is lowered. Of the others the older ones come first, so exactly as many as the limit allows are
 * accepted.
 */
function quota(world: World<Inputs>, key: string, ip: IPFacts, network: SubnetNetwork): Finding | undefined {
  const limit = network.addressesPerNamespace;
  if (limit === undefined || isAllocated(ip) || ip.accepted || missingFamilies(ip, network).length > 0)
    return undefined;
  const { namespace } = ip.meta;
  const before = world.list(ipsOfShare, network.name, namespace).filter((other) => {
    const facts = world.get('IP', other);
    if (!facts || other === key || claimedAddresses(facts).length === 0) return false;
    return (isAllocated(facts) || precedes(facts, ip) < 0) && !world.derive(ipFault, other);
  });
  return before.length < limit ? undefined : quotaExceeded(network.name, namespace, limit);
}

/** Why a Service can't have a free address that it asks for. Checked before its IP exists, which would keep the address from others. */
export function requestFinding(
  world: World<Inputs>,
  network: SubnetNetwork,
  { namespace, uid }: Inputs['Service']['meta'],
  text: string,
): Finding | undefined {
  const finding = addressFinding(text, network) ?? poolRefusal(world, network, text, namespace);
  const limit = network.addressesPerNamespace;
  if (finding || limit === undefined) return finding;
  const others = world.list(ipsOfShare, network.name, namespace).filter((key) => {
    const ip = world.get('IP', key)!;
    return ip.spec.target?.uid !== uid && claimedAddresses(ip).length > 0 && !ipFinding(world, key);
  });
  return others.length < limit ? undefined : quotaExceeded(network.name, namespace, limit);
}

/** A namespace has all the IPs in a Subnet that it may have. */
export function quotaExceeded(subnet: string, namespace: string, limit: number) {
  return {
    reason: 'QuotaExceeded',
    message: `Namespace ${namespace} has ${limit} IPs in Subnet ${subnet}, which is its limit (spec.limits.addressesPerNamespace). Release one: kubectl -n ${namespace} get ips --field-selector spec.subnet=${subnet}`,
  } as const satisfies Finding;
}

/**
 * What is wrong with an address in a spec.
 * @param holder the IP that has the address already, if any: excludes apply to addresses that are not in use
 */
export function addressFinding(text: string, network: SubnetNetwork, holder?: IPFacts): Finding | undefined {
  const address = parseAddress(text);
  if (!address) return { reason: 'Invalid', message: `spec.addresses: ${text} is not an IP address.` };
  // Text is what conflicts are found by: one address must have one spelling.
  if (formatAddress(address) !== text)
    return {
      reason: 'Invalid',
      message: `spec.addresses: ${text} is not in canonical form. Write ${formatAddress(address)}.`,
    };
  const family = familyFor(network, address);
  const ranges = network.families.map((each) => each.text).join(' or ');
  if (!family)
    return {
      reason: 'AddressOutOfRange',
      message: `Address ${text} is not in ${ranges} of Subnet ${network.name}. Choose an address in this range, or another Subnet.`,
    };
  if (family.gateway.value === address.value)
    return {
      reason: 'AddressReserved',
      message: `Address ${text} is the router's of Subnet ${network.name}. Choose another one.`,
    };
  if (family.reserved.some((range) => contains(range, address)))
    return {
      reason: 'AddressReserved',
      message: `Address ${text} is reserved in ${family.text} (network, broadcast or anycast address). Choose another one.`,
    };
  if ((holder && holds(holder, text)) || !family.excluded.some((range) => contains(range, address))) return undefined;
  const why = family.foreign.some((range) => contains(range, address))
    ? 'belongs to a node, a Service of the nodes or another host on the network'
    : 'is in spec.excludes';
  return {
    reason: 'AddressExcluded',
    message: `Address ${text} ${why} of Subnet ${network.name}. Choose another one.`,
  };
}

/** Whether an IP has an address already: the controller allocated it, or it was accepted before. */
function holds(ip: IPFacts, text: string): boolean {
  return isAllocated(ip) || ip.accepted || ip.held.ipv4 === text || ip.held.ipv6 === text;
}

function twoOfOneFamily({ spec }: IPFacts): Finding | undefined {
  const families = (spec.addresses ?? []).map((text) => parseAddress(text)?.family);
  return new Set(families).size === families.length
    ? undefined
    : { reason: 'Invalid', message: 'spec.addresses: use at most one address of each family.' };
}

/** An address that was added to the spec of an IP that holds another one: what runs keeps what it has. */
function pinned(ip: IPFacts): Finding | undefined {
  if (ip.made) return undefined;
  for (const text of ip.spec.addresses ?? []) {
    const address = parseAddress(text);
    const held = address && ip.held[address.family];
    if (held !== undefined && held !== formatAddress(address!)) {
      return {
        reason: 'AddressPinned',
        message: `This IP has address ${held}, which can't be changed. Recreate this IP with spec.addresses ${held} to keep it, or with ${text}.`,
      };
    }
  }
  return undefined;
}

function addressConflict(world: World<Inputs>, key: string, ip: IPFacts): Finding | undefined {
  for (const text of [
    ...(ip.spec.addresses ?? []),
    ...[ip.held.ipv4, ip.held.ipv6].filter((held) => held !== undefined),
  ]) {
    const winner = winnerOf(world, world.list(ipsByAddress, ip.spec.subnet, text), text);
    if (winner !== key)
      return {
        reason: 'AddressTaken',
        message: `Address ${text} is held by ${describe(world, winner)}. Choose another address, or ${routerMove(world, winner) ?? 'delete that IP'}.`,
      };
  }
  return undefined;
}

function macConflict(world: World<Inputs>, key: string, ip: IPFacts, network: SubnetNetwork): Finding | undefined {
  const mac = claimedMac(ip);
  if (mac === undefined) return undefined;
  if (mac === network.routerMac)
    return {
      reason: 'MACTaken',
      message: `MAC ${mac} belongs to the router of Subnet ${network.name}. Choose another one, or remove spec.mac.`,
    };
  const winner = winnerOf(world, world.list(ipsByMac, ip.spec.subnet, mac), undefined);
  if (winner === key) return undefined;
  return {
    reason: 'MACTaken',
    message: `MAC ${mac} is held by ${describe(world, winner)}. Choose another one, or remove spec.mac.`,
  };
}

/**
 * Whether an IP is for any pod with its target's name. Not if the controller created it for one life of a pod, or if it
 * was retained and the next pod will not get it.
 */
export const isBoundByName = (world: World<Inputs>, ip: IPFacts): boolean => !ip.made && !isLeftOver(world, ip);

/**
 * The finding if users created several IPs for one pod: only one can be bound. Those that are for one life of the pod never compete.
 */
function targetConflict(world: World<Inputs>, key: string, ip: IPFacts): Finding | undefined {
  if (!ip.spec.target || !isBoundByName(world, ip)) return undefined;
  const winner = ip.spec.floating
    ? world.derive(refusedFloating, targetOf(ip)).get(key)
    : winnerOf(
        world,
        world.list(ipsByTarget, targetOf(ip)).filter((other) => {
          const facts = world.get('IP', other);
          return facts && isBoundByName(world, facts);
        }),
        undefined,
      );
  if (winner === key || winner === undefined) return undefined;
  const { kind, name } = ip.spec.target;
  const what = ip.spec.floating ? `floating address ips.subnetes.io ${winner}` : `ips.subnetes.io ${winner}`;
  return {
    reason: 'TargetTaken',
    message: `${kind} ${name} has ${what} for ${ip.spec.interface} already. Delete one of the two, or change the target of this one.`,
  };
}

/**
 * Whether an IP delays the deletion of its Subnet: one with permission, and once the deletion has been requested only
 * one that has an address or a port. So a tenant can't block a deletion by creating IPs.
 */
export function keepsSubnet(world: World<Inputs>, key: string): boolean {
  const ip = world.get('IP', key);
  if (!ip || isRouterIP(ip)) return false;
  if (!world.get('Subnet', ip.spec.subnet)?.meta.deleting) return hasStanding(world, key);
  const { ipv4, ipv6 } = ip.held;
  return ip.made || ip.programmed || (ipv4 ?? ipv6) !== undefined || world.get('Port', portOf(ip)) !== undefined;
}

/** How messages call an IP, with what it is for. */
export function describe(world: World<Inputs>, key: string | undefined): string {
  const target = key === undefined ? undefined : world.get('IP', key)?.spec.target;
  const words: Readonly<Record<string, string>> = { Pod: 'pod', VirtualMachine: 'virtual machine', Gateway: 'gateway' };
  return `ips.subnetes.io ${key}${target === undefined ? '' : ` (${words[target.kind] ?? target.kind} ${target.name})`}`;
}

/** How to free the address of an IP that is a Vpc's router; `undefined` for other IPs. Such an IP returns when it is deleted. */
export function routerMove(world: World<Inputs>, key: string | undefined): string | undefined {
  const ip = key === undefined ? undefined : world.get('IP', key);
  return ip && isRouterIP(ip)
    ? `move the Vpc's router with physical.routerAddresses of Subnet ${ip.spec.subnet}`
    : undefined;
}
