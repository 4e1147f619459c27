/** What the user asks of a check, and what its earlier runs have found. */
import type { Result } from "../../findings/index.ts";
import type { Baseline } from "./baseline.ts";

export interface Job {
  readonly now: number;
  readonly maxAgeMs: number | undefined;
  /** the IDs of the rules whose findings the user accepts */
  readonly ignored: readonly string[];
  /** Backups from before this time are not compared with later backups. */
  readonly acceptBeforeMs: number | undefined;
  readonly baseline: Baseline | undefined;
  /** the result of the rule `memory`, if what earlier runs stored is damaged */
  readonly memory: Result | undefined;
}
