/** What the demo shows of domain names: a pod reaches what an allowed name stands for with its first packet, and no other name. */
import type { Cluster } from '../../test/support/bed/cluster.ts';
import { refusalOf } from './prove.ts';
import type { Screen } from './screen.ts';

/** Pings an allowed name and another one, both hosts outside; answers how much was not as it must be. */
export async function byName(cluster: Cluster, screen: Screen): Promise<number> {
  await cluster.wait('clusternetworkpolicy/press', 'condition=Accepted', 60);
  const ask = async (name: string, open: boolean, why: string): Promise<number> => {
    const command = ['exec', '-n', 'press', 'desk-0', '--', 'ping', '-4', '-c', '1', '-W', '2', name];
    const said = await refusalOf(cluster.kubectl(...command));
    const met = said.includes('1 received') === open;
    screen.command(`kubectl ${command.join(' ')}`, said);
    screen.text(`${met ? '✓' : '✗'}  ${met ? why : `NOT SO: ${why}`}`);
    return met ? 0 : 1;
  };
  return (
    (await ask('wire.agency.example', true, '*.agency.example is allowed: the first packet is answered')) +
    (await ask('www.other.example', false, 'another name resolves, and its host stays silent'))
  );
}
