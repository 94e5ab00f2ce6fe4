/** Which changes wait for ovn-northd before their object says Ready. Each confirmation makes every node write to OVN_Southbound. */
import type { Inputs } from '../../../src/model/facts.ts';
import { isUnfilled } from '../../../src/northbound/unfilled.ts';
import type { Change } from '../../../src/reconcile/diff.ts';
import { splitOwner } from '../../../src/reconcile/line.ts';
import type { Confirmation } from '../../../src/reconcile/northd-progress.ts';
import type { World } from '../../../src/store/store.ts';
import { portOf } from '../../../src/topology/addressing/ip.ts';
import { slotOf } from '../../../src/topology/qos/slots.ts';
import { dnsService } from '../../../src/topology/services/dns-service.ts';

/** ovn-northd repeats `NB_Global.nb_cfg` in `sb_cfg`. */
export function northdConfirmation(world: World<Inputs>): Confirmation {
  return {
    table: 'NB_Global',
    raised: 'nb_cfg',
    repeated: 'sb_cfg',
    needed: (change) => isNeeded(world, change),
    waitsForUs: isUnfilled,
  };
}

function isNeeded(world: World<Inputs>, { owner, table, kind: change }: Change): boolean {
  const { kind, key } = splitOwner(owner);
  // Agents wait until pods ask them, and not a load balancer, for domain names.
  if (kind === 'Service') return table === 'Chassis_Template_Var' && key === dnsService(world);
  // A new Subnet joins its group, which changes nothing for its pods.
  if (kind === 'Egress') return table !== 'Port_Group' || change === 'insert';
  if (kind !== 'IP') return true;
  const ip = world.get('IP', key);
  if (!ip) return false;
  if (ip.spec.floating) return table === 'NAT';
  // The column `up` confirms a new port together with its limits.
  if (world.get('Port', portOf(ip))?.up !== true) return false;
  return table === 'QoS' || (table === 'Port_Group' && slotOf(world, key) !== undefined);
}
