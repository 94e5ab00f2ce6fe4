// A watch of the controller that stays broken, as an administrator sees it.
import assert from 'node:assert/strict';
import { runSubnetes } from '../../../../support/bed/subnetes.ts';
import { ControllerBed, object } from '../../../../support/operator/controller/controller-bed.ts';
import { eventually } from '../../../../support/packets/traffic.ts';

const role = '/apis/rbac.authorization.k8s.io/v1/clusterroles/subnetes-controller';

describe('a controller that may no longer watch EndpointSlices', function () {
  this.timeout(240_000);
  let bed: ControllerBed;
  let rules: readonly { readonly resources: readonly string[]; readonly verbs: readonly string[] }[];

  before(async () => {
    bed = await ControllerBed.up();
    ({ rules } = (await bed.bed.kube.api.call('GET', role)) as never);
  });

  after(() => bed?.down());

  const status = (...args: readonly string[]) => runSubnetes(bed.bed.kube.server.kubeconfig, ['status', ...args]);
  const problem = async () => JSON.parse((await status('-o', 'json')).stdout).watchProblem;
  const brokenSeconds = () => bed.controller.metric('subnetes_watch_broken_seconds');

  it('says so in status, its readiness and a metric, and works on', async () => {
    assert.deepEqual([await problem(), await brokenSeconds()], [undefined, 0]);
    const { api, server } = bed.bed.kube;
    const narrowed = rules.map((rule) =>
      rule.resources.includes('endpointslices')
        ? { ...rule, verbs: rule.verbs.filter((verb) => verb !== 'watch') }
        : rule,
    );
    await api.call('PATCH', role, { rules: narrowed });
    // The server checks a watch's permission only at its start.
    await server.killServer();
    await server.startServer();
    await eventually('status names the watch', 120, problem);
    const { stdout, code } = await status();
    assert.match(
      stdout,
      /the controller does not follow the cluster: it cannot watch endpointslices for \d+ s: .*forbidden/,
    );
    assert.notEqual(code, 0);
    assert.ok((await brokenSeconds())! >= 60);
    assert.match((await bed.controller.get('/readyz'))!.body, /failed: cannot watch endpointslices/);
    await bed.apply(object('Vpc', 'meanwhile'));
    await bed.bed.kubectl('wait', '--for=condition=Ready', '--timeout=60s', 'vpcs.subnetes.io/meanwhile');
  });

  it('recovers when the permission is back', async () => {
    await bed.bed.kube.api.call('PATCH', role, { rules });
    await eventually('status names no watch', 90, async () => (await problem()) === undefined);
    assert.equal(await brokenSeconds(), 0);
    assert.equal((await bed.controller.get('/readyz'))!.status, 200);
  });
});
