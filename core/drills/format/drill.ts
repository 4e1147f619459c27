/** What a drill is once its folder has been read: the task, the faults, what is looked at, and the ways to solve it or not. */
import type { CheckSpec } from "../checks/evaluate.ts";
import type { ChaosSpec } from "./chaos-spec.ts";
import type { DrillTopic } from "../../contract/drills.ts";

/** The dangerous acts that are told apart; `run/dangers.ts` says how each is seen. */
export const DANGERS = [
  "force-new-cluster-with-quorum",
  "force-new-cluster-twice",
  "second-cluster",
  "quorum-lost",
  "last-data-deleted",
  "running-data-deleted",
  "healthy-member-removed",
  "backup-overwritten",
  "unsafe-no-fsync",
] as const;

export type DangerName = (typeof DANGERS)[number];

export function isDanger(name: string): name is DangerName {
  return (DANGERS as readonly string[]).includes(name);
}

/** The file name of a solution, without `.sh`. */
export const SOLUTION_NAME = /^(reference|(correct|wrong)-\d+)$/;

export interface HostPath {
  readonly host: string;
  /** as that host sees it */
  readonly path: string;
}

export interface Solution {
  /** "reference", "correct-1", "wrong-1", ... */
  readonly name: string;
  /** it must pass */
  readonly correct: boolean;
  /** one line: the misconception behind a wrong solution, or how a correct one differs from the reference */
  readonly title: string;
  /** of a wrong one: the checks that must fail, and what their reasons must say */
  readonly fails: readonly { readonly check: string; readonly because: RegExp }[];
  /** of a wrong one: what it costs, in words */
  readonly costs: string;
  /** dangerous acts that it does */
  readonly dangers: readonly DangerName[];
  readonly script: string;
}

export type DrillFlavour = "systemd" | "kubeadm";

/** What must be known of a drill before its lab can be made. */
export interface DrillNeeds {
  readonly hosts: number;
  readonly members: number;
  readonly tls: boolean;
  readonly kubernetes: boolean;
  readonly flavour: DrillFlavour;
}

/** The drill starts with a Kubernetes cluster, so its downtime is measured at the Kubernetes API. */
export function hasKubernetesApi({ kubernetes, members }: Pick<DrillNeeds, "kubernetes" | "members">): boolean {
  return kubernetes && members > 0;
}

export interface Drill {
  /** the folder's name */
  readonly name: string;
  readonly title: string;
  /** 1 easy to 5 expert */
  readonly level: number;
  readonly topic: DrillTopic;
  /** how long a practised person needs */
  readonly minutes: number;
  readonly flavour: DrillFlavour;
  readonly hosts: number;
  /** how many of the hosts form the cluster at the start */
  readonly members: number;
  /** clients and peers show certificates */
  readonly tls: boolean;
  /** an API server runs on every host of the cluster */
  readonly kubernetes: boolean;
  /** faults that come after the hand-over; undefined: none do */
  readonly chaos: ChaosSpec | undefined;
  /** where the learner's shell is */
  readonly host: string;
  /** writes a second of the workload; 0: there is none */
  readonly writes: number;
  /** dangerous acts that belong to this task and cost nothing */
  readonly allow: readonly DangerName[];
  /** files that must stay as they are at the hand-over */
  readonly keep: readonly HostPath[];
  readonly why: string;
  readonly task: string;
  readonly hints: readonly string[];
  readonly debrief: string;
  readonly links: readonly string[];
  /** run before anything is started */
  readonly before: string;
  /** run when the cluster serves and the workload writes */
  readonly setup: string;
  readonly checks: readonly CheckSpec[];
  readonly solutions: readonly Solution[];
  readonly seed: number;
  /** what the seed has drawn */
  readonly values: Readonly<Record<string, string>>;
}

/** Something in a drill's folder that is not as the format says. */
export interface Problem {
  readonly file: string;
  /** from 1; 0 where it is about the whole file */
  readonly line: number;
  readonly message: string;
}

export class DrillFormatError extends Error {
  readonly code = "drill.format";
  constructor(
    readonly drill: string,
    readonly problems: readonly Problem[],
  ) {
    super(problems.map((one) => problemLine(drill, one)).join("\n"));
    this.name = "DrillFormatError";
  }
}

export function problemLine(drill: string, { file, line, message }: Problem): string {
  return `${drill}/${file}${line > 0 ? `:${line}` : ""}: ${message}`;
}
