// What users run on a cluster of servers, and the proof that all of it works.
import assert from 'node:assert/strict';
import type { Bed } from '../support/bed/bed.ts';
import { testServer } from '../support/bed/cluster.ts';
import { underlayHostAddress } from '../support/bed/external.ts';
import { namespaceNamed, service, subnet, vpc } from '../support/expect/objects.ts';
import { networkPolicy } from '../support/expect/policies.ts';
import { outsideName, type Server } from '../support/guest/server.ts';
import { eventually } from '../support/packets/traffic.ts';

/** What these functions need of a cluster, whether a bed or kubeadm has made it. */
type ServerCluster = Pick<Bed, 'images' | 'external' | 'kubectl'>;

const nodePort = 30080;

/** Each pod is named after its StatefulSet, which brings it back after a reboot. */
const pods = [
  { name: 'client', namespace: 'default', node: 'n1' },
  { name: 'web', namespace: 'default', node: 'n2' },
  { name: 'guarded', namespace: 'default', node: 'n2' },
  { name: 'tenant', namespace: 'private', node: 'n1' },
] as const;

/** The StatefulSets of some of these pods. */
export function statefulSets({ images }: ServerCluster, count: number = pods.length): readonly unknown[] {
  return pods.slice(0, count).map(({ name, namespace, node }) => ({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace },
    spec: {
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: {
          nodeSelector: { 'kubernetes.io/hostname': node },
          terminationGracePeriodSeconds: 1,
          containers: [
            { ...testServer(images.agnhost), readinessProbe: { httpGet: { path: '/healthz', port: 8080 } } },
          ],
        },
      },
    },
  }));
}

/** Pods on both nodes, a Service with a NodePort, a policy, and a private Vpc. */
export function workloads(bed: ServerCluster): readonly unknown[] {
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'private' } },
    vpc('private'),
    subnet('private', 'private', ['10.7.0.0/24'], namespaceNamed('private')),
    service('web', 'default', [{ port: 80, targetPort: 8080, nodePort }], {
      type: 'NodePort',
      selector: { app: 'web' },
    }),
    networkPolicy('default', 'guarded', {
      podSelector: { matchLabels: { app: 'guarded' } },
      ingress: [{ from: [{ podSelector: { matchLabels: { app: 'web' } } }] }],
    }),
    ...statefulSets(bed),
  ];
}

/** The address of a pod of the namespace default. */
export const podAddress = (bed: ServerCluster, name: string): Promise<string> =>
  bed.kubectl('get', `pod/${name}-0`, '-o', 'jsonpath={.status.podIP}');

/** Waits until every path works, and every node and pod says so. The error shows the paths that do not. */
export async function assertEverythingWorks(
  bed: ServerCluster,
  servers: readonly Server[],
  seconds: number,
): Promise<void> {
  const [first, second] = servers as readonly [Server, Server];
  const curl = (url: string) => ['curl', '--silent', '--show-error', '--max-time', '3', url];
  const inPod = (name: string, command: readonly string[], namespace = 'default') =>
    bed.kubectl('exec', '-n', namespace, `${name}-0`, '--', ...command);
  const fromOutside = async (url: string) => (await bed.external.underlayHost.from('curl', curl(url).slice(1))).stdout;
  const direct = async (name: string) => curl(`http://${await podAddress(bed, name)}:8080/hostname`);
  const clusterIP = () => bed.kubectl('get', 'service/web', '-o', 'jsonpath={.spec.clusterIP}');
  const states =
    'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status} {.metadata.name}{"\\n"}{end}';
  const paths: Readonly<Record<string, readonly [() => Promise<string>, RegExp]>> = {
    'a pod on another node': [async () => inPod('client', await direct('web')), /^web-0$/],
    'a Service by its name': [() => inPod('client', curl('http://web/hostname')), /^web-0$/],
    'the API server from a pod': [() => inPod('web', [...curl('https://kubernetes/livez'), '-k']), /^ok$/],
    'a host outside': [() => inPod('web', ['ping', '-c1', '-W3', underlayHostAddress.far.ipv4]), / 1 received/],
    'what a policy allows': [async () => inPod('web', await direct('guarded')), /^guarded-0$/],
    'DNS in a private Vpc': [
      () => inPod('tenant', ['dig', '+short', 'kubernetes.default.svc.cluster.local'], 'private'),
      /^10\.96\.0\.1$/m,
    ],
    'a Service from a node': [
      async () => first.shell(curl(`http://${await clusterIP()}/hostname`).join(' ')),
      /^web-0$/,
    ],
    "a NodePort on the pod's node": [() => fromOutside(`http://${second.address}:${nodePort}/hostname`), /^web-0$/],
    'a NodePort on another node': [() => fromOutside(`http://${first.address}:${nodePort}/hostname`), /^web-0$/],
    "the node's own DNS": [() => first.shell(`resolvectl query --cache=no ${outsideName}`), /172\.30\.0\.254/],
    'nodes, pods and NodeNetworks are Ready': [
      () => bed.kubectl('get', 'node,pod,vnode', '-A', '-o', states),
      /^(True .*\n?)+$/,
    ],
    'what a policy forbids': [async () => inPod('client', await direct('guarded')).catch(String), /curl: \(28\)/],
  };
  // Two rounds: what comes back only after another path has broken again does not count.
  for (const limit of [seconds, 0])
    for (const [name, [attempt, expected]] of Object.entries(paths)) {
      let answer = '';
      await eventually(name, limit, async () => {
        answer = await attempt().catch(String);
        return expected.test(answer);
      }).catch(async (error: Error) => {
        const state = await bed.kubectl('get', 'pod,vnode', '-A', '-o', 'wide');
        assert.fail(`${error.message}\n${answer}\n${state}`);
      });
    }
}
