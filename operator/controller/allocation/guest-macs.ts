/** Gives the existing IP of a virtual machine the `macAddress` of its interface, which may have been added or changed since. */
import { mainInterface } from '../../../src/model/addressing/pod-ip.ts';
import type { IPFacts } from '../../../src/model/facts.ts';
import { incomingPod, podKeyOf } from '../../../src/topology/addressing/ip.ts';
import { macToAdopt } from '../../../src/topology/addressing/requested-macs.ts';
import { patchAt, Stage, type StageContext } from '../stage.ts';

/** Changes the MAC of an IP. The spec of a user's IP, which names no MAC, stays as the user wrote it. */
export async function writeMac(context: StageContext, key: string, mac: string): Promise<void> {
  if (context.store.world.get('IP', key)?.spec.mac !== undefined) await patchAt(context, 'IP', key, { spec: { mac } });
  await patchAt(context, 'IP', key, { status: { mac } }, 'status');
}

/**
 * The stage for additional interfaces, which KubeVirt can add to a running machine. The MAC of eth0 changes only when the allocator binds
 * the IP at the machine's start, because a running guest ignores an edit of its VirtualMachine.
 */
export const guestMacsStage = (context: StageContext): Stage =>
  new Stage('guest MACs', context).add<string | undefined>({
    kind: 'IP',
    skips(facts) {
      const { spec } = facts as IPFacts;
      return spec.target?.kind !== 'VirtualMachine' || spec.interface === mainInterface;
    },
    ask(world, key) {
      const ip = world.get('IP', key);
      const pod = ip?.bound && (incomingPod(world, ip) ?? world.get('Pod', podKeyOf(ip)));
      return ip && pod && macToAdopt(world, ip, pod);
    },
    calls: (mac) => mac !== undefined,
    act: (key, mac) => writeMac(context, key, mac!),
  });
