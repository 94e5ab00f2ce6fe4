/** A workload without a pod, such as a CronJob between two runs, has no port for ovn-trace. The policies can still judge its template. */

import { defaultName, type InspectionPacket } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import type { PodFacts } from '../../model/kubernetes/kubernetes.ts';
import { familyOf } from '../../net/address.ts';
import { vpcOfPod } from '../../preview/entry-points.ts';
import { addressIn } from '../../preview/plan/reach-probes.ts';
import { platformRefusal } from '../../preview/platform-access.ts';
import { type Party, partyPodOf, policyVerdict } from '../../preview/policy-verdict.ts';
import type { World } from '../../store/store.ts';
import { platformVpcAt } from '../../topology/platform-access/ranges.ts';
import { isAgainstPlatformAccess } from '../../topology/platform-access/reach.ts';
import { hostPortsAt } from '../../topology/services/node-entry-points.ts';
import { serviceRoutes } from '../../topology/services/services.ts';
import { candidates } from '../../topology/subnets/subnet-selection.ts';
import type { PacketAnswer } from './answer.ts';
import { behindNodePort, type End, endAt, sameFamily } from './ends.ts';

type Transport = Pick<InspectionPacket, 'protocol' | 'port'>;

/** The receiver as policies see it, after load balancing. */
interface Target {
  readonly address: string;
  readonly port: number | undefined;
  readonly pod?: PodFacts | undefined;
}

/** What a pod of the template would meet. @param named the receiver; `Outside` if only its address is known */
export function idleSenderAnswer(
  world: World<Inputs>,
  template: PodFacts,
  named: End & Pick<Party, 'domainName'>,
  transport: Transport,
): PacketAnswer {
  const sender = `${template.workload?.kind} ${template.meta.namespace}/${template.meta.name}`;
  const receiver = named.title ?? named.address;
  const answer = (verdict: PacketAnswer['verdict'], text: string): PacketAnswer => ({
    verdict,
    answer: `${text} ${sender} has no pod now, so this is judged by its template, without routes or the isolation of Subnets.`,
    decidedBy: [],
    hops: [],
  });
  const vpc = vpcOfPod({ world }, template);
  const seen = endAt(world, vpc, named.address, transport);
  const target = targetOf(world, named.kind === 'Outside' ? seen : named, transport);
  if (!target) return answer('Rejected', `Refused by ${receiver}: it has no ready endpoint on that port.`);
  const pod = target.pod?.hostNetwork ? undefined : target.pod;
  if (pod && named.key !== undefined && named.key !== seen.key && vpcOfPod({ world }, pod) !== vpc)
    return answer('Dropped', `Dropped: ${receiver} is in another Vpc. Create a VpcPeering to connect them.`);
  const ranges = world.get('Subnet', candidates(world, template)[0] ?? '')?.spec.cidrs ?? [];
  const address =
    sameFamily(
      ranges.flatMap((cidr) => addressIn({ cidr }) ?? []),
      named.address,
    ) ?? '';
  const tenant = vpc === defaultName ? platformVpcAt(world, target.address) : undefined;
  const refusal =
    tenant &&
    platformRefusal(world, tenant, { pod: template, address, title: 'the pod' }, { ...transport, port: target.port });
  if (refusal) return answer('Dropped', `Dropped: platformAccess of Vpc ${tenant} ${refusal}.`);
  if (isAgainstPlatformAccess(world, vpc, named.address))
    return answer('Dropped', 'Dropped: platformAccess works in one direction only.');
  const from = { address, pod: partyPodOf(world, template) };
  const host = endAt(world, vpc, target.address);
  const to = {
    address: target.address,
    ...(pod && { pod: partyPodOf(world, pod) }),
    node: host.kind === 'Node' ? host.key : undefined,
    domainName: named.domainName,
  };
  const traffic = `${transport.protocol} ${target.port ?? ''}`.trim();
  for (const direction of ['egress', 'ingress'] as const) {
    const { isAllowed, policies } = policyVerdict(world, direction, { from, to, ...transport, port: target.port });
    if (!isAllowed)
      return answer(
        'Dropped',
        `Dropped by the ${direction} rules of ${policies.join(' and ')}: they do not allow ${traffic} to ${receiver}.`,
      );
  }
  return answer(pod ? 'Delivered' : 'Left', `The policies allow ${traffic} to ${receiver}.`);
}

/** `undefined` for a port of a Service without an endpoint. */
function targetOf(world: World<Inputs>, end: End, { protocol, port }: Transport): Target | undefined {
  const { address } = end;
  const behind = end.kind === 'Node' ? behindNodePort(world, end.key ?? '', address, protocol, port ?? 0) : undefined;
  const { kind, key = '' } = behind ?? end;
  if (kind !== 'Service') {
    const pod = kind === 'Pod' ? world.get('Pod', key) : undefined;
    const entryPoints = behind && pod ? hostPortsAt(world, pod, address) : [];
    return {
      address,
      port,
      ...entryPoints.find((entryPoint) => entryPoint.protocol === protocol && entryPoint.port === port)?.targets[0],
      pod,
    };
  }
  const endpoint = world
    .derive(serviceRoutes, key)
    .find(
      (route) =>
        route.family === familyOf(address) &&
        route.protocol === protocol &&
        (behind ? route.nodePort : route.port) === port,
    )?.cluster[0];
  return (
    endpoint && { ...endpoint, pod: endpoint.pod && world.get('Pod', `${endpoint.pod.namespace}/${endpoint.pod.name}`) }
  );
}
