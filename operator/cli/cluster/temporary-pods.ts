/** Pods that a command runs for a moment. They use the image of the programs, which every node has. */
import { setTimeout as delay } from 'node:timers/promises';
import { systemNamespace } from '../../../src/api/index.ts';
import { sources } from '../../../src/model/sources.ts';
import type { Manifest } from '../../install/manifest.ts';
import { writesNodeFolders } from '../../install/ovn-workloads.ts';
import { componentLabel } from '../../install/programs.ts';
import { defaultImage } from '../../install/settings.ts';
import { UsageError } from '../errors.ts';
import { type Api, unlessForbidden } from './api.ts';
import type { PodState } from './pod-trouble.ts';
import { workloadTypes } from './workloads.ts';

/** Label of everything that a command makes for a moment, with the command as its value. */
export const temporaryLabel = 'subnetes.io/temporary';

/** A pod that runs a script of ours. */
export interface TemporaryPod {
  readonly name: string;
  readonly namespace: string;
  readonly node: string;
  readonly image: string;
  /** Secrets of the pod's namespace. */
  readonly imagePullSecrets?: ProgramImage['imagePullSecrets'];
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  /** An ECMAScript module. */
  readonly script: string;
  readonly args: readonly string[];
  /** Seconds after which the kubelet ends it. */
  readonly lifetime: number;
  /** Whether it needs the right to read all packets of its interface. */
  readonly sniffs?: boolean;
  readonly hostNetwork?: true;
  /** Folders of the node that it changes, as root. They have the same paths in the pod. */
  readonly folders?: readonly string[];
  /** Where it has the node's root folder, which it reads as root. */
  readonly nodeRoot?: string;
  readonly readyAt?: { readonly path: string; readonly port: number };
}

/** The image of the programs, and the Secrets of their namespace with which nodes pull it. */
export interface ProgramImage {
  readonly image: string;
  readonly imagePullSecrets: readonly { readonly name: string }[];
}

interface ProgramPod extends Partial<Pick<ProgramImage, 'imagePullSecrets'>> {
  readonly containers: readonly { readonly image: string }[];
}

/**
 * The image for a command's pods: the named one, else that of the controller or the agents, else the one of the default name that the nodes have.
 * @throws UsageError when there is none
 */
export async function programImage(api: Api, named?: string): Promise<ProgramImage> {
  const pod = await unlessForbidden(programPod(api));
  const image = named ?? pod?.containers[0]?.image ?? (await unlessForbidden(imageOnNodes(api)));
  if (image === undefined)
    throw new UsageError(
      `the image for the pods of this command is unknown: you see no controller or agent in namespace ${systemNamespace}, and no node with ${defaultImage}. Name the image of Subnetes with --image`,
    );
  return { image, imagePullSecrets: pod?.imagePullSecrets ?? [] };
}

async function programPod(api: Api): Promise<ProgramPod | undefined> {
  const deployments = workloadTypes.find(({ kind }) => kind === 'Deployment')!;
  const controller = await api.find(deployments, 'controller', systemNamespace);
  if (controller) return (controller.spec as { readonly template: { readonly spec: ProgramPod } }).template.spec;
  const selection = { namespace: systemNamespace, labelSelector: `${componentLabel} in (controller,agent)` };
  return (await api.listAll<{ readonly spec: ProgramPod }>(sources.Pod.type, selection))[0]?.spec;
}

/** Only the default name counts: any tenant can make a node pull an image called subnetes from a registry of its own. */
async function imageOnNodes(api: Api): Promise<string | undefined> {
  type Images = readonly { readonly names?: readonly string[] | null }[];
  const nodes = await api.listAll<{ readonly status?: { readonly images?: Images } }>(sources.Node.type);
  const names = nodes.flatMap(({ status }) => (status?.images ?? []).flatMap((image) => image.names ?? []));
  return names.some((name) => name.replace('docker.io/library/', '') === defaultImage) ? defaultImage : undefined;
}

/** The object of a pod. Without the right to sniff and without folders it meets the strictest Pod Security Standard. */
export function podObject(pod: TemporaryPod): Manifest {
  const unprivileged = {
    runAsNonRoot: true,
    runAsUser: 65_532,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const { readyAt, nodeRoot } = pod;
  const folders =
    nodeRoot === undefined
      ? pod.folders?.map((path) => ({ path, mount: { mountPath: path } }))
      : [{ path: '/', mount: { mountPath: nodeRoot, readOnly: true } }];
  const asRoot =
    pod.sniffs === true
      ? { runAsUser: 0, capabilities: { add: ['NET_RAW'] } }
      : folders && { runAsUser: 0, ...writesNodeFolders };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: pod.name,
      namespace: pod.namespace,
      labels: pod.labels,
      ...(pod.annotations && { annotations: pod.annotations }),
    },
    spec: {
      nodeName: pod.node,
      ...(pod.hostNetwork ? { hostNetwork: true } : {}),
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 0,
      activeDeadlineSeconds: pod.lifetime,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      tolerations: [{ operator: 'Exists' }],
      imagePullSecrets: pod.imagePullSecrets,
      volumes: folders?.map(({ path }, index) => ({
        name: `folder-${index}`,
        hostPath: { path, type: 'DirectoryOrCreate' },
      })),
      containers: [
        {
          name: 'main',
          image: pod.image,
          // The node's agent runs from it.
          imagePullPolicy: 'IfNotPresent',
          terminationMessagePolicy: 'FallbackToLogsOnError',
          command: ['node', '--input-type=module', '-e', pod.script, '--', ...pod.args],
          env: [{ name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
          securityContext: asRoot ?? unprivileged,
          volumeMounts: folders?.map(({ mount }, index) => ({ name: `folder-${index}`, ...mount })),
          resources: { requests: { cpu: '10m', memory: '50Mi' } },
          ...(readyAt ? { readinessProbe: { httpGet: readyAt, periodSeconds: 1, timeoutSeconds: 3 } } : {}),
        },
      ],
    },
  };
}

/** What pods are waited for. */
export const reached = {
  ready: ({ status }: PodState) =>
    status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true,
  running: ({ status }: PodState) => status?.phase === 'Running',
  succeeded: ({ status }: PodState) => status?.phase === 'Succeeded',
  ended: ({ status }: PodState) => status?.phase === 'Succeeded' || status?.phase === 'Failed',
} as const;

/** Waits until all pods of a selection are in a state. @throws UsageError that says what the first of the others waits for */
export async function waitForPods(
  api: Api,
  selection: { readonly namespace: string; readonly labelSelector: string },
  count: number,
  isThere: (pod: PodState) => boolean,
  seconds: number,
  signal: AbortSignal,
): Promise<readonly PodState[]> {
  const deadline = performance.now() + seconds * 1000;
  for (;;) {
    const pods = await api.listAll<PodState>(sources.Pod.type, selection);
    const late = pods.filter((pod) => !isThere(pod));
    if (pods.length >= count && late.length === 0) return pods;
    const failed = late.find(({ status }) => status?.phase === 'Failed');
    if (failed || performance.now() > deadline) throw new UsageError(await explainPod(api, failed ?? late[0], seconds));
    await delay(300, undefined, { signal });
  }
}

async function explainPod(api: Api, pod: PodState | undefined, seconds: number): Promise<string> {
  if (!pod) return `the pods are not there after ${seconds} s`;
  const { name, namespace = '' } = pod.metadata;
  if (reached.ready(pod))
    return `pod ${namespace}/${name} runs, but has not finished after ${seconds} s. If its node is busy, raise --timeout`;
  const waiting = pod.status?.containerStatuses?.[0]?.state?.waiting;
  const words =
    waiting?.message ?? waiting?.reason ?? (await api.log(namespace, name).catch(() => '')).trim().split('\n').at(-1);
  const condition = pod.status?.conditions?.find(({ status }) => status !== 'True')?.message;
  return `pod ${namespace}/${name} does not run after ${seconds} s: ${words || condition || 'its node has not started it'}`;
}
