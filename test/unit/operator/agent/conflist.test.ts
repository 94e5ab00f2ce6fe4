/** The file that makes a container runtime call the plugin. */
import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { conflistName, writeConflist } from '../../../../operator/agent/pods/conflist.ts';

describe('the CNI configuration list', () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'conflist-'));
  });
  afterEach(() => rm(folder, { recursive: true }));

  it('names the plugin and the socket, and is the only file', async () => {
    const inside = join(folder, 'net.d'); // made if it is missing
    await writeConflist(inside, '/run/x/cni.sock');
    assert.deepEqual(await readdir(inside), [conflistName]);
    assert.deepEqual(JSON.parse(await readFile(join(inside, conflistName), 'utf8')), {
      cniVersion: '1.0.0',
      cniVersions: ['0.4.0', '1.0.0', '1.1.0'],
      name: 'subnetes',
      plugins: [{ type: 'subnetes', socket: '/run/x/cni.sock' }],
    });
  });

  it('is not written again without a change, because runtimes reload it', async () => {
    await writeConflist(folder, '/run/x/cni.sock');
    await utimes(join(folder, conflistName), 1, 1);
    await writeConflist(folder, '/run/x/cni.sock');
    assert.equal((await stat(join(folder, conflistName))).mtimeMs, 1000);
  });

  it('keeps chained plugins and their fields, and offers them no CNI 1.1', async () => {
    const file = join(folder, conflistName);
    const chained = [{ type: 'bandwidth', capabilities: { bandwidth: true } }, { type: 'istio-cni' }];
    const list = (socket: string) => ({
      cniVersion: '1.0.0',
      name: 'subnetes',
      disableCheck: true,
      plugins: [{ type: 'subnetes', socket }, ...chained],
    });
    await writeFile(file, JSON.stringify({ ...list('/old'), cniVersions: ['1.1.0'] }));
    await writeConflist(folder, '/new');
    assert.deepEqual(JSON.parse(await readFile(file, 'utf8')), list('/new'));
    // Another program formats the file in its own way.
    await writeFile(file, JSON.stringify(list('/new')));
    await writeConflist(folder, '/new');
    assert.equal(await readFile(file, 'utf8'), JSON.stringify(list('/new')));
  });

  it('replaces the file of an earlier version', async () => {
    await writeFile(join(folder, conflistName), 'old');
    await writeConflist(folder, '/run/x/cni.sock');
    assert.match(await readFile(join(folder, conflistName), 'utf8'), /cni\.sock/);
    assert.deepEqual(await readdir(folder), [conflistName]);
  });
});
