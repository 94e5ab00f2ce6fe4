/** What the demo shows of the command `subnetes`: it names who drops a packet, and records the packets of a pod. */
import { join } from 'node:path';
import type { Cluster } from '../../test/bed/cluster.ts';
import { type Answer, runSubnetes } from '../../test/bed/subnetes.ts';
import { run } from '../../tools/command.ts';
import { refusalOf } from './prove.ts';
import type { Screen } from './screen.ts';

/** Answers how much was not as it must be. */
export async function inspect({ bed }: Cluster, screen: Screen): Promise<number> {
  screen.heading('the command subnetes');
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
  const unmet = judge(/Dropped by .*NetworkPolicy/.test(trace.stdout), 'trace names the policy that drops the packet');
  const file = join(bed.directory, 'vault-0.pcap');
  const capture = await subnetes('capture', 'bank/vault-0', 'port', '8080', '--timeout', '3s', '-w', file);
  const packets = await refusalOf(run('tcpdump', ['-n', '-q', '-c', '3', '-r', file]).then(({ stdout }) => stdout));
  screen.command(`tcpdump -n -q -c 3 -r ${file}   # the probes of its kubelet`, packets);
  return unmet + judge(capture.code === 0, 'capture runs its pod on the node, and writes a file');
}
