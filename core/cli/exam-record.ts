/** Writes the results of an exam in a terminal to the learner's record. */
import { nodeClock } from "../base/platform/node/clock.ts";
import { examReportOf } from "../drills/exam/exam-report.ts";
import { type DrillLibrary, type Exam, ProgressError, type Report, type ResultStore } from "../drills/index.ts";
import { tryWriting } from "./try-writing.ts";

export class ExamRecord {
  private readonly unsaved: Report[] = [];
  private readonly beganAt = nodeClock.now();

  constructor(
    private readonly results: ResultStore,
    private readonly exam: Exam,
    private readonly library: DrillLibrary,
  ) {}

  /**
   * Stores what must remain if the process is killed now. After an error, `finish` tries again, because a message now
   * would land in the shell of the next task.
   * @param graded the attempt at a task that has just been graded
   */
  update(graded?: Report): void {
    if (graded !== undefined && !quietly(() => this.results.addAttempt(graded))) this.unsaved.push(graded);
    quietly(() => this.putExam(true));
  }

  /**
   * An exam that was ended early is recorded too, unless none of its tasks was submitted.
   * @returns false after printing why the exam could not be recorded
   */
  finish(isInterrupted: boolean): boolean {
    const { exam, results } = this;
    for (const report of this.unsaved) tryWriting("the attempt", () => results.addAttempt(report));
    if (exam.tasks.every(({ name }) => exam.reportOf(name) === undefined)) return true;
    return tryWriting("the exam", () => this.putExam(isInterrupted));
  }

  private putExam(isInterrupted: boolean): void {
    this.results.putExam(examReportOf(this.exam, this.library, isInterrupted), this.beganAt);
  }
}

/** @returns whether the record was written */
function quietly(write: () => void): boolean {
  try {
    write();
    return true;
  } catch (error) {
    if (!(error instanceof ProgressError)) throw error;
    return false;
  }
}
