/** A running lesson: its setup, then its steps, its closing questions and its end, one page at a time. */
import type { LessonEndView, LessonQuestionView, LessonView } from "../../contract/lessons.ts";
import { type RecordFile, saveLesson } from "../../drills/progress.ts";
import type { Lesson } from "../format/lesson.ts";
import type { LessonLab } from "./lesson-lab.ts";
import { StepRun } from "./step-run.ts";

export interface LessonRunOptions {
  readonly id: string;
  readonly lesson: Lesson;
  readonly lab: LessonLab;
  readonly next: LessonEndView["next"];
  readonly record: RecordFile;
  readonly onChange: () => void;
}

const isSolved = ({ answers, choices }: LessonQuestionView): boolean => answers.some((at) => choices[at]!.correct);

export class LessonRun {
  private readonly steps: StepRun[] = [];
  private readonly questions: LessonQuestionView[] = [];
  private end: LessonEndView | undefined;
  private problem = "";
  private notSaved = "";
  /** The setup, or the current step. It never rejects. */
  private work: Promise<void>;

  constructor(readonly options: LessonRunOptions) {
    this.work = this.reporting(options.lab.setUp().then(() => this.runStep()));
  }

  get view(): LessonView {
    const { id, lesson } = this.options;
    return {
      id,
      name: lesson.name,
      title: lesson.title,
      question: lesson.question,
      steps: lesson.steps.length,
      questions: lesson.questions.length,
      pages: [...this.steps.map(({ view }) => view), ...this.questions, ...(this.end === undefined ? [] : [this.end])],
      problem: this.problem,
    };
  }

  /** The step on this page. A step that is complete ignores all commands. */
  stepAt(page: number): StepRun | undefined {
    return this.steps[page];
  }

  answer(page: number, choice: number): void {
    this.stepAt(page)?.predict(choice);
    const index = page - this.options.lesson.steps.length;
    const question = this.questions[index];
    if (question?.choices[choice] === undefined || isSolved(question) || question.answers.includes(choice)) return;
    this.questions[index] = { ...question, answers: [...question.answers, choice] };
    // Recorded at once, because a learner may leave without opening the last page.
    if (index === this.options.lesson.questions.length - 1 && question.choices[choice].correct) this.save();
    this.options.onChange();
  }

  /** Opens the page after this one, if this is the last that was reached and it is complete. */
  next(page: number): void {
    const { lesson, lab, next, onChange } = this.options;
    const { pages } = this.view;
    const current = page === pages.length - 1 ? pages[page] : undefined;
    if (current === undefined || current.kind === "end") return;
    if (current.kind === "step" ? current.phase !== "done" : !isSolved(current)) return;
    const question = lesson.questions[this.questions.length];
    if (this.steps.length < lesson.steps.length) this.work = this.reporting(this.runStep());
    else if (question !== undefined) {
      const { text, choices } = lab.substitute(question);
      this.questions.push({ kind: "question", text, choices, answers: [] });
    } else {
      if (lesson.questions.length === 0) this.save();
      const { summary, sources, drill } = lesson;
      this.end = { kind: "end", ...lab.substitute({ summary, sources }), drill, next, notSaved: this.notSaved };
    }
    onChange();
  }

  async close(how: "keep" | "discard"): Promise<void> {
    this.options.lab.interrupt();
    // A check that waits for a member would delay leaving, and ends sooner when the lab is closed.
    await Promise.all([this.options.lab.close(how), this.work]);
  }

  private runStep(): Promise<void> {
    const { lesson, lab, onChange } = this.options;
    const step = new StepRun(lesson.steps[this.steps.length]!, lab, onChange);
    this.steps.push(step);
    onChange();
    return step.run();
  }

  private async reporting(work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (error) {
      this.problem = error instanceof Error ? error.message : String(error);
      this.options.onChange();
    }
  }

  private save(): void {
    const { lesson, lab, record } = this.options;
    const questions = this.questions.map(({ answers, choices }, at) => {
      const { id, text } = lesson.questions[at]!;
      return { id, text: text.split("\n")[0]!, correct: choices[answers[0]!]!.correct };
    });
    try {
      saveLesson(record, { lesson: lesson.name, at: lab.clock.now(), questions });
    } catch (error) {
      this.notSaved = error instanceof Error ? error.message : String(error);
    }
  }
}
