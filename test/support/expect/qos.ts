// QoSPolicies of tests, what their status says, and their rows in OVN.
import type { Cluster } from '../bed/cluster.ts';
import { eventually } from '../packets/traffic.ts';

/** The namespace of the limited pods. */
export const namespace = 'limits';

/** Pods that the policies of the tests select. */
export const slow = { podSelector: { matchLabels: { app: 'slow' } } };

/** A QoSPolicy. */
export const policy = (name: string, spec: Readonly<Record<string, unknown>>, inNamespace = namespace): unknown => ({
  apiVersion: 'subnetes.io/v1alpha1',
  kind: 'QoSPolicy',
  metadata: { name, namespace: inNamespace },
  spec,
});

/** Waits until a condition of a QoSPolicy has this status and reason. */
export async function says(
  cluster: Cluster,
  name: string,
  type: string,
  words: string,
  inNamespace = namespace,
): Promise<void> {
  const path = `jsonpath={.status.conditions[?(@.type=="${type}")].status} {.status.conditions[?(@.type=="${type}")].reason}`;
  await eventually(`${type} of QoSPolicy ${name} says ${words}`, 15, async () => {
    return (await cluster.kubectl('get', `vqos/${name}`, '-n', inNamespace, '-o', path)) === words;
  });
}

/** Number of QoS rows in the northbound database. */
export async function rows({ bed }: Cluster): Promise<number> {
  const found = await bed.nbctl('--bare', '--no-headings', '--columns=_uuid', 'find', 'QoS');
  return found.split('\n').filter((line) => line !== '').length;
}
