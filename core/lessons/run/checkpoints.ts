/** The latest copy of a lesson's lab, from which a reset replays the steps instead of from the beginning. */
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import type { LessonStepView } from "../../contract/lessons/state.ts";
import { copyRunningLab } from "../../lab/index.ts";
import type { Inheritance, LessonLab } from "./lesson-lab.ts";
import { Situation } from "./situation.ts";

interface Checkpoint extends Required<Inheritance> {
  readonly path: string;
  /** The steps before it. */
  readonly pages: readonly LessonStepView[];
}

const remove = (path: string): Promise<void> => rm(path, { recursive: true, force: true, maxRetries: 3 });

export class Checkpoints {
  latest: Checkpoint | undefined;

  constructor(private readonly directory: string) {}

  /**
   * Copies the lab, unless the learner has done anything that the lesson did not ask for. That may break only a later
   * step, as an overwritten backup does, and every reset would then bring it back.
   */
  async take(lab: LessonLab, pages: readonly LessonStepView[]): Promise<void> {
    const previous = this.latest;
    const { leader, running } = Situation.of(lab.state);
    if (previous?.pages.length === pages.length || !lab.transcript.isAsAsked || leader === "") return;
    const apiservers = lab.state.services
      .filter(({ name, active }) => name === "kube-apiserver" && active === "active")
      .map(({ host }) => host);
    const path = join(this.directory, `before-step-${pages.length + 1}`);
    if (!(await copy(lab.lab.directory, path)) || !lab.transcript.isAsAsked) return remove(path);
    this.latest = { path, pages, leader, copy: { running, apiservers, remembered: lab.remembered } };
    if (previous !== undefined) await remove(previous.path);
  }

  /** Replaces a closed lab's directory by the latest copy, or else removes it. */
  async restore(path: string): Promise<void> {
    if (this.latest !== undefined && (await copy(this.latest.path, path))) return;
    this.latest = undefined;
    await remove(path);
  }
}

/** A copy only saves time, so a full disk or a file that disappears meanwhile is no error. */
async function copy(source: string, target: string): Promise<boolean> {
  try {
    await remove(target);
    await mkdir(target, { mode: 0o700 });
    return await copyRunningLab(source, target);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return false;
  }
}
