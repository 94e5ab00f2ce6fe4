/** When two Services may have one address of a pool that the nodes serve. A Service asks for that with `loadBalancerIP`. */
import type { ServiceFacts } from '../../model/kubernetes/kubernetes.ts';
import { isOurs } from './pool-selection.ts';

/** Why a Service can't share the address of another, as the words after that one's name, which may be none; `undefined` if it can. */
export function sharingObstacle(service: ServiceFacts, other: ServiceFacts): string | undefined {
  if (service.meta.namespace !== other.meta.namespace || !isOurs(other)) return '';
  const common = service.ports.find(({ protocol, port }) =>
    other.ports.some((each) => each.protocol === protocol && each.port === port),
  );
  if (common) return `, which has the port ${common.protocol} ${common.port} too`;
  // Routers send an address to the same nodes for all its ports.
  if (service.externalLocal || other.externalLocal)
    return ', and only Services with externalTrafficPolicy: Cluster share one';
  return undefined;
}
