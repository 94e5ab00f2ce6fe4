// A real Prometheus scrapes a real controller while its networks fill up and break. `subnetes top` must show the same figures.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { Usage } from '../../../../operator/cli/top/usage.ts';
import { classLabel } from '../../../../src/api/group.ts';
import { lastLines } from '../../../support/bed/program.ts';
import { type Prometheus, startPrometheus } from '../../../support/bed/prometheus.ts';
import { runSubnetes } from '../../../support/bed/subnetes.ts';
import { ControllerBed, object, portOf, servedSubnet } from '../../../support/operator/controller/controller-bed.ts';
import { extendedIt } from '../../../support/run/extended.ts';

describe("the controller's gauges of capacity and health", function () {
  this.timeout(240_000);
  let bed: ControllerBed;
  let prometheus: Prometheus;

  before(async () => {
    bed = await ControllerBed.up();
    const { controller } = bed;
    prometheus = await startPrometheus({ controller: async () => (await controller.get('/metrics'))?.body });
    const teams = ['red', 'blue'];
    for (const team of teams) await bed.namespace(team, { [classLabel]: 'teams' });
    await bed.apply(
      object('Vpc', 'own'),
      object('LoadBalancerIPPool', 'public', { ranges: ['192.0.2.1-192.0.2.20'] }),
      object('VpcClass', 'teams', {
        ranges: [{ cidr: '10.64.0.0/22', prefixLength: 24 }],
        limits: { claims: 1, subnets: 1, ipv4Addresses: 256 },
      }),
      ...teams.map((team) => object('VpcClaim', `${team}/main`)),
    );
    for (const team of teams) await bed.ready('vpcclaims', `${team}/main`);
  });
  after(async () => {
    await prometheus?.stop();
    await bed?.down();
  });

  const valuesOf = async (query: string) => (await prometheus.query(query)).map(({ value }) => value);
  const shows = (query: string, ...values: readonly number[]) =>
    bed.untilAsync(`${query} is [${values}]`, async () => isDeepStrictEqual(await valuesOf(query), values));
  const top = (...args: readonly string[]) => runSubnetes(bed.bed.kube.kubeconfig, ['top', ...args]);

  for (const [test, prefix, size, left] of [
    [it, 29, 5, 2],
    [extendedIt, 30, 1, 0],
    [extendedIt, 28, 13, 5],
    [extendedIt, 24, 253, 25],
  ] as const)
    test(`raise an alert for a /${prefix} before a pod has to wait`, async () => {
      const name = `fill-${prefix}`;
      await bed.namespace(name);
      await bed.apply(servedSubnet(name, 'own', name, [`10.${prefix}.0.0/${prefix}`]));
      await bed.ready('subnets', name);
      let pods = 0;
      const fillTo = async (free: number) => {
        const added = [];
        while (size - pods > free) added.push(await bed.createPod(`p${pods++}`, { namespace: name }));
        for (const pod of added) await bed.ipOf(pod);
        await shows(`subnetes_subnet_addresses_free{subnet="${name}", vpc="own"}`, free);
      };
      await fillTo(left + 1);
      assert.deepEqual(await valuesOf(`ALERTS{subnet="${name}"}`), []);
      await fillTo(left);
      await shows(`ALERTS{alertname="SubnetesSubnetAlmostFull", alertstate="firing", subnet="${name}"}`, 1);
      const { annotations } = (await prometheus.alerts()).find(({ labels }) => labels.subnet === name)!;
      assert.equal(annotations.summary, `Subnet ${name} is running out of ipv4 addresses: ${left} left`);
      assert.equal(annotations.runbook_url, `${prometheus.url}/alerts?search=SubnetesSubnetAlmostFull`);
      assert.equal(annotations.runbook, 'operator/monitoring/README.md#subnetessubnetalmostfull');
      await fillTo(0);
      await shows(`ALERTS{alertname="SubnetesSubnetFull", alertstate="firing", subnet="${name}"}`, 1);
    });

  it('agree with subnetes top', async () => {
    const { usage } = JSON.parse((await top('--for', '0', '-o', 'json')).stdout) as { usage: readonly Usage[] };
    for (const [metric, labels, row, used, size] of [
      ['subnet_addresses', 'tenant="red", vpc="red--main"', 'Subnet red--main--pods ipv4 addresses', 0, 253],
      ['load_balancer_addresses', 'pool="public"', 'LoadBalancerIPPool public ipv4 addresses', 0, 20],
      ['class_ranges', 'class="teams"', 'VpcClass teams ipv4 ranges', 2, 4],
      ['hard_limit', 'limit="link_numbers"', 'cluster link numbers', bed.list('vpcs').length, 4096],
    ] as const) {
      await shows(`subnetes_${metric}{${labels}}`, size);
      await shows(`subnetes_${metric}_free{${labels}}`, size - used);
      const shown = usage.find((each) => `${each.object} ${each.resource}` === row);
      assert.deepEqual([shown?.used, shown?.size], [used, size], row);
    }
  });

  it("are hidden from a tenant, apart from its own claim's", async () => {
    await bed.bed.kube.kubectl([
      '-n',
      'red',
      'create',
      'rolebinding',
      'team',
      '--clusterrole=subnetes-view',
      '--user=red',
    ]);
    const own = await top('--as', 'red', '-n', 'red');
    assert.match(own.stdout, /^OBJECT.*\nSubnet red--main--pods .* 0 of 253\n$/);
    assert.match(own.stderr, /traffic is left out/);
    const other = await top('--as', 'red', '-n', 'blue');
    assert.deepEqual([own.code, other.code, other.stdout], [0, 1, '']);
  });

  it('count objects while they are not Ready', async () => {
    await bed.apply(object('Gateway', 'lost', { vpc: 'own', external: { subnet: 'missing' } }));
    const query = 'subnetes_objects_not_ready{kind="Gateway", reason="RefNotFound", state="broken", tenant=""}';
    await shows(query, 1);
    await shows('subnetes_gateway_ready{gateway="lost", vpc="own"}', 0);
    await bed.bed.kube.kubectl(['delete', 'gateways.subnetes.io', 'lost']);
    await shows(`${query} or subnetes_gateway_ready or up == 0`);
  });

  it("name a node that claims the port of another node's pod", async () => {
    const port = portOf(await bed.ipOf(await bed.createPod('web', { namespace: 'blue', node: 'n1' })));
    await bed.bind('n1', port);
    const claim = (node: string) =>
      bed.bed.sbctl('--id=@it', 'get', 'Chassis', node, '--', 'set', 'Port_Binding', port, 'chassis=@it');
    await claim('n2');
    await shows('subnetes_ports_on_wrong_node{claimed_by="n2"}', 1);
    await shows('ALERTS{alertname="SubnetesPortOnWrongNode", claimed_by="n2"}', 1);
    assert.ok(lastLines(bed.controller, 1, /has claimed the port/)[0]?.includes(port));
    await claim('n1');
    await shows('subnetes_ports_on_wrong_node or up == 0');
    await shows('subnetes_wrong_port_claims_total', 1);
  });

  extendedIt('come from the leader alone', async () => {
    const leader = bed.controller;
    const standby = await bed.startController({ name: 'standby' });
    const names = ['subnetes_class_ranges', 'subnetes_subnet_addresses_free', 'subnetes_objects_at_risk'];
    const read = (controller: typeof leader) => Promise.all(names.map((name) => controller.metric(name)));
    assert.deepEqual(await read(standby), [undefined, undefined, undefined]);
    await leader.stop();
    await bed.untilAsync('the new leader exports them', async () => !(await read(standby)).includes(undefined));
  });
});
