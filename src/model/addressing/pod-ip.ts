/** Which IP an interface of a pod has. */
import type { World } from '../../store/store.ts';
import type { Inputs } from '../facts.ts';
import { ipsByTarget, targetKey } from '../indexes.ts';

/** The interface that every pod has. Kubernetes knows no other. */
export const mainInterface = 'eth0';

/** The key of the IP that is bound to this life of a pod; `undefined` while there is none. */
export function ipOfPod(
  world: World<Inputs>,
  { namespace, name, uid }: { readonly namespace: string; readonly name: string; readonly uid: string },
  networkInterface = mainInterface,
): string | undefined {
  return world
    .list(ipsByTarget, targetKey('Pod', namespace, name, networkInterface))
    .find((key) => world.get('IP', key)?.bound?.uid === uid);
}
