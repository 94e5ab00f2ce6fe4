/** The settings by which an admin fits the bundled OVN to a large or slow cluster. */
import type { BundledOvnSettings } from './settings.ts';

/** The environment from which the databases take their election timer, and their clients the interval of their probes. */
export const timerEnvironment = ({ electionTimerSeconds }: BundledOvnSettings): readonly object[] =>
  electionTimerSeconds === undefined ? [] : [{ name: 'ELECTION_TIMER_SECONDS', value: String(electionTimerSeconds) }];
