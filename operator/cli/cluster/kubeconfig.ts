/**
 * Finds the cluster and the user as kubectl does: `--kubeconfig`, else the files of `$KUBECONFIG` merged, else `~/.kube/config`, else the pod's
 * service account.
 */
import { readFileSync } from 'node:fs';
import type { Agent } from 'node:http';
import type { AgentOptions } from 'node:https';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import {
  credentialsOf,
  type KubeConnection,
  type KubeconfigEntry,
  loadConnection,
  serverOf,
  textField,
} from '../../../src/kube/index.ts';
import { UsageError } from '../errors.ts';
import { pluginCredentials } from './credential-plugin.ts';

/** What the command line says about the cluster. */
export interface ClusterFlags {
  readonly kubeconfig?: string | undefined;
  readonly context?: string | undefined;
}

/** There is no kubeconfig at all: some commands can do without a cluster. */
export class NoKubeconfig extends UsageError {}

type Fields = Readonly<Record<string, unknown>>;

interface Merged {
  readonly files: readonly string[];
  readonly currentContext: string | undefined;
  readonly contexts: ReadonlyMap<string, KubeconfigEntry>;
  readonly clusters: ReadonlyMap<string, KubeconfigEntry>;
  readonly users: ReadonlyMap<string, KubeconfigEntry>;
}

/** The connection that the command line and the environment choose. @throws UsageError that names the file and the cure */
export async function connectionOf(
  flags: ClusterFlags,
  environment: Readonly<Record<string, string | undefined>> = process.env,
): Promise<KubeConnection> {
  const userAgent = 'subnetes';
  const merged = readAll(flags.kubeconfig, environment);
  if (merged.files.length === 0) {
    if (environment.KUBERNETES_SERVICE_HOST) return loadConnection({ userAgent, environment });
    throw new NoKubeconfig(
      'no kubeconfig found: name one with --kubeconfig or the variable KUBECONFIG, or put it at ~/.kube/config',
    );
  }
  const where = merged.files.join(', ');
  const contextName = flags.context ?? merged.currentContext;
  if (contextName === undefined) throw new UsageError(`${where}: no current-context is set: choose one with --context`);
  const context = merged.contexts.get(contextName)?.fields;
  if (context === undefined) {
    const known = [...merged.contexts.keys()].join(', ') || 'none';
    throw new UsageError(`${where}: context ${contextName} does not exist; choose one with --context: ${known}`);
  }
  const cluster = merged.clusters.get(String(context.cluster));
  if (cluster === undefined)
    throw new UsageError(`${where}: context ${contextName} names the cluster ${context.cluster}, which is not defined`);
  const server = serverOf(cluster);
  if (server === undefined) throw new UsageError(`${where}: the cluster has no server`);
  const connection = {
    ...server,
    ...(await userPart(merged.users.get(String(context.user)), cluster, where)),
    userAgent,
  };
  const proxy = textField(cluster.fields['proxy-url']);
  return proxy === undefined ? connection : { ...connection, proxyAgent: await proxyAgentOf(proxy, connection, where) };
}

/** The namespace of names without one, as for kubectl: that of the flag, else that of the context, else `default`. */
export function namespaceOf(
  flags: ClusterFlags & { readonly namespace?: string | undefined },
  environment: Readonly<Record<string, string | undefined>> = process.env,
): string {
  if (flags.namespace !== undefined) return flags.namespace;
  const { contexts, currentContext = '' } = readAll(flags.kubeconfig, environment);
  return textField(contexts.get(flags.context ?? currentContext)?.fields.namespace) || 'default';
}

/** The name of the context that the command line and the environment choose. */
export const contextOf = (flags: ClusterFlags): string | undefined =>
  flags.context ?? readAll(flags.kubeconfig, process.env).currentContext;

function readAll(named: string | undefined, environment: Readonly<Record<string, string | undefined>>): Merged {
  const listed = (environment.KUBECONFIG ?? '').split(delimiter).filter((path) => path !== '');
  const candidates =
    named !== undefined
      ? [named]
      : listed.length > 0
        ? listed
        : [join(environment.HOME ?? homedir(), '.kube', 'config')];
  const files: string[] = [];
  const maps = {
    contexts: new Map<string, KubeconfigEntry>(),
    clusters: new Map<string, KubeconfigEntry>(),
    users: new Map<string, KubeconfigEntry>(),
  };
  let currentContext: string | undefined;
  for (const path of candidates) {
    const content = readKubeconfig(path, named !== undefined);
    if (content === undefined) continue;
    files.push(path);
    // The first file that sets a value wins.
    currentContext ??= textField(content['current-context']);
    for (const [list, member] of [
      ['contexts', 'context'],
      ['clusters', 'cluster'],
      ['users', 'user'],
    ] as const) {
      for (const entry of (content[list] ?? []) as readonly Fields[]) {
        const name = String(entry.name);
        if (!maps[list].has(name))
          maps[list].set(name, { folder: dirname(resolve(path)), fields: (entry[member] ?? {}) as Fields });
      }
    }
  }
  return { files, currentContext, ...maps };
}

function readKubeconfig(path: string, required: boolean): Fields | undefined {
  try {
    const content: unknown = parse(readFileSync(path, 'utf8'));
    if (typeof content !== 'object' || content === null) throw new Error('it is no kubeconfig');
    return content as Fields;
  } catch (error) {
    if (!required && (error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new UsageError(`can't read the kubeconfig ${path}: ${(error as Error).message.split('\n')[0]}`);
  }
}

/** Makes pools of connections that lead through a proxy. */
async function proxyAgentOf(proxy: string, connection: KubeConnection, where: string): Promise<() => Agent> {
  const scheme = URL.canParse(proxy) ? new URL(proxy).protocol : '';
  if (!['http:', 'https:', 'socks5:'].includes(scheme))
    throw new UsageError(`${where}: proxy-url can't be used: write it as http://, https:// or socks5://HOST:PORT`);
  const { ca, cert, key, serverName, insecure } = connection;
  const tls = { ca, cert, key, rejectUnauthorized: insecure !== true };
  const options: AgentOptions = serverName === undefined ? tls : { ...tls, servername: serverName };
  if (scheme === 'socks5:') {
    const { SocksProxyAgent } = await import('socks-proxy-agent');
    // As in kubectl, the proxy looks the server's name up: that is what "h" says.
    return () => new SocksProxyAgent(proxy.replace(/^socks5:/i, 'socks5h:'), options);
  }
  const { HttpsProxyAgent } = await import('hpagent');
  return () => new HttpsProxyAgent({ proxy, ...options });
}

async function userPart(user: KubeconfigEntry | undefined, cluster: KubeconfigEntry, where: string) {
  if (user === undefined) return {};
  const { folder, fields } = user;
  if (fields['auth-provider'] !== undefined)
    throw new UsageError(`${where}: auth-provider is not supported: use an exec plugin (users[].user.exec) instead`);
  if (fields.exec !== undefined)
    return pluginCredentials({ exec: fields.exec as Fields, folder, cluster: cluster.fields });
  return credentialsOf(user);
}
