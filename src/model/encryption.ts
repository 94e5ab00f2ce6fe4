/** The facts of encryption in the NetworkConfig. */
import { rotateKeysAnnotation } from '../api/group.ts';
import type { NetworkConfig, NetworkConfigEncryption } from '../api/index.ts';

/** What the controller has decided, and what agents follow. The counts of the status are left out: they change no node. */
export type EncryptionState = Omit<NetworkConfigEncryption, 'pairs' | 'failing' | EncapsulationField> &
  Partial<EncapsulationState>;

type EncapsulationField = 'encapsulation' | 'nextEncapsulation' | 'previousEncapsulation';

/** How far a change of the encapsulation is. Writing `undefined` removes a field from the status. */
export type EncapsulationState = { readonly [field in EncapsulationField]: NetworkConfigEncryption[field] | undefined };

/** A step of switching encryption on or off. */
export type Phase = EncryptionState['phase'];

/** Both are absent in a cluster that never had encryption. */
export interface EncryptionFacts {
  readonly encryption?: EncryptionState;
  /** The value of the annotation that asks for new keys. */
  readonly rotationRequest?: string;
}

/** `maxLength` of `status.encryption.rotation`. */
const LONGEST_REQUEST = 253;

/** The facts. */
export function encryptionFacts({ metadata, status }: NetworkConfig): EncryptionFacts {
  const request = metadata.annotations?.[rotateKeysAnnotation]?.slice(0, LONGEST_REQUEST);
  const requested = request ? { rotationRequest: request } : {};
  if (!status?.encryption) return requested;
  const { pairs: _pairs, failing: _failing, ...encryption } = status.encryption;
  return { encryption, ...requested };
}
