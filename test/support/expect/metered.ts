// What the agents have counted for a Vpc.
import assert from 'node:assert/strict';
import type { Cluster } from '../bed/cluster.ts';
import { eventually } from '../packets/traffic.ts';

/** Waits until the agents have counted bytes in both directions on these paths. */
export async function untilMetered(cluster: Cluster, vpc: string, paths: readonly string[]): Promise<void> {
  let missing = paths.flatMap((path) =>
    ['ingress', 'egress'].map((direction) => `direction="${direction}",path="${path}"`),
  );
  await eventually(`the traffic of Vpc ${vpc} is counted`, 20, async () => {
    const answers = await Promise.all([...cluster.agents.values()].map((agent) => agent.get('/metrics')));
    const counted = answers
      .flatMap((answer) => answer?.body.split('\n') ?? [])
      .filter((line) => line.startsWith(`subnetes_vpc_bytes_total{vpc="${vpc}",`) && !line.endsWith(' 0'));
    missing = missing.filter((labels) => !counted.some((line) => line.includes(labels)));
    return missing.length === 0;
  }).catch((error: unknown) => assert.fail(`${error}; nothing for ${missing.join(' and ')}`));
}
