/** Names the pods that started before the MTU of their Subnet changed. No router lies between two pods of one Subnet, so no sender is told. */
import { remark } from '../../model/verdict.ts';
import type { NodeFeature } from '../feature.ts';
import { ipBehindSandbox } from './sandbox-ip.ts';

const MAX_NAMES = 3;

/** A remark in the node's condition Ready. */
export const podMtuHealth: NodeFeature = {
  *findings(world) {
    const outdated = world.all('Sandbox').flatMap((key) => {
      const { pod, mtu } = world.get('Sandbox', key)!;
      const wanted = world.get('Subnet', ipBehindSandbox(world, key)?.spec.subnet ?? '')?.mtuInForce ?? mtu;
      return wanted === mtu ? [] : [`${pod.namespace}/${pod.name} (${mtu} instead of ${wanted})`];
    });
    if (outdated.length === 0) return;
    const more = outdated.length > MAX_NAMES ? ` and ${outdated.length - MAX_NAMES} more` : '';
    yield remark(
      `Some pods have an earlier MTU of their Subnet, so large UDP packets between them and newer pods are lost. Recreate ${outdated.sort().slice(0, MAX_NAMES).join(', ')}${more}.`,
    );
  },
};
