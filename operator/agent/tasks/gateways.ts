/** What the node does for the Gateways that it carries. */
import { dirname } from 'node:path';
import { NodeGateways } from '../gateways/node-gateways.ts';
import type { Core, Task } from '../task.ts';

/** The task. */
export function gateways({ options, node, store, client, facts, followed, connections, log }: Core): Task {
  const folder = dirname(options.cniSocket);
  const { onBug } = options;
  const all = new NodeGateways({ node, store, client, connections, folder, onFacts: facts('Gateways'), onBug, log });
  all.follow(followed);
  return { start: () => all.recall(), stop: () => all.stop() };
}
