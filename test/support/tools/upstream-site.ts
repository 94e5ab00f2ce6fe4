// A project's site on loopback, and a lock that takes OVN or Open vSwitch from it.
import { once } from 'node:events';
import { createReadStream, existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { run } from '../../../tools/command.ts';
import { DebianInputs, type FetchedSet } from '../../../tools/lock/debian.ts';
import { DebianIndex } from '../../../tools/lock/debian-index.ts';
import { updateDebian } from '../../../tools/lock/debian-update.ts';
import { formatLock, type Lock, readLock } from '../../../tools/lock/lock-file.ts';
import { type DebianSet, debianSets, type UpstreamRelease } from '../../../tools/lock/wanted.ts';
import { localArchives } from './local-archives.ts';

export class UpstreamSite {
  /** For the test's own files too. It is also the folder of {@link localArchives}. */
  readonly folder: string;
  /** As the last {@link relock} has left it. */
  lock: Lock = { ...readLock(), debianSets: {}, debianPackages: {} };
  #sets: Readonly<Record<string, DebianSet>> = {};
  readonly #server: Server;

  private constructor(folder: string) {
    this.folder = folder;
    // A forge redirects the address of a tag to that of the file.
    this.#server = createServer(({ url = '' }, response) => {
      const file = join(folder, 'site', basename(url));
      if (url.startsWith('/tags/')) response.writeHead(302, { location: `/files/${basename(url)}` }).end();
      else if (existsSync(file)) createReadStream(file).pipe(response);
      else response.writeHead(404).end();
    });
  }

  static async start(): Promise<UpstreamSite> {
    const site = new UpstreamSite(await mkdtemp(join(tmpdir(), 'subnetes-upstream-')));
    await mkdir(join(site.folder, 'site'));
    await once(site.#server.listen(0, '127.0.0.1'), 'listening');
    return site;
  }

  /** Packs and serves a folder that is in {@link folder}, in the place of an earlier archive of that version. */
  async publish(top: string, version: string): Promise<UpstreamRelease> {
    const name = `v${version}.tar.gz`;
    await run('tar', ['--use-compress-program=gzip -1', '-cf', join('site', name), top], { cwd: this.folder });
    return { version, url: `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/tags/${name}` };
  }

  /** Does what "make lock" does after these releases were written into wanted.ts. */
  async relock(upstream: Readonly<Record<string, UpstreamRelease>>): Promise<void> {
    const sets = { 'ovn-sources': { ...debianSets['ovn-sources'], upstream } };
    const lock = await updateDebian(this.lock, sets, new DebianIndex(localArchives(this.folder)), () => {});
    this.lock = JSON.parse(formatLock(lock)) as Lock;
    this.#sets = sets;
  }

  /** The inputs as a machine with an empty cache sees them. */
  async inputs(): Promise<DebianInputs> {
    return new DebianInputs({
      lock: this.lock,
      sets: this.#sets,
      archives: async () => localArchives(this.folder),
      cache: await mkdtemp(join(this.folder, 'cache-')),
      isLockedOnly: false,
      warn: () => {},
    });
  }

  async fetch(): Promise<FetchedSet> {
    return (await this.inputs()).fetch('ovn-sources', 'source');
  }

  async remove(): Promise<void> {
    this.#server.closeAllConnections();
    this.#server.close();
    await rm(this.folder, { recursive: true });
  }
}
