/** Serves the container runtime beside another network plugin. */
import { dirname } from 'node:path';
import type { CoreObject } from '../../../src/model/kubernetes/kubernetes-objects.ts';
import { local } from '../../../src/node/facts.ts';
import { markedNamespaces } from '../../../src/node/pods/beside.ts';
import { ChainedSandboxes } from '../beside/chained-sandboxes.ts';
import { DropIns } from '../beside/drop-ins.ts';
import { EndedSandboxes } from '../beside/ended-sandboxes.ts';
import { rememberSetting } from '../host/original-settings.ts';
import type { StoreAssignments } from '../pods/assignments.ts';
import { CniServer } from '../pods/cni-server.ts';
import type { PodSandboxes } from '../pods/sandboxes.ts';
import { nodeRoot } from '../pods/virtual-function.ts';
import type { Core, Task } from '../task.ts';

/** The part of the task `pods` that differs from the primary plugin's. */
export function chainedPlugin(core: Core, sandboxes: PodSandboxes, assignments: StoreAssignments): Task {
  const { options, node, store, ports, followed, readiness, kernel, log } = core;
  let hasAttachments = false;
  const chained = new ChainedSandboxes({
    sandboxes,
    ports,
    assignments,
    interfacesOf: (pod) => (hasAttachments ? assignments.interfacesAtStart(pod) : undefined),
    withoutNews: () => readiness.withoutRecentNews,
  });
  const server = new CniServer({ path: options.cniSocket, sandboxes: chained, log });
  const ended = new EndedSandboxes(ports, sandboxes, log);
  const dropIns = new DropIns({
    node,
    confFolder: options.cniConfDirectory,
    binFolder: options.cniBinDirectory,
    source: options.plugin?.source,
    socket: options.cniSocket,
    root: options.nodeRoot ?? nodeRoot,
    runtime: () => (store.raw('Node', node) as CoreObject | undefined)?.status?.nodeInfo?.containerRuntimeVersion ?? '',
    listenAgain: () => server.listenAgain(),
    onFacts: (facts) => core.facts('DropIn')(local, facts),
    log,
  });
  followed.add(
    'marked namespaces',
    (world) => world.derive(markedNamespaces, ''),
    (namespaces) => {
      hasAttachments = true;
      dropIns.want(namespaces);
    },
  );
  kernel.onChanging((object) => {
    if (object.kind === 'Sysctl' && object.in === undefined)
      rememberSetting(dirname(options.cniSocket), object.path, log);
  });
  return {
    // Before Open vSwitch answers, which pods that are not selected do not need.
    async start() {
      await server.listen();
      await dropIns.start();
    },
    run: () => ended.start(),
    linkChanged: (line) => ended.receive(line),
    stop: () => Promise.all([server.close(), dropIns.stop(), ended.stop()]),
  };
}
