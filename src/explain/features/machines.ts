/** What people see of the pods of a virtual machine around a live migration. */
import type { Inputs } from '../../model/facts.ts';
import { ipsOfMachine } from '../../model/indexes.ts';
import { byAge } from '../../model/precedence.ts';
import type { World } from '../../store/store.ts';
import { incomingPod } from '../../topology/addressing/ip.ts';
import { guestPodAmong, podsOf } from '../../topology/addressing/virtual-machines.ts';
import { splitId } from '../causes.ts';
import type { Fault, FeatureView } from '../feature-view.ts';

/** The nodes between which a machine migrates. */
export interface MachineMigration {
  readonly from: string;
  readonly to: string;
}

const machineKeyOf = ({ meta, virtualMachine }: Inputs['Pod']): string => `${meta.namespace}/${virtualMachine?.name}`;

const guestPodOf = (world: World<Inputs>, pod: Inputs['Pod']): Inputs['Pod'] | undefined =>
  guestPodAmong(podsOf(world, machineKeyOf(pod)));

/** The field is absent unless the pod's machine is migrating. */
export const machinesView: FeatureView<object, { readonly migration?: MachineMigration }> = {
  why: {
    read({ world }, id) {
      const [kind, key] = splitId(id);
      const pod = kind === 'Pod' ? world.get('Pod', key) : undefined;
      if (!pod?.virtualMachine) return {};
      const from = guestPodOf(world, pod)?.node;
      const [to] = world
        .list(ipsOfMachine, machineKeyOf(pod))
        .flatMap((ip) => incomingPod(world, world.get('IP', ip)!)?.node ?? []);
      return from && to && from !== to ? { migration: { from, to } } : {};
    },
    lines: ({ migration }) =>
      migration ? [`  migrating  to node ${migration.to}; the guest still runs on node ${migration.from}`] : [],
  },
};

/** Why a pod that a migration has left behind has no network. */
export function abandonedPodFault(world: World<Inputs>, pod: Inputs['Pod']): Fault | undefined {
  const guest = pod.virtualMachine && guestPodOf(world, pod);
  if (!guest || (!pod.virtualMachine?.exited && byAge(pod, guest) >= 0)) return undefined;
  const message = `The virtual machine and its addresses are in pod ${guest.meta.name} on node ${guest.node}. This pod no longer needs a network.`;
  return { reason: 'MachineElsewhere', message };
}
