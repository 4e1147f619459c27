/** The report of a finished attempt: the data behind the debrief, and its JSON format. */
import type { FaultRecord } from "../chaos/day.ts";
import type { SolutionStep } from "../format/drill.ts";
import type { DrillService } from "../../contract/drills/state.ts";
import type { Outage } from "../records/availability.ts";
import type { Danger, DangerName } from "../records/dangers.ts";
import type { CheckOutcome } from "./score.ts";

export interface CommandLine {
  readonly at: number;
  readonly host: string;
  readonly line: string;
  readonly status: number;
}

export interface TimelineLine {
  readonly at: number;
  readonly kind: "command" | "check" | "danger" | "hint" | "outage" | "lab" | "drill";
  readonly host: string;
  readonly text: string;
}

export interface Report {
  readonly drill: string;
  readonly title: string;
  readonly level: number;
  readonly seed: number;
  /** Markdown */
  readonly task: string;
  /** The name of the solution script; "" for an interactive attempt. */
  readonly solution: string;
  /** Present if the learner gave up. */
  readonly gaveUp?: true;
  readonly passed: boolean;
  readonly points: number;
  readonly account: readonly string[];
  readonly startedAt: number;
  /** When the learner finished. The final checks run from then until `endedAt`. */
  readonly submittedAt: number;
  readonly endedAt: number;
  /** The check results at the start of the attempt. */
  readonly atHandover: readonly CheckOutcome[];
  readonly checks: readonly CheckOutcome[];
  /** undefined: no workload. `expected`: writes are lost, but none that the drill requires to survive */
  readonly rpo:
    | {
        readonly acknowledged: number;
        readonly lost: number;
        readonly names: readonly string[];
        readonly known: boolean;
        readonly expected: boolean;
      }
    | undefined;
  /** undefined: neither a workload nor a Kubernetes API to measure */
  readonly rto:
    | {
        readonly service: DrillService;
        readonly longestMs: number;
        readonly totalMs: number;
        readonly outages: readonly Outage[];
      }
    | undefined;
  /** undefined unless this is a chaos drill */
  readonly faults:
    | { readonly planned: number; readonly stories: readonly FaultRecord[]; readonly wrongReports: number }
    | undefined;
  /** The number of writes that each cluster acknowledged, by cluster ID. */
  readonly clusters: Readonly<Record<string, number>>;
  readonly commands: readonly CommandLine[];
  readonly dangers: readonly (Danger & { readonly counts: boolean; readonly words: string })[];
  readonly hints: readonly { readonly at: number; readonly text: string }[];
  readonly timeline: readonly TimelineLine[];
  readonly allow: readonly DangerName[];
  /** Markdown: what was wrong with this seed; "" if the drill does not say */
  readonly cause: string;
  /** The worked solution. */
  readonly steps: readonly SolutionStep[];
  /** The drill to do next; undefined if there is none, or if this one was not passed. */
  readonly next?: { readonly name: string; readonly title: string } | undefined;
  readonly debrief: string;
  readonly links: readonly string[];
  /** The drill's wrong solutions: each misconception and its consequences. */
  readonly wrongWays: readonly { readonly title: string; readonly costs: string }[];
}
