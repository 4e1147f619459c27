/** Writes the results of an exam in a terminal to the learner's record. */
import { nodeClock } from "../base/platform/node/clock.ts";
import { type Exam, ProgressError, type Report, saveAttempt } from "../drills/index.ts";
import { type RecordFile, saveExam } from "../drills/progress.ts";
import { tryWriting } from "./try-writing.ts";

export class ExamRecord {
  private readonly unsaved: Report[] = [];

  constructor(private readonly record: RecordFile) {}

  /** After an error, `addExam` tries again. A message now would land in the shell of the next task. */
  addAttempt(report: Report): void {
    try {
      saveAttempt(this.record.file, this.record.learner, report);
    } catch (error) {
      if (!(error instanceof ProgressError)) throw error;
      this.unsaved.push(report);
    }
  }

  /**
   * An exam that was ended early is recorded too, unless none of its tasks was graded.
   * @returns false after printing why the exam could not be recorded
   */
  addExam(exam: Exam): boolean {
    const { record } = this;
    for (const report of this.unsaved) tryWriting(record.file, (file) => saveAttempt(file, record.learner, report));
    if (exam.tasks.every(({ name }) => exam.reportOf(name) === undefined)) return true;
    return tryWriting(record.file, () => saveExam(record, exam.result(nodeClock.now())));
  }
}
