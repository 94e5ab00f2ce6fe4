// The scripts of the image start the daemons of a node with the settings that save memory and CPU time.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { run } from '../../../../tools/command.ts';
import { logged, SwitchPod } from '../../../support/bed/switch-pod.ts';

describe('the daemons of a node with the bundled OVN', function () {
  this.timeout(120_000);
  let pod: SwitchPod;
  before(async () => {
    pod = await SwitchPod.create('userspace');
    await pod.start();
    await pod.ready();
  });
  after(() => pod?.remove());

  const key = 'external_ids:ovn-enable-lflow-cache';
  const cacheSetting = (): Promise<string> => pod.node.exec('ovs-vsctl', 'get', 'Open_vSwitch', '.', key);

  it('have a tuned allocator, and no cache of flows unless the admin has asked for one', async () => {
    await logged(await pod.node.script('controller'), /OVN internal version/);
    assert.equal(await cacheSetting(), '"false"');
    assert.match(
      await pod.node.exec('ovs-vsctl', 'get', 'Open_vSwitch', '.', 'other_config'),
      /bundle-idle-timeout="600"/,
    );
    const tuned = new Set<string>();
    for (const pid of (await run('ip', ['netns', 'pids', pod.node.netns])).stdout.trim().split('\n')) {
      const read = (file: string): Promise<string> => readFile(`/proc/${pid}/${file}`, 'utf8').catch(() => '');
      if ((await read('environ')).includes('GLIBC_TUNABLES=glibc.malloc.hugetlb='))
        tuned.add((await read('comm')).trim());
    }
    assert.ok(tuned.has('ovn-controller') && tuned.has('ovs-vswitchd'), [...tuned].join());

    await pod.node.exec('ovs-vsctl', 'set', 'Open_vSwitch', '.', `${key}=true`);
    await pod.node.exec('node', '/usr/lib/subnetes/steps.js', 'prepare-controller');
    assert.equal(await cacheSetting(), '"true"');
  });
});
