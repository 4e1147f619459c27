/** The state of the Learn page that outlives it. */
import type { LessonSummary } from "../../../core/contract/lessons/state.ts";
import type { App } from "../../state/app.svelte.ts";
import { pathOf, type Step, stepsOf } from "./path.ts";
import { TRACKS } from "./tracks.ts";

export class LearnStore {
  tab = $state<"path" | "class">("path");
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
