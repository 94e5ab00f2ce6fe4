import assert from 'node:assert/strict';
import { type Condition, findCondition } from '../../../src/api/index.ts';
import { start } from '../advice/steps.ts';

describe('a Subnet with pods on a physical network', () => {
  const office =
    'Subnet office {vpc: default, type: External, physical: {providerNetwork: physnet, vlan: 6}, cidrs: [10.6.0.0/24], gateways: [10.6.0.1]}';
  const second = (state: string) =>
    `NodeNetwork n2 with {status: {chassis: n2, providerNetworks: [{name: physnet, interface: eth1, state: ${state}}]}}`;
  const noteOf = (subnet: string, ...lines: readonly string[]) => {
    const history = start().apply(office, 'Node n2 with {labels: {rack: far}}', ...lines);
    return findCondition(history.status(`Subnet/${subnet}`).conditions as Condition[], 'Ready')!.message;
  };

  it('names the nodes that have lost their link, but not those without an uplink', () => {
    const narrowed =
      'ProviderNetwork physnet {uplinks: [{interface: eth1, nodeSelector: {matchExpressions: [{key: rack, operator: DoesNotExist}]}}]}';
    assert.equal(noteOf('office', narrowed), '');
    assert.match(noteOf('office', second('LinkDown')), /physnet has no link on n2,/);
    assert.equal(noteOf('office', second('Ready')), '');
    assert.equal(noteOf('campus', second('LinkDown')), '');
  });
});
