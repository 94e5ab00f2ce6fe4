/** Addresses, selectors and names in the form that Subnetes wants. */
import type { LabelSelector } from '../api/index.ts';
import { formatAddress, parseAddress } from '../net/address.ts';
import { contains, isWithin, overlaps, parseCidr, parseRange, type Range } from '../net/cidr.ts';
import { canonicalAddress, canonicalCidr } from '../net/loose.ts';
import { asNetwork, isIPv6Text } from '../net/text.ts';
import type { Field, Fields } from './field.ts';

export const networkOf = (text: string): string => canonicalCidr(asNetwork(text));

/** Takes networks, or addresses as networks. What is neither stays as it is, for the check of the output. */
export const cidrsOf = (field: Field): readonly string[] => field.texts().map(networkOf);

/** The networks of a field, without taking them. */
export const peekCidrs = (field: Field): readonly string[] => field.peekAll.map(networkOf);

/** Takes the addresses of some fields. */
export const addressesOf = (...fields: readonly Field[]): readonly string[] =>
  fields.flatMap((field) => field.texts()).map(canonicalAddress);

export const isAddress = (text: string): boolean => parseAddress(canonicalAddress(text)) !== undefined;

export const rangesOf = (texts: readonly string[]): readonly Range[] => texts.flatMap((text) => parseRange(text) ?? []);

export function isIn(text: string, cidrs: readonly string[]): boolean {
  const address = parseAddress(text);
  return address !== undefined && rangesOf(cidrs).some((range) => contains(range, address));
}

export const anyOverlap = (left: readonly string[], right: readonly string[]): boolean =>
  rangesOf(left).some((range) => rangesOf(right).some((other) => overlaps(range, other)));

/** Whether a network lies in one of some others. */
export const isCovered = (cidr: string, cidrs: readonly string[]): boolean =>
  cidrs.some((each) => isWithin(cidr, each));

export const everywhere: readonly string[] = ['0.0.0.0/0', '::/0'];

/** `FIRST-LAST`, or one address. */
export const rangeText = ({ family, first, last }: Range): string =>
  [...new Set([first, last])].map((value) => formatAddress({ family, value })).join('-');

/** The part of a range that lies in some networks. */
export const partsWithin = (range: Range, cidrs: readonly string[]): readonly string[] =>
  rangesOf(cidrs)
    .filter((network) => overlaps(network, range))
    .map(({ family, first, last }) =>
      rangeText({
        family,
        first: first > range.first ? first : range.first,
        last: last < range.last ? last : range.last,
      }),
    );

/** Networks in pairs of one of each family: a Subnet has no more. */
export function pairsOf(cidrs: readonly string[]): readonly (readonly string[])[] {
  const isFirstFamily = (cidr: string): boolean => isIPv6Text(cidr) === isIPv6Text(cidrs[0] ?? '');
  const families = [cidrs.filter(isFirstFamily), cidrs.filter((cidr) => !isFirstFamily(cidr))];
  const length = Math.max(...families.map((family) => family.length));
  return Array.from({ length }, (_, index) => families.flatMap((family) => family[index] ?? []));
}

/** The usual address of a network's router. */
export function firstAddress(cidr: string): readonly string[] {
  const range = parseCidr(cidr);
  return range ? [formatAddress({ family: range.family, value: range.first + 1n })] : [];
}

/** The label that every namespace has. */
export const nameLabel = 'kubernetes.io/metadata.name';

/** A selector for namespaces by their names. */
export const namespacesNamed = (names: readonly string[]): LabelSelector =>
  selectorFrom([{ key: nameLabel, operator: 'In', values: [...new Set(names)] }]);

/** One condition of a selector. */
export type Requirement = NonNullable<LabelSelector['matchExpressions']>[number];

export const requirementsOf = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): readonly Requirement[] => [
  ...Object.entries(matchLabels).map(([key, value]): Requirement => ({ key, operator: 'In', values: [value] })),
  ...matchExpressions,
];

/** The selector that has all these conditions, with `matchLabels` where that says the same. */
export function selectorFrom(requirements: readonly Requirement[]): LabelSelector {
  const labels = new Map<string, string>();
  const matchExpressions = requirements.filter(({ key, operator, values = [] }) => {
    const [value = ''] = values;
    if (operator !== 'In' || values.length !== 1 || (labels.get(key) ?? value) !== value) return true;
    labels.set(key, value);
    return false;
  });
  return {
    ...(labels.size > 0 ? { matchLabels: Object.fromEntries(labels) } : {}),
    ...(matchExpressions.length > 0 ? { matchExpressions } : {}),
  };
}

/** Without absent and empty values, which would only be noise. @param kept the keys whose empty lists say something */
export const written = (spec: Fields, kept: readonly string[] = []): Fields =>
  Object.fromEntries(
    Object.entries(spec).filter(([key, value]) =>
      Array.isArray(value) ? value.length > 0 || kept.includes(key) : value !== undefined && value !== '',
    ),
  );

/** A list in parts of at most this size. */
export const partsOf = <T>(all: readonly T[], size: number): readonly (readonly T[])[] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, part) => all.slice(part * size, (part + 1) * size));

/** `name`, `name-2`, `name-3`. */
export const numbered = (name: string, index: number): string => (index === 0 ? name : `${name}-${index + 1}`);

/** A name for a kind that allows no dots. */
export const withoutDots = (name: string): string => name.replaceAll('.', '-');

/** The same advice is given for several plugins. */
export const noBgp = 'Write a BGPPeer with the routers, and list the pools and Subnets in its spec.announce.';

export const writeEvpn =
  'For a layer 2 VNI, write spec.evpn of the Subnet, and announce it by a BGPPeer. There is no layer 3 VNI.';
export const routeGateways =
  'Gateways have no sessions of their own. Use a ProviderNetwork with routed: true, and announce its Subnet by a BGPPeer.';

/** What the Subnet `default` needs: its ranges can't be changed afterwards. */
export const installWith = (cidrs: readonly string[]): string =>
  `It becomes Subnet default, which the installation creates: give subnetes install --pod-cidrs ${cidrs.join(',')}`;
