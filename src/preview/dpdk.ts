/** What a change of `spec.dpdk` means for a node and its pods. */
import { dpdkRestart, dpdkText } from '../model/dpdk.ts';
import type { Inputs } from '../model/facts.ts';
import type { World } from '../store/store.ts';
import { attachmentsFor } from '../topology/attachments/attachments.ts';
import { isEncryptionWanted } from '../topology/encryption/state.ts';
import type { InterfaceChange } from './interface-changes.ts';

const settingsOf = (world: World<Inputs>, node: string): string | undefined =>
  dpdkText(world.get('NodeNetwork', node)?.spec ?? {});

/** What changes for one pod, by its key. */
export function dpdkChanges(before: World<Inputs>, after: World<Inputs>, key: string): readonly InterfaceChange[] {
  const pod = after.get('Pod', key);
  const node = pod?.node;
  if (!pod || !node || pod.hostNetwork || pod.terminal) return [];
  const [had, has] = [before, after].map((world) => world.get('NodeNetwork', node)?.spec.dpdk !== undefined);
  if (had === has || (has && isEncryptionWanted(after))) return [];
  const sockets = has ? [] : attachmentsFor(after, pod).filter(({ spec }) => spec.device?.vhostUser);
  return [
    `lose their network for some seconds, and their connections: node ${node} switches ${has ? 'to DPDK' : 'back from DPDK'}`,
    ...sockets.map(({ spec }) => `lose interface ${spec.interface}: a vhost-user socket needs DPDK`),
  ].map((effect) => ({ effect, loss: true }));
}

/** Where `spec.dpdk` will not be in effect as it is written. */
export function dpdkNotes(before: World<Inputs>, after: World<Inputs>): readonly string[] {
  const startsEncryption = isEncryptionWanted(after) && !isEncryptionWanted(before);
  return after.all('NodeNetwork').flatMap((node) => {
    const [was, is] = [settingsOf(before, node), settingsOf(after, node)];
    if (is === undefined || (was === is && !startsEncryption)) return [];
    if (isEncryptionWanted(after))
      return [
        `NodeNetwork ${node}: DPDK and encryption exclude each other. Remove spec.dpdk, or leave encryption off.`,
      ];
    if (was !== undefined)
      return [`NodeNetwork ${node}: the change of spec.dpdk waits for a restart: ${dpdkRestart(node)}`];
    const known = after.get('Node', node);
    // A Node of a manifest says nothing about its memory.
    return known && known.addresses.length > 0 && !known.hasHugePages
      ? [
          `NodeNetwork ${node}: the node offers no huge pages, and DPDK waits for them. Reserve some, and restart its kubelet.`,
        ]
      : [];
  });
}
