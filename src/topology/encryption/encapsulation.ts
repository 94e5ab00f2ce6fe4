/**
 * Changes the encapsulation under encryption. Older releases of OVN send to a node in the encapsulation that this node has chosen, whether or not
 * the sender's agent runs. So no node may choose one before all nodes guard its port, and no node may open a port before all have left it.
 *
 *   Geneve ─▶ Geneve, next VXLAN ─▶ VXLAN, previous Geneve ─▶ VXLAN
 *
 * Both steps also wait for nodes that are not Ready, because their tunnels may still work.
 */
import type { NodeNetworkEncryption } from '../../api/index.ts';
import type { EncapsulationState, EncryptionState } from '../../model/encryption.ts';
import type { Encapsulation } from '../../net/tunnel.ts';

/** What these functions need of a node. */
interface Reporter {
  /** Whether it may have tunnels. Otherwise its agent applies the present step before it creates any. */
  readonly isConfigured: boolean;
  readonly report: NodeNetworkEncryption | undefined;
}

/** What a step depends on. */
interface Change<Member extends Reporter = Reporter> {
  /** The one that the NetworkConfig asks for. */
  readonly encapsulation: Encapsulation;
  readonly state: EncryptionState | undefined;
  readonly members: readonly Member[];
}

const only = (encapsulation: Encapsulation): EncapsulationState => ({
  encapsulation,
  nextEncapsulation: undefined,
  previousEncapsulation: undefined,
});

/** During a change: the encapsulation that nodes guard beside the one in use. */
export const otherEncapsulation = (state: EncryptionState | undefined): Encapsulation | undefined =>
  state?.nextEncapsulation ?? state?.previousEncapsulation;

/** The nodes for which a change waits. */
export const holdingEncapsulation = <Member extends Reporter>({ state, members }: Change<Member>): readonly Member[] =>
  otherEncapsulation(state)
    ? members.filter(({ isConfigured, report }) => isConfigured && report?.tunnelRevision !== state?.revision)
    : [];

/** The fields after the next step; `undefined` if none is due. */
export function encapsulationStep(situation: Change, state: EncryptionState): EncapsulationState | undefined {
  const { encapsulation: wanted } = situation;
  const { encapsulation: used, nextEncapsulation: next, previousEncapsulation: previous } = state;
  if (used === undefined) return only(wanted);
  const isApplied = holdingEncapsulation(situation).length === 0;
  if (used === wanted) return next || (previous && isApplied) ? only(used) : undefined;
  // In the other phases clear packets are expected. All nodes still guard the previous encapsulation.
  if (state.phase !== 'Enforced' || previous || (next && isApplied))
    return { ...only(wanted), previousEncapsulation: used };
  return next ? undefined : { ...only(used), nextEncapsulation: wanted };
}

/** The fields of a first state. @param enforcing the reports of the nodes that enforce encryption already, because the status was lost */
export function firstEncapsulation(
  wanted: Encapsulation,
  enforcing: readonly NodeNetworkEncryption[],
): EncapsulationState {
  const reported = enforcing.flatMap(({ encapsulations = [] }) => encapsulations);
  const [used = wanted] = reported;
  if (used !== wanted) return { ...only(used), nextEncapsulation: wanted };
  return { ...only(used), previousEncapsulation: reported.find((each) => each !== used) };
}
