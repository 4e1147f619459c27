/** The user's classes and the results that a teacher has collected. Files can be dropped while the tab is closed. */
import {
  CLASS_BYTES_MAX,
  CLASS_PART_BYTES,
  type ClassOverview,
  type ClassView,
  RESULTS_BYTES_MAX,
} from "../../core/contract/classroom/state.ts";
import type { Reply } from "../../core/contract/commands.ts";
import type { LessonSummary } from "../../core/contract/lessons/state.ts";
import type { App } from "../state/app.svelte.ts";
import { Query } from "../state/query.svelte.ts";
import { classText } from "../text/classroom.ts";
import { LearnStore } from "../views/learn/store.svelte.ts";

const t = classText.classes;
/** Reading a small file is mostly waiting. */
const FILES_AT_ONCE = 10;
const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

function base64Of(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve((reader.result as string).split(",")[1] ?? "");
    reader.onerror = () => reject(reader.error!);
    // A slice has no media type, which could contain a comma.
    reader.readAsDataURL(blob.slice());
  });
}

export class ClassroomStore {
  /** undefined until they have been loaded */
  classes = $state.raw<readonly ClassView[] | undefined>(undefined);
  lessons = $state.raw<readonly LessonSummary[]>([]);
  learner = $state.raw<Reply<"class.learner"> | undefined>(undefined);
  overview = $state.raw<ClassOverview | undefined>(undefined);
  /** Why the tab could not be loaded completely. */
  failure = $state("");
  /** The progress of opening class files, or its outcome. */
  status = $state("");
  /** The class files that were rejected. */
  rejected = $state.raw<readonly string[]>([]);
  /** The files of results that could not be read. */
  skipped = $state.raw<readonly string[]>([]);
  /** The files of results that are being read; null if there are none. */
  collecting = $state<{ done: number; all: number } | null>(null);
  #waiting: File[] = [];
  #collection: Promise<void> = Promise.resolve();
  readonly #app: App;
  readonly #loading = new Query<void>();
  /** The class that the teacher has chosen for the overview; "" for all results. */
  #chosen: string | undefined;
  #opening: Promise<void> = Promise.resolve();

  constructor(app: App) {
    this.#app = app;
  }

  /** Shows whatever can be loaded: a corrupt record must not hide the classes. */
  load(): Promise<void> {
    return this.#loading.run((signal) => this.#load(signal));
  }

  async #load(signal: AbortSignal): Promise<void> {
    const [classes, lessons, learner, overview] = await Promise.allSettled([
      this.#app.lab.call("class.list", {}),
      this.#app.lab.call("lessons.list", {}),
      this.#app.lab.call("class.learner", {}),
      this.#app.lab.call("class.summary", { class: this.#chosen }),
      this.#app.drills.load(),
    ]);
    signal.throwIfAborted();
    if (classes.status === "fulfilled") this.classes = classes.value.classes;
    if (lessons.status === "fulfilled") this.lessons = lessons.value.lessons;
    if (learner.status === "fulfilled") this.learner = learner.value;
    if (overview.status === "fulfilled") this.overview = overview.value;
    const failed = [classes, lessons, learner, overview].find((one) => one.status === "rejected");
    this.failure = failed === undefined ? "" : messageOf(failed.reason);
  }

  /** Adds the classes of these files, one after the other. */
  open(files: readonly File[]): Promise<void> {
    this.rejected = [];
    for (const file of files) this.#opening = this.#opening.then(() => this.#add(file));
    return this.#opening;
  }

  async remove(name: string): Promise<void> {
    await this.#app.lab.call("class.remove", { name });
    this.status = "";
    this.#app.feature(LearnStore).changes++;
  }

  /** Files that are given while others are being read join those. */
  collect(files: readonly File[]): Promise<void> {
    this.#waiting.push(...files);
    if (this.collecting !== null) this.collecting.all += files.length;
    else this.#collection = this.#collect();
    return this.#collection;
  }

  /** Keeps the results that have been read. */
  stopCollecting(): void {
    this.#waiting = [];
  }

  async #collect(): Promise<void> {
    const skipped: string[] = [];
    this.collecting = { done: 0, all: this.#waiting.length };
    while (this.#waiting.length > 0) {
      const problems = await Promise.all(this.#waiting.splice(0, FILES_AT_ONCE).map((file) => this.#send(file)));
      skipped.push(...problems.flat());
      this.collecting.done += problems.length;
      if (this.#waiting.length === 0) await this.load();
    }
    this.skipped = skipped;
    this.collecting = null;
  }

  /** @returns what could not be read */
  async #send(file: File): Promise<readonly string[]> {
    const { tooLarge, unreadable } = classText.overview;
    if (file.size > RESULTS_BYTES_MAX) return [tooLarge(file.name)];
    try {
      return (await this.#app.lab.call("class.collect", { file: file.name, data: await base64Of(file) })).problems;
    } catch (error) {
      return [unreadable(file.name, messageOf(error))];
    }
  }

  choose(name: string): Promise<void> {
    this.#chosen = name;
    return this.load();
  }

  async clear(): Promise<void> {
    await this.#app.lab.call("class.clear", {});
    this.skipped = [];
    this.#chosen = undefined;
    await this.load();
  }

  async #add(file: File): Promise<void> {
    try {
      if (file.size > CLASS_BYTES_MAX) throw new Error(t.tooLarge);
      let upload = 0;
      for (let at = 0; at === 0 || at < file.size; at += CLASS_PART_BYTES) {
        this.status = t.opening(file.name, at === 0 ? 0 : Math.floor((100 * at) / file.size));
        const data = await base64Of(file.slice(at, at + CLASS_PART_BYTES));
        ({ upload } = await this.#app.lab.call("class.upload", { upload, data }));
      }
      const { added, replaced } = await this.#app.lab.call("class.add", { upload });
      this.status = t.added(added.title, replaced);
      this.#app.feature(LearnStore).changes++;
    } catch (error) {
      this.status = "";
      this.rejected = [...this.rejected, t.notAdded(file.name, messageOf(error))];
    }
  }
}
