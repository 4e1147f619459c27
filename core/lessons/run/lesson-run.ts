/** A running lesson: its setup, then its steps, its closing questions and its end, one page at a time. */
import type {
  LessonEndView,
  LessonPage,
  LessonQuestionView,
  LessonStepView,
  LessonView,
} from "../../contract/lessons/state.ts";
import { type RecordFile, saveLesson } from "../../drills/progress.ts";
import type { Lesson } from "../format/lesson.ts";
import { BEGINNING, type Place, type Places } from "../places.ts";
import type { Checkpoints } from "./checkpoints.ts";
import type { LessonLab } from "./lesson-lab.ts";
import { replayStep } from "./replay.ts";
import { StepRun } from "./step-run.ts";

export interface LessonRunOptions {
  readonly id: string;
  readonly lesson: Lesson;
  readonly number: number;
  /** A new lab, or a copy of the latest checkpoint. */
  readonly lab: LessonLab;
  readonly checkpoints: Checkpoints;
  /** The pages before this place are replayed. */
  readonly from: Place;
  readonly places: Places;
  readonly next: LessonEndView["next"];
  readonly record: RecordFile;
  readonly onChange: () => void;
}

const isSolved = ({ answers, choices }: LessonQuestionView): boolean => answers.some((at) => choices[at]!.correct);
const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export class LessonRun {
  /** The steps that the learner has left. */
  private readonly earlier: LessonStepView[] = [];
  private step: StepRun | undefined;
  private readonly questions: LessonQuestionView[] = [];
  private end: LessonEndView | undefined;
  /** The lab is being set up, or the earlier pages are being replayed. */
  private returning = true;
  private isReplaying = false;
  private readonly startedAt: number;
  private closed = false;
  private leader: string;
  private problem = "";
  private notSaved = "";
  private placeNotSaved = "";
  /** Neither rejects. */
  private readonly setup: Promise<void>;
  private work: Promise<void> = Promise.resolve();

  constructor(readonly options: LessonRunOptions) {
    this.leader = options.from.leader;
    this.startedAt = options.lab.clock.now();
    options.lab.onStage = options.onChange;
    this.setup = this.reporting(this.begin());
  }

  get view(): LessonView {
    const { id, lesson, number, from, lab } = this.options;
    const stages = lab.stages.concat(this.isReplaying ? ["replay"] : []);
    return {
      id,
      name: lesson.name,
      number,
      title: lesson.title,
      question: lesson.question,
      steps: lesson.steps.length,
      questions: lesson.questions.length,
      pages: this.returning ? [] : this.pages,
      ...(this.returning && { setup: { startedAt: this.startedAt, stages, page: this.pages.length - 1 } }),
      ...(this.returning && from.page > 0 && { returningTo: from.page }),
      ...(this.placeNotSaved !== "" && { placeNotSaved: this.placeNotSaved }),
      problem: this.problem,
    };
  }

  get place(): Place {
    if (this.returning) return this.options.from;
    const answers = this.pages.map((page) =>
      page.kind === "end" ? [] : ((page.kind === "step" ? page.prediction : page)?.answers ?? []),
    );
    return { page: answers.length - 1, answers, leader: this.leader };
  }

  /** The step on this page, unless the learner has left it. */
  stepAt(page: number): StepRun | undefined {
    return page === this.earlier.length ? this.step : undefined;
  }

  answer(page: number, choice: number): void {
    this.stepAt(page)?.predict(choice);
    const index = page - this.options.lesson.steps.length;
    const question = this.questions[index];
    if (question?.choices[choice] === undefined || isSolved(question) || question.answers.includes(choice)) return;
    this.questions[index] = { ...question, answers: [...question.answers, choice] };
    // Recorded at once, because a learner may leave without opening the last page.
    if (this.isComplete) this.save();
    this.moved();
  }

  /** Opens the page after this one, if this is the last that was reached and it is complete. */
  next(page: number): void {
    const { lesson, lab, next } = this.options;
    const { pages } = this;
    const current = page === pages.length - 1 ? pages[page] : undefined;
    if (current === undefined || current.kind === "end") return;
    if (current.kind === "step" ? current.phase !== "done" : !isSolved(current)) return;
    if (current.kind === "step")
      this.earlier.push({ ...current, pending: "", difference: "", mistyped: false, hangs: false });
    this.step?.leave();
    this.step = undefined;
    const question = lesson.questions[this.questions.length];
    if (this.earlier.length < lesson.steps.length) this.runStep();
    else if (question !== undefined) {
      const { text, choices } = lab.substitute(question);
      this.questions.push({ kind: "question", text, choices, answers: [] });
    } else {
      if (lesson.questions.length === 0) this.save();
      const { summary, sources, drill } = lesson;
      this.end = { kind: "end", ...lab.substitute({ summary, sources }), drill, next, notSaved: this.notSaved };
    }
    this.moved();
  }

  async close(how: "keep" | "discard"): Promise<void> {
    this.closed = true;
    this.options.lab.interrupt();
    // A check that waits for a member would delay leaving, and ends sooner when the lab is closed.
    await Promise.all([this.options.lab.close(how), this.setup, this.work]);
  }

  private get pages(): LessonPage[] {
    return [...this.earlier, this.step?.view, ...this.questions, this.end].filter((page) => page !== undefined);
  }

  private get isComplete(): boolean {
    const last = this.questions[this.options.lesson.questions.length - 1];
    return this.end !== undefined || (last !== undefined && isSolved(last));
  }

  private async begin(): Promise<void> {
    const { lab, checkpoints, from } = this.options;
    await lab.setUp(checkpoints.latest ?? from);
    this.leader ||= lab.expected.leader;
    this.earlier.push(...(checkpoints.latest?.pages ?? []));
    this.isReplaying = this.earlier.length < from.page;
    this.runStep();
    for (let page = this.earlier.length; page <= from.page; page++) {
      const answers = from.answers[page] ?? [];
      if (this.step === undefined) for (const choice of answers) this.answer(page, choice);
      else if (page === from.page || !(await replayStep(this.step, lab, answers[0] ?? 0))) break;
      if (page < from.page) this.next(page);
    }
    this.returning = false;
    this.moved();
  }

  private runStep(): void {
    const { lesson, lab, checkpoints, onChange } = this.options;
    const source = lesson.steps[this.earlier.length]!;
    const step = new StepRun(source, lab, onChange);
    const onStart = async (): Promise<void> => {
      if (source.checkpoint) await checkpoints.take(lab, [...this.earlier]);
    };
    this.step = step;
    this.work = this.reporting(this.work.then(() => step.run(onStart)));
  }

  private async reporting(work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (error) {
      if (this.closed) return;
      const { lab, checkpoints, onChange } = this.options;
      // The copy may be the cause, so the next reset does without it.
      if (this.returning) checkpoints.latest = undefined;
      this.problem ||= messageOf(error);
      lab.interrupt();
      onChange();
    }
  }

  private moved(): void {
    if (this.returning) return;
    const { lesson, places, onChange } = this.options;
    try {
      places.write(lesson, this.isComplete ? BEGINNING : this.place);
      this.placeNotSaved = "";
    } catch (error) {
      this.placeNotSaved = messageOf(error);
    }
    onChange();
  }

  private save(): void {
    // A replay repeats answers that are already recorded.
    if (this.returning) return;
    const { lesson, lab, record } = this.options;
    const questions = this.questions.map(({ answers, choices }, at) => {
      const { id, text } = lesson.questions[at]!;
      return { id, text: text.split("\n")[0]!, correct: choices[answers[0]!]!.correct };
    });
    try {
      saveLesson(record, { lesson: lesson.name, at: lab.clock.now(), questions });
    } catch (error) {
      this.notSaved = messageOf(error);
    }
  }
}
