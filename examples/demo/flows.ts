/** What the demo shows of exported flows: a collector outside of the cluster knows who talked to whom. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Bed } from '../../test/support/bed/bed.ts';
import { Daemon } from '../../test/support/bed/processes.ts';
import { eventually } from '../../test/support/packets/traffic.ts';
import { run } from '../../tools/command.ts';
import type { DemoPod } from './pods.ts';
import { refusalOf } from './prove.ts';
import type { Screen } from './screen.ts';

/** Starts the collector of example 16, which writes a file every two seconds. Answers their folder. */
export async function startCollector({ manifest, directory, external }: Bed): Promise<string> {
  const flows = join(directory, 'flows');
  await mkdir(flows, { recursive: true });
  const command = ['nfcapd', '-t', '2', '-p', '4739', '-w', flows];
  await Daemon.start({ name: 'collector', command, manifest, netns: external.underlayHost.netns });
  return flows;
}

/** Whether the collector was told of packets that one pod sent to another; answers 1 if not. */
export async function toldFlows(flows: string, screen: Screen, from: DemoPod, to: DemoPod): Promise<number> {
  const filter = `src ip ${from.ipv4} and dst ip ${to.ipv4}`;
  // The format has no start time, because nfdump 1.7.1 misreads the relative times in Open vSwitch's IPFIX records as dates in 1970.
  const format = 'fmt:%sa %da %pkt %byt';
  const command = ['-q', '-R', flows, '-A', 'srcip,dstip', '-o', format, filter];
  const ends = new RegExp(`${from.ipv4} +${to.ipv4} `);
  let said = '';
  const met = await eventually('the flow is told', 60, async () => {
    // The collector renames the file that it writes, perhaps while nfdump looks for it.
    said = await refusalOf(run('nfdump', command).then(({ stdout }) => stdout));
    return ends.test(said);
  }).catch(() => false);
  screen.command(
    `nfdump -R flows -A srcip,dstip -o '${format}' '${filter}'   # source, destination, packets, bytes`,
    said,
  );
  screen.text(`${met ? '✓' : '✗'}  the nodes ${met ? 'told' : 'have NOT told'} what ${from.name} sent to ${to.name}`);
  return met ? 0 : 1;
}
