/** Protections that a plan removes from Subnets, Vpcs, Services and the cluster. policies.ts has those of single pods. */
import { defaultName, defaultSubnetLabel } from '../../../api/group.ts';
import type { Inputs } from '../../../model/facts.ts';
import { isWithin } from '../../../net/cidr.ts';
import type { World } from '../../../store/store.ts';
import { refusesDefaultSubnet } from '../../../topology/addressing/default-subnet-label.ts';
import { type Change, type PlanFeature, without } from '../feature.ts';

interface ProtectionFields {
  /** Absent if there is none. */
  readonly lostProtections?: readonly string[];
}

export const protectionsPlan: PlanFeature<ProtectionFields> = {
  fields(change) {
    const lostProtections = [ofSubnets, ofVpcs, ofServices, ofNamespaces, ofCluster].flatMap((of) => [...of(change)]);
    return lostProtections.length > 0 ? { lostProtections } : {};
  },
  section: ({ lostProtections = [] }) => ({ title: 'Lost protections', losses: lostProtections, gains: [] }),
};

/** The facts of each object of a kind that exists before and after. */
function* lasting<K extends keyof Inputs & string>(
  { before, after }: Change,
  kind: K,
): Iterable<readonly [key: string, was: Inputs[K], is: Inputs[K]]> {
  for (const key of after.world.all(kind)) {
    const was = before.world.get(kind, key);
    if (was) yield [key, was, after.world.get(kind, key)!];
  }
}

function* ofSubnets(change: Change): Iterable<string> {
  for (const [name, { spec: was }, { spec: is }] of lasting(change, 'Subnet')) {
    if (was.isolation.mode === 'Private' && is.isolation.mode !== 'Private')
      yield `Subnet ${name} is no longer Private, so it admits every source that has a route to it`;
    if (was.defaultIngress === 'Deny' && is.defaultIngress !== 'Deny')
      yield `Subnet ${name} no longer has defaultIngress: Deny, so a pod that no policy selects accepts every connection`;
  }
}

const droppingRoutes = ({ spec: { policyRoutes = [], staticRoutes = [] } }: Inputs['Vpc']): readonly string[] =>
  [...policyRoutes.filter(({ action }) => action === 'Drop'), ...staticRoutes.filter(({ blackhole }) => blackhole)].map(
    ({ name }) => name,
  );

function* ofVpcs(change: Change): Iterable<string> {
  for (const [name, was, is] of lasting(change, 'Vpc')) {
    for (const route of without(droppingRoutes(was), droppingRoutes(is)))
      yield `Vpc ${name} no longer drops what its route ${route} dropped`;
    if (is.spec.nodeAttachment && !was.spec.nodeAttachment)
      yield `Vpc ${name} is no longer private: with a nodeAttachment, its pods and the nodes reach each other`;
  }
}

const admitsAll = ({ sourceRanges }: Inputs['Service']): boolean =>
  sourceRanges.length === 0 || sourceRanges.some((range) => isWithin('0.0.0.0/0', range) || isWithin('::/0', range));

function* ofServices(change: Change): Iterable<string> {
  for (const [key, was, is] of lasting(change, 'Service'))
    if (is.type === 'LoadBalancer' && !admitsAll(was) && admitsAll(is))
      yield `Service ${key} admits every client, because loadBalancerSourceRanges no longer limits them`;
}

function* ofNamespaces(change: Change): Iterable<string> {
  for (const [name] of lasting(change, 'Namespace')) {
    const [was, is] = [change.before, change.after].map(({ world }) => world.derive(refusesDefaultSubnet, name));
    // A simulation keeps a deleted Namespace, without its labels, while other objects name it.
    if (was && !is && change.after.objects.get(`Namespace/${name}`)?.apiVersion !== undefined)
      yield `Namespace ${name} no longer has the label ${defaultSubnetLabel}: never, so its new pods can start in the default Vpc`;
  }
}

function* ofCluster({ before, after }: Change): Iterable<string> {
  const isEncrypted = (world: World<Inputs>): boolean =>
    world.get('NetworkConfig', defaultName)?.spec.encryption === 'Enabled';
  if (isEncrypted(before.world) && !isEncrypted(after.world))
    yield 'The tunnels between the nodes are no longer encrypted';
}
