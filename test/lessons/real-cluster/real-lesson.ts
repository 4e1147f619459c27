/** What `real/NAME.ts` says about a lesson: how it is replayed on real Kubernetes, and what must be true there. */
import type { Lesson } from "../../../core/lessons/format/lesson.ts";
import type { Values } from "../../../core/lessons/format/variables.ts";
import type { LessonCluster } from "./cluster.ts";

export interface RealContext {
  readonly cluster: LessonCluster;
  /** The lesson's variables. An entry that is added here is used by the later steps. */
  readonly values: Record<string, string>;
  /** Runs a script of the test in the learner's home directory. @returns its trimmed output @throws if it fails */
  readonly run: (script: string) => Promise<string>;
  /** Repeats a script until its trimmed output is the text, or matches the pattern. */
  readonly until: (script: string, wanted: string | RegExp) => Promise<void>;
}

export interface RealEvidence extends RealContext {
  /** What the step's command has printed so far, on both streams. It has ended if `ran` or `failed` awaits it. */
  readonly output: () => string;
  /** Waits for the step's command to end. @returns its exit status */
  readonly ended: () => Promise<number>;
}

export type RealStep =
  /** The reason why the step claims nothing about Kubernetes. None of its scripts is run. */
  | { readonly labOnly: string }
  | {
      /** Runs after `before` and ahead of `remember`. It stands for `ready`, and for what only the lab can do. */
      readonly ready?: (context: RealContext) => unknown;
      /** Runs once the step's `run` or `script` has met its conditions `ran`, `failed` and `output`, and ahead of `after`. */
      readonly check: (evidence: RealEvidence) => unknown;
    };

export interface RealLesson {
  /**
   * Text in the lesson's scripts that works only in a lab, and the bash that does the same to the real cluster. It can
   * use $APISERVER, $CA_FILE, $AUDIT_LOG, $CONTROLLER_MANAGER_PID and $SCHEDULER_PID.
   */
  readonly equivalents?: readonly (readonly [lab: string | RegExp, real: string])[];
  /** Stands for `before.sh`, which is not run. The lesson's hosts exist as nodes already. */
  readonly prepare?: (context: RealContext) => unknown;
  /** By the title of the step. */
  readonly steps: Readonly<Record<string, RealStep>>;
  /** A script that removes what the lesson has created, because all lessons share the cluster. Nodes are removed for it. */
  readonly cleanup: string;
}

/** These would act on the computer that runs the test, or do not exist on it. */
const LAB_ONLY =
  /(?:^|[;&|(]|\b(?:do|then|until|while) )\s*(?:fault|step|drill|ssh|systemctl|crictl|kubeadm|etcdctl)\s.*|\/(?:etc|var)\/\S+|\S+:6443/m;

/** @returns the script as real bash runs it @throws Error if a part of it works only in a lab */
export function realScript(script: string, { equivalents = [] }: RealLesson): string {
  let text = script;
  for (const [lab, real] of equivalents) text = text.split(lab).join(real);
  const [labOnly] = LAB_ONLY.exec(text.replace(/^\s*#.*$/gm, "")) ?? [];
  if (labOnly !== undefined) throw new Error(`"${labOnly.trim()}" works only in a lab, and has no equivalent`);
  return text.replace(/(?<![\w/])\/root\//g, "$HOME/");
}

/** @returns what keeps the steps of a lesson and their checks from matching */
export function gapsOf({ steps }: Pick<Lesson, "steps">, real: RealLesson): string[] {
  const titles = steps.map(({ title }) => title);
  const isCovered = (step?: RealStep): boolean => step !== undefined && ("check" in step || step.labOnly !== "");
  return [
    ...titles.filter((title) => !isCovered(real.steps[title])).map((title) => `no check and no reason: ${title}`),
    ...Object.keys(real.steps)
      .filter((title) => !titles.includes(title))
      .map((title) => `no such step: ${title}`),
  ];
}

export async function realLessonOf(name: string): Promise<RealLesson> {
  // Vite would turn a literal path into a list of files, which its cache keeps after a lesson is added.
  const path = `${import.meta.dirname}/../real/${name}.ts`;
  return ((await import(path)) as { real: RealLesson }).real;
}

/** The built-in variables that have a meaning without a lab. */
export const REAL_VALUES: Values = { leader: "m1", "m1.address": "127.0.0.1" };
