/** The entry of a check kind that disrupts the lab, and so runs only once, after the attempt's measurements. */
import type { Duration } from "./fields.ts";
import type { CheckSpec } from "./evaluate.ts";
import type { Grader } from "./grader.ts";
import type { KindEntry } from "./kind.ts";
import type { Verdict } from "./verdict.ts";

export interface FinalArgs {
  /** The IDs of the checks that must pass before the final check runs, and again afterward. */
  readonly checks: readonly string[];
  /** How long to wait for those checks, even if no service is starting. */
  readonly within?: Duration | undefined;
}

export interface FinalKind<Args extends FinalArgs = FinalArgs> extends KindEntry<Args> {
  /** No other check may follow a check that runs `last`. */
  readonly runs: "at-end" | "last";
  /** The check earns points even if all of its `checks` pass at the start. */
  readonly alwaysScores?: true;
  /** Returns what the check does to the lab, such as "rebooting the hosts". */
  action(args: Readonly<Args>, hosts: readonly string[]): string;
  /** What the learner waits for after the action, such as "the services to start". */
  readonly waitsFor?: string;
  perform(args: Readonly<Args>, grader: Grader): Promise<Verdict>;
}

export interface FinalCheckSpec extends Omit<CheckSpec, "kind" | "args"> {
  readonly kind: FinalKind;
  readonly args: FinalArgs;
}

/** Returns the entry, after the compiler has inferred its arguments from their schema. */
export const finalKind = <Args extends FinalArgs>(entry: FinalKind<Args>): FinalKind<Args> => entry;
