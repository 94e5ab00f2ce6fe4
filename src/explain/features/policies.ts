/** What people see of policies. Those that select a pod are part of its network, in pods.ts. */

import type { NetworkConfig, Vpc } from '../../api/index.ts';
import { switches, switchWarning } from '../../model/compatibility.ts';
import { hasFeature, roleHas, roleIn } from '../../model/role.ts';
import { clusterPolicyNotices } from '../../topology/policies/notices.ts';
import { conditionOf, notReported } from '../causes.ts';
import type { FeatureView } from '../feature-view.ts';
import { marked } from '../lines.ts';

/** The summary warns while policies can be passed through the ports of nodes. The installation is ready all the same. */
export const policiesView: FeatureView<{ readonly policyEnforcement?: string | undefined }> = {
  status: {
    kinds: ['Vpc'],
    read: (listing) => ({ policyEnforcement: enforcementWarning(listing.config, listing.all('Vpc')) }),
    lines: ({ policyEnforcement }) => (policyEnforcement ? [marked('warning', policyEnforcement)] : []),
  },
  faults: {
    ClusterNetworkPolicy(cluster, name) {
      // The status then belongs to the other network plugin.
      if (!hasFeature(cluster.world, 'foreignWrites')) return clusterPolicyNotices(cluster.world, name)[0];
      const accepted = conditionOf(cluster, `ClusterNetworkPolicy/${name}`, 'Accepted');
      // The condition is also True while only some rules have no effect.
      if (accepted?.status === 'True' && !['NamesUnknown', 'ServiceAddress'].includes(accepted.reason))
        return undefined;
      return accepted ?? notReported;
    },
  },
};

/** The warning; `undefined` if every attached Vpc has the strict verdict. */
function enforcementWarning(config: NetworkConfig | undefined, vpcs: readonly Vpc[]): string | undefined {
  const open = vpcs.filter(({ status }) => status?.joinCidrs && !status.forwardedCidrs);
  if (!config || open.length === 0 || !roleHas(roleIn(config.spec), 'serviceProxy')) return undefined;
  const entry = switches.policyEnforcement;
  const legacy = switchWarning(config, 'policyEnforcement', entry);
  if (legacy !== undefined) return legacy;
  const names = open.map(({ metadata }) => metadata.name).join(', ');
  return `in Vpc ${names}, ${entry.warning}: Strict needs the upper half of the join network free, so the Vpc needs a larger one or fewer nodes`;
}
