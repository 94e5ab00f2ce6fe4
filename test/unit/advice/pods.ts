// Cures for the kinds that select pods.
import type { Reason } from '../../../src/api/index.ts';
import { agent, app, config, type Entry, gateway, inNamespace, pod, red, web } from './case.ts';

const all = 'podSelector: {}';
const limit = (name: string, selector: string, more = ''): string =>
  `QoSPolicy t/${name} {${selector}, egress: {rate: 10M}, ${more}}`;
const ruled = (name: string, selector: string, more = ''): string =>
  `QoSPolicy t/${name} {${selector}, rules: [{name: far, direction: Egress, cidrs: [10.9.0.0/24], rate: 1M}], ${more}}`;
const marking = (selector: string): string => `QoSPolicy t/marks {${selector}, egress: {dscp: 46}}`;
const attachment = (name: string, selector: string, more = 'interface: net1'): string =>
  `NetworkAttachment t/${name} {${selector}, subnet: web, ${more}}`;
const egress = (name: string, selector: string, more = ''): string =>
  `Egress ${name} {${inNamespace('t')}, ${selector}, gateways: [edge], ${more}}`;
const mirror = (name: string, selector: string, sink: string): string =>
  `MirrorSession t/${name} {${selector}, sink: {${sink}}}`;
const mirroring = config('mirroring: {nodeInterfaces: Allowed}');
const mirrors = (session: string): string => agent('n1', 'Ready', `mirrors: [{session: ${session}, state: Ready}]`);
const service = (more: string): string => `Service t/a {clusterIPs: [10.96.0.9], ports: [{port: 80}], ${more}}`;
const group = (peer: string): string => `SecurityGroup t/a {${all}, egress: [{name: out, peers: [{${peer}}]}]}`;
const recreated = (name: string): readonly string[] => [`-Pod/t/${name}`, pod(name)];

export const pods: Partial<Record<Reason, Entry>> = {
  MarkingDenied: [
    {
      world: [red, web('qos: {marking: Denied}'), pod('a'), marking(all)],
      object: 'QoSPolicy/t/marks',
      cures: [
        [/Remove dscp/, limit('marks', all)],
        [/select other pods/, marking(app('b'))],
        [/permit marks/, web()],
      ],
    },
  ],
  Shadowed: [
    {
      world: [red, pod('a'), limit('first', all), limit('second', all)],
      object: 'QoSPolicy/t/second',
      cures: [
        [/Use different priorities/, limit('second', all, 'priority: 1')],
        [/narrow the selectors/, limit('first', app('b'))],
      ],
    },
    {
      world: [red, pod('a'), limit('first', all), ruled('second', all, 'priority: 600')],
      object: 'QoSPolicy/t/second',
      cures: [[/Change the priorities/, ruled('second', all, 'priority: 1')]],
    },
    {
      world: [red, attachment('first', all), attachment('second', all), pod('a')],
      object: 'NetworkAttachment/t/second',
      cures: [
        [
          /recreate this one with another interface name/,
          '-NetworkAttachment/t/second',
          attachment('second', all, 'interface: net2'),
        ],
        [/Use another priority/, attachment('second', all, 'interface: net1, priority: 1')],
        [/select other pods/, attachment('second', app('b'))],
      ],
    },
    {
      world: [
        red,
        gateway('edge'),
        gateway('spare'),
        web('egress: {mode: Centralized, gateways: [edge]}'),
        pod('a'),
        egress('plain', all, 'snat: Disabled'),
      ],
      object: 'Egress/plain',
      cures: [[/Use another Gateway/, egress('plain', all, 'snat: Disabled').replace('edge', 'spare')]],
    },
  ],
  PartlyShadowed: [
    {
      world: [red, gateway('edge'), pod('a'), pod('b'), egress('first', app('a')), egress('second', all)],
      object: 'Egress/second',
      incumbent: 'IP/t/a',
      cures: [
        [/Use different priorities/, egress('second', all, 'priority: 1')],
        [/or selectors/, egress('second', app('b'))],
      ],
    },
  ],
  ServiceHasEndpoints: [
    {
      world: [red, service('selector: {app: a}'), attachment('side', all, 'interface: net1, services: [a]')],
      object: 'NetworkAttachment/t/side',
      cures: [[/Create the Service again without spec.selector/, '-Service/t/a', service('')]],
    },
    {
      world: [
        red,
        'Service t/a {type: ExternalName, externalName: a.example}',
        attachment('side', all, 'interface: net1, services: [a]'),
      ],
      object: 'NetworkAttachment/t/side',
      cures: [
        [/Change its type/, service('')],
        [/remove the entry/, attachment('side', all)],
      ],
    },
  ],
  ServiceAddress: [
    {
      world: [pod('a'), group('cidr: 10.96.0.9/32')],
      object: 'SecurityGroup/t/a',
      cures: [
        [/pods/, group('group: a')],
        [/endpoints/, group('cidr: 10.244.0.9/32')],
      ],
    },
  ],
  PeerOutOfReach: [
    {
      world: [
        ...red,
        'Vpc blue {}',
        `Subnet other {vpc: blue, cidrs: [10.2.0.0/24], ${inNamespace('u')}}`,
        pod('a'),
        'Pod u/b {nodeName: n1}',
        `SecurityGroup u/b {${all}}`,
        `SecurityGroup t/a {${all}, ingress: [{name: in, peers: [{namespace: u, group: b}]}]}`,
      ],
      object: 'SecurityGroup/t/a',
      cures: [
        [/Create a VpcPeering/, 'VpcPeering both {vpc: red, peer: blue}'],
        [/remove the peer/, `SecurityGroup t/a {${all}}`],
      ],
    },
  ],
  RangeContainsJoinNetwork: [
    {
      world: [config('policyEnforcement: Strict'), pod('a'), group('cidr: 100.64.0.0/10')],
      object: 'SecurityGroup/t/a',
      cures: [[/policyRanges: Exact/, config('policyEnforcement: Strict, policyRanges: Exact')]],
    },
  ],
  ReplacingPods: { needs: 'time', test: 'integration/operator/controller/creation-order.test.ts' },
  PodsMisplaced: { needs: 'time', test: 'integration/operator/controller/creation-order.test.ts' },
  PodsPending: [
    {
      world: [red, pod('a'), attachment('side', all)],
      object: 'NetworkAttachment/t/side',
      cures: [[/Delete these pods/, ...recreated('a')]],
    },
  ],
  PodsWaiting: [
    {
      world: [
        red,
        'Subnet side {vpc: red, cidrs: [10.2.0.0/30], allowedNamespaces: {from: All}}',
        'IP t/full {subnet: side}',
        attachment('side', all).replace('subnet: web', 'subnet: side'),
        'IP t/own {subnet: side, interface: net1, target: {kind: Pod, name: a}}',
        pod('a'),
      ],
      object: 'NetworkAttachment/t/side',
      cures: [[/free one/, '-IP/t/full']],
    },
  ],
  PortTaken: [
    {
      world: [mirroring, mirror('first', all, 'nodeInterface: {}'), mirror('second', all, 'nodeInterface: {}')],
      object: 'MirrorSession/t/second',
      cures: [
        [
          /Create a session with another one, for example (\w+)/,
          '-MirrorSession/t/second',
          mirror('second', all, 'nodeInterface: {name: $1}'),
        ],
      ],
    },
  ],
  SinkIsMirrored: [
    {
      world: [red, pod('a'), pod('b'), mirror('look', app('a'), 'pod: {name: a}')],
      object: 'MirrorSession/t/look',
      cures: [
        [/Select other pods/, mirror('look', app('c'), 'pod: {name: a}')],
        [
          /create a session with another sink/,
          '-MirrorSession/t/look',
          mirror('look', app('a'), 'pod: {name: b}'),
          mirrors('t/look'),
        ],
      ],
    },
  ],
};
