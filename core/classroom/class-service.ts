/** Serves the UI's classroom commands. */
import { plainLine } from "../base/text/plain-line.ts";
import { CommandError } from "../contract/backend.ts";
import type { ClassOutline, ClassOverview } from "../contract/classroom/state.ts";
import type { Args, CommandsOf, Reply, ServedBy } from "../contract/commands.ts";
import type { DrillFile } from "../contract/drills/state.ts";
import { dispatch, type Handlers } from "../contract/handlers.ts";
import type { DrillLibrary } from "../drills/format/library.ts";
import { practiceMap } from "../drills/practice-map.ts";
import { type Progress, ProgressError, readProgress, RECORD_BYTES_MAX, type RecordFile } from "../drills/progress.ts";
import type { LessonLibrary } from "../lessons/library.ts";
import { classesOf, learnersIn, outlinesOf } from "./class-outlines.ts";
import type { ClassStore, OwnMaterial } from "./class-store.ts";
import { chosenName, exportResults } from "./learner.ts";
import { ClassError } from "./manifest.ts";
import { materialOf, overview } from "./overview.ts";
import { OverviewSize } from "./overview-size.ts";
import { readResults } from "./results-file.ts";
import { type Learner, learnersOf } from "./roster.ts";
import { outcomesOf, summarize } from "./summary.ts";
import { Uploads } from "./uploads.ts";

const TYPES = { markdown: "text/markdown", html: "text/html", json: "application/json", csv: "text/csv" } as const;
const EXTENSIONS = { markdown: "md", html: "html", json: "json", csv: "csv" } as const;
const RECORDS_MAX = 2000;

export interface ClassServiceOptions {
  readonly store: ClassStore;
  readonly own: OwnMaterial;
  readonly drills: DrillLibrary;
  readonly lessons: LessonLibrary;
  readonly record: RecordFile;
  readonly now: () => number;
}

export class ClassService {
  private readonly uploads: Uploads;
  /** By their JSON, so that a file counts once however often it is dropped. */
  private readonly collected = new Map<string, Progress>();
  /** What `collected` holds, so that a further file does not need a pass over all records. */
  private size = new OverviewSize();
  private chars = 0;

  private readonly handlers: Handlers<CommandsOf<"classroom">> = {
    "class.learner": () => this.learner(),
    "class.export": ({ learner }) => exportResults(this.options.record, learner, this.options.now(), this.outlines()),
    "class.list": () => ({ classes: this.options.store.list(this.options.own) }),
    "class.upload": async ({ upload, data }) => ({
      upload: await this.uploads.append(upload, Buffer.from(data, "base64")),
    }),
    "class.add": ({ upload }) => this.uploads.finish(upload, (path) => this.options.store.add(path, this.options.own)),
    "class.remove": ({ name }) => {
      this.options.store.remove(name);
      return null;
    },
    "class.collect": (args) => this.collect(args),
    "class.clear": () => {
      this.collected.clear();
      [this.size, this.chars] = [new OverviewSize(), 0];
      return null;
    },
    "class.summary": (args) => this.summary(args),
    "class.overview": (args) => this.overview(args),
  };

  constructor(private readonly options: ClassServiceOptions) {
    this.uploads = new Uploads(options.store);
  }

  /** @throws CommandError */
  async execute(name: ServedBy<"classroom">, args: unknown): Promise<unknown> {
    try {
      return await dispatch(this.handlers, name, args);
    } catch (error) {
      const isExpected =
        error instanceof ProgressError || error instanceof ClassError || (error instanceof Error && "syscall" in error);
      throw isExpected ? new CommandError("failed", error.message, { cause: error }) : error;
    }
  }

  close(): void {
    this.uploads.close();
  }

  private learner(): Reply<"class.learner"> {
    const { record } = this.options;
    const progress = readProgress(record.file, record.learner);
    return {
      learner: chosenName(record),
      lessons: outcomesOf(progress, "lesson").size,
      drills: outcomesOf(progress, "drill").size,
      exams: outcomesOf(progress, "exam").size,
    };
  }

  private async collect({ file, data }: Args<"class.collect">): Promise<Reply<"class.collect">> {
    const { records, problems } = await readResults(Buffer.from(data, "base64"), file);
    const added = new Map(records.map((one) => [JSON.stringify(one), one]));
    for (const text of added.keys()) if (this.collected.has(text)) added.delete(text);
    const chars = [...added.keys()].reduce((sum, text) => sum + text.length, this.chars);
    const isFull = this.collected.size + added.size > RECORDS_MAX || chars > RECORD_BYTES_MAX;
    if (isFull || this.size.admit([...added.values()]) !== "")
      return { problems: [`${plainLine(file)} was not added: the overview would have too many results`] };
    for (const [text, record] of added) this.collected.set(text, record);
    this.chars = chars;
    return { problems };
  }

  /** By name, because the order in which a system passes dropped files is arbitrary. */
  private records(): Progress[] {
    return [...this.collected.values()].sort((a, b) => a.learner.localeCompare(b.learner));
  }

  private outlines(): ClassOutline[] {
    const { store, own, drills, lessons } = this.options;
    return outlinesOf(store.list(own), drills, lessons);
  }

  /** A wanted class may have no results any more, because the teacher has cleared them. */
  private classes(
    learners: readonly Learner[],
    wanted: string | undefined,
  ): { classes: ClassOutline[]; shown: ClassOutline | undefined } {
    const classes = this.collected.size === 0 ? [] : classesOf(learners, this.outlines());
    return { classes, shown: wanted === "" ? undefined : (classes.find(({ name }) => name === wanted) ?? classes[0]) };
  }

  private summary(args: Args<"class.summary">): ClassOverview {
    const [learners, course] = [learnersOf(this.records()), this.options.lessons.orderedNames()];
    const { classes, shown } = this.classes(learners, args.class);
    const { drills } = this.options;
    const listed = shown === undefined ? learners : learnersIn(shown, learners);
    const known = shown === undefined ? { drill: drills.names(), lesson: course } : materialOf(shown, course);
    const map = practiceMap(
      drills.incidents.onCall(),
      listed.map(({ onCall }) => onCall),
    );
    return { ...summarize(listed, known), map, classes, shown: shown?.name ?? "" };
  }

  private overview({ format, class: wanted }: Args<"class.overview">): DrillFile {
    const { drills, lessons } = this.options;
    const { shown } = this.classes(learnersOf(this.records()), wanted);
    const text = overview(
      this.records(),
      drills.names(),
      format,
      lessons.orderedNames(),
      shown,
      drills.incidents.onCall(),
    );
    return { name: `class-overview.${EXTENSIONS[format]}`, type: TYPES[format], text };
  }
}
