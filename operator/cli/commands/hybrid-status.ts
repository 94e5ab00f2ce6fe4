/** What `subnetes status` says about the hybrid overlay. */
import type { HybridOverlayOmission, NetworkConfig } from '../../../src/api/index.ts';
import { marked } from '../report.ts';

/** The state of the hybrid overlay. */
export interface HybridStatus {
  /** Whether it is in effect as written, and leaves nobody out. */
  readonly ready: boolean;
  /** How many foreign nodes and endpoints are connected, of how many; absent while it is not in effect. */
  readonly connected?: string;
  /** Whether it is clear although the nodes' own tunnels are encrypted. */
  readonly isClear: boolean;
  /** Why the spec is refused. */
  readonly refusal?: string;
  readonly omitted: readonly HybridOverlayOmission[];
}

/** Why the hybrid overlay of a NetworkConfig is refused. Nothing else makes one of these conditions False. */
export const hybridRefusalOf = (config: Pick<NetworkConfig, 'status'>): string | undefined =>
  config.status?.conditions?.find(
    ({ type, status }) => ['Accepted', 'ResolvedRefs', 'Programmed'].includes(type) && status === 'False',
  )?.message;

/** `undefined` without one. */
export function hybridOf(config: NetworkConfig | undefined): HybridStatus | undefined {
  if (!config?.spec.hybridOverlay) return undefined;
  const { connected, omitted = [] } = config.status?.hybridOverlay ?? {};
  const refusal = hybridRefusalOf(config);
  return {
    ready: connected !== undefined && refusal === undefined && omitted.length === 0,
    isClear: config.spec.encryption === 'Enabled',
    omitted,
    ...(connected === undefined ? {} : { connected }),
    ...(refusal === undefined ? {} : { refusal }),
  };
}

/** Its lines of the screen. */
export function hybridLines({ ready, connected, isClear, refusal, omitted }: HybridStatus): readonly string[] {
  const state =
    connected === undefined
      ? 'not in effect'
      : `${connected.replace('/', ' of ')} foreign nodes and endpoints are connected`;
  const text = `hybrid overlay: ${state}${isClear ? ', without encryption' : ''}${refusal === undefined ? '' : `. ${refusal}`}`;
  return [
    marked(ready ? 'ok' : refusal === undefined ? 'warning' : 'error', text),
    ...omitted.slice(0, 10).map(({ reason, message }) => `    ${reason}: ${message}`),
  ];
}
