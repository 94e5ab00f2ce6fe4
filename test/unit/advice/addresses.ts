// Cures for IPs and for Subnets without room.
import type { Reason } from '../../../src/api/index.ts';
import { agent, app, type Entry, gateway, inNamespace, node, pod, red, vlan, web } from './case.ts';

const ip = (name: string, more: string, subnet = 'web'): string => `IP t/${name} {subnet: ${subnet}, ${more}}`;
const at = (last: number): string => `addresses: [10.1.0.${last}]`;
const forPod = (name: string): string => `target: {kind: Pod, name: ${name}}`;
const floating = (target: string, subnet = 'campus'): string => ip('way', `floating: true, ${forPod(target)}`, subnet);
const mac = (last: number): string => `mac: "0a:00:00:00:00:0${last}"`;
const onVlan = vlan(`vpc: red, ${inNamespace('t')}`);
const tiny = '10.1.0.0/30';
const closed = (other?: string): string =>
  `isolation: {mode: Private${other ? `, allowFrom: [{subnet: ${other}}]` : ''}}`;
const pool = (ranges: string, selector = app('a')): string => `pools: [{name: few, ranges: [${ranges}], ${selector}}]`;
const attachment =
  'NetworkAttachment t/fast {podSelector: {}, interface: net1, subnet: web, device: {resource: vendor.com/vf}}';
const probed = (probe: string): string =>
  `Pod t/a {nodeName: n1, containers: [{name: main, readinessProbe: {${probe}}}]}`;
const smallDefault = (cidr: string): string => `Subnet default {vpc: default, default: true, cidrs: [${cidr}]}`;
const crowdedDefault = ['-Subnet/default', smallDefault(tiny), ip('a', '', 'default')];

export const addresses: Partial<Record<Reason, Entry>> = {
  AddressTaken: [
    {
      world: [red, ip('a', at(9)), ip('b', at(9))],
      object: 'IP/t/b',
      incumbent: 'IP/t/a',
      cures: [
        [/Choose another address.*recreate this IP/, '-IP/t/b', ip('b', at(10))],
        [/delete that IP/, '-IP/t/a'],
      ],
    },
    {
      world: [red, gateway('a', 'addresses: [192.0.2.60]'), gateway('b', 'addresses: [192.0.2.60]')],
      object: 'Gateway/b',
      incumbent: 'Gateway/a',
      cures: [
        [/Choose another address/, gateway('b', 'addresses: [192.0.2.61]')],
        [/release this one/, '-Gateway/a'],
      ],
    },
  ],
  AddressReserved: [
    {
      world: [red, ip('a', at(1))],
      object: 'IP/t/a',
      cures: [[/Choose another.*recreate this IP/, '-IP/t/a', ip('a', at(9))]],
    },
    {
      world: [red, web(pool('10.1.0.9', inNamespace('other'))), ip('a', at(9))],
      object: 'IP/t/a',
      cures: [
        [/outside of spec.pools.*recreate this IP/, '-IP/t/a', ip('a', at(10))],
        [/change the pool's selectors/, web(pool('10.1.0.9', inNamespace('t')))],
      ],
    },
  ],
  AddressExcluded: [
    {
      world: [red, web('excludes: [10.1.0.9]'), ip('a', at(9))],
      object: 'IP/t/a',
      cures: [[/Choose another.*recreate this IP/, '-IP/t/a', ip('a', at(10))]],
    },
    {
      world: [vlan(), node('n2', '10.7.0.9'), ip('a', 'floating: true, addresses: [10.7.0.9]', 'vlan')],
      object: 'IP/t/a',
      cures: [
        [
          /belongs to a node.*Choose another.*recreate this IP/,
          '-IP/t/a',
          ip('a', 'floating: true, addresses: [10.7.0.10]', 'vlan'),
        ],
      ],
    },
  ],
  AddressOutOfRange: [
    {
      world: [red, ip('a', 'addresses: [10.244.0.9]')],
      object: 'IP/t/a',
      cures: [
        [/Choose an address in this range.*recreate this IP/, '-IP/t/a', ip('a', at(9))],
        [/or another Subnet.*recreate this IP/, '-IP/t/a', ip('a', 'addresses: [10.244.0.9]', 'default')],
      ],
    },
    {
      world: [red, gateway('a', 'nextHops: [10.9.9.9]')],
      object: 'Gateway/a',
      cures: [[/Use a router in that range/, gateway('a', 'nextHops: [192.0.2.9]')]],
    },
  ],
  AddressPinned: [
    {
      world: [red, ip('a', ''), ip('a', at(9))],
      object: 'IP/t/a',
      cures: [
        [/Recreate this IP with spec.addresses ([\d.]+)/, '-IP/t/a', ip('a', 'addresses: [$1]')],
        [/or with 10.1.0.9/, '-IP/t/a', ip('a', at(9))],
      ],
    },
  ],
  MACTaken: [
    {
      world: [red, ip('a', mac(1)), ip('b', mac(1))],
      object: 'IP/t/b',
      incumbent: 'IP/t/a',
      cures: [
        [/Choose another one.*recreate this IP/, '-IP/t/b', ip('b', mac(2))],
        [/remove spec.mac.*recreate this IP/, '-IP/t/b', ip('b', '')],
      ],
    },
  ],
  TargetTaken: [
    {
      world: [red, ip('a', forPod('a')), pod('a'), ip('b', forPod('a'))],
      object: 'IP/t/b',
      incumbent: 'IP/t/a',
      cures: [
        [/Delete one of the two/, '-IP/t/a'],
        [/change the target/, ip('b', forPod('b'))],
      ],
    },
  ],
  QuotaExceeded: [
    {
      world: [red, web('limits: {addressesPerNamespace: 1}'), ip('a', ''), ip('b', '')],
      object: 'IP/t/b',
      cures: [[/Release one/, '-IP/t/a']],
    },
  ],
  NodeNotConnected: [
    {
      world: ['Vpc red {}', onVlan, [node('n2', '172.30.0.12'), agent('n2', 'InterfaceNotFound')], pod('a', 'n2')],
      object: 'Pod/t/a',
      cures: [
        [/Run the pod on another node/, '-Pod/t/a', pod('a')],
        [/check ProviderNetwork physnet/, agent('n2')],
      ],
    },
  ],
  ForeignAddress: [
    {
      world: [
        vlan(),
        agent('n1', 'Ready', 'foreignAddresses: [{subnet: vlan, address: 10.7.0.9, mac: "aa:00:00:00:00:01"}]'),
        ip('a', 'floating: true, addresses: [10.7.0.9]', 'vlan'),
      ],
      object: 'IP/t/a',
      cures: [
        [/Give that host another one/, agent('n1')],
        [
          /choose another one here.*recreate this IP/,
          '-IP/t/a',
          ip('a', 'floating: true, addresses: [10.7.0.10]', 'vlan'),
        ],
      ],
    },
  ],
  AddressShared: [
    {
      world: [
        'Vpc red {}',
        onVlan,
        ip('a', `addresses: [10.7.0.9], ${forPod('a')}`, 'vlan'),
        pod('a'),
        [node('n2', '10.7.0.9'), agent('n2')],
      ],
      object: 'IP/t/a',
      cures: [
        [/Give the node another address/, node('n2', '10.7.0.99')],
        [/replace this IP/, ['-IP/t/a', '-Pod/t/a'], ip('a', forPod('a'), 'vlan'), pod('a')],
      ],
    },
  ],
  DeviceNotRequested: [
    {
      world: [red, attachment, pod('a')],
      object: 'IP/t/a-net1',
      cures: [
        [
          /Add (\S+) to resources.limits of a container, and recreate the pod/,
          '-Pod/t/a',
          'Pod t/a {nodeName: n1, containers: [{name: main, resources: {limits: {$1: "1"}}}]}',
        ],
      ],
    },
  ],
  PodHasOtherAddress: [
    {
      world: [red, pod('a'), ip('b', `${at(9)}, ${forPod('a')}`)],
      object: 'IP/t/b',
      cures: [[/Delete the pod/, '-Pod/t/a', pod('a')]],
    },
  ],
  ProbesUnreachable: [
    {
      world: [red, agent('n1', 'Ready', 'privateProbes: SocketMatchMissing'), probed('tcpSocket: {port: 80}')],
      object: 'IP/t/a',
      cures: [
        [/Use exec probes/, '-Pod/t/a', probed('exec: {command: ["true"]}')],
        [/add (nodeAttachment: \{.*?\}) to the Vpc/, 'Vpc red {$1}'],
      ],
    },
  ],
  NotExternal: [
    {
      world: [red, gateway('edge'), pod('a'), floating('a', 'web')],
      object: 'IP/t/way',
      cures: [
        [/Recreate this IP in an External Subnet/, '-IP/t/way', floating('a')],
        [/or without spec.floating/, '-IP/t/way', ip('way', '')],
      ],
    },
    {
      world: [red, gateway('edge').replace('campus', 'default')],
      object: 'Gateway/edge',
      cures: [[/Create the Gateway on a Subnet of type External/, '-Gateway/edge', gateway('edge')]],
    },
  ],
  EgressNone: [
    {
      world: [red, web('egress: {mode: None}'), gateway('edge'), pod('a'), floating('a')],
      object: 'IP/t/way',
      cures: [
        [/Choose another target/, floating('b')],
        [/for another mode/, web()],
      ],
    },
  ],
  AnswersElsewhere: [
    {
      world: ['Vpc red {}', onVlan, gateway('edge'), pod('a'), floating('a')],
      object: 'IP/t/way',
      cures: [[/Choose another target/, web(`${app('b')}`), pod('b'), floating('b')]],
    },
  ],
  NoGateway: [{ world: [red, pod('a'), floating('a')], object: 'IP/t/way', cures: [[/create one/, gateway('edge')]] }],
  GatewayNotReady: [
    {
      world: [red, gateway('edge'), pod('a'), floating('a'), agent('n1', 'LinkDown')],
      object: 'IP/t/way',
      cures: [[/network admin to check it/, agent('n1')]],
    },
  ],
  NotServed: [
    {
      world: ['-Subnet/default', 'Vpc red {}', pod('a')],
      object: 'Pod/t/a',
      cures: [
        [/namespaceSelector matches namespace t/, web()],
        [/default: true/, smallDefault(tiny)],
      ],
    },
  ],
  SubnetExhausted: [
    {
      world: ['Vpc red {}', web('', tiny), pod('a'), pod('b')],
      object: 'Pod/t/b',
      incumbent: 'IP/t/a',
      cures: [
        [/Widen its spec.cidrs/, web('', '10.1.0.0/29')],
        [/add a Subnet in Vpc red/, web('', '10.2.0.0/24').replace('web', 'more')],
        [/free one/, '-Pod/t/a'],
      ],
    },
    {
      world: ['Vpc red {}', web('', tiny), pod('a'), ip('b', '')],
      object: 'IP/t/b',
      cures: [
        [/Widen its spec.cidrs/, web('', '10.1.0.0/29')],
        [
          /add a Subnet in Vpc red.*recreate this IP/,
          web('', '10.2.0.0/24').replace('web', 'more'),
          '-IP/t/b',
          ip('b', '', 'more'),
        ],
      ],
    },
    {
      world: [red, web(pool('10.1.0.9', 'podSelector: {}')), pod('a'), pod('b')],
      object: 'Pod/t/b',
      incumbent: 'IP/t/a',
      cures: [[/Add ranges to the pool/, web(pool('10.1.0.9, 10.1.0.20', 'podSelector: {}'))]],
    },
    {
      world: [red, vlan('excludes: [10.7.0.2]', '10.7.0.0/30'), gateway('edge').replace('campus', 'vlan')],
      object: 'Gateway/edge',
      cures: [
        [/Widen its spec.cidrs/, vlan('excludes: [10.7.0.2]')],
        [/remove addresses from spec.excludes/, vlan('', '10.7.0.0/30')],
      ],
    },
    {
      world: [...crowdedDefault, pod('b')],
      object: 'Pod/t/b',
      cures: [
        [
          /add a Subnet in Vpc default .*its condition/,
          'Subnet more {vpc: default, cidrs: [10.2.0.0/24], default: true, priority: 501}',
        ],
      ],
    },
  ],
  Exhausted: [
    {
      world: ['Vpc red {}', web(closed(), tiny), pod('a')],
      object: 'Subnet/web',
      incumbent: 'IP/t/a',
      cures: [
        [/Widen spec.cidrs to \[(.*?)\]/, web(closed(), '$1')],
        [
          /second Subnet in Vpc red with the same selectors .*list each in isolation.allowFrom/,
          [web(closed('more'), tiny), web(closed('web'), '10.2.0.0/24').replace('web', 'more')],
        ],
        [/release some/, '-Pod/t/a'],
      ],
    },
    {
      world: crowdedDefault,
      object: 'Subnet/default',
      cures: [
        [/Widen spec.cidrs to \[(.*?)\]/, smallDefault('$1')],
        [
          /second Subnet in Vpc default with (default: true) and (priority: \d+)/,
          'Subnet more {vpc: default, cidrs: [10.2.0.0/24], $1, $2}',
        ],
      ],
    },
    {
      world: ['Vpc red {}', web('', tiny), 'Subnet next {vpc: red, cidrs: [10.1.0.4/30]}', pod('a')],
      object: 'Subnet/web',
      cures: [[/left\. Create a second Subnet/, web('', '10.2.0.0/24').replace('web', 'more')]],
    },
    {
      world: [vlan('', '10.7.0.0/30'), ip('a', 'floating: true', 'vlan')],
      object: 'Subnet/vlan',
      cures: [[/Widen spec.cidrs if the physical network is wider/, vlan()]],
    },
    {
      world: [red, web(pool('10.1.0.9')), pod('a')],
      object: 'Subnet/web',
      cures: [[/Add ranges in spec.pools/, web(pool('10.1.0.9, 10.1.0.20'))]],
    },
  ],
};
