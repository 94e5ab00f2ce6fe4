/**
 * Opens the port of a migrated virtual machine with the masquerade binding. OVN waits for QEMU's RARP, which ends at the bridge inside the pod.
 * The agent sees that bridge learn the guest's MAC, and sends a RARP for the pod. Without this, the port would stay blocked until KubeVirt
 * has reported the move and the controller has acted on it.
 */
import { resubmit } from '../../../src/kernel/agent-flows.ts';
import { packetOut } from '../../../src/kernel/openflow.ts';
import { mainInterface } from '../../../src/model/addressing/pod-ip.ts';
import { integrationBridge } from '../../../src/model/port-names.ts';
import type { AgentInputs, SandboxFacts } from '../../../src/node/facts.ts';
import { ipBehindSandbox, isMigrationTarget } from '../../../src/node/pods/sandbox-ip.ts';
import type { World } from '../../../src/store/store.ts';
import { exchange } from '../host/bridge-socket.ts';
import { runCommand } from '../host/command.ts';
import { NetlinkMonitor } from '../host/netlink-monitor.ts';
import { reachable } from '../host/pod-netns.ts';
import { Retrigger } from '../host/retrigger.ts';
import type { Core, Task } from '../task.ts';
import { Workers } from '../workers.ts';

/** A line of `bridge monitor fdb` for a MAC that was learned behind KubeVirt's tap device. The device's own MAC is `permanent`. */
const learnedFromGuest = /^[\da-f:]{17} dev tap0 master \S+\s*$/;

/** The task. */
export function guestArrivals(core: Core): Task {
  if (!core.options.resumesConnections) return {};
  const monitors = new Workers((sandbox: SandboxFacts) => watchBridge(core, sandbox));
  core.followed.add('migration targets', migrationTargets, (sandboxes) => void monitors.want(sandboxes));
  const sources = new Workers((sandbox: SandboxFacts) => preventResets(core, sandbox));
  core.followed.add('migration sources', migrationSources, (sandboxes) => void sources.want(sandboxes));
  return { stop: () => Promise.all([monitors.want([]), sources.want([])]) };
}

const migrationTargets = (world: World<AgentInputs>): readonly SandboxFacts[] =>
  world
    .all('Sandbox')
    .flatMap((key) => world.get('Sandbox', key) ?? [])
    .filter((sandbox) => sandbox.ifname === mainInterface && isMigrationTarget(world, sandbox));

const migrationSources = (world: World<AgentInputs>): readonly SandboxFacts[] =>
  world.all('Sandbox').flatMap((key) => {
    const sandbox = world.get('Sandbox', key)!;
    const ip = ipBehindSandbox(world, key);
    return sandbox.ifname === mainInterface && ip?.movingTo !== undefined && ip.pod === sandbox.pod.name
      ? [sandbox]
      : [];
  });

/**
 * Until KubeVirt reports the move, the old pod gets a copy of each packet, also of those that acknowledge data from the new pod. Its conntrack
 * would call them invalid and skip the DNAT to the guest, and the pod's own kernel would then reset the connection.
 */
function preventResets({ log }: Core, { netns, port }: SandboxFacts): Retrigger {
  const args = [`--net=${reachable(netns)}`, 'sysctl', '-e', '-q', '-w', 'net.netfilter.nf_conntrack_tcp_be_liberal=1'];
  const setting = new Retrigger(async () => void (await runCommand('nsenter', args)), {
    onError: (error) => log.warn('cannot prepare the old pod of a migrating machine; retrying', { port, error }),
  });
  setting.raise();
  return setting;
}

function watchBridge({ database, log }: Core, { netns, hostInterface, mac, port }: SandboxFacts): NetlinkMonitor {
  const monitor = new NetlinkMonitor({
    command: ['nsenter', `--net=${reachable(netns)}`, 'bridge', 'monitor', 'fdb'],
    subject: `the arrival of the guest at port ${port}`,
    protocol: 0,
    log,
    onChange(line) {
      const number = Number(database.interfaceRow(hostInterface)?.ofport);
      if (!learnedFromGuest.test(line) || !(number > 0)) return;
      void monitor.stop();
      exchange(integrationBridge, packetOut(rarpFrom(mac), resubmit(0, number)), 5_000).catch((error: unknown) =>
        log.warn('cannot announce a migrated machine', { port, error }),
      );
    },
  });
  void monitor.startSupervised();
  return monitor;
}

/** A broadcast with a RARP request (RFC 903), as QEMU sends it. */
function rarpFrom(mac: string): Buffer {
  const own = mac.replaceAll(':', '');
  const noAddress = '00000000';
  return Buffer.from(['ffffffffffff', own, '8035', '0001080006040003', own, noAddress, own, noAddress].join(''), 'hex');
}
