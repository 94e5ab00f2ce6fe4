// A throw-away Kubernetes API server: etcd and kube-apiserver on free loopback ports, with an authority of their own. No controller
// manager, no scheduler, no kubelet: what those would do, a test does itself. As the server of a cluster of real nodes it runs
// in their network, where it reaches the kubelets, and a relay leads from this machine's loopback to it.
import { generateKeyPairSync } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { Agent, type RequestOptions, request } from 'node:https';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { createSecureContext } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { kubectlProgram } from '../../../tools/kubectl.ts';
import { kubernetesBinary } from '../../../tools/kubernetes/build.ts';
import { patient } from '../../../tools/patience.ts';
import { hostFolder, onHost } from '../guest/on-host.ts';
import { aloneFlags, clusterFlags, featureFlags, type ServerPlace } from './api-server-flags.ts';
import { BedLedger } from './bed-ledger.ts';
import { CertificateAuthority, type CertificateFiles } from './certificates.ts';
import { copyData, startEtcd, suspended } from './etcd.ts';
import { freePorts } from './free-ports.ts';
import { keptConnections } from './kube-api.ts';
import { Daemon, DaemonError } from './processes.ts';

export { serviceCidrs } from './api-server-flags.ts';

/** How {@link ApiServer.start} starts the servers. */
export interface ApiServerOptions {
  /** The record of the bed that they belong to; without one they have their own, removed by {@link ApiServer.stop}. */
  readonly manifest?: BedLedger;
  /** Further IP addresses at which the server is reached (through a relay): they go into its certificate. */
  readonly addresses?: readonly string[];
  /** Writes one JSON line per request of our ServiceAccounts to {@link ApiServer.auditLog}. */
  readonly audit?: boolean;
  /** Further flags of kube-apiserver. */
  readonly args?: readonly string[];
  /** Path of another etcd than the machine's, 3.5 or later; it never waits for the disk. */
  readonly etcd?: string;
  /** Data folder of an etcd that it begins with a copy of, as {@link ApiServer.backUp} makes it. */
  readonly data?: string;
  /** Soft limit of kube-apiserver's memory (Go's GOMEMLIMIT); above it, it collects garbage instead of working. Default 800MiB. */
  readonly memoryLimit?: string;
  /** Makes it the server of a cluster of real nodes. */
  readonly cluster?: ServerPlace;
}

/** The answer to one request. */
export interface ApiAnswer {
  readonly status: number;
  /** The parsed JSON; an object of kind Status when the request was refused. */
  // biome-ignore lint/suspicious/noExplicitAny: tests look into whatever the server answers
  readonly body: any;
}

/** Who asks: a client certificate or a bearer token; the administrator when absent. */
export type ApiUser = { readonly token: string } | { readonly certificate: CertificateFiles };

/** What {@link ApiServer.request} sends beside the path. */
export interface ApiRequest {
  readonly body?: unknown;
  /** Media type of the body; application/json when absent. */
  readonly type?: string;
  readonly user?: ApiUser;
}

const auditPolicy = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  rules: [{ level: 'Metadata', userGroups: ['system:serviceaccounts:subnetes-system'] }, { level: 'None' }],
};

/** Attempts to find free ports: another process may take one between the look and the start. */
const portAttempts = 3;

/** A running API server. */
export class ApiServer {
  /** State folder: keys, kubeconfigs, etcd's data, logs. */
  readonly directory: string;
  /** Base URL, without a slash at its end. */
  readonly url: string;
  /** etcd's client URL, for tests of compaction and loss. */
  readonly etcdUrl: string;
  /** A client certificate of group system:masters, and the authority's certificate. */
  readonly admin: CertificateFiles;
  /** Path of the administrator's kubeconfig (JSON, which is YAML too). */
  readonly kubeconfig: string;
  /** Path of the audit log; empty unless the option `audit` was given. */
  readonly auditLog: string;
  readonly #manifest: BedLedger;
  readonly #ownManifest: boolean;
  readonly #authority: CertificateAuthority;
  readonly #startEtcd: () => Promise<Daemon>;
  #etcd: Daemon;
  readonly #command: readonly string[];
  readonly #netns: string | undefined;
  readonly #memoryLimit: string;
  readonly #agents = new Map<string, Agent>();
  #server: Daemon | undefined;

  private constructor(parts: Parts) {
    this.#manifest = parts.manifest;
    this.#ownManifest = parts.ownManifest;
    this.#authority = parts.authority;
    this.#etcd = parts.etcd;
    this.#startEtcd = parts.startEtcd;
    this.#memoryLimit = parts.memoryLimit;
    this.#command = parts.command;
    this.#netns = parts.netns;
    this.directory = parts.directory;
    this.url = `https://127.0.0.1:${parts.port}`;
    this.etcdUrl = parts.etcdUrl;
    this.admin = parts.admin;
    this.kubeconfig = join(parts.directory, 'admin.kubeconfig');
    this.auditLog = join(parts.directory, 'audit.log');
  }

  /** kube-apiserver and etcd, for measurements of their cost. */
  get daemons(): readonly Daemon[] {
    if (this.#server === undefined) throw new Error('kube-apiserver was never started');
    return [this.#server, this.#etcd];
  }

  /** Starts etcd and kube-apiserver and waits until they are ready (about four seconds). */
  static async start(options: ApiServerOptions = {}): Promise<ApiServer> {
    const program = await kubernetesBinary('kube-apiserver');
    const manifest = options.manifest ?? BedLedger.create();
    try {
      for (let attempt = 1; ; attempt++) {
        try {
          return await ApiServer.#attempt(program, manifest, options, attempt);
        } catch (error) {
          const portLost = error instanceof DaemonError && error.message.includes('address already in use');
          if (!portLost || attempt === portAttempts) throw error;
        }
      }
    } catch (error) {
      if (options.manifest === undefined) await manifest.remove();
      throw error;
    }
  }

  static async #attempt(
    program: string,
    manifest: BedLedger,
    options: ApiServerOptions,
    attempt: number,
  ): Promise<ApiServer> {
    // From the host, a server would not reach kubelets in the guest, and the guest would not see its audit log grow.
    const outside =
      (options.cluster === undefined || options.cluster.onHost) && options.audit !== true ? hostFolder : undefined;
    const name = attempt === 1 ? 'kube' : `kube${attempt}`;
    const directory = outside === undefined ? join(manifest.directory, name) : await mkdtemp(join(outside, name));
    const pki = join(directory, 'pki');
    await mkdir(pki, { recursive: true });
    const { cluster, data } = options;
    if (data !== undefined) await copyData(data, join(directory, 'etcd'));
    const [[freePort, etcdPort, peerPort], authority] = await Promise.all([
      freePorts(),
      CertificateAuthority.create(pki),
    ]);
    const port = cluster?.onHost ? cluster.port : freePort;
    const etcdUrl = `http://127.0.0.1:${etcdPort}`;
    const startIt = () =>
      startEtcd({
        manifest,
        directory,
        cluster,
        etcd: options.etcd,
        outside: outside !== undefined,
        clientUrl: etcdUrl,
        peerUrl: `http://127.0.0.1:${peerPort}`,
      });
    const [etcd, admin, server] = await Promise.all([
      startIt(),
      authority.issue('admin', [], 'system:masters'),
      authority.issue('apiserver', ['127.0.0.1', ...kubernetesService, ...(options.addresses ?? [])]),
      serviceAccountKeys(pki),
      writeFile(join(directory, 'audit-policy.json'), JSON.stringify(auditPolicy)),
      ...(cluster === undefined
        ? []
        : [
            authority.issue('kubelet-client', [], 'system:masters'),
            authority.issue('front-proxy'),
            cluster.onHost ? undefined : startRelay(manifest, port, cluster),
          ]),
    ]);
    const command = [
      ...[
        program,
        `--etcd-servers=${etcdUrl}`,
        ...(cluster === undefined ? aloneFlags(port) : clusterFlags(cluster, pki)),
      ],
      ...['--authorization-mode=Node,RBAC', '--enable-admission-plugins=NodeRestriction'],
      ...[`--client-ca-file=${admin.ca}`, `--tls-cert-file=${server.cert}`, `--tls-private-key-file=${server.key}`],
      ...[
        '--service-account-issuer=https://kubernetes.default.svc',
        `--service-account-key-file=${join(pki, 'sa.pub')}`,
      ],
      ...[`--service-account-signing-key-file=${join(pki, 'sa.key')}`, '--allow-privileged=true', '--profiling=false'],
      ...(options.audit === true
        ? [
            `--audit-policy-file=${join(directory, 'audit-policy.json')}`,
            `--audit-log-path=${join(directory, 'audit.log')}`,
            '--audit-log-mode=blocking-strict',
          ]
        : []),
      ...featureFlags(),
      ...(options.args ?? []),
    ];
    const ownManifest = options.manifest === undefined;
    const netns = cluster?.onHost ? undefined : cluster?.netns;
    const memoryLimit = options.memoryLimit ?? '800MiB';
    const parts = {
      manifest,
      ownManifest,
      authority,
      etcd,
      startEtcd: startIt,
      command: outside === undefined ? command : onHost(command, port),
      netns,
      directory,
      port,
      etcdUrl,
      admin,
      memoryLimit,
    };
    const api = new ApiServer(parts);
    await api.startServer();
    await api.writeKubeconfig('admin', { certificate: admin });
    return api;
  }

  /**
   * Starts kube-apiserver on its port and data and waits until it is ready; for tests that killed it.
   * @param program another kube-apiserver than the first one
   */
  async startServer(program?: string): Promise<void> {
    const server = await Daemon.start({
      name: 'kube-apiserver',
      command: this.#command.map((word) => (program && word.endsWith('/kube-apiserver') ? program : word)),
      ...(this.#netns === undefined ? {} : { netns: this.#netns }),
      manifest: this.#manifest,
      logDirectory: this.directory,
      // Its heap grows to fit the machine otherwise, and several beds run at once.
      env: { GOMEMLIMIT: this.#memoryLimit },
    });
    this.#server = server;
    // There is no event for "ready": ask with a growing pause.
    const deadline = performance.now() + patient(60_000);
    for (let pause = 20; ; pause = Math.min(pause * 1.5, 250)) {
      if (
        await this.request('GET', '/readyz').then(
          (answer) => answer.status === 200,
          () => false,
        )
      )
        return;
      if (!server.running) throw new DaemonError('kube-apiserver', 'ended at once', server.logFile);
      if (performance.now() > deadline)
        throw new DaemonError('kube-apiserver', `was not ready after ${patient(60)} s`, server.logFile);
      await delay(pause);
    }
  }

  /** Kills kube-apiserver (SIGKILL); etcd and its data stay. */
  async killServer(): Promise<void> {
    await this.#server?.kill();
  }

  /** Copies etcd's data folder as it is at one moment. Returns the path of the copy, for {@link restore}. */
  async backUp(copy = join(this.directory, 'backup')): Promise<string> {
    await suspended(this.#etcd, () => copyData(join(this.directory, 'etcd'), copy));
    return copy;
  }

  /** Restores etcd as its manual says: stops kube-apiserver and etcd, puts a copy of the data in place, and starts both. */
  async restore(copy: string): Promise<void> {
    await this.killServer();
    await this.#etcd.kill();
    const data = join(this.directory, 'etcd');
    await rm(data, { recursive: true });
    await copyData(copy, data);
    this.#etcd = await this.#startEtcd();
    await this.startServer();
  }

  /** Does something while kube-apiserver is suspended. */
  whileSuspended<T>(work: () => Promise<T>): Promise<T> {
    if (this.#server === undefined) throw new Error('kube-apiserver was never started');
    return suspended(this.#server, work);
  }
  /** Process id of kube-apiserver. */
  get serverPid(): number {
    if (this.#server === undefined) throw new Error('kube-apiserver was never started');
    return this.#server.pid;
  }

  /** Ends both servers; removes everything that was made unless the bed's manifest does. */
  async stop(): Promise<void> {
    for (const agent of this.#agents.values()) agent.destroy();
    // Kill rather than ask: kube-apiserver waits many seconds for open watches, and nothing here is worth keeping.
    await Promise.all([this.#server?.kill(), this.#etcd.kill()]);
    if (this.#ownManifest) await this.#manifest.remove();
  }

  /**
   * A client certificate signed by the server's authority.
   * @param name the user, as system:node:n1
   * @param group the user's group, as system:nodes
   * @param addresses where its owner is reached as a server
   */
  issue(name: string, group?: string, addresses: readonly string[] = []): Promise<CertificateFiles> {
    return this.#authority.issue(name, addresses, group);
  }

  /** Paths of the keys that a controller manager signs with. */
  get signingKeys(): { readonly serviceAccounts: string; readonly authority: string } {
    const pki = join(this.directory, 'pki');
    return { serviceAccounts: join(pki, 'sa.key'), authority: join(pki, 'ca.key') };
  }

  /**
   * A token of a ServiceAccount (TokenRequest), bound to a Node when one is named, as a kubelet asks for its pods' tokens.
   * @param seconds how long it holds; the server's least is 600
   */
  async serviceAccountToken(namespace: string, name: string, node?: string, seconds = 36_000): Promise<string> {
    const bound = node === undefined ? undefined : (await this.request('GET', `/api/v1/nodes/${node}`)).body;
    const spec = {
      expirationSeconds: seconds,
      ...(bound === undefined
        ? {}
        : { boundObjectRef: { apiVersion: 'v1', kind: 'Node', name: bound.metadata.name, uid: bound.metadata.uid } }),
    };
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${name}/token`;
    const answer = await this.request('POST', path, {
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec },
    });
    if (answer.status !== 201) throw new Error(`no token for ${namespace}:${name}: ${answer.body.message}`);
    return answer.body.status.token;
  }

  /**
   * Writes a kubeconfig and returns its path.
   * @param server another URL than the server's own, as that of a relay
   */
  async writeKubeconfig(
    name: string,
    user: ApiUser | { readonly tokenFile: string },
    server: string = this.url,
  ): Promise<string> {
    const base64 = async (file: string): Promise<string> => (await readFile(file)).toString('base64');
    const credentials =
      'certificate' in user
        ? {
            'client-certificate-data': await base64(user.certificate.cert),
            'client-key-data': await base64(user.certificate.key),
          }
        : user;
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'test', cluster: { server, 'certificate-authority-data': await base64(this.admin.ca) } }],
      users: [{ name, user: credentials }],
      contexts: [{ name, context: { cluster: 'test', user: name } }],
      'current-context': name,
    };
    const path = join(this.directory, `${name}.kubeconfig`);
    await writeFile(path, `${JSON.stringify(config, undefined, 2)}\n`, { mode: 0o600 });
    return path;
  }

  /** Runs kubectl as the administrator and hands back what it printed. */
  async kubectl(args: readonly string[], input?: string): Promise<string> {
    // A cache of its own: the machine's may hold another server's kinds.
    const cache = `--cache-dir=${join(this.directory, 'kubectl')}`;
    // Longer than what any "kubectl wait" is told.
    const options = { timeout: 150_000, ...(input === undefined ? {} : { input }) };
    const words = args.map((word) => word.replace(/(?<=^--timeout=)\d+/, (time) => String(patient(Number(time)))));
    return (await run(await kubectlProgram(), [`--kubeconfig=${this.kubeconfig}`, cache, ...words], options)).stdout;
  }

  /**
   * Sends one request and hands back whatever is answered; never throws for a refusal.
   * @param path with a slash at its beginning, and the query
   */
  async request(method: string, path: string, { body, type, user }: ApiRequest = {}): Promise<ApiAnswer> {
    const { agent, headers } = await this.#credentials(user);
    const payload = body === undefined ? undefined : JSON.stringify(body);
    const options: RequestOptions = {
      method,
      agent,
      headers: {
        accept: 'application/json',
        ...headers,
        ...(payload === undefined
          ? {}
          : { 'content-type': type ?? 'application/json', 'content-length': Buffer.byteLength(payload) }),
      },
    };
    return new Promise((resolve, reject) => {
      const sent = request(`${this.url}${path}`, options, (answer) => {
        const chunks: Buffer[] = [];
        answer.on('data', (chunk: Buffer) => chunks.push(chunk));
        answer.once('error', reject);
        answer.once('end', () => {
          const text = Buffer.concat(chunks).toString('utf8');
          const parsed = answer.headers['content-type']?.includes('json') === true ? JSON.parse(text) : text;
          resolve({ status: answer.statusCode ?? 0, body: parsed });
        });
      });
      sent.once('error', reject);
      sent.end(payload);
    });
  }

  async #credentials(
    user: ApiUser | undefined,
  ): Promise<{ readonly agent: Agent; readonly headers: Record<string, string> }> {
    const certificate = user === undefined ? this.admin : 'certificate' in user ? user.certificate : undefined;
    const key = certificate?.cert ?? '';
    let agent = this.#agents.get(key);
    if (agent === undefined) {
      const [ca, cert, privateKey] = await Promise.all([
        readFile(this.admin.ca),
        certificate === undefined ? undefined : readFile(certificate.cert),
        certificate === undefined ? undefined : readFile(certificate.key),
      ]);
      agent = new Agent({ ...keptConnections, secureContext: createSecureContext({ ca, cert, key: privateKey }) });
      this.#agents.set(key, agent);
    }
    return { agent, headers: user !== undefined && 'token' in user ? { authorization: `Bearer ${user.token}` } : {} };
  }
}

interface Parts {
  readonly manifest: BedLedger;
  readonly ownManifest: boolean;
  readonly authority: CertificateAuthority;
  readonly memoryLimit: string;
  readonly etcd: Daemon;
  readonly startEtcd: () => Promise<Daemon>;
  readonly command: readonly string[];
  readonly netns: string | undefined;
  readonly directory: string;
  readonly port: number;
  readonly etcdUrl: string;
  readonly admin: CertificateFiles;
}

/** Names and addresses of the Service "kubernetes": the first address of each range. */
const kubernetesService: readonly string[] = [
  ...['10.96.0.1', 'fd00:10:96::1'],
  ...['kubernetes', 'kubernetes.default', 'kubernetes.default.svc', 'kubernetes.default.svc.cluster.local'],
];

function startRelay(manifest: BedLedger, port: number, cluster: ServerPlace): Promise<Daemon> {
  const program = fileURLToPath(new URL('relay.js', import.meta.url));
  const args = [`/proc/${process.pid}/ns/net`, '127.0.0.1', String(port), '127.0.0.1', String(cluster.port)];
  return Daemon.start({
    name: 'admin-relay',
    manifest,
    netns: cluster.netns,
    command: [process.execPath, program, ...args],
    ready: { kind: 'line', pattern: /relaying/ },
  });
}

// Of an elliptic curve: an RSA key takes longer to make than the rest of the server's files.
async function serviceAccountKeys(folder: string): Promise<void> {
  const { privateKey, publicKey } = generateKeyPairSync('ec', {
    namedCurve: 'prime256v1',
    privateKeyEncoding: { type: 'sec1', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  });
  await Promise.all([
    writeFile(join(folder, 'sa.key'), privateKey, { mode: 0o600 }),
    writeFile(join(folder, 'sa.pub'), publicKey),
  ]);
}
