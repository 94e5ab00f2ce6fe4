// Runs another project's programs against a test cluster. They run as its administrator in the underlay's network namespace, so they need no image and no free ports.
import assert from 'node:assert/strict';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { run, searchPath } from '../../../tools/command.ts';
import { kubectlProgram } from '../../../tools/kubectl.ts';
import type { Cluster } from '../bed/cluster.ts';
import { Daemon, type DaemonOptions, tail } from '../bed/processes.ts';
import { eventually } from '../packets/traffic.ts';

export class Neighbour {
  /** The home folder of the programs, which also holds their logs. */
  readonly directory: string;
  readonly #cluster: Cluster;
  readonly #env: Readonly<Record<string, string>>;
  readonly #daemons: Daemon[] = [];

  private constructor(cluster: Cluster, directory: string, env: Readonly<Record<string, string>>) {
    this.#cluster = cluster;
    this.directory = directory;
    this.#env = env;
  }

  /** Creates the project's namespace. `folders` contain its programs. */
  static async create(cluster: Cluster, namespace: string, ...folders: readonly string[]): Promise<Neighbour> {
    const { server, underlayUrl } = cluster.bed.kube;
    const directory = join(cluster.bed.directory, namespace);
    await mkdir(directory);
    await cluster.namespaces(namespace);
    return new Neighbour(cluster, directory, {
      KUBECONFIG: await server.writeKubeconfig(namespace, { certificate: server.admin }, underlayUrl),
      PATH: [...folders, dirname(await kubectlProgram()), searchPath].join(':'),
      HOME: directory,
      TMPDIR: directory,
      NO_PROXY: '*',
    });
  }

  /** Starts a program that runs until {@link stop}. */
  async start(
    name: string,
    command: readonly string[],
    options: Pick<DaemonOptions, 'env' | 'ready' | 'netns'> = {},
  ): Promise<void> {
    const { manifest, underlay } = this.#cluster.bed;
    const place = { manifest, netns: underlay, logDirectory: this.directory, cwd: this.directory };
    this.#daemons.push(
      await Daemon.start({ name, command, ...place, ...options, env: { ...this.#env, ...options.env } }),
    );
  }

  /** Runs shell commands, which find `args` in $1, $2 and so on, and returns their output. */
  async shell(script: string, ...args: readonly string[]): Promise<string> {
    const options = { env: this.#env, netns: this.#cluster.bed.underlay, cwd: this.directory, timeout: 180_000 };
    return (await run('bash', ['-ec', script, 'bash', ...args], options)).stdout;
  }

  /** Repeats assertions until they hold. A failure shows the last assertion's error and the programs' logs. */
  async until(seconds: number, check: () => Promise<void>): Promise<void> {
    let failure: unknown;
    try {
      await eventually('the assertions hold', seconds, async () => {
        for (const { name, running } of this.#daemons) assert.ok(running, `${name} has ended`);
        failure = await check().catch((error: unknown) => error);
        return failure === undefined;
      });
    } catch (error) {
      assert.fail([error, failure, ...this.#daemons.map(({ logFile }) => tail(logFile, 10))].join('\n'));
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#daemons.splice(0).map((daemon) => daemon.kill()));
  }
}

/** An object or a list, as `kubectl get` prints it. */
export const get = async (cluster: Cluster, ...args: readonly string[]) =>
  JSON.parse(await cluster.kubectl('get', ...args, '-o', 'json'));

/** Applies the CRDs in a folder, and waits until the API server serves them. */
export async function applyDefinitions(cluster: Cluster, folder: string): Promise<void> {
  await cluster.kubectl('apply', '--server-side', '-f', folder);
  await cluster.kubectl('wait', '--for=condition=Established', '--timeout=60s', '-f', folder);
}

/** Defines kinds without a schema, for programs that come without their CRDs. `kinds` maps each kind to its plural. */
export async function defineKinds(
  cluster: Cluster,
  apiVersion: string,
  kinds: Readonly<Record<string, string>>,
): Promise<void> {
  const [group, name] = apiVersion.split('/');
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  for (const [kind, plural] of Object.entries(kinds)) {
    await cluster.apply({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}` },
      spec: {
        group,
        scope: 'Namespaced',
        names: { kind, plural },
        versions: [{ name, served: true, storage: true, schema }],
      },
    });
    await cluster.wait(`crd/${plural}.${group}`, 'condition=Established');
  }
}
