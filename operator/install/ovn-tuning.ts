/** The settings by which an admin fits the bundled OVN to a large or slow cluster. */
import type { BundledOvnSettings, CentralContainer } from './settings.ts';

/** The default requests. Every new pod waits for ovn-northd, and on a crowded node its share of the processors follows its request. */
export const centralRequests = {
  northbound: { cpu: '50m', memory: '130Mi' },
  southbound: { cpu: '50m', memory: '130Mi' },
  northd: { cpu: '200m', memory: '130Mi' },
  relay: { cpu: '50m', memory: '150Mi' },
} as const satisfies Record<CentralContainer, object>;

/** The `resources` of a container of `ovn-central`. */
export const centralResources = ({ resources }: BundledOvnSettings, name: CentralContainer): object => ({
  ...resources?.[name],
  requests: { ...centralRequests[name], ...resources?.[name]?.requests },
});

/** The environment from which the databases take their election timer, and their clients the interval of their probes. */
export const timerEnvironment = ({ electionTimerSeconds }: BundledOvnSettings): readonly object[] =>
  electionTimerSeconds === undefined ? [] : [{ name: 'ELECTION_TIMER_SECONDS', value: String(electionTimerSeconds) }];
