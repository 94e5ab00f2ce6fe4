// Follows the first tutorial. A server on podman's host takes the place of the Internet.
import assert from 'node:assert/strict';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CommandError } from '../../tools/command.ts';
import { demoImages } from '../../tools/demo/images.ts';
import { progress } from './support/progress.ts';
import { chapter, ensureInstalled, step } from './support/story.ts';

/** An address for documentation, which counts as public. The nodes' default route leads to the host that has it. */
const serverAddress = '198.51.100.1';
const server = `require('node:http').createServer((_, response) => response.end()).listen(80, '${serverAddress}')`;

async function outcomeOf(command: Promise<string>): Promise<Pick<CommandError, 'exitCode' | 'stdout' | 'stderr'>> {
  try {
    return { exitCode: 0, stdout: await command, stderr: '' };
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
}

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
      const lines = [...page.matchAll(/^```sh\n(.*?)\n```$/gms)].flatMap(([, block = '']) =>
        block.replaceAll('example.com', serverAddress).split('\n'),
      );
      assert.equal(lines.filter((line) => line.includes(serverAddress) || line.includes('$NODE:')).length, 4);

      await host.run(['ip', 'address', 'replace', `${serverAddress}/32`, 'dev', 'lo']);
      const pid = await host.startServer('outside', ['node', '-e', server]);
      try {
        for (const [index, line] of lines.entries()) {
          progress(line);
          const assignments = line.includes('$') ? lines.slice(0, index).filter((each) => /^\w+=/.test(each)) : [];
          const { exitCode, stdout, stderr } = await outcomeOf(
            host.run(['sh', '-ec', [...assignments, line].join('\n')], { cwd }),
          );
          const report = `${line}\n${stdout}${stderr}`;
          assert.equal(exitCode, Number(/#.*exits with (\d)/.exec(line)?.[1] ?? 0), report);
          const [, quoted, word] = /# prints (?:"([^"]*)"|(\S+)$)/.exec(line) ?? [];
          assert.ok(stdout.includes(quoted ?? word ?? ''), report);
        }
      } finally {
        await host.run(['sh', '-c', `kill ${pid}; ip address delete ${serverAddress}/32 dev lo`]);
      }
    },
  );
});
