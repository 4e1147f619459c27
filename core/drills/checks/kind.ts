/** The definition of a check kind, which is a key in checks.yaml. Each kind is one file in `kinds`. */
import type { Args } from "./args.ts";
import type { Evaluate } from "./verdict.ts";

export type ArgType =
  | "text"
  | "number"
  | "boolean"
  | "host"
  | "hosts"
  | "host-or-hosts"
  | "words"
  | "pattern"
  | "bytes"
  | "duration"
  | "revision";

export interface CheckKind {
  readonly name: string;
  /** The types of its arguments; a trailing ! marks a required one. */
  readonly takes: Readonly<Record<string, ArgType | `${ArgType}!`>>;
  /** Other accepted names for its arguments, each mapped to the name in `takes`. */
  readonly synonyms?: Readonly<Record<string, string>>;
  /**
   * What the drill must have: a write workload, a service whose downtime is measured, an API server, a chaos
   * plan, or zones.
   */
  readonly needs?: "writes" | "service" | "kubernetes" | "chaos" | "zones";
  /** It disrupts the lab, so `run/final-checks.ts` performs it once, after the attempt. */
  readonly final?: true;
  /** Expensive, so it is polled less often during the attempt. */
  readonly slow?: true;
  /**
   * Whether it can begin to pass through background work while no service is starting, such as a controller's. Grading
   * then gives it the full time.
   */
  readonly lags?: (args: Args) => boolean;
  readonly evaluate: Evaluate;
}
