// Waits until the switches have forwarded the packets that are queued for them.
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { patient } from '../../../tools/patience.ts';
import type { BedNode } from '../../support/bed/bed-node.ts';
import { kernelDatapath } from '../../support/bed/datapath.ts';
import { awaitMainLoop } from './ovn.ts';

function hasBusyHandler(node: BedNode): boolean {
  try {
    const monitor = node.daemon('ovs-vswitchd').program;
    const threads = `/proc/${readFileSync(`/proc/${monitor}/task/${monitor}/children`, 'utf8').trim()}/task`;
    return readdirSync(threads).some((id) => /\(handler\d+\) [RD]/.test(readFileSync(`${threads}/${id}/stat`, 'utf8')));
  } catch {
    // The thread or the process has just ended.
    return false;
  }
}

/**
 * The main loop of ovs-vswitchd forwards for the userspace datapath, and its handler threads take the kernel's upcalls.
 * A handler can drop a recirculated packet that has waited for more than 250 ms, and then logs "no recirculation data".
 */
export async function awaitUpcalls(nodes: readonly BedNode[]): Promise<void> {
  await Promise.all(nodes.map(awaitMainLoop));
  // A forwarding loop keeps a handler busy for ever. The check must go on to report it.
  const deadline = performance.now() + patient(1_000);
  while (kernelDatapath && nodes.some(hasBusyHandler) && performance.now() < deadline) await delay(50);
}
