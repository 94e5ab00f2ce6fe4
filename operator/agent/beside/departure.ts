/** A node that has become foreign gets no further agent, so its last agent makes sure that no pod waits for one. */
import { defaultName, kinds, type NetworkConfig } from '../../../src/api/index.ts';
import { nodes } from '../../../src/kube/built-in.ts';
import type { KubeClient } from '../../../src/kube/index.ts';
import { hasForeignLabels } from '../../../src/model/hybrid/foreign-nodes.ts';

/** Milliseconds for the answers; a small part of the time that an agent has to stop. */
const deadlineMs = 3_000;

/** Asks the API server, because the agent's watch may be behind the kubelet's. @throws KubeError */
export async function hasBecomeForeign(client: Pick<KubeClient, 'get'>, name: string): Promise<boolean> {
  const options = { deadlineMs, signal: AbortSignal.timeout(deadlineMs) };
  const [node, config] = await Promise.all([
    client.get(nodes, { name }, options),
    client.get<NetworkConfig>(kinds.NetworkConfig, { name: defaultName }, options),
  ]);
  return hasForeignLabels(node.metadata.labels, config.spec.nodeSelector);
}
