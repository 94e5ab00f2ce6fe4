// Follows the first tutorial. A server on podman's host takes the place of the Internet.
import assert from 'node:assert/strict';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { demoImages } from '../../tools/demo/images.ts';
import { progress } from './support/progress.ts';
import { chapter, ensureInstalled, step } from './support/story.ts';

/** An address for documentation, which counts as public. The nodes' default route leads to the host that has it. */
const serverAddress = '198.51.100.1';
const server = `require('node:http').createServer((_, response) => response.end()).listen(80, '${serverAddress}')`;

chapter('the first tutorial', () => {
  step(
    'ends with two tenants of the same range, which call a server outside and answer at NodePorts',
    async (cluster) => {
      const { host } = cluster;
      await ensureInstalled(cluster);
      await cluster.loadImages([(await demoImages(progress)).archive], await cluster.nodes());
      const page = await readFile(new URL('../../docs/start/first-tenant.md', import.meta.url), 'utf8');
      const cwd = await mkdtemp(join(host.directory, 'tutorial-'));
      for (const [, manifest = '', name = ''] of page.matchAll(/^```yaml\n(# (\S+)\n.*?)^```$/gms))
        await writeFile(join(cwd, name), manifest);
      // test/kubernetes/extended/guides.test.ts runs the page's calls of the command line.
      const lines = [...page.matchAll(/^```sh\n(.*?)\n```$/gms)]
        .flatMap(([, block = '']) => block.replaceAll('example.com', serverAddress).split('\n'))
        .filter((line) => !line.startsWith('subnetes '));
      assert.equal(lines.filter((line) => line.includes(serverAddress) || line.includes('$NODE:')).length, 4);

      await host.run(['ip', 'address', 'replace', `${serverAddress}/32`, 'dev', 'lo']);
      const pid = await host.run(['sh', '-c', 'node -e "$1" </dev/null >/dev/null 2>&1 & echo $!', 'sh', server]);
      try {
        for (const [index, line] of lines.entries()) {
          progress(line);
          const assignments = line.includes('$') ? lines.slice(0, index).filter((each) => /^\w+=/.test(each)) : [];
          const output = await host.run(['sh', '-ec', [...assignments, line].join('\n')], { cwd });
          assert.ok(output.includes(/# prints "([^"]*)"/.exec(line)?.[1] ?? ''), `${line}\n${output}`);
        }
      } finally {
        await host.run(['sh', '-c', `kill ${Number(pid)}; ip address delete ${serverAddress}/32 dev lo`]);
      }
    },
  );
});
