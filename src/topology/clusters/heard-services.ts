/** Reads the Services in the offer of another cluster. Their names and addresses are judged later, so that a wrong one costs only itself. */
import type {
  ClusterOfferEndpoint,
  ClusterOfferPort,
  ClusterOfferService,
  ClusterOfferSlice,
} from '../../api/index.ts';
import { integer, list, Malformed, oneOf, optional, type Reader, record, text } from './shapes.ts';

/** The limits of one offer. It must fit into one object together with the other cluster's. */
export const mostServices = 256;
export const mostEntries = 2000;

/** What a Service counts towards {@link mostEntries}: its addresses and ports. */
export const entriesOf = ({ ports, slices }: ClusterOfferService): number =>
  slices.reduce((sum, slice) => sum + slice.ports.length + Math.max(slice.endpoints.length, 1), ports.length);

const plain = (longest: number): Reader<string> => text(longest, (each) => /^[!-~]*$/.test(each));

const flag: Reader<boolean> = (value, path) => {
  if (typeof value !== 'boolean') throw new Malformed(path);
  return value;
};

const ports = list(
  mostEntries,
  record<ClusterOfferPort>({
    name: optional(plain(63)),
    protocol: oneOf('TCP', 'UDP', 'SCTP'),
    port: integer(1, 65_535),
    appProtocol: optional(plain(63)),
  }),
);

const endpoints = list(
  mostEntries,
  record<ClusterOfferEndpoint>({ address: plain(39), hostname: optional(plain(63)) }),
);

const services = list(
  mostServices,
  record<ClusterOfferService>({
    namespace: plain(63),
    name: plain(63),
    created: plain(20),
    headless: optional(flag),
    affinitySeconds: optional(integer(1, 86_400)),
    families: list(2, oneOf('IPv4', 'IPv6')),
    ports,
    slices: list(mostEntries, record<ClusterOfferSlice>({ vpc: plain(63), ports, endpoints })),
  }),
);

/** `services` of an offer. */
export const readServices: Reader<readonly ClusterOfferService[]> = (value, path) => {
  const all = services(value, path);
  if (all.reduce((sum, each) => sum + entriesOf(each), 0) > mostEntries) throw new Malformed(path);
  return all;
};
