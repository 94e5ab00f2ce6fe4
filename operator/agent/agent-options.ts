/** What an agent needs to know of its node and of its surroundings. */

import type { Registry } from 'prom-client';
import type { NodeNetworkResolver } from '../../src/api/index.ts';
import type { KubeClient, KubeConnection } from '../../src/kube/index.ts';
import type { Log } from '../../src/log.ts';
import type { Role } from '../../src/model/role.ts';
import type { LocalDatabaseOptions } from './local-database.ts';
import type { Datapath } from './pods/pod-link.ts';

/** How an agent is set up. */
export type AgentOptions = {
  /** Name of the Node. */
  readonly node: string;
  /** The installation's role; Primary when absent. */
  readonly role?: Role;
  readonly connection: KubeConnection;
  /** Where the local database is: `unix:FILE`. */
  readonly ovs: string;
  /** Opens the connection to it; over a socket of this process when absent. */
  readonly openDatabase?: LocalDatabaseOptions['open'];
  /** The southbound servers for ovn-controller; those of the NetworkConfig when absent. */
  readonly southbound: readonly string[] | undefined;
  /** Where the plugin finds the agent. */
  readonly cniSocket: string;
  /** The DNS settings that pods inherit from the node. */
  readonly resolver?: NodeNetworkResolver | undefined;
  /** Where the container runtime looks for network configurations. */
  readonly cniConfDirectory: string;
  /** Where it looks for CNI plugins. */
  readonly cniBinDirectory: string;
  /** The CNI plugin to install and the folder where the container runtime looks for it; absent: it is installed by other means. */
  readonly plugin?: { readonly source: string; readonly folder: string } | undefined;
  /** Where the node's own files are, for devices of pods; found through process 1 when absent. */
  readonly nodeRoot?: string | undefined;
  /** The kind of datapath; found out when absent. */
  readonly datapath: Datapath | undefined;
  /** How the agent probes other nodes through the overlay; absent: not at all. */
  readonly probes?: { readonly intervalMs: number } | undefined;
  /** Whether it resumes connections that a policy allows again, and those of migrated machines. That needs a running ovs-vswitchd. */
  readonly resumesConnections?: boolean;
  /** The agent's version. */
  readonly version: string;
  readonly log: Log;
  readonly observeCall?: NonNullable<ConstructorParameters<typeof KubeClient>[1]>['observe'];
  /** Where each task adds its metrics. Without it, the agent reads no counters of the kernel or of Open vSwitch. */
  readonly registry?: Registry;
  /** Called with a bug of the agent: its state is unknown, so the process must end. */
  readonly onBug: (error: unknown) => void;
};
