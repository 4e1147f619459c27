/**
 * An exam: several drills under one time limit, attempted once each in any order, and scored at the end. Pure: the
 * caller passes in the times.
 */
import { seededRandom } from "../../base/platform/random.ts";
import type { ExamView, ExamSettings } from "../../contract/exam.ts";
import type { Drill } from "../format/drill.ts";
import type { Report } from "../run/report.ts";

/** As in the CKA. */
const PASS_MARK = 66;
const SEEDS = 1_000_000;

type Candidate = Pick<Drill, "name" | "title" | "level" | "minutes" | "topic" | "chaos">;
type Outcome = Pick<Report, "points" | "checks" | "dangers">;

export interface ExamTask extends Candidate {
  readonly seed: number;
}

export class Exam {
  readonly tasks: readonly ExamTask[];
  /** For each finished task: its points (0 to 100) and what was missed. */
  private readonly marks = new Map<string, { readonly points: number; readonly missed: readonly string[] }>();
  private open: { readonly name: string; readonly since: number } | undefined;
  private leftMs: number;
  private submitted = false;

  /** @throws RangeError if no drill matches the requested topic and level */
  constructor(
    drills: readonly Candidate[],
    readonly wish: ExamSettings,
  ) {
    const random = seededRandom(wish.seed);
    // a chaos drill has its own schedule, so it cannot be an exam task
    const left = drills.filter(
      ({ level, topic, chaos }) =>
        chaos === undefined && level <= wish.level && (wish.topic === "" || topic === wish.topic),
    );
    if (left.length === 0)
      throw new RangeError(
        `no drill ${wish.topic === "" ? "" : `on ${wish.topic} `}has a level of ${wish.level} or below`,
      );
    const drawn = Array.from(
      { length: Math.min(wish.tasks, left.length) },
      () => left.splice(random.below(left.length), 1)[0]!,
    );
    this.tasks = drawn.sort((a, b) => a.level - b.level).map((drill) => ({ ...drill, seed: 1 + random.below(SEEDS) }));
    this.leftMs = this.minutes * 60_000;
  }

  get minutes(): number {
    return this.tasks.reduce((sum, { minutes }) => sum + minutes, 0);
  }

  get isOver(): boolean {
    return this.open === undefined && (this.submitted || this.leftMs <= 0 || this.marks.size === this.tasks.length);
  }

  /** @returns undefined if the drill is not a task of this exam, or has already been attempted */
  waiting(name: string): ExamTask | undefined {
    return this.isOver || this.marks.has(name) ? undefined : this.tasks.find((task) => task.name === name);
  }

  /** Starts the timer when the attempt starts, so setup time is not counted. @returns the remaining time in ms */
  begin(name: string, now: number): number {
    this.open = { name, since: now };
    return this.leftMs;
  }

  /**
   * @param now when the learner stopped working
   * @param outcome undefined if the task was abandoned
   */
  end(now: number, outcome: Outcome | undefined): void {
    if (this.open === undefined) return;
    this.leftMs -= now - this.open.since;
    this.marks.set(this.open.name, outcome === undefined ? { points: 0, missed: ["abandoned"] } : markOf(outcome));
    this.open = undefined;
  }

  submit(): void {
    this.submitted = true;
  }

  get view(): ExamView {
    const { isOver } = this;
    const all = this.tasks.reduce((sum, { level }) => sum + level, 0);
    const points = Math.round(
      this.tasks.reduce((sum, { name, level }) => sum + (this.marks.get(name)?.points ?? 0) * level, 0) / all,
    );
    return {
      seed: this.wish.seed,
      minutes: this.minutes,
      leftMs: Math.max(0, this.leftMs),
      runsSince: this.open?.since ?? null,
      tasks: this.tasks.map(({ name, title, level, minutes }) => ({
        name,
        title,
        minutes,
        weight: Math.round((100 * level) / all),
        done: this.marks.has(name),
        mark: isOver ? (this.marks.get(name) ?? { points: 0, missed: ["not started"] }) : null,
      })),
      passMark: PASS_MARK,
      result: isOver ? { points, passed: points >= PASS_MARK } : null,
    };
  }
}

/** A task's score is the score of its attempt. */
function markOf({ points, checks, dangers }: Outcome): { points: number; missed: string[] } {
  const failed = checks.filter(({ passed }) => !passed).map(({ name, reason }) => `${name}: ${reason}`);
  return { points, missed: [...failed, ...dangers.filter(({ counts }) => counts).map(({ text }) => text)] };
}
