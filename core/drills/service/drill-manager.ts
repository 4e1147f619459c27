/**
 * Serves the UI's drill commands: the drill list, one running drill at a time in its own lab, its debrief, and the
 * learner's record. The UI long-polls for changes: it sends the version that it has, and gets a reply when the version
 * changes.
 */
import { CommandError } from "../../contract/backend.ts";
import type { DrillCommands, DrillFile } from "../../contract/drills.ts";
import type { LabManagerAccess, Lab } from "../../lab/index.ts";
import type { DrillLibrary } from "../format/library.ts";
import { type Progress, ProgressError, readProgress, type RecordFile } from "../progress.ts";
import { toHtml, toMarkdown } from "../run/debrief.ts";
import { type DrillLabOptions, DrillSession, type DrillSessionOptions, type Prepare } from "./drill-session.ts";
import { brokenSummary, summaryOf } from "./views.ts";
import { Exam } from "../exam/exam.ts";

export interface DrillManagerOptions {
  readonly library: DrillLibrary;
  readonly lab: DrillLabOptions;
  /** the learner's record */
  readonly record: RecordFile;
  readonly prepare: Prepare;
  /** Returns a random seed of at least 1. */
  readonly drawSeed: () => number;
}

/** A drill that is not in the library, such as a rehearsal. Its attempts are not recorded. */
export type GeneratedDrill = Pick<DrillSessionOptions, "name" | "library" | "prepare">;

/** How long a long poll waits for a change. The UI times out after 30 s. */
const WAIT_MS = 10_000;
const TYPES = { markdown: "text/markdown", html: "text/html", json: "application/json" } as const;
const EXTENSIONS = { markdown: "md", html: "html", json: "json" } as const;

type Args<K extends keyof DrillCommands> = DrillCommands[K]["args"];
type Reply<K extends keyof DrillCommands> = DrillCommands[K]["reply"];

export class DrillManager {
  private session: DrillSession | undefined;
  private generated: GeneratedDrill | undefined;
  private exam: Exam | undefined;
  private count = 0;
  private version = 1;
  /** The serialized state of the current version, so that the version changes only when the state does. */
  private lastState = "[null,null]";
  private readonly waiting = new Set<() => void>();
  /** Serializes the commands that start and close drills. */
  private queue: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly options: DrillManagerOptions,
    private readonly labs: LabManagerAccess,
  ) {}

  async execute(name: keyof DrillCommands, args: unknown): Promise<unknown> {
    switch (name) {
      case "drills.list":
        return this.list();
      case "drill.now":
        return this.now((args as Args<"drill.now">).after);
      case "drill.start": {
        const { name: drill, seed } = args as Args<"drill.start">;
        return this.start(drill, seed);
      }
      case "drill.hint": {
        const hint = this.exam === undefined ? (this.openRun.hint() ?? null) : null;
        this.changed();
        return { hint } satisfies Reply<"drill.hint">;
      }
      case "drill.check":
        await this.openRun.check();
        return null;
      case "drill.finish": {
        // the session receives the result or the error through its own listener
        this.openRun.finish().catch(() => undefined);
        return null;
      }
      case "drill.leave":
        return this.inTurn(async () => {
          await this.leave();
          return null;
        });
      case "drill.again": {
        const { seed } = args as Args<"drill.again">;
        return this.inTurn(async () => {
          const { name: again } = this.present.view;
          await this.leave();
          return this.begin(again, seed, this.generated);
        });
      }
      case "drill.exam":
        return this.inTurn(() => Promise.resolve(this.drawExam(args as Args<"drill.exam">)));
      case "drill.exam.end":
        return this.inTurn(async () => {
          if (this.exam === undefined) return null;
          const wasOver = this.exam.isOver;
          await this.leave();
          if (wasOver) this.exam = undefined;
          else this.exam.submit();
          this.changed();
          return null;
        });
      case "drill.export":
        return this.export((args as Args<"drill.export">).format);
    }
  }

  /** @throws CommandError */
  start(name: string, seed: number, generated?: GeneratedDrill): Promise<Reply<"drill.start">> {
    return this.inTurn(() => {
      if (this.session !== undefined)
        throw new CommandError("drill-running", `the drill "${this.session.view.title}" is still open; leave it first`);
      return Promise.resolve(this.begin(name, seed, generated));
    });
  }

  labOf(id: string): Lab | undefined {
    return this.session?.id === id ? this.session.run?.lab : undefined;
  }

  async close(): Promise<void> {
    await this.queue.catch(() => undefined);
    await this.leave();
    this.wake();
  }

  private get present(): DrillSession {
    if (this.session === undefined) throw new CommandError("no-drill", "no drill is running");
    return this.session;
  }

  /** @throws CommandError "no-drill" */
  private get openRun(): NonNullable<DrillSession["run"]> {
    const { run, view } = this.present;
    if (run === undefined || view.phase !== "open")
      throw new CommandError("no-drill", view.phase === "set-up" ? "the drill is not ready yet" : "the drill is over");
    return run;
  }

  private drawExam(wish: Args<"drill.exam">): null {
    if (this.session !== undefined)
      throw new CommandError("drill-running", `the drill "${this.session.view.title}" is still open; leave it first`);
    if (this.exam?.isOver === false) throw new CommandError("drill-running", "an exam is in progress; submit it first");
    try {
      this.exam = new Exam(this.options.library.readAll().drills, {
        ...wish,
        seed: wish.seed || this.options.drawSeed(),
      });
    } catch (error) {
      throw error instanceof RangeError ? new CommandError("bad-argument", error.message, { cause: error }) : error;
    }
    this.changed();
    return null;
  }

  private begin(name: string, seed: number, generated: GeneratedDrill | undefined): Reply<"drill.start"> {
    const { library, lab, record, prepare, drawSeed } = this.options;
    if (generated === undefined && !library.names().includes(name))
      throw new CommandError("unknown-drill", `there is no drill named ${name}`);
    if (this.exam?.isOver === true) this.exam = undefined;
    const task = this.exam?.waiting(name);
    if (this.exam !== undefined && task === undefined)
      throw new CommandError("drill-running", `an exam is in progress, and ${name} is not one of its remaining tasks`);
    const id = `drill~${++this.count}`;
    this.session = new DrillSession({
      id,
      name,
      seed: task?.seed ?? (seed === 0 ? drawSeed() : seed),
      exam: this.exam,
      library,
      lab,
      otherBlocks: this.labs.takenBlocks(),
      prepare,
      record,
      ...(generated !== undefined && { ...generated, record: undefined }),
      onChange: () => this.changed(),
    });
    this.generated = generated;
    this.changed();
    return { id };
  }

  private async leave(): Promise<void> {
    const { session } = this;
    if (session === undefined) return;
    this.labs.vacate(session.id);
    await session.close();
    this.session = undefined;
    this.changed();
  }

  private list(): Reply<"drills.list"> {
    const { library } = this.options;
    const progress = this.progress();
    const { drills: valid, invalid } = library.readAll();
    const drills = [
      ...valid.map((drill) => summaryOf(drill, progress)),
      ...invalid.map(({ name, problem }) => brokenSummary(name, problem)),
    ];
    drills.sort((a, b) => a.level - b.level || a.minutes - b.minutes || (a.name < b.name ? -1 : 1));
    return { drills, learner: progress.learner };
  }

  private progress(): Progress {
    const { file, learner } = this.options.record;
    try {
      return readProgress(file, learner);
    } catch (error) {
      if (error instanceof ProgressError) throw new CommandError("failed", error.message, { cause: error });
      throw error;
    }
  }

  private export(format: Args<"drill.export">["format"]): DrillFile {
    const { report } = this.present;
    if (report === undefined) throw new CommandError("no-drill", "the drill is not over yet");
    const text =
      format === "html"
        ? toHtml(report)
        : format === "json"
          ? `${JSON.stringify(report, null, 1)}\n`
          : toMarkdown(report);
    return { name: `${report.drill}-seed-${report.seed}.${EXTENSIONS[format]}`, type: TYPES[format], text };
  }

  private async now(after: number): Promise<Reply<"drill.now">> {
    if (after === this.version) {
      await new Promise<void>((resolve) => {
        const done = (): void => {
          timer.cancel();
          this.waiting.delete(done);
          resolve();
        };
        const timer = this.options.lab.clock.after(WAIT_MS, done);
        this.waiting.add(done);
      });
    }
    return { version: this.version, drill: this.session?.view ?? null, exam: this.exam?.view ?? null };
  }

  private changed(): void {
    const text = JSON.stringify([this.session?.view, this.exam?.view]);
    if (text === this.lastState) return;
    this.lastState = text;
    this.version++;
    this.wake();
  }

  private wake(): void {
    for (const done of [...this.waiting]) done();
  }

  private inTurn<T>(action: () => Promise<T>): Promise<T> {
    const turn = this.queue.then(action, action);
    this.queue = turn.catch(() => undefined);
    return turn;
  }
}
