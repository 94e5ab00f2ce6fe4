/** What the demo shows of the command `subnetes`: it names who drops a packet, shows a real drop by name, and records the packets of a pod. */

import { join } from 'node:path';
import { flowLine } from '../../src/flows/text.ts';
import type { Cluster } from '../../test/support/bed/cluster.ts';
import { FlowWatch } from '../../test/support/bed/flow-watch.ts';
import { type Answer, runSubnetes } from '../../test/support/bed/subnetes.ts';
import { run } from '../../tools/command.ts';
import { refusalOf } from './prove.ts';
import type { Screen } from './screen.ts';

/** Answers how much was not as it must be. */
export async function inspect(cluster: Cluster, screen: Screen): Promise<number> {
  const { bed } = cluster;
  const subnetes = async (...args: readonly string[]): Promise<Answer> => {
    const answer = await runSubnetes(bed.kube.kubeconfig, args);
    screen.command(`subnetes ${args.join(' ')}`, answer.stdout || answer.stderr);
    return answer;
  };
  const judge = (met: boolean, what: string): number => {
    screen.text(met ? `✓  ${what}` : `✗  NOT SO: ${what}`);
    return met ? 0 : 1;
  };
  const trace = await subnetes('trace', 'bank/guest-0', 'bank/vault-0', '8080');
  let unmet = judge(/Dropped by .*NetworkPolicy/.test(trace.stdout), 'trace names the policy that drops the packet');
  unmet += judge(await showsDrop(cluster, screen), 'flows shows the real connection that is dropped, by name');
  const file = join(bed.directory, 'vault-0.pcap');
  const capture = await subnetes('capture', 'bank/vault-0', 'port', '8080', '--timeout', '3s', '-w', file);
  const packets = await refusalOf(run('tcpdump', ['-n', '-q', '-c', '3', '-r', file]).then(({ stdout }) => stdout));
  screen.command(`tcpdump -n -q -c 3 -r ${file}   # the probes of its kubelet`, packets);
  return unmet + judge(capture.code === 0, 'capture runs its pod on the node, and writes a file');
}

/** Watches the bank while its guest asks the vault. */
async function showsDrop(cluster: Cluster, screen: Screen): Promise<boolean> {
  const args = ['-n', 'bank', '--verdict', 'dropped'];
  const vault = await cluster.kubectl('get', 'pod', 'vault-0', '-n', 'bank', '-o', 'jsonpath={.status.podIP}');
  const curl = ['curl', '-s', '-m', '1', `http://${vault}:8080/hostname`];
  let watch: FlowWatch | undefined;
  let said: string;
  try {
    watch = await FlowWatch.start(cluster.bed.kube.kubeconfig, ...args);
    const ask = () => refusalOf(cluster.kubectl('exec', '-n', 'bank', 'guest-0', '--', ...curl));
    said = flowLine(await watch.sees('the drop is shown', ask, ({ from }) => from.name === 'guest-0'));
  } catch (error) {
    said = String(error);
  }
  await watch?.stop();
  screen.command(`subnetes flows ${args.join(' ')}   # while guest-0 asks again`, said);
  return /^bank\/guest-0 → bank\/vault-0:8080 TCP dropped by NetworkPolicy bank\/vault$/.test(said);
}
