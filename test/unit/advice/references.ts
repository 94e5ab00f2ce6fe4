// Cures for references that do not hold.
import type { Reason } from '../../../src/api/index.ts';
import { config, type Entry, gateway, inNamespace, pod, red, vlan, web } from './case.ts';
import {
  allowing,
  attached,
  blue,
  bothUplinks,
  other,
  ownJoin,
  peering,
  provider,
  service,
  through,
  using,
} from './network-objects.ts';

export const references: Partial<Record<Reason, Entry>> = {
  RefNotFound: [
    {
      world: [web()],
      object: 'Subnet/web',
      cures: [
        [/Create it/, 'Vpc red {}'],
        [/recreate this Subnet in another one/, '-Subnet/web', web().replace('red', 'default')],
      ],
    },
    {
      world: [red, allowing('other')],
      object: 'Subnet/web',
      cures: [
        [/Create it/, other('10.2.0.0/24')],
        [/remove the entry/, web()],
      ],
    },
    {
      world: [red, gateway('edge'), through('out')],
      object: 'Subnet/web',
      cures: [
        [/Create it/, gateway('out')],
        [/reference another one/, through('edge')],
      ],
    },
    {
      world: [vlan().replace('physnet', 'second')],
      object: 'Subnet/vlan',
      cures: [
        [/Create it/, provider('interface: eth2'), bothUplinks],
        [/reference another one/, vlan()],
      ],
    },
    {
      world: ['Vpc red {}', 'IP t/a {subnet: web}'],
      object: 'IP/t/a',
      cures: [
        [/create it/, web()],
        [/Reference another one.*recreate this IP/, '-IP/t/a', 'IP t/a {subnet: default}'],
      ],
    },
    {
      world: [red, gateway('edge').replace('campus', 'vlan')],
      object: 'Gateway/edge',
      cures: [
        [/Create it with type: External/, vlan()],
        [/create the Gateway on another one/, '-Gateway/edge', gateway('edge')],
      ],
    },
    {
      world: [gateway('edge')],
      object: 'Gateway/edge',
      cures: [
        [/Create it/, red],
        [/create the Gateway in another one/, '-Gateway/edge', gateway('edge').replace('red', 'default')],
      ],
    },
    {
      world: [red, peering()],
      object: 'VpcPeering/both',
      cures: [
        [/Create it/, blue('10.2.0.0/24')],
        [/recreate this VpcPeering/, '-VpcPeering/both', peering().replace('blue', 'default')],
      ],
    },
    {
      world: [using('a')],
      object: 'Vpc/red',
      cures: [
        [/Create it/, service('a', '10.96.0.9')],
        [/remove the entry/, 'Vpc red {}'],
      ],
    },
    {
      world: ['LoadBalancerIPPool pool {subnet: vlan}'],
      object: 'LoadBalancerIPPool/pool',
      cures: [[/Create it/, vlan()]],
    },
    {
      world: [red, 'SecurityGroup t/a {podSelector: {}, ingress: [{name: b, peers: [{group: b}]}]}'],
      object: 'SecurityGroup/t/a',
      cures: [
        [/Create the group/, 'SecurityGroup t/b {podSelector: {}}'],
        [/correct the name/, 'SecurityGroup t/a {podSelector: {}, ingress: [{name: b, peers: [{group: a}]}]}'],
      ],
    },
  ],
  RefNotAccepted: [
    { world: [attached(''), web()], object: 'Subnet/web', cures: [[/Vpc red is not accepted/, attached(ownJoin)]] },
    {
      world: [red, '~Vpc/red', other('10.2.0.0/24')],
      object: 'Subnet/other',
      cures: [[/Recreate this Subnet in another one/, '-Subnet/other', other('10.2.0.0/24', '', 'default')]],
    },
    {
      world: [red, pod('a'), '~Subnet/web', 'IP t/b {subnet: web}'],
      object: 'IP/t/b',
      cures: [[/Reference another one.*recreate this IP/, '-IP/t/b', 'IP t/b {subnet: default}']],
    },
  ],
  RefNotPermitted: [
    {
      world: [red, 'IP t/a {subnet: web, virtual: {podSelector: {}}}'],
      object: 'IP/t/a',
      cures: [[/select the namespace in spec.virtualIPs/, web(`virtualIPs: {${inNamespace('t')}}`)]],
    },
    {
      world: ['MirrorSession t/look {podSelector: {}, sink: {nodeInterface: {}}}'],
      object: 'MirrorSession/t/look',
      cures: [[/set spec.mirroring.nodeInterfaces to Allowed/, config('mirroring: {nodeInterfaces: Allowed}')]],
    },
    {
      world: ['MirrorSession t/look {podSelector: {}, sink: {gre: {remote: 192.0.2.9, key: 1}}}'],
      object: 'MirrorSession/t/look',
      cures: [[/collector (\S+)\. .*add it to spec.mirroring.collectors/, config('mirroring: {collectors: [$1/32]}')]],
    },
    {
      world: [red, 'IP u/a {subnet: web}'],
      object: 'IP/u/a',
      cures: [
        [/Use another Subnet.*recreate this IP/, '-IP/u/a', 'IP u/a {subnet: default}'],
        [/permit the namespace/, web('allowedNamespaces: {from: All}')],
      ],
    },
    {
      world: ['IP t/a {subnet: campus, target: {kind: Pod, name: a}}'],
      object: 'IP/t/a',
      cures: [
        [
          /Recreate this IP with spec.floating: true/,
          '-IP/t/a',
          'IP t/a {subnet: campus, floating: true, target: {kind: Pod, name: a}}',
        ],
        [/or in another Subnet/, '-IP/t/a', 'IP t/a {subnet: default, target: {kind: Pod, name: a}}'],
      ],
    },
    {
      world: [red, blue('10.2.0.0/24'), allowing('other')],
      object: 'Subnet/web',
      cures: [
        [/Create a VpcPeering/, peering()],
        [/remove the entry/, web()],
      ],
    },
  ],
};
