/** The facts of the hybrid overlay in the NetworkConfig. */
import type { HybridOverlayStatus, NetworkConfig } from '../../api/index.ts';

/** What the controller has decided, and what rows and agents follow. What the status only tells people is left out. */
export type HybridState = Omit<HybridOverlayStatus, 'connected' | 'omitted'>;

/** Absent in a cluster without a hybrid overlay. */
export interface HybridFacts {
  readonly hybridOverlay?: HybridState;
}

/** The facts. */
export function hybridFacts({ spec, status }: NetworkConfig): HybridFacts {
  if (!status?.hybridOverlay || status.hybridOverlay.subnet !== spec.hybridOverlay?.subnet) return {};
  const { connected: _connected, omitted: _omitted, ...hybridOverlay } = status.hybridOverlay;
  return { hybridOverlay };
}
