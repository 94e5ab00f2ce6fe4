// Pauses and restarts the daemons of a walk, while the next steps run.
import { setTimeout as delay } from 'node:timers/promises';
import { systemNamespace } from '../../support/bed/bed-kubernetes.ts';
import type { Cluster } from '../../support/bed/cluster.ts';
import type { KubeObject } from '../../support/bed/kube-api.ts';
import type { Daemon } from '../../support/bed/processes.ts';
import { agentOptions, controllerOptions } from './cluster.ts';

export class Daemons {
  readonly #cluster: Cluster;
  readonly #disturbed = new Map<string, Promise<void>>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  pause(name: string, milliseconds: number): void {
    this.#disturb(name, async () => {
      this.#daemon(name).signal('SIGSTOP');
      await delay(milliseconds);
      this.#daemon(name).signal('SIGCONT');
    });
  }

  restart(name: string): void {
    this.#disturb(name, () => this.#restart(name));
  }

  /** Resolves when all pauses and restarts are over, and rejects if a daemon did not start. */
  async undisturbed(): Promise<void> {
    await Promise.all(this.#disturbed.values());
  }

  #disturb(name: string, act: () => Promise<void>): void {
    if (this.#disturbed.has(name)) return;
    const over = act().then(() => void this.#disturbed.delete(name));
    // The next call of undisturbed() throws.
    over.catch(() => {});
    this.#disturbed.set(name, over);
  }

  #daemon(name: string): Daemon {
    const cluster = this.#cluster;
    const [daemon, node = ''] = name.split('/');
    if (daemon === 'controller') return cluster.controller.daemon;
    if (daemon === 'agent') return cluster.agents.get(node)!.daemon;
    if (daemon === 'ovn-controller') return cluster.bed.node(node).daemon(daemon);
    return cluster.bed.central.daemon(daemon as 'ovn-northd');
  }

  async #restart(name: string): Promise<void> {
    const cluster = this.#cluster;
    const [daemon, node = ''] = name.split('/');
    if (daemon === 'controller') return this.#restartController();
    if (daemon === 'agent') return cluster.restartAgent(node, agentOptions);
    if (daemon !== 'ovn-controller') return cluster.bed.central.restart(daemon as 'ovn-northd');
    // The bundled OVN has this setting too: operator/ovn/steps/controller.ts.
    const setting = 'external_ids:ovn-ofctrl-wait-before-clear=8000';
    await cluster.bed.node(node).vsctl('--no-wait', 'set', 'Open_vSwitch', '.', setting);
    await cluster.bed.node(node).restart('ovn-controller');
  }

  /** Frees the Lease, instead of waiting until it expires. */
  async #restartController(): Promise<void> {
    const { api } = this.#cluster.bed.kube;
    await this.#cluster.controller.kill();
    const leases = `/apis/coordination.k8s.io/v1/namespaces/${systemNamespace}/leases`;
    const { items } = await api.call<{ readonly items: readonly KubeObject[] }>('GET', leases);
    for (const { metadata } of items.filter((each) => each.metadata.name.includes('controller')))
      await api.call('PATCH', `${leases}/${metadata.name}`, { spec: { holderIdentity: '' } });
    await this.#cluster.restartController(controllerOptions);
  }
}
