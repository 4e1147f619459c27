/** The state of the Learn page that outlives it. */
import type { LessonSummary } from "../../../core/contract/lessons/state.ts";
import type { App } from "../../state/app.svelte.ts";
import { readTabStorage, writeTabStorage } from "../../state/tab-storage.ts";
import { pathOf, type Step, stepsOf } from "./path.ts";
import { TRACKS } from "./tracks.ts";

/** Tab storage key: the chosen tab, which must survive the reloads before and after a lesson. */
const TAB = "quorum-lab.learn-tab";

export class LearnStore {
  #tab = $state<"path" | "class">(readTabStorage(TAB) === "class" ? "class" : "path");
  /** Incremented when lessons, drills or results change elsewhere in the UI, so that the page lists them again. */
  changes = $state(0);
  lessons = $state.raw<readonly LessonSummary[]>([]);
  /** Both lists were requested, and each has arrived or failed. */
  loaded = $state(false);
  /** Why the lessons could not be listed; otherwise "". */
  failure = $state("");
  /** The lesson whose lab is being created; otherwise "". */
  starting = $state("");
  readonly #app: App;
  #loadedChanges = -1;

  constructor(app: App) {
    this.#app = app;
  }

  get tab(): "path" | "class" {
    return this.#tab;
  }
  set tab(tab: "path" | "class") {
    this.#tab = tab;
    writeTabStorage(TAB, tab);
  }

  /** What the chosen track recommends. */
  get next(): Step | undefined {
    return pathOf(TRACKS[this.#app.preferences.get("track")], stepsOf(this.lessons, this.#app.drills.all)).next;
  }

  /** Lists the lessons and the drills. */
  async load(): Promise<void> {
    this.#loadedChanges = this.changes;
    await Promise.all([this.#loadLessons(), this.#app.drills.load()]);
    this.loaded = true;
  }

  /** For the palette, which opens too often to have every directory read each time. */
  async loadIfStale(): Promise<void> {
    if (this.#loadedChanges !== this.changes || this.failure !== "") await this.load();
  }

  async #loadLessons(): Promise<void> {
    try {
      this.lessons = (await this.#app.lab.call("lessons.list", {})).lessons;
      this.failure = "";
    } catch (error) {
      this.failure = error instanceof Error ? error.message : String(error);
    }
  }
}
