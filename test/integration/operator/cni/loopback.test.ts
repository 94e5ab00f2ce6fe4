/** The plugin under the name `loopback`, installed as the agent does it and called as containerd does it. */
import assert from 'node:assert/strict';
import {
  appendFile,
  copyFile,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installPlugin, removePlugin } from '../../../../operator/agent/pods/plugin.ts';
import { buildPlugin } from '../../../../tools/cni-plugin.ts';
import { makeNetns } from '../../../support/operator/agent/netns.ts';
import { callPlugin } from './plugin.ts';

describe('the CNI plugin loopback', function () {
  this.timeout(120_000);
  let folder: string;
  const at = (...path: readonly string[]): string => join(folder, ...path);
  const install = (source = 'source') => installPlugin(at(source), at('bin'), at('no-debian'));
  const remove = () => removePlugin(at('bin'), at('no-debian'));
  const call = (command: string, netns: string) =>
    callPlugin(
      at('bin', 'loopback'),
      { CNI_COMMAND: command, CNI_NETNS: netns, CNI_IFNAME: 'lo', CNI_CONTAINERID: 'abc' },
      JSON.stringify({ cniVersion: '0.3.1', name: 'cni-loopback', type: 'loopback' }),
    );

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'sn-loopback-'));
    await buildPlugin(at('source'));
  });
  beforeEach(() => mkdir(at('bin')));
  afterEach(() => rm(at('bin'), { recursive: true }));
  after(() => rm(folder, { recursive: true }));

  it('sets lo up in the pod, without an agent', async () => {
    await install();
    const pod = makeNetns();
    try {
      assert.deepEqual((await call('ADD', pod.path)).output, {
        cniVersion: '0.3.1',
        interfaces: [{ name: 'lo', mac: '00:00:00:00:00:00', sandbox: pod.path }],
        ips: [{ version: '4', interface: 0, address: '127.0.0.1/8' }],
      });
      assert.match(pod.exec('ip', 'address', 'show', 'dev', 'lo'), /LOOPBACK,UP.*127\.0\.0\.1\/8/s);
    } finally {
      pod.remove();
    }
    assert.equal((await call('DEL', pod.path)).exitStatus, 0);
    const late = await call('ADD', pod.path);
    assert.deepEqual([late.exitStatus, late.output?.code], [1, 5]);
  });

  it('is replaced by that of the next release, and removed', async () => {
    await install();
    await copyFile(at('source'), at('next'));
    await appendFile(at('next'), 'next');
    assert.equal(await install('next'), true);
    assert.ok((await readFile(at('bin', 'loopback'))).equals(await readFile(at('next'))));
    await remove();
    assert.deepEqual(await readdir(at('bin')), []);
  });

  it("leaves another program's file alone, also one that came later", async () => {
    await install();
    await writeFile(at('bin', 'loopback'), 'the reference plugin');
    assert.equal(await install(), false);
    await remove();
    assert.deepEqual(await readdir(at('bin')), ['loopback']);
    assert.equal(await readFile(at('bin', 'loopback'), 'utf8'), 'the reference plugin');
  });

  it("leaves a link alone whose target the agent's container lacks", async () => {
    await symlink(at('elsewhere'), at('bin', 'loopback'));
    await install();
    await remove();
    assert.equal(await readlink(at('bin', 'loopback')), at('elsewhere'));
  });
});
