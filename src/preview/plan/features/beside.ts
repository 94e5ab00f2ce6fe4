/** What a plan adds if another network plugin serves eth0. */
import { isDeepStrictEqual } from 'node:util';
import { hasFeature } from '../../../model/role.ts';
import { attachmentsFor } from '../../../topology/attachments/attachments.ts';
import { clusterPolicyNotices } from '../../../topology/policies/notices.ts';
import { serviceRefusal } from '../../../topology/services/role-refusal.ts';
import { policiesOf } from '../../pod-network.ts';
import type { Simulation } from '../../simulation.ts';
import { onInterface, type PlanFeature, without } from '../feature.ts';
import { isolationEffects } from './policies.ts';

export const besidePlan: PlanFeature = {
  // A team may not read Subnets, so its pods have no known network. Its own objects still say which policies select each interface.
  podEffects({ before, after }, key) {
    if (hasFeature(after.world, 'mainInterface')) return [];
    return attachmentsFor(before.world, before.world.get('Pod', key)!)
      .filter(({ spec }) => !before.world.get('Subnet', spec.subnet))
      .flatMap(({ spec: { interface: name } }) => {
        const was = { policies: policiesOf(before.world, key, name) };
        const is = { policies: policiesOf(after.world, key, name) };
        return [...isolationEffects(was, is)].map((effect) => onInterface(name, effect));
      });
  },
  notes({ before, after }) {
    if (hasFeature(after.world, 'mainInterface')) return [];
    const policies = (['NetworkPolicy', 'ClusterNetworkPolicy'] as const).flatMap((kind) =>
      [...before.world.all(kind), ...after.world.all(kind)].map((key) => `${kind}/${key}`),
    );
    const onEth0 = [...new Set(policies)]
      .filter((id) => !isDeepStrictEqual(before.objects.get(id)?.spec, after.objects.get(id)?.spec))
      .map(
        (id) => `${id}: the other network plugin may enforce this policy on eth0 too, which this plan does not show`,
      );
    return [...without(refusalEvents(after), refusalEvents(before)), ...onEth0];
  },
};

/** The refusals that the controller reports as events, because it writes no condition on these objects. */
const refusalEvents = ({ world }: Simulation): readonly string[] => [
  ...world.all('Service').flatMap((key) => {
    const refusal = serviceRefusal(world, world.get('Service', key)!);
    return refusal ? `Service/${key}: ${refusal.finding.message}` : [];
  }),
  ...world
    .all('ClusterNetworkPolicy')
    .flatMap((name) =>
      clusterPolicyNotices(world, name).map(({ message }) => `ClusterNetworkPolicy/${name}: ${message}`),
    ),
];
