// The reasons that only VpcClaims and their pods have.

import type { Reason } from '../../../src/api/reasons.ts';
import { type Entry, pod } from './case.ts';

const standard =
  'VpcClass standard {ranges: [{cidr: 10.64.0.0/16, prefixLength: 24}], limits: {claims: 2, subnets: 4, ipv4Addresses: 2048, peerings: 1}}';
const labelled = (name: string): string => `Namespace ${name} with {labels: {subnetes.io/vpc-class: standard}}`;
const ready = [standard, labelled('t'), labelled('u')];
const main = (spec = ''): string => `VpcClaim t/main {${spec}}`;
const object = 'VpcClaim/t/main';

export const claims: Partial<Record<Reason, Entry>> = {
  NoClaim: [{ world: [ready, pod('a')], object: 'Pod/t/a', cures: [[/Create one/, main()]] }],
  NoClass: [{ world: [[standard, main()]], object, cures: [[/for a class/, labelled('t')]] }],
  RangeTaken: [
    {
      world: [ready, 'VpcClaim u/main {}', main('allocated: {subnets: [{name: pods, cidrs: [10.64.0.0/24]}]}')],
      object,
      cures: [[/Remove spec.allocated/, main()]],
      incumbent: 'Subnet/u--main--pods',
    },
  ],
  NameTooLong: [
    {
      world: [ready, main(`subnets: [{name: ${'a'.repeat(55)}}]`)],
      object,
      cures: [[/Shorten/, main(`subnets: [{name: ${'a'.repeat(54)}}]`)]],
    },
  ],
  PodsClaimed: [
    {
      world: [ready, 'VpcClaim t/first {}', main()],
      object,
      cures: [[/without podSelector/, main('subnets: [{name: disks}]')]],
    },
  ],
  AwaitingPeer: [
    {
      world: [ready, main('peers: [{namespace: u, name: main}]')],
      object,
      cures: [[/does not name t.main/, 'VpcClaim u/main {peers: [{namespace: t, name: main}]}']],
    },
  ],
  PodsElsewhere: [{ world: [pod('a'), ready, main()], object, cures: [[/: a\. Recreate them/, '-Pod/t/a', pod('a')]] }],
};
