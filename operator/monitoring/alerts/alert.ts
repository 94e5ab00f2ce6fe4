/** An alert. Texts are for the person who is woken by it. */
export interface Alert {
  readonly name: string;
  readonly severity: 'critical' | 'warning';
  /** PromQL; the alert fires while this returns something. */
  readonly query: string;
  /** For how long it must hold. */
  readonly for: string;
  /** One sentence; `$labels` as in Prometheus. */
  readonly summary: string;
  /** What usually leads to it. */
  readonly cause: string;
  /** What users notice. */
  readonly effect: string;
  /** What to do, step by step. */
  readonly steps: readonly string[];
}
