/** Keeps the flows of src/kernel/blocked-replies.ts in OVN's bridge. ovn-controller deletes all flows when it connects, and does not report that. */

import {
  blockingFlowsRequest,
  hasRetryFlows,
  retryFlows,
  retryFlowsRequest,
} from '../../../src/kernel/blocked-replies.ts';
import { integrationBridge } from '../../../src/model/port-names.ts';
import { exchange } from '../host/bridge-socket.ts';
import { CommandError } from '../host/command.ts';
import { Poller } from '../host/poller.ts';
import type { Core, Task } from '../task.ts';

/** Milliseconds between two checks. A server retransmits for minutes, so a gap only delays its connection. */
const CHECK_MS = 10_000;

async function keepFlows(): Promise<void> {
  const ask = (request: Buffer) => exchange(integrationBridge, request, CHECK_MS);
  if (hasRetryFlows(await ask(retryFlowsRequest()))) return;
  const flows = retryFlows(await ask(blockingFlowsRequest()));
  if (flows.length > 0) await ask(Buffer.concat(flows));
}

/** The task. */
export function blockedReplies({ options: { resumesConnections, onBug }, log }: Core): Task {
  if (!resumesConnections) return {};
  const poller = new Poller<unknown>(
    CHECK_MS,
    () => keepFlows().catch((error: unknown) => error),
    (error) => {
      if (error instanceof CommandError) log.debug('cannot add the flows that resume denied connections', { error });
      else if (error !== undefined) onBug(error);
    },
  );
  return { run: () => poller.start(), stop: () => poller.stop() };
}
