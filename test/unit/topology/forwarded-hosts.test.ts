// Hosts behind a pod leave through the Gateways of its Subnet, and by no way that the pod lacks.

import assert from 'node:assert/strict';
import { campus, History } from '../../support/topology/history.ts';

const through = 'mode: Centralized, gateways: [edge]';
const vpc = (more = ''): string =>
  `Vpc default {nodeAttachment: {}, staticRoutes: [{name: office, destination: 192.0.2.0/23, nextHops: [10.1.0.10], forwarding: true}]${more}}`;

const cluster = (egress: string): History =>
  History.of(...campus, 'Gateway edge {vpc: default, external: {subnet: campus}}').apply(
    `Subnet web {vpc: default, cidrs: [10.1.0.0/24], allowedNamespaces: {from: All}, egress: {${egress}}}`,
    'IP t/vpn {subnet: web, addresses: [10.1.0.10]}',
    vpc(),
  );

/** What the rows of an owner do with the route's destination, apart from leading to it. */
const effects = (history: History, owner = 'Subnet/web'): readonly string[] =>
  history
    .rows(owner)
    .flatMap(({ table, columns: { match, logical_ip, ip_prefix, action } }) => {
      const back = owner === 'Subnet/web' ? ip_prefix : undefined;
      const networks = String(logical_ip ?? back ?? /src == \{(.*?)\}/.exec(String(match))?.[1]);
      return networks.startsWith('192.0.') ? `${table === 'Logical_Router_Policy' ? action : table} ${networks}` : [];
    })
    .sort();

describe('hosts behind a pod', () => {
  const policies = ['drop 192.0.3.0/24, 192.0.2.0/24', 'reroute 192.0.3.0/24'];

  it("are translated, get no route back, and do not include the Gateway's network", () =>
    assert.deepEqual(effects(cluster(through)), ['ACL 192.0.3.0/24', 'NAT 192.0.3.0/24', ...policies]));

  it('keep their addresses if the Subnet does', () =>
    assert.deepEqual(effects(cluster(`${through}, snat: Disabled`)), [
      'Logical_Router_Static_Route 192.0.3.0/24',
      ...policies,
    ]));

  it('do not leave by the nodes if the Subnet has no way out', () =>
    assert.deepEqual(effects(cluster('mode: None')), ['drop 192.0.2.0/23']));

  it('are no way around an Egress', () =>
    assert.deepEqual(effects(cluster(through).apply('Egress all {namespaceSelector: {}, gateways: [edge]}')), [
      'drop 192.0.2.0/23',
    ]));

  it('take the same ways after a policy route that allows', () => {
    const allowing = vpc(', policyRoutes: [{name: web, priority: 1, action: Allow, destinations: [203.0.113.0/24]}]');
    assert.deepEqual(effects(cluster(through).apply(allowing), 'Vpc/default'), [
      'drop 192.0.3.0/24, 192.0.2.0/24',
      'reroute 192.0.3.0/24',
    ]);
  });
});
