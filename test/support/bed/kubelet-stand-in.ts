// What the agent takes for a node's kubelet: a process that listens on the kubelet's port, in a control group of its own.
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../tools/command.ts';
import { eventually, type Runner } from '../packets/traffic.ts';
import { inCgroups, removeCgroup } from './cgroups.ts';
import type { Cluster } from './cluster.ts';
import { Daemon } from './processes.ts';

export interface KubeletStandIn {
  /** Runs a program in the kubelet's control group, so that its connections count as probes. */
  readonly from: Runner;
  /** Ends the process and removes its control group. */
  stop(): Promise<void>;
}

export async function startKubeletStandIn({ bed }: Cluster, node: string): Promise<KubeletStandIn> {
  const unified = '/sys/fs/cgroup/unified';
  const group = join(existsSync(unified) ? unified : '/sys/fs/cgroup', `${bed.manifest.prefix}-kubelet-${node}`);
  bed.manifest.recordCgroup(group);
  mkdirSync(group);
  // First the group, then the node's namespace, where /sys shows no groups.
  const inside = (...command: readonly string[]) =>
    inCgroups([group], ['ip', 'netns', 'exec', bed.node(node).netns, ...command]);
  const daemon = await Daemon.start({
    name: `kubelet-${node}`,
    manifest: bed.manifest,
    command: inside('socat', '-d', '-d', 'TCP-LISTEN:10250,fork,reuseaddr', 'EXEC:/bin/true'),
    ready: { kind: 'line', pattern: /listening on/ },
  });
  return {
    from(program, args, options) {
      const [shell = '', ...rest] = inside(program, ...args);
      return run(shell, rest, options);
    },
    async stop() {
      await daemon.kill();
      await eventually('the control group is gone', 20, async () => removeCgroup(group));
    },
  };
}
