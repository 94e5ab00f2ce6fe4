/** The CNI operations when another plugin gives pods eth0. The ADD of eth0 comes through the drop-in file, and all others come from Multus. */
import { mainInterface } from '../../../src/model/addressing/pod-ip.ts';
import type { PodRef } from '../../../src/node/pods/pod-assignment.ts';
import { type Attachment, CniError, cniCodes } from '../../cni/spec.ts';
import { type Assignments, whenSeen } from '../pods/await-assignment.ts';
import type { AddRequest, DelRequest } from '../pods/cni-request.ts';
import type { Sandboxes } from '../pods/cni-server.ts';
import type { Ports } from '../pods/sandbox.ts';
import type { PodSandboxes } from '../pods/sandboxes.ts';

/** containerd can't reload its configuration during an ADD, and starts no pod while it waits to reload. */
export const ADD_LIMIT_MS = 10_000;

/** How {@link ChainedSandboxes} is set up. */
export interface ChainedSandboxesOptions {
  readonly sandboxes: Pick<PodSandboxes, 'add' | 'del'>;
  readonly ports: Pick<Ports, 'get' | 'list'>;
  readonly assignments: Assignments;
  /** The interfaces that a pod gets at its start; `undefined` until the agent has seen the pod and all NetworkAttachments. */
  readonly interfacesOf: (pod: PodRef) => readonly string[] | undefined;
  /** Why the agent may not have heard of a new pod. */
  readonly withoutNews: () => string | undefined;
}

/** The sandboxes of one node. A pod that no NetworkAttachment selects needs neither Open vSwitch nor the controller. */
export class ChainedSandboxes implements Sandboxes {
  readonly #options: ChainedSandboxesOptions;

  constructor(options: ChainedSandboxesOptions) {
    this.#options = options;
  }

  async addChained(request: AddRequest, signal: AbortSignal): Promise<void> {
    const { sandboxes, ports, assignments } = this.#options;
    const endsAt = performance.now() + ADD_LIMIT_MS;
    const added: AddRequest[] = [];
    try {
      // One after the other: of two routes to equal ranges, the kernel prefers the older.
      for (const ifname of await this.#awaitInterfaces(request.pod, signal)) {
        const each = { ...request, ifname };
        // Multus may have given this name to another of our interfaces, which `add` refuses.
        const assignment = assignments.of(request.pod, ifname);
        if (assignment.state === 'assigned' && assignment.port === ports.get(each)?.port) continue;
        await sandboxes.add(each, signal, endsAt);
        added.push(each);
      }
    } catch (error) {
      await Promise.allSettled(added.map((each) => sandboxes.del({ ...each, command: 'DEL' })));
      throw error;
    }
  }

  async add(request: AddRequest, signal: AbortSignal): Promise<Attachment> {
    if (request.ifname !== mainInterface)
      return await this.#options.sandboxes.add(request, signal, performance.now() + ADD_LIMIT_MS);
    throw new CniError(
      cniCodes.invalidConfiguration,
      'Subnetes runs beside another network plugin, which gives pods eth0: request an additional interface instead',
    );
  }

  /** For eth0 it releases all our interfaces of the sandbox. */
  async del(request: DelRequest): Promise<void> {
    const { sandboxes, ports } = this.#options;
    if (ports.list().some(({ containerId }) => containerId === request.containerId)) await sandboxes.del(request);
  }

  /** A failed CHECK would make the runtime replace a pod whose eth0 works. */
  async check(): Promise<void> {}

  /** A GC lists the attachments of one network only, so it can't tell which of our interfaces are unused. */
  async gc(): Promise<void> {}

  /** A failed STATUS would make the node NotReady. */
  async status(): Promise<void> {}

  #awaitInterfaces(pod: PodRef, signal: AbortSignal): Promise<readonly string[]> {
    const { assignments, interfacesOf, withoutNews } = this.#options;
    return whenSeen(assignments, pod, mainInterface, { signal, lateAfterMs: ADD_LIMIT_MS }, (isLate) => {
      const interfaces = interfacesOf(pod);
      if (interfaces || !isLate) return interfaces;
      const cause = withoutNews() ?? 'the Subnetes agent has not received the pod from the API server';
      const text = `it is not known whether a NetworkAttachment selects pod ${pod.namespace}/${pod.name}: ${cause}`;
      throw new CniError(cniCodes.tryAgainLater, text);
    });
  }
}
