/** Warns in `subnetes status` while policies can be passed through the ports of nodes. */
import type { NetworkConfig, Vpc } from '../../../src/api/index.ts';

/** The warning; `undefined` if every attached Vpc has the strict verdict. */
export function enforcementWarning(config: NetworkConfig | undefined, vpcs: readonly Vpc[]): string | undefined {
  const open = vpcs.filter(({ status }) => status?.joinCidrs && !status.forwardedCidrs);
  if (!config || open.length === 0) return undefined;
  const danger = "policies do not stop clients at the node ports, host ports and load balancers of a pod's own node";
  if ((config.spec.policyEnforcement ?? config.status?.policyEnforcement) !== 'Strict')
    return `${danger}: set spec.policyEnforcement: Strict in NetworkConfig default, after "subnetes plan" has shown what that closes`;
  const names = open.map(({ metadata }) => metadata.name).join(', ');
  return `in Vpc ${names}, ${danger}: Strict needs the upper half of the join network free, so the Vpc needs a larger one or fewer nodes`;
}
