/** What a member must do with its file and its server, by the plan. Pure. */
import { belongs, isFileOf, membersOf, type Plan, type Server, type ServerState, strangers } from './plan.ts';

/** What a member keeps on its disk, so that it acts rightly after a restart without the API server. */
export interface Orders {
  readonly plan: Plan;
  /** Its file must not run in phase `Adopting`: an earlier plan had stopped it. */
  readonly isBarred: boolean;
}

export type Duty =
  | { readonly is: 'stop' }
  /** Stop, and replace the file by that of a new cluster with the same rows. */
  | { readonly is: 'found'; readonly address: string; readonly since: number }
  /** Stop, and replace the file by one that would join the cluster. */
  | { readonly is: 'prepare'; readonly cluster: string; readonly address: string; readonly others: readonly string[] }
  | { readonly is: 'run' }
  /** Run, and remove a server from the cluster. */
  | { readonly is: 'remove'; readonly server: Server }
  /** Run, and leave the cluster. */
  | { readonly is: 'leave' };

/**
 * @param isCurrent whether the API server gave the plan after the state was read. Each server in that state's configuration that the plan does
 * not want is then retired for good. Without such a plan a member changes neither its file nor the cluster.
 */
export function dutyOf(orders: Orders | undefined, node: string, state: ServerState, isCurrent: boolean): Duty {
  const { file, raft } = state;
  if (orders === undefined || orders.plan.phase === 'Adopting')
    return { is: file && !orders?.isBarred ? 'run' : 'stop' };
  const { plan } = orders;
  const { founder, cluster } = plan;
  if (founder?.node === node && isCurrent) return { is: 'found', address: founder.address, since: founder.since };
  const seat = plan.seats.find((each) => each.node === node);
  if (plan.phase !== 'Serving' || seat === undefined || cluster === undefined) return { is: 'stop' };
  const others = membersOf(plan).map(({ address }) => address);
  if (seat.state === 'idle' && isCurrent && others.length > 0)
    return { is: 'prepare', cluster, address: seat.address, others };
  if (!isFileOf(plan, seat, file)) return { is: 'stop' };
  if (!isCurrent || !raft?.isLeader || !raft.isConnected) return { is: 'run' };
  if (!belongs(seat)) return { is: raft.servers.length > 1 ? 'leave' : 'run' };
  const [server] = strangers(plan, raft);
  return server ? { is: 'remove', server } : { is: 'run' };
}

/** The orders after a new plan has arrived. */
export function ordersOf(plan: Plan, before: Orders | undefined, node: string, state: ServerState): Orders {
  if (plan.phase === 'Adopting') return { plan, isBarred: before?.isBarred ?? false };
  return { plan, isBarred: dutyOf({ plan, isBarred: false }, node, state, false).is !== 'run' };
}

/** Whether the database's readers may see it: ovn-northd the northbound one, the nodes the southbound one. */
export const isOpen = (orders: Orders | undefined): boolean =>
  orders === undefined ||
  orders.plan.phase === 'Adopting' ||
  (orders.plan.phase === 'Serving' && !orders.plan.isFilling);
