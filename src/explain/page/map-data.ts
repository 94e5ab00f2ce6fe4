/** Who talks to whom, as the page gets it. Types only, because the browser's code imports them. */

/** A workload, or all ends of another kind. */
export interface Talker {
  readonly key: string;
  /** `Deployment`, `Pod`, `Service`, or empty. */
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly vpc?: string;
}

/** The connections of a {@link Talk} on one port that the same policies decided. */
export interface TalkPort {
  /** `TCP 5432`. */
  readonly port: string;
  readonly count: number;
  readonly last: string;
  /** Such as `NetworkPolicy shop/db`; only a kind for what the reader may not know. */
  readonly decidedBy: readonly string[];
  /** Why it was dropped; the names follow it. */
  readonly cause?: string;
  /** They were open before the watch, so nobody knows which policy allowed them. */
  readonly wasOpen?: true;
  /** The ends of the latest one. */
  readonly example: string;
  /** The command that follows such a packet; absent if `trace` can't. */
  readonly trace?: string;
}

/** The allowed or the dropped connections from one talker to another. */
export interface Talk {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly isDropped: boolean;
  readonly count: number;
  /** The busiest, and how many more there are. */
  readonly ports: readonly TalkPort[];
  readonly morePorts: number;
}

/** The page's view Traffic. */
export interface TrafficMap {
  /** `12 connections in 5 min`. */
  readonly watched: string;
  /** What is missing, as sentences. */
  readonly gaps: readonly string[];
  readonly talkers: readonly Talker[];
  readonly talks: readonly Talk[];
  /** The manifests of the objects that decided, by their names in `decidedBy`. */
  readonly manifests: Readonly<Record<string, string>>;
}
