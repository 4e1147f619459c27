/** "What does this survive?": what the loss of each host and each zone would stop, and what probes observe. */

/**
 * "partial": of reads, only serializable reads continue; of the Kubernetes API, only some clients or requests.
 * "unknown": the lab cannot tell, or did not check.
 */
export type Outcome = "continues" | "partial" | "stops" | "unknown";

export interface Effect {
  readonly outcome: Outcome;
  /** a clause in lower case, without a full stop */
  readonly reason: string;
}

export interface Effects {
  readonly writes: Effect;
  readonly reads: Effect;
  /** absent without Kubernetes */
  readonly api?: Effect;
}

export interface SurvivalRow {
  readonly kind: "host" | "zone";
  readonly name: string;
  readonly hosts: readonly string[];
  readonly predicted: Effects;
}

export interface SurvivalTable {
  /** one sentence */
  readonly answer: string;
  /** sentences on what the rows assume about this cluster */
  readonly notes: readonly string[];
  /** zones first */
  readonly rows: readonly SurvivalRow[];
  /** the hosts that were powered off when the table was made; every row counts them as lost */
  readonly off: readonly string[];
  /** Differs between two tables if the membership or the cut links differ. null if no member has listed the members. */
  readonly basis: string | null;
}

export interface SurvivalReport {
  readonly table: SurvivalTable;
  /** what works now; null unless `probe` was set */
  readonly observed: Effects | null;
}

/** The user agent of the probes' requests to API servers. */
export const PROBE_AGENT = "quorum-lab-probe";
