// Members of the bundled databases as the image has them, each in a network namespace with folders of its own. The keeper runs in this process,
// and a small HTTPS server stands for the API server.
import { once } from 'node:events';
import { copyFile, mkdir, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { Keeper } from '../../../../operator/ovn/databases/keeper.ts';
import { databases } from '../../../../operator/ovn/databases/plan.ts';
import { silentLog } from '../../../../src/log.ts';
import { run } from '../../../../tools/command.ts';
import { CertificateAuthority } from '../../../support/bed/certificates.ts';
import { accountFolder, OvnImageNode } from '../../../support/bed/ovn-image-node.ts';
import { Daemon } from '../../../support/bed/processes.ts';
import { ModelApi } from '../../../support/operator/ovn/model-api.ts';

const apiAddress = '192.0.2.100';
const ownFolders = ['var/lib/ovn', 'run/ovn', 'tmp'];
const enter = `for folder in proc sys dev; do mount --rbind /$folder "$0/$folder"; done
for folder in ${ownFolders.join(' ')}; do mount --bind "$1/$folder" "$0/$folder"; done
shift; exec chroot "$0" "$@"`;

/** One node. */
export class MemberNode {
  readonly name: string;
  readonly address: string;
  readonly netns: string;
  readonly folder: string;
  readonly #image: OvnImageNode;
  #containers: readonly Daemon[] = [];

  constructor(image: OvnImageNode, number: number, netns: string) {
    this.#image = image;
    this.name = `n${number}`;
    this.address = `192.0.2.${number}`;
    this.netns = netns;
    this.folder = join(image.manifest.directory, this.name);
  }

  async exec(...command: readonly string[]): Promise<string> {
    return (
      await run('sh', ['-c', enter, this.#image.root, this.folder, ...command], { netns: this.netns })
    ).stdout.trim();
  }

  async start(): Promise<void> {
    const env = { NODE_NAME: this.name, KUBERNETES_SERVICE_HOST: apiAddress, KUBERNETES_SERVICE_PORT: '6443' };
    const { manifest, root } = this.#image;
    const start = (name: string) => {
      const command = ['sh', '-c', enter, root, this.folder, '/usr/lib/subnetes/member.sh', name];
      return Daemon.start({ name: `${this.name}-${name}`, manifest, netns: this.netns, env, command });
    };
    this.#containers = await Promise.all([...databases, 'northd'].map(start));
  }

  /** Kills its containers, and gives it empty folders. */
  async wipe(): Promise<void> {
    await Promise.all(this.#containers.map((container) => container.kill()));
    await rm(this.folder, { recursive: true, force: true });
    for (const folder of ownFolders) await mkdir(join(this.folder, folder), { recursive: true });
  }

  isReady(container: string): Promise<boolean> {
    return this.exec('/usr/lib/subnetes/member-ready.sh', container).then(
      () => true,
      () => false,
    );
  }
}

export class MemberBed {
  readonly api = new ModelApi();
  readonly image: OvnImageNode;
  readonly nodes: MemberNode[] = [];
  #server: Server | undefined;
  #timer: NodeJS.Timeout | undefined;

  private constructor(image: OvnImageNode) {
    this.image = image;
  }

  static async create(count: number): Promise<MemberBed> {
    const bed = new MemberBed(await OvnImageNode.create('userspace'));
    const { image } = bed;
    const ip = (netns: string, ...lines: readonly string[]) =>
      run('ip', ['-n', netns, '-batch', '-'], { input: `${lines.join('\n')}\n` });
    await ip(image.netns, 'link add hub up type bridge', `address add ${apiAddress}/24 dev hub`);
    for (let number = 1; number <= count; number++) {
      const node = new MemberNode(image, number, await image.addNetns(`n${number}`));
      await ip(image.netns, `link add ${node.name} up master hub type veth peer name eth0 netns ${node.netns}`);
      await ip(node.netns, `address add ${node.address}/24 dev eth0`, 'link set eth0 up');
      await node.wipe();
      bed.nodes.push(node);
    }
    await bed.#serve();
    return bed;
  }

  /** Starts a keeper in place of the last one. */
  keep(...nodes: readonly string[]): void {
    const keeper = new Keeper(this.api, { nodes, selector: undefined }, silentLog);
    clearInterval(this.#timer);
    this.#timer = setInterval(() => keeper.step(), 200);
  }

  async remove(): Promise<void> {
    clearInterval(this.#timer);
    await this.image.manifest.remove();
    this.#server?.close().closeAllConnections();
  }

  async #serve(): Promise<void> {
    const { manifest, netns, root } = this.image;
    const files = await (await CertificateAuthority.create(manifest.directory)).issue('api', [apiAddress]);
    await copyFile(files.ca, join(root, accountFolder, 'ca.crt'));
    const server = createServer(
      { cert: await readFile(files.cert), key: await readFile(files.key) },
      async (request, response) => {
        // A member may be killed while it sends.
        const body = (await json(request).catch(() => ({ data: {} }))) as { readonly data: Record<string, string> };
        const record = this.api.patch(body.data);
        response
          .writeHead(record ? 200 : 404)
          .end(JSON.stringify(record ?? { kind: 'Status', reason: 'NotFound', code: 404 }));
      },
    );
    this.#server = server;
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const relay = fileURLToPath(new URL('../../../support/bed/relay.js', import.meta.url));
    const ends = [
      `/run/netns/${netns}`,
      apiAddress,
      '6443',
      '127.0.0.1',
      String((server.address() as AddressInfo).port),
    ];
    await Daemon.start({
      name: 'api-relay',
      manifest,
      command: [process.execPath, relay, ...ends],
      ready: { kind: 'line', pattern: /relaying/ },
    });
  }
}
