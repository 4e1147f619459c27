/** The entry of a check kind, which is a key in checks.yaml. Each kind is one file in `kinds`. */
import type * as v from "valibot";
import type { ClusterInspector } from "./cluster-inspector.ts";
import type { References } from "./fields.ts";
import type { Verdict } from "./verdict.ts";

/** What a check needs besides the members and their hosts. A lesson can offer only `kubernetes`. */
export type Need =
  /** An API server. */
  | "kubernetes"
  /** At least two zones. */
  | "zones"
  /** A plan of faults. Its progress gives no cause away, so the check is never hidden. */
  | "chaos"
  /** The record of the workload's writes. */
  | "writes"
  /** The record of a service's downtime. */
  | "service"
  /** The record of dangerous actions. */
  | "dangers"
  /** What the members have logged during the whole attempt. */
  | "member-events"
  /** The access control at the start, which the setup then records. */
  | "initial-access-control";

/**
 * The parts that all entries have. Functions of `Args` are declared as methods, which lets one list hold kinds with
 * different arguments.
 */
export interface KindEntry<Args> {
  readonly name: string;
  readonly needs?: readonly Need[];
  readonly args: (references: References) => v.GenericSchema<unknown, Args> & { readonly entries: v.ObjectEntries };
}

/** The validated arguments of a kind. */
export type ArgsOf<Kind> = Kind extends KindEntry<infer Args> ? Readonly<Args> : never;

/** A check that only observes, and is evaluated repeatedly during the attempt. */
export interface PolledKind<Args = object> extends KindEntry<Args> {
  /** `seldom` is for an expensive check. `run/check-monitor.ts` has the intervals. */
  readonly runs: "often" | "seldom";
  /** A restart fails the check, so no final check may repeat it. */
  readonly failsAfterRestart?: true;
  /** If the check passes, the report calls the workload's lost writes expected. */
  readonly judgesLostWrites?: true;
  /** The reason quotes the author's command, which a lesson does not show. */
  readonly quotesCommand?: true;
  /**
   * Whether the check can begin to pass through background work while no service is starting, such as a controller's.
   * Grading then gives it the full time.
   */
  lags?(args: Readonly<Args>): boolean;
  evaluate(args: Readonly<Args>, inspector: ClusterInspector): Promise<Verdict>;
}

/** Whether the check reads a record that grows during the attempt, so that its last verdict may be outdated. */
export const readsRecords = ({ needs = [] }: PolledKind): boolean =>
  needs.some((need) => need === "writes" || need === "service" || need === "dangers");

/** Returns the entry, after the compiler has inferred its arguments from their schema. */
export const polledKind = <Args>(entry: PolledKind<Args>): PolledKind<Args> => entry;
