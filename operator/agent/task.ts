/** A task exchanges messages, such as CNI requests. The kernel's reconciler maintains state. Each gets the core of the agent, subscribes to what it needs, and is listed in tasks/index.ts. */

import type { KubeClient } from '../../src/kube/index.ts';
import type { Log } from '../../src/log.ts';
import type { AgentInputs } from '../../src/node/facts.ts';
import type { Line } from '../../src/reconcile/line.ts';
import type { Store } from '../../src/store/store.ts';
import type { AgentOptions } from './agent-options.ts';
import type { ConnectionReconciler } from './connections/reconciler.ts';
import type { FactsOf, Followed } from './followed.ts';
import type { HostState } from './host-state.ts';
import type { LocalDatabase } from './local-database.ts';
import type { NodeKernel } from './node-kernel.ts';
import type { SandboxPorts } from './pods/sandbox-ports.ts';
import type { Readiness } from './readiness.ts';
import type { WatchChoice } from './watch-choice.ts';

/** What all tasks share. */
export interface Core {
  readonly options: AgentOptions;
  readonly node: string;
  readonly log: Log;
  readonly client: KubeClient;
  readonly store: Store<AgentInputs>;
  readonly line: Line<AgentInputs>;
  readonly facts: FactsOf;
  readonly followed: Followed;
  readonly database: LocalDatabase;
  readonly ports: SandboxPorts;
  readonly host: HostState;
  readonly kernel: NodeKernel;
  readonly connections: ConnectionReconciler;
  readonly readiness: Readiness;
  readonly watches: WatchChoice;
}

/** The moments at which the agent calls a task, in the order of the list. */
export interface Task {
  /** Before the agent connects to anything. */
  start?(): Promise<void> | void;
  /** When the local database is known, and before the line writes it. The API server may not have answered yet. */
  recall?(): Promise<void> | void;
  /** When the line runs. */
  run?(): Promise<void> | void;
  /** After each change of the store, once all watches are complete. */
  storeChanged?(): void;
  /** With each line of the node's `ip monitor`; the empty line means that lines were missed. */
  linkChanged?(line: string): void;
  /** Resolves when nothing is under way any more. */
  stop?(): unknown;
}
