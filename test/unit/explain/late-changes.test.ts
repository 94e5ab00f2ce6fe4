// What users are told when they change the network of a pod that already runs.
import assert from 'node:assert/strict';
import { podsView } from '../../../src/explain/features/pods.ts';
import { campus, History } from '../../support/topology/history.ts';

describe('a running pod', () => {
  const running = History.of(...campus, 'Namespace t', 'Pod t/web {nodeName: n1}');

  it('is named by "why" once a Subnet of another Vpc selects it', () => {
    const next = (vpc: string) => {
      const { now } = running.apply(
        'Vpc own',
        `Subnet late {vpc: ${vpc}, cidrs: [10.7.0.0/24], namespaceSelector: {}}`,
      );
      return podsView.why?.read({ world: now.world, objects: now.objects, hidden: new Set() }, 'Pod/t/web').nextSubnet;
    };
    assert.deepEqual([next('own'), next('default')], ['late', undefined]);
  });

  it('must be recreated for an IP that fixes its present address', () => {
    const address = running.status('IP/t/web').ipv4;
    const fixedFor = (name: string) =>
      running.apply(`IP t/fixed {subnet: default, addresses: [${address}], target: {kind: Pod, name: ${name}}}`);
    assert.match(fixedFor('web').says('IP/t/fixed'), /^AddressTaken: .* Recreate that pod/);
    assert.match(fixedFor('db').says('IP/t/fixed'), /^AddressTaken: .* Choose another address/);
  });

  it('keeps its address in the status of an Egress with a mistyped one', () => {
    const egress = (address: string) =>
      `Egress out {namespaceSelector: {}, gateways: [edge], snatAddresses: [${address}]}`;
    const mistyped = running
      .apply('Gateway edge {vpc: default, external: {subnet: campus, addresses: [192.0.2.100]}}', egress('192.0.2.100'))
      .apply(egress('192.0.2.177'));
    assert.match(mistyped.says('Egress/out'), /^AddressNotOfGateway/);
    assert.deepEqual(mistyped.status('Egress/out').addresses, ['192.0.2.100', 'fd02::2']);
  });
});
