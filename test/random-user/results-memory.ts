/** What the user remembers of drills and exams: each debrief and each result that the app has shown. */
import type { ExamView } from "../../core/contract/drills/exam.ts";
import type { DrillReport } from "../../core/contract/drills/state.ts";
import type { AppWindow } from "./app-window.ts";
import { Defect } from "./defect.ts";
import type { User } from "./user.ts";

const essentialsOf = ({ passed, points, debrief, endedAt, typed, checks }: DrillReport): string =>
  JSON.stringify([passed, points, debrief, endedAt, typed.length, checks.map((check) => check.passed)]);

function demand(holds: boolean, otherwise: string): asserts holds {
  if (!holds) throw new Defect("results", otherwise);
}

export class ResultsMemory {
  /** by the time at which they ended */
  private readonly attempts = new Map<number, { readonly drill: string; readonly report: DrillReport }>();
  /** the exams that have ended, by their result or with the app */
  private readonly exams: ExamView[] = [];
  private shownExam: ExamView | null = null;
  /** Opening a result takes time, so each is opened once in each window. */
  private readonly opened = new WeakMap<AppWindow, Set<string>>();

  async check(user: User): Promise<void> {
    const { drill, exam } = await user.window.call("drill.now", { after: -1 });
    if (exam === null && drill?.report && !drill.name.startsWith("rehearsal-"))
      this.attempts.set(drill.report.endedAt, { drill: drill.name, report: drill.report });
    const before = this.shownExam;
    const wasOpen = before === null || before.result === null || before.code !== exam?.code;
    if (exam?.result && wasOpen) this.exams.push(exam);
    else if (exam === null && before?.result === null && before.tasks.some(({ done }) => done)) this.exams.push(before);
    this.shownExam = exam;
    if (this.attempts.size > 0) await this.checkAttempts(user);
    if (this.exams.length > 0) await this.checkExams(user);
  }

  private isUnopened(window: AppWindow, id: string): boolean {
    const ids = this.opened.get(window) ?? new Set();
    this.opened.set(window, ids);
    return ids.size < ids.add(id).size;
  }

  private async checkAttempts({ window }: User): Promise<void> {
    const { drills } = await window.call("drills.list", {});
    const bestOf = (drill: string) => drills.find(({ name }) => name === drill)?.best;
    for (const { drill, report } of this.attempts.values())
      demand(!report.passed || bestOf(drill)?.passed === true, `${drill} was passed, but is not listed as passed`);
    const listed = await window.attempt("results.list", {}).catch(() => undefined);
    const attempts = (listed?.results ?? []).filter((result) => result.kind === "attempt");
    for (const { drill, report } of this.attempts.values()) {
      const same = attempts.filter((each) => each.drill === drill && each.at === report.endedAt);
      demand(same.length === 1, `an attempt at ${drill} is listed ${same.length} times`);
      const best = bestOf(drill);
      demand(
        attempts.some(({ at, points, passed }) => at === best?.at && points === best.points && passed === best.passed),
        `the best result of ${drill} is no real attempt`,
      );
      if (!this.isUnopened(window, same[0]!.id)) continue;
      const opened = await window.call("results.open", { id: same[0]!.id });
      const stored = opened.kind === "attempt" ? opened.details?.report : undefined;
      demand(stored !== undefined, `an attempt at ${drill} has no debrief: ${opened.problem}`);
      demand(essentialsOf(stored) === essentialsOf(report), `the debrief of an attempt at ${drill} has changed`);
    }
  }

  private async checkExams({ window }: User): Promise<void> {
    const listed = await window.attempt("results.list", {}).catch(() => undefined);
    const unmatched = (listed?.results ?? []).filter((result) => result.kind === "exam");
    for (const { code, result, tasks } of this.exams) {
      const at = unmatched.findLastIndex(
        (each) => each.code === code && (result === null ? each.interrupted : each.points === result.points),
      );
      demand(at >= 0, `the exam ${code} is not listed${result === null ? ", although a task was submitted" : ""}`);
      const { id } = unmatched.splice(at, 1)[0]!;
      if (!this.isUnopened(window, id)) continue;
      const opened = await window.call("results.open", { id });
      const debriefs = opened.kind === "exam" ? opened.details?.debriefs : undefined;
      demand(debriefs?.length === tasks.length, `the exam ${code} lacks debriefs: ${opened.problem}`);
    }
  }
}
