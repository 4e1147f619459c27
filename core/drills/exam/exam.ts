/** An exam: drills as tasks on one clock, in any order, each once, marked at the end. Pure: times are handed in. */
import { seededRandom } from "../../base/platform/random.ts";
import type { ExamView, ExamWish } from "../../contract/drills.ts";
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
  /** of tasks that are over: 0 to 100, and what was missed */
  private readonly marks = new Map<string, { readonly points: number; readonly missed: readonly string[] }>();
  private open: { readonly name: string; readonly since: number } | undefined;
  private leftMs: number;
  private handedIn = false;

  /** @throws RangeError where no drill is as wished */
  constructor(
    drills: readonly Candidate[],
    readonly wish: ExamWish,
  ) {
    const random = seededRandom(wish.seed);
    // a chaos day has a clock of its own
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
    return this.open === undefined && (this.handedIn || this.leftMs <= 0 || this.marks.size === this.tasks.length);
  }

  /** @returns undefined where it is no task, or has been tried */
  waiting(name: string): ExamTask | undefined {
    return this.isOver || this.marks.has(name) ? undefined : this.tasks.find((task) => task.name === name);
  }

  /** The clock runs from the hand-over: a set-up costs no time. @returns ms until it is up */
  begin(name: string, now: number): number {
    this.open = { name, since: now };
    return this.leftMs;
  }

  /** @param now when the work ended @param outcome undefined: the task was given up */
  end(now: number, outcome: Outcome | undefined): void {
    if (this.open === undefined) return;
    this.leftMs -= now - this.open.since;
    this.marks.set(this.open.name, outcome === undefined ? { points: 0, missed: ["given up"] } : markOf(outcome));
    this.open = undefined;
  }

  handIn(): void {
    this.handedIn = true;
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
        mark: isOver ? (this.marks.get(name) ?? { points: 0, missed: ["not begun"] }) : null,
      })),
      passMark: PASS_MARK,
      result: isOver ? { points, passed: points >= PASS_MARK } : null,
    };
  }
}

/** A task's mark is the score of the attempt. */
function markOf({ points, checks, dangers }: Outcome): { points: number; missed: string[] } {
  const failed = checks.filter(({ passed }) => !passed).map(({ name, reason }) => `${name}: ${reason}`);
  return { points, missed: [...failed, ...dangers.filter(({ counts }) => counts).map(({ text }) => text)] };
}
