/** The annotation that keeps an object's addresses through a restore without status. It is a storage format. Users can edit it, so it grants a tenant nothing. */

import type {
  IPSpec,
  LoadBalancerIPPoolSpec,
  SubnetSpec,
  SubnetStatus,
  VpcPeeringSpec,
} from '../api/generated/types.ts';
import { backupAnnotation } from '../api/group.ts';
import type { Address } from '../net/address.ts';
import { parseAddress } from '../net/address.ts';
import { isWithin } from '../net/cidr.ts';
import { equal } from '../store/equal.ts';
import type { Meta } from './meta.ts';
import type { ResourceFacts } from './resource-facts.ts';

/** The content of the annotation. */
export interface BackupNote {
  /** The addresses that the controller chose for an IP, a Gateway, a Service or a Subnet's router. It chooses them again if they are free. */
  readonly addresses?: readonly string[] | undefined;
  /** The status fields of a Subnet that has grown. */
  readonly gateways?: readonly string[] | undefined;
  readonly earlierCidrs?: readonly string[] | undefined;
  /** What an object asked for when it lost a conflict, and its uid at that time. */
  readonly refused?: readonly string[] | undefined;
  readonly uid?: string | undefined;
  /** The ranges that such a pool or peering had all the same. Only network admins write these kinds. */
  readonly ranges?: readonly string[] | undefined;
}

/** The part of an object's facts that holds its note. */
export interface BackupFacts {
  readonly backup?: BackupNote;
}

const MAX_LENGTH = 4096;

const texts = (value: unknown): readonly string[] | undefined =>
  Array.isArray(value) && value.every((each) => typeof each === 'string') ? value : undefined;

/** Reads the note of an object. One that is malformed counts as absent. */
export function backupFacts({
  annotations,
}: {
  readonly annotations?: Readonly<Record<string, string>> | undefined;
}): BackupFacts {
  const text = annotations?.[backupAnnotation];
  if (text === undefined || text.length > MAX_LENGTH) return {};
  try {
    const { addresses, gateways, earlierCidrs, refused, uid, ranges } = JSON.parse(text) as Record<string, unknown>;
    return {
      backup: {
        addresses: texts(addresses),
        gateways: texts(gateways),
        earlierCidrs: texts(earlierCidrs),
        refused: texts(refused),
        ranges: texts(ranges),
        uid: typeof uid === 'string' ? uid : undefined,
      },
    };
  } catch {
    return {};
  }
}

/** The addresses of a note. */
export const formerAddresses = (facts: BackupFacts | undefined): readonly Address[] =>
  (facts?.backup?.addresses ?? []).flatMap((text) => parseAddress(text) ?? []);

/** What a Subnet asks for, as {@link BackupNote.refused} lists it. */
export const requestOf = ({ vpc = '', cidrs }: SubnetSpec): readonly string[] => [vpc, ...cidrs];

/** Whether a Subnet is the restored copy of one that had lost its ranges to another object. */
export const isRestoredLoser = (subnet: ResourceFacts<SubnetSpec> & BackupFacts): boolean =>
  lostBefore(subnet, requestOf(subnet.spec));

/** An object that can have a note. */
export type Noted = BackupFacts & { readonly meta: Meta };

const lostBefore = ({ backup, meta }: Noted, request: readonly string[]): boolean =>
  backup?.refused !== undefined && backup.uid !== meta.uid && equal(backup.refused, request);

/** What an IP asks for, as {@link BackupNote.refused} lists it. */
export const requestOfIP = ({ subnet, addresses = [], mac = '', target }: IPSpec): readonly string[] => [
  subnet,
  mac,
  target?.name ?? '',
  ...addresses,
];

/** What a pool asks for. */
export const requestOfPool = ({ cidrs = [], ranges = [] }: LoadBalancerIPPoolSpec): readonly string[] => [
  ...cidrs,
  ...ranges,
];

/** What a peering asks for. */
export const requestOfPeering = ({
  vpc,
  peer,
  cluster = '',
  cidrs = [],
  peerCidrs = [],
}: VpcPeeringSpec): readonly string[] => [vpc, ...cidrs, cluster, peer, ...peerCidrs];

/** The ranges that the restored copy of a pool or peering had, although it lost others. */
export const keptInBackup = (facts: Noted, request: readonly string[]): readonly string[] | undefined =>
  lostBefore(facts, request) ? facts.backup?.ranges : undefined;

/** Refuses the restored copy of an object that had lost with this request. The winner may be restored later. */
export function lostInBackup(facts: Noted, request: readonly string[]) {
  if (!lostBefore(facts, request)) return undefined;
  return {
    reason: 'RefusedInBackup',
    message: `This is a copy of an object that was refused in favour of another one. When the restore is complete, remove its annotation ${backupAnnotation}.`,
  } as const;
}

/** The status that a restored Subnet needs if it had grown: its router need not be at the start of the wider range. */
export function grownStatus({ backup }: BackupFacts, { cidrs }: SubnetSpec): SubnetStatus | undefined {
  const { gateways, earlierCidrs } = backup ?? {};
  const fits = earlierCidrs?.every((earlier) => cidrs.some((cidr) => isWithin(earlier, cidr)));
  return gateways && earlierCidrs && fits ? { cidrs, gateways, earlierCidrs } : undefined;
}
