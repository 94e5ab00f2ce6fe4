// Connections between a pod and the other cluster, in which two tenants have a pod with the same address.
import { isIn } from '../../../../src/testing/verdicts.ts';
import type { LivePod } from '../../stage/pods.ts';
import { type Family, remote } from '../../steps/setting.ts';
import type { Cell } from './cell.ts';
import { answeredBy, type View } from './view.ts';

function isPeered(view: View, pod: LivePod, family: Family): boolean {
  const peering = view.stage.objects.get(`VpcPeering ${pod.namespace}-west`);
  const { cidrs, peerCidrs = [] } = (peering?.spec ?? {}) as Partial<Record<string, readonly string[]>>;
  return isIn(peerCidrs, remote.pod[family]) && (cidrs === undefined || isIn(cidrs, pod[family]!));
}

export function acrossClusters(view: View, pod: LivePod, family: Family): readonly Cell[] {
  const [own, address, how] = [view.end(pod, family), remote.pod[family], view.how()];
  const [other, isOpen] = [remote.witnessOf(pod.namespace), isPeered(view, pod, family)];
  const must = isOpen && view.passes(own, { address }, how, 8080);
  const outgoing: Cell = {
    path: 'pod in another cluster',
    question: [pod.witness, how, address, 8080],
    may: must ? [other] : [],
    must,
    sources: [own.address],
  };
  if (!remote.tenants.includes(pod.namespace)) return [outgoing];
  const admits = isOpen && !view.isInPrivateSubnet(pod) && view.passes({ address }, own, how, 8080);
  const question = [other, how, own.address, 8080] as const;
  return [outgoing, answeredBy('pod from another cluster', question, admits ? [pod] : [], true, [address])];
}
