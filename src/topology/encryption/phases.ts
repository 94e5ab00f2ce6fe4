/**
 * The phases of encryption. Each step is safe beside nodes that are still one step behind, and the next one waits for all Ready nodes.
 *
 *   off ─▶ Starting ─▶ Enforced ─▶ Opening ─▶ Stopping ─▶ off
 *
 *   Starting   nodes accept both, and encrypt to each peer after a handshake
 *   Enforced   nodes drop clear tunnel packets; a second generation of keys comes and goes here
 *   Opening    nodes accept both again, and still encrypt
 *   Stopping   nodes send clear, and still decrypt
 */
import type { NodeNetworkEncryption } from '../../api/index.ts';
import type { EncryptionState } from '../../model/encryption.ts';
import type { Encapsulation } from '../../net/tunnel.ts';
import { generationAfter } from '../../net/wireguard.ts';
import { encapsulationStep, firstEncapsulation } from './encapsulation.ts';
import { awaitsKeys, newestGeneration } from './state.ts';

/** A node with a NodeNetwork. */
export interface Member {
  readonly name: string;
  /** Whether its Node is Ready. */
  readonly ready: boolean;
  /** Whether it may have tunnels already. After an installation by Helm, agents report before there is a NetworkConfig. */
  readonly isConfigured: boolean;
  /** Absent: its agent has not heard of encryption, or is older than that. */
  readonly report: NodeNetworkEncryption | undefined;
  /** The generations in which other nodes know its present key. */
  readonly published: readonly number[];
}

/** Everything that the next step depends on, except the time. */
export interface Situation {
  readonly isWanted: boolean;
  /** The encapsulation that the NetworkConfig asks for. */
  readonly encapsulation: Encapsulation;
  /** `metadata.generation` of the NetworkConfig. */
  readonly edition: number;
  readonly rotationRequest: string | undefined;
  readonly state: EncryptionState | undefined;
  readonly members: readonly Member[];
  /** What nodes must confirm while the state awaits keys. */
  readonly digest: string | undefined;
}

/** Milliseconds after which keys are replaced: 30 days. */
export const KEY_LIFETIME_MS = 30 * 86_400_000;

/** Whether a node's agent says that it has no key, and why. */
export const cannotEncrypt = (
  report: { readonly problem?: string | undefined; readonly keys?: readonly unknown[] | undefined } | undefined,
): boolean => report?.problem !== undefined && (report.keys ?? []).length === 0;

/** The nodes for which the next step waits. */
export function laggards({ state, members, digest }: Situation): readonly Member[] {
  if (!state) return [];
  // Without any Ready node, the API server is probably cut off, and readiness says nothing about packets.
  const counted = members.some(({ ready }) => ready) ? members.filter(({ ready }) => ready) : members;
  const hasApplied = ({ report }: Member) => report?.phase === state.phase && report.revision === state.revision;
  // A node without a report has published no key, so nothing depends on it.
  if (state.phase === 'Opening' || state.phase === 'Stopping')
    return counted.filter((member) => member.report && !hasApplied(member));
  const isDone = (member: Member): boolean =>
    hasApplied(member) &&
    (!awaitsKeys(state) || (member.published.includes(newestGeneration(state)) && member.report?.confirmed === digest));
  if (state.phase === 'Enforced') return counted.filter((member) => !cannotEncrypt(member.report) && !isDone(member));
  // Ready or not, such a node would go on sending clear.
  return members.filter((member) => cannotEncrypt(member.report) || (counted.includes(member) && !isDone(member)));
}

/** The state after one step, which may be the present one. @param now milliseconds since 1970 */
export function nextState(situation: Situation, now: number): EncryptionState | undefined {
  const { isWanted, state, rotationRequest } = situation;
  const rotatedAt = `${new Date(now).toISOString().slice(0, 19)}Z`;
  const requested = rotationRequest === undefined ? {} : { rotation: rotationRequest };
  if (!state) return isWanted ? { ...firstState(situation), rotatedAt, ...requested } : undefined;
  const step = (change: Partial<EncryptionState>) => ({ ...state, ...change, revision: state.revision + 1 });
  const isOn = state.phase === 'Starting' || state.phase === 'Enforced';
  // Also from Starting: a node may still enforce.
  if (isWanted !== isOn) return step({ phase: isWanted ? 'Starting' : 'Opening' });
  const encapsulation = encapsulationStep(situation, state);
  if (encapsulation) return step(encapsulation);
  if (state.phase === 'Enforced' && state.generations.length === 1) {
    const isRequested = rotationRequest !== undefined && rotationRequest !== state.rotation;
    const isDue = isRequested || now - Date.parse(state.rotatedAt) >= KEY_LIFETIME_MS;
    const newest = newestGeneration(state);
    return isDue ? step({ generations: [newest, generationAfter(newest)], ...requested }) : state;
  }
  if (laggards(situation).length > 0) return state;
  if (state.phase === 'Starting') return step({ phase: 'Enforced' });
  if (state.phase === 'Enforced') return step({ generations: [newestGeneration(state)], rotatedAt });
  return state.phase === 'Opening' ? step({ phase: 'Stopping' }) : undefined;
}

function firstState({ members, edition, encapsulation }: Situation): Omit<EncryptionState, 'rotatedAt'> {
  // The status was lost, for example because the NetworkConfig was created again. Nodes that enforce must not fall back.
  const enforcing = members
    .toSorted((a, b) => Number(b.ready) - Number(a.ready))
    .flatMap(({ report, published, ready }) => {
      // A node that is not Ready can have missed new keys, or the end of an earlier time. After that it has no NodeKey.
      const generations = ready ? (report?.keys ?? []).map(({ generation }) => generation) : published;
      return report?.phase === 'Enforced' && generations.length > 0 ? [{ report, generations }] : [];
    });
  const first = {
    revision: 1,
    ...firstEncapsulation(
      encapsulation,
      enforcing.map(({ report }) => report),
    ),
  };
  if (enforcing[0]) return { ...first, phase: 'Enforced', generations: enforcing[0].generations };
  // Not one of an earlier time: a slow node may be about to delete that key, even before it has reported it.
  const used = new Set(members.flatMap(({ report }) => report?.keys ?? []).map(({ generation }) => generation));
  let generation = generationAfter(edition - 1);
  for (let left = used.size; left > 0 && used.has(generation); left--) generation = generationAfter(generation);
  // In a new cluster there is no traffic to keep up.
  const phase = members.some(({ isConfigured }) => isConfigured) ? 'Starting' : 'Enforced';
  return { ...first, phase, generations: [generation] };
}
