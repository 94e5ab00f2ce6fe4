/**
 * A node that is not fit gives traffic up only to a better one. Its agent reads the reports of a few other nodes for that, so the decision
 * needs no controller. The agent of a fit node reads none.
 */

import type { Inputs } from '../../model/facts.ts';
import { nameHash } from '../../model/name-hash.ts';
import { ownNodes } from '../../model/own-nodes.ts';
import { compare } from '../../model/precedence.ts';
import type { Derivation, World } from '../../store/store.ts';
import { type Duty, isImpaired, judge, rankOf } from '../../topology/health/fitness.ts';
import type { AgentInputs } from '../facts.ts';
import { ownFitness } from './own-fitness.ts';

/** The result of a search for a better node. */
export interface Relief {
  /** `pending`: the report that decides has not been read yet. */
  readonly state: 'none' | 'pending' | 'found';
  /** The nodes whose reports the agent must watch. */
  readonly asked: readonly string[];
}

/** What a node wants to give up, and who could take it. */
export interface Handover {
  readonly duty: Duty;
  readonly candidates: () => readonly string[];
  /** Whether a node's report shows that it attracts this traffic already. */
  readonly hasTakenOver?: (report: Inputs['NodeNetwork']) => boolean;
}

/** If so many other nodes are no better, the fault is taken for one of the whole cluster. */
const MAX_ASKED = 8;

/** Searches for a node that is better than this one. Each node asks the others in an order of its own. */
export function reliefOf(
  world: World<AgentInputs>,
  node: string,
  { duty, candidates, hasTakenOver }: Handover,
): Relief {
  const own = ownFitness(world, node, duty);
  const asked: string[] = [];
  if (own.grade === 'fit') return { state: 'none', asked };
  const rankWith = (name: string, report?: Inputs['NodeNetwork']): number =>
    rankOf(judge(world, { node: world.get('Node', name), report }, duty));
  const promising = candidates()
    .filter((name) => name !== node && world.get('Node', name)?.ready)
    .map((name) => ({ name, rank: rankWith(name), hash: nameHash(`${node} ${name}`) }))
    .filter(({ rank }) => rank < rankOf(own))
    .sort((a, b) => a.rank - b.rank || compare(a.hash, b.hash));
  for (const { name } of promising.slice(0, MAX_ASKED)) {
    asked.push(name);
    const known = world.get('Successor', name);
    if (!known) return { state: 'pending', asked };
    const { report } = known;
    if (report && rankWith(name, report) < rankOf(own) && (hasTakenOver?.(report) ?? true))
      return { state: 'found', asked };
  }
  return { state: 'none', asked };
}

/** Whether the node should fail the health checks of load balancers. A cordon is no reason for that, as with kube-proxy. */
export const healthCheckRelief: Derivation<AgentInputs, Relief, [node: string, policy: 'Cluster' | 'Local']> = {
  name: 'healthCheckRelief',
  compute(world, node, policy) {
    const duty: Duty = policy === 'Local' ? { isLocal: true } : { isBalanced: true };
    if (!isImpaired(ownFitness(world, node, duty))) return { state: 'none', asked: [] };
    return reliefOf(world, node, { duty, candidates: () => world.derive(ownNodes, '') });
  },
};
