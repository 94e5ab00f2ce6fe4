/** What an agent needs to know of its node and of its surroundings. */

import type { NeighbourTable } from '../../src/kernel/neighbour-tables.ts';
import type { KubeClient, KubeConnection } from '../../src/kube/index.ts';
import type { Log } from '../../src/log.ts';
import type { LineObserver } from '../../src/reconcile/line.ts';
import type { Drops } from './flows/drop-counters.ts';
import type { OutsideBytes } from './gateways/byte-metrics.ts';
import type { LocalDatabaseOptions } from './local-database.ts';
import type { ProbeObserver } from './metrics.ts';
import type { Datapath } from './pods/pod-link.ts';
import type { AddTimes } from './pods/sandboxes.ts';

/** How an agent is set up. */
export type AgentOptions = {
  /** Name of the Node. */
  readonly node: string;
  readonly connection: KubeConnection;
  /** Where the local database is: `unix:FILE`. */
  readonly ovs: string;
  /** Opens the connection to it; over a socket of this process when absent. */
  readonly openDatabase?: LocalDatabaseOptions['open'];
  /** The southbound servers for ovn-controller; those of the NetworkConfig when absent. */
  readonly southbound: readonly string[] | undefined;
  /** Where the plugin finds the agent. */
  readonly cniSocket: string;
  /** Where the container runtime looks for network configurations. */
  readonly cniConfDirectory: string;
  /** The CNI plugin to install and the folder where the container runtime looks for it; absent: it is installed by other means. */
  readonly plugin?: { readonly source: string; readonly folder: string } | undefined;
  /** Where the node's own files are, for devices of pods; found through process 1 when absent. */
  readonly nodeRoot?: string | undefined;
  /** The kind of datapath; found out when absent. */
  readonly datapath: Datapath | undefined;
  /** How the agent probes other nodes through the overlay; absent: not at all. */
  readonly probes?: { readonly intervalMs: number; readonly observer: ProbeObserver } | undefined;
  /** The agent's version. */
  readonly version: string;
  readonly log: Log;
  readonly observeCall?: NonNullable<ConstructorParameters<typeof KubeClient>[1]>['observe'];
  readonly observer?: LineObserver;
  /** Told how long each part of an ADD took. */
  readonly observeAdd?: (times: AddTimes) => void;
  /** Called after each change of the kernel, with the kind of its object. */
  readonly observeKernel?: (kind: string) => void;
  /** Called with the packets that policies have dropped; they are not counted when absent. */
  readonly observeDrops?: (drops: Drops) => void;
  /** Called with each reading of the meters of Gateways and floating addresses; they are not read when absent. */
  readonly observeOutsideBytes?: (all: readonly OutsideBytes[]) => void;
  /** Called with each reading of the kernel's neighbour tables; they are not read when absent. */
  readonly observeNeighbours?: (tables: readonly NeighbourTable[]) => void;
  /** Called with the number of commands that changed the BGP speaker. */
  readonly observeSpeaker?: (commands: number) => void;
  /** Called with a bug of the agent: its state is unknown, so the process must end. */
  readonly onBug: (error: unknown) => void;
};
