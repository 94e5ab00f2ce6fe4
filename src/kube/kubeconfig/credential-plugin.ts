/** Credential plugins of a kubeconfig (`users[].user.exec`), which log in at a cloud or an identity provider. They are called as kubectl calls them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { KubeconfigError } from '../errors.ts';
import type { KubeConnection } from '../http.ts';
import type { Entry, Fields } from './entry.ts';

/** A plugin as a kubeconfig describes it. */
export interface CredentialPlugin {
  readonly exec: Fields;
  /** The kubeconfig's folder. */
  readonly folder: string;
  /** The cluster's entry in the kubeconfig, which some plugins ask for. */
  readonly cluster: Entry;
}

interface Credentials {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string;
}

/** Asks a plugin, and again when its token is over or refused. @throws KubeconfigError that names the plugin */
export async function pluginCredentials(
  plugin: CredentialPlugin,
): Promise<Pick<KubeConnection, 'cert' | 'key' | 'token'>> {
  let found = await ask(plugin);
  const isOver = () => found.expirationTimestamp !== undefined && Date.parse(found.expirationTimestamp) < Date.now();
  return {
    cert: found.clientCertificateData,
    key: found.clientKeyData,
    token:
      found.token === undefined
        ? undefined
        : async (renew = false) => {
            if (renew || isOver()) found = await ask(plugin);
            return found.token;
          },
  };
}

async function ask({ exec, folder, cluster }: CredentialPlugin): Promise<Credentials> {
  const command = String(exec.command ?? '');
  const interactive = process.stdin.isTTY === true && exec.interactiveMode !== 'Never';
  const fail = (problem: string, hint: unknown = undefined): never => {
    const more = typeof hint === 'string' && hint !== '' ? `\n${hint}` : '';
    throw new KubeconfigError(`the credential plugin ${command} of the kubeconfig ${problem}${more}`);
  };
  if (exec.interactiveMode === 'Always' && !interactive) fail('asks questions: run this in a terminal');
  const request = {
    apiVersion: exec.apiVersion,
    kind: 'ExecCredential',
    spec: { interactive, ...(exec.provideClusterInfo === true ? { cluster: clusterInfo(cluster) } : {}) },
  };
  const environment = ((exec.env ?? []) as readonly Fields[]).map(({ name, value }) => [name, value]);
  const env = { ...process.env, ...Object.fromEntries(environment), KUBERNETES_EXEC_INFO: JSON.stringify(request) };
  // A command with a slash is relative to the kubeconfig, one without is looked for in PATH.
  const program = command.includes('/') ? resolve(folder, command) : command;
  // What it prints for the person, for example where to log in, goes to standard error.
  const stdio = [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'] as const;
  const child = spawn(program, (exec.args ?? []) as string[], { env, stdio: [...stdio] });
  const ended = once(child, 'close');
  const [output, [code]] = await Promise.all([readText(child.stdout!), ended]).catch((error: NodeJS.ErrnoException) =>
    error.code === 'ENOENT'
      ? fail('is not installed', exec.installHint)
      : fail(`can't be started: ${error.message}`, exec.installHint),
  );
  if (code !== 0) fail(`failed (exit code ${code})`, exec.installHint);
  try {
    const { status } = JSON.parse(output) as { readonly status?: Credentials };
    if (status?.token !== undefined || status?.clientCertificateData !== undefined) return status;
  } catch {
    // Said below.
  }
  return fail('printed no credentials');
}

/** The cluster as plugins get it (`ExecCredential.spec.cluster`). */
function clusterInfo(entry: Entry): Fields {
  const ca = entry.pem('certificate-authority');
  const cluster: Fields = { ...entry.fields, 'certificate-authority-data': ca && Buffer.from(ca).toString('base64') };
  const names = [
    ...['server', 'tls-server-name', 'insecure-skip-tls-verify', 'certificate-authority-data', 'proxy-url'],
    'disable-compression',
  ];
  const extensions = (cluster.extensions ?? []) as readonly Fields[];
  const config = extensions.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension;
  const known = names.filter((name) => cluster[name] !== undefined).map((name) => [name, cluster[name]]);
  return { ...Object.fromEntries(known), ...(config === undefined ? {} : { config }) };
}
