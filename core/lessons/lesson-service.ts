/** Serves the UI's lesson commands. One lesson runs at a time, in a temporary lab. */
import { rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { CommandError } from "../contract/backend.ts";
import { LAB_NAME_CHARS_MAX, LESSON_LAB, nameProblem } from "../contract/labs/state.ts";
import type { LessonSummary } from "../contract/lessons/state.ts";
import type { Args, CommandsOf, Reply, ServedBy } from "../contract/commands.ts";
import { dispatch, type Handlers } from "../contract/handlers.ts";
import { ProgressError, readProgress, type RecordFile } from "../drills/progress.ts";
import type { DrillLabOptions } from "../drills/service/drill-session.ts";
import { Standby, STANDBY_MS } from "../drills/service/standby.ts";
import type { Lab, LabManagerAccess } from "../lab/index.ts";
import type { Lesson } from "./format/lesson.ts";
import type { LessonLibrary } from "./library.ts";
import { BEGINNING, Places } from "./places.ts";
import { Checkpoints } from "./run/checkpoints.ts";
import { LessonLab } from "./run/lesson-lab.ts";
import { LessonRun, type LessonRunOptions } from "./run/lesson-run.ts";
import { PreparedLesson, type TemporaryDirectory } from "./run/prepared-lesson.ts";

export interface LessonServiceOptions {
  readonly library: LessonLibrary;
  readonly record: RecordFile;
  readonly lab: DrillLabOptions;
}

/** How long `lessons.now` waits for a change. It is shorter than the UI's timeout for a command. */
const LONG_POLL_MS = 10_000;

const labPath = ({ path }: TemporaryDirectory): string => join(path, "lab");

export class LessonService {
  private current: { readonly run: LessonRun; readonly directory: TemporaryDirectory } | undefined;
  private readonly places: Places;
  private readonly standby: Standby<PreparedLesson>;
  private count = 0;
  private version = 0;
  private readonly waiting = new Set<() => void>();
  /** serializes starting and ending lessons */
  private queue: Promise<unknown> = Promise.resolve();

  private readonly handlers: Handlers<CommandsOf<"lessons">> = {
    "lessons.list": () => ({ lessons: this.list() }),
    "lessons.start": (args) => this.inTurn(() => this.start(args)),
    "lessons.reset": ({ id }) => this.inTurn(() => this.reset(id)),
    "lessons.now": (args) => this.now(args),
    "lessons.answer": ({ id, page, choice }) => this.running(id).answer(page, choice),
    "lessons.act": ({ id, page }) => this.running(id).stepAt(page)?.act(),
    "lessons.hurry": ({ id, page }) => this.running(id).stepAt(page)?.hurry(),
    "lessons.next": ({ id, page }) => this.next(this.running(id), page),
    "lessons.leave": ({ id }) => this.inTurn(async () => this.find(id) && this.end()),
    "lessons.keep": ({ id }) => this.inTurn(() => this.keep(id)),
  };

  constructor(
    private readonly options: LessonServiceOptions,
    private readonly labs: LabManagerAccess,
  ) {
    this.places = new Places(join(dirname(options.record.file), "lesson-places"));
    this.standby = new Standby(options.lab.clock, STANDBY_MS);
  }

  /** @throws CommandError, DrillFormatError */
  execute(name: ServedBy<"lessons">, args: unknown): Promise<unknown> {
    return dispatch(this.handlers, name, args);
  }

  labOf(id: string): Lab | undefined {
    return this.find(id)?.options.lab.lab;
  }

  close(): Promise<void> {
    return this.inTurn(() => this.end().finally(() => this.standby.close()));
  }

  private find(id: string): LessonRun | undefined {
    return this.current?.run.options.id === id ? this.current.run : undefined;
  }

  private running(id: string): LessonRun {
    const run = this.find(id);
    if (run === undefined) throw new CommandError("unknown-lab", "this lesson is over");
    return run;
  }

  private get catalog(): NonNullable<LabManagerAccess["library"]> {
    if (this.labs.library === undefined) throw new CommandError("no-library", "lessons are not available here");
    return this.labs.library;
  }

  private list(): LessonSummary[] {
    const { lessons, invalid } = this.options.library.readAll();
    const completed = this.completed();
    const unreadable = { part: "More lessons", question: "", minutes: 0, drill: "", completed: false };
    return [
      ...lessons.map((lesson, at) => {
        const { name, title, part, question, minutes, drill, steps } = lesson;
        const progress = { completed: completed.has(name), steps: steps.length, place: this.places.read(lesson).page };
        return { name, number: at + 1, title, part, question, minutes, drill, ...progress, problem: "" };
      }),
      ...invalid.map(({ name, problem }) => ({
        ...unreadable,
        number: 0,
        steps: 0,
        place: 0,
        name,
        title: name,
        problem,
      })),
    ];
  }

  private completed(): ReadonlySet<string> {
    const { file, learner } = this.options.record;
    try {
      return new Set(readProgress(file, learner).lessons?.map(({ lesson }) => lesson));
    } catch (error) {
      if (error instanceof ProgressError) throw new CommandError("failed", error.message, { cause: error });
      throw error;
    }
  }

  private async start({ name, resume }: Args<"lessons.start">): Promise<Reply<"lessons.start">> {
    const { library, record } = this.options;
    // `read` also accepts a path, which the UI must not be able to name.
    if (!library.names().includes(name)) throw new CommandError("failed", `there is no lesson named ${name}`);
    const lesson = library.read(name);
    const { lessons } = library.readAll();
    const number = lessons.findIndex((one) => one.name === name) + 1;
    const following = lessons[number];
    const next = following === undefined ? null : { name: following.name, number: number + 1, title: following.title };
    const from = resume === true ? this.places.read(lesson) : BEGINNING;
    if (from.page > 0) this.standby.discard();
    await this.end();
    const prepared = this.standby.take(name);
    const directory = prepared?.directory ?? this.catalog.temporaryDirectory();
    const options = {
      ...{ lesson, number, next, record, places: this.places, checkpoints: new Checkpoints(directory.path) },
      from,
      onChange: () => this.changed(),
    };
    if (prepared === undefined) return this.open(directory, options);
    this.current = { run: new LessonRun({ ...options, id: prepared.id, lab: prepared.lab }), directory };
    return { id: prepared.id };
  }

  private next(run: LessonRun, page: number): void {
    const { lesson, next } = run.options;
    run.next(page);
    // Not before the closing questions, because the load could disturb a step. Starting the lesson reports any error.
    if (next !== null && run.place.page >= lesson.steps.length)
      this.inTurn(() => this.prepare(next.name)).catch(() => undefined);
  }

  /** Only Kubernetes takes long enough to start. Other people's scripts run only when the user starts them. */
  private async prepare(name: string): Promise<void> {
    const { library } = this.options;
    if (this.current === undefined || this.standby.name === name || !library.isBuiltIn(name)) return;
    const lesson = library.read(name);
    if (!lesson.needs.shape.kubernetes || this.places.read(lesson).page > 0) return;
    const directory = this.catalog.temporaryDirectory();
    try {
      const { id, lab } = await this.createLab(lesson, directory);
      this.standby.hold(name, new PreparedLesson(id, lab, directory));
    } catch (error) {
      await directory.remove();
      throw error;
    }
  }

  private async createLab(lesson: Lesson, directory: TemporaryDirectory): Promise<{ id: string; lab: LessonLab }> {
    const id = `${LESSON_LAB}${++this.count}`;
    const place = { id, directory: labPath(directory), otherBlocks: this.labs.takenBlocks() };
    return { id, lab: await LessonLab.create(lesson, { ...this.options.lab, ...place }) };
  }

  private reset(id: string): Promise<Reply<"lessons.reset">> {
    const run = this.running(id);
    return this.open(this.current!.directory, { ...run.options, from: run.place }, run);
  }

  private async open(
    directory: TemporaryDirectory,
    options: Omit<LessonRunOptions, "id" | "lab">,
    replaced?: LessonRun,
  ): Promise<{ id: string }> {
    try {
      if (replaced !== undefined) await this.closeRun(replaced, "discard");
      await options.checkpoints.restore(labPath(directory));
      const { id, lab } = await this.createLab(options.lesson, directory);
      this.current = { run: new LessonRun({ ...options, id, lab }), directory };
      return { id };
    } catch (error) {
      await directory.remove();
      throw error;
    }
  }

  private async now({ id, after }: Args<"lessons.now">): Promise<Reply<"lessons.now">> {
    if (after === this.version && this.find(id) !== undefined)
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          timer.cancel();
          this.waiting.delete(wake);
          resolve();
        };
        const timer = this.options.lab.clock.after(LONG_POLL_MS, wake);
        this.waiting.add(wake);
      });
    return { version: this.version, lesson: this.find(id)?.view ?? null };
  }

  private async keep(id: string): Promise<Reply<"lessons.keep">> {
    const { lesson, lab } = this.running(id).options;
    // A number may be appended to the name.
    const title = lesson.title.slice(0, LAB_NAME_CHARS_MAX - 6).trim();
    let kept = "";
    await this.end(async () => {
      const name = nameProblem(title) === "" ? title : "Lesson";
      kept = await this.catalog.createPrepared(name, lesson.needs.shape, async (directory) => {
        await rm(directory, { recursive: true });
        await rename(lab.lab.directory, directory);
      });
    });
    return { id: kept };
  }

  /** @param keep moves the closed lab out of its temporary directory */
  private async end(keep?: () => Promise<void>): Promise<void> {
    if (this.current === undefined) return;
    const { run, directory } = this.current;
    try {
      await this.closeRun(run, keep === undefined ? "discard" : "keep");
      await keep?.();
    } finally {
      await directory.remove();
    }
  }

  private closeRun(run: LessonRun, how: "keep" | "discard"): Promise<void> {
    this.current = undefined;
    this.labs.vacate(run.options.id);
    this.changed();
    return run.close(how);
  }

  private changed(): void {
    this.version += 1;
    for (const wake of this.waiting) wake();
  }

  private inTurn<T>(action: () => Promise<T>): Promise<T> {
    const turn = this.queue.then(action, action);
    this.queue = turn;
    return turn;
  }
}
