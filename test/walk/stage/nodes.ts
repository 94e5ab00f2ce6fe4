// The states of the nodes, and what Kubernetes would do about them: the bed has neither a scheduler nor a node controller.
import type { ManifestObject } from '../../../src/manifests/documents.ts';
import type { BedNode } from '../../support/bed/bed-node.ts';
import type { Cluster } from '../../support/bed/cluster.ts';
import type { Side } from '../../support/bed/two-clusters.ts';
import { eventually } from '../../support/packets/traffic.ts';
import { nodes } from '../steps/setting.ts';
import type { NodeState } from '../steps/step.ts';
import { agentOptions } from './cluster.ts';
import { idOfObject, type Objects, pathOf } from './objects.ts';
import { machineOf } from './pods.ts';

export class Nodes {
  /** Whether a node has left the cluster and joined it again. */
  hasRejoined = false;
  readonly #side: Side;
  readonly #cluster: Cluster;
  readonly #objects: Objects;
  #troubled: { readonly node: string; readonly state: NodeState } | undefined;

  constructor(side: Side, objects: Objects) {
    this.#side = side;
    this.#cluster = side.cluster;
    this.#objects = objects;
  }

  stateOf(node: string): NodeState {
    return this.#troubled?.node === node ? this.#troubled.state : 'healthy';
  }

  isOn(node: string): boolean {
    return this.stateOf(node) !== 'down' && this.stateOf(node) !== 'gone';
  }

  /** The nodes that have power. */
  get running(): readonly BedNode[] {
    return this.#cluster.bed.nodes.filter(({ name }) => this.isOn(name));
  }

  /** A pod or machine for a node that is off goes to the next node. */
  scheduled(object: ManifestObject): ManifestObject {
    const index = (nodes as readonly unknown[]).indexOf(object.spec?.nodeName);
    if (index < 0 || this.isOn(nodes[index]!)) return object;
    return { ...object, spec: { ...object.spec, nodeName: nodes[(index + 1) % nodes.length] } };
  }

  /** Any other node becomes healthy first. */
  async set(node: string, state: NodeState): Promise<void> {
    await this.heal();
    if (state === 'healthy') return;
    this.#troubled = { node, state };
    if (state === 'cordoned' || state === 'gone') await this.#patch(`Node ${node}`, { unschedulable: true });
    if (state === 'barred') await this.#patch(`NodeNetwork ${node}`, { gateway: 'Denied' });
    if (state === 'unplugged') await this.#cluster.bed.external.cut(node);
    if (this.isOn(node)) return;
    const isHere = ({ kind, spec }: ManifestObject): boolean => kind === 'Pod' && spec?.nodeName === node;
    for (const pod of this.#objects.cancel(isHere)) await this.#objects.put(this.scheduled(pod));
    if (state === 'gone') await this.#drain(node);
    await this.#switchOff(node);
    // The garbage collector would delete the NodeNetwork.
    if (state === 'gone') for (const kind of ['Node', 'NodeNetwork']) await this.#objects.delete(`${kind} ${node}`);
  }

  async heal(): Promise<void> {
    if (this.#troubled === undefined) return;
    const { node, state } = this.#troubled;
    const { bed } = this.#cluster;
    if (state === 'cordoned') await this.#patch(`Node ${node}`, { unschedulable: false });
    if (state === 'barred') await this.#patch(`NodeNetwork ${node}`, { gateway: 'Allowed' });
    if (state === 'unplugged') await bed.external.restore(node);
    if (state === 'gone') await bed.kube.registerNode(bed.node(node));
    this.hasRejoined ||= state === 'gone';
    if (!this.isOn(node)) await this.#switchOn(node);
    if (state === 'gone') await this.#side.declareExternalAddress(node);
    this.#troubled = undefined;
  }

  /** Each pod starts again on another node, as if it had a Deployment. Machines migrate. */
  async #drain(node: string): Promise<void> {
    const runner = this.#cluster.runners.get(node)!;
    await eventually(`${node} is drained`, 90, async () => {
      const pods = this.#objects.all('Pod').filter(({ spec }) => spec?.nodeName === node);
      for (const pod of pods.filter((each) => !each.metadata.deletionTimestamp && !machineOf(each))) {
        // The watch may lag behind a step that has deleted or replaced the pod.
        const now = await this.#cluster.bed.kube.api.callIfThere('GET', pathOf(idOfObject(pod)));
        if (now === undefined || now.metadata.uid !== pod.metadata.uid || now.metadata.deletionTimestamp) continue;
        const { name, namespace, labels } = now.metadata;
        await this.#objects.delete(idOfObject(pod));
        const again = { kind: 'Pod', metadata: { name, namespace, labels }, spec: now.spec } as ManifestObject;
        await this.#objects.put(this.scheduled(again));
      }
      return pods.length + runner.sandboxes.length === 0;
    });
  }

  /** Open vSwitch keeps running without its cables, because the bed could not start the pods' interfaces again. */
  async #switchOff(name: string): Promise<void> {
    const { bed, agents } = this.#cluster;
    const node = bed.node(name);
    await Promise.all([agents.get(name)!.kill(), node.kill('ovn-controller')]);
    await Promise.all([node.setUnderlay('down'), bed.external.cut(name)]);
    await this.#reportReady(name, 'Unknown');
  }

  async #switchOn(name: string): Promise<void> {
    const { bed } = this.#cluster;
    const node = bed.node(name);
    // A machine that boots has no flows and no tracked connections.
    await node.exec('ovs-ofctl', ['-O', 'OpenFlow15', 'del-flows', 'br-int']);
    await node.appctl('ovs-vswitchd', 'dpctl/flush-conntrack');
    await node.exec('conntrack', ['--flush']);
    await Promise.all([node.setUnderlay('up'), bed.external.restore(name)]);
    await node.start('ovn-controller');
    await this.#cluster.restartAgent(name, agentOptions);
    await this.#reportReady(name, 'True');
  }

  async #reportReady(node: string, status: string): Promise<void> {
    const conditions = [{ type: 'Ready', status, reason: 'Walk' }];
    await this.#cluster.bed.kube.api.call('PATCH', `/api/v1/nodes/${node}/status`, { status: { conditions } });
  }

  async #patch(id: string, spec: object): Promise<void> {
    await this.#cluster.bed.kube.api.callIfThere('PATCH', pathOf(id), { spec });
  }
}
