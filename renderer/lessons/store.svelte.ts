/** The lesson whose lab this window shows. The backend runs it, and this store follows it by long polling. */
import type { LessonView } from "../../core/contract/lessons/state.ts";
import type { LessonPlace } from "../../core/contract/lessons/commands.ts";
import type { App } from "../state/app.svelte.ts";
import { readTabStorage, writeTabStorage } from "../state/tab-storage.ts";
import { LearnStore } from "../views/learn/store.svelte.ts";
import { rebuiltPage } from "./rebuilt.ts";
import { visibleParts } from "./visible-parts.ts";

const RETRY_MS = 1000;
const EVERYTHING = "quorum-lab.show-everything";

export class LessonStore {
  view = $state.raw<LessonView | null>(null);
  /** The key of the last display that a step applied. Mounting the pane again must not undo the learner's choice. */
  applied = "";
  /** The earlier page to which the learner went back; null on the current page. */
  #earlier = $state<number | null>(null);
  #rebuiltPage = $state(0);
  readonly #app: App;
  #following = false;
  readonly #last = $derived((this.view?.pages.length ?? 0) - 1);
  /** The index of the displayed page; -1 during the setup. */
  readonly index = $derived(this.#earlier ?? this.#last);
  readonly page = $derived(this.view?.pages[this.index]);
  readonly isEarlier = $derived(this.#earlier !== null);
  /** The lab was rebuilt for the displayed step, which is still the current one. */
  readonly isRebuilt = $derived(
    this.index > 0 && this.index === this.#rebuiltPage && this.page?.kind === "step" && !this.isEarlier,
  );
  /** How the lab differs from the displayed step, if that is the current one; otherwise "". */
  readonly difference = $derived(this.page?.kind === "step" && !this.isEarlier ? this.page.difference : "");
  /** The optional parts of the screen that the displayed page needs; null for all. */
  readonly parts = $derived(visibleParts(this.view?.pages.slice(0, this.index + 1) ?? [], this.difference !== ""));
  /** Stored, because a reset reloads the page. */
  #everything = $state(readTabStorage(EVERYTHING) !== "");

  constructor(app: App) {
    this.#app = app;
  }

  get showsEverything(): boolean {
    return this.#everything;
  }

  set showsEverything(on: boolean) {
    this.#everything = on;
    writeTabStorage(EVERYTHING, on ? "on" : "");
  }

  get place(): LessonPlace {
    return { id: this.#app.welcome.lesson, page: this.index };
  }

  /** Follows the lesson until the page reloads. */
  follow(): void {
    if (this.#following) return;
    this.#following = true;
    void this.#poll();
  }

  back(): void {
    if (this.index > 0) this.#earlier = this.index - 1;
  }

  async next(): Promise<void> {
    if (this.#earlier === null) await this.#app.lab.call("lessons.next", this.place);
    else this.#earlier = this.#earlier + 1 < this.#last ? this.#earlier + 1 : null;
  }

  #update(view: LessonView): void {
    if (view.pages.at(-1)?.kind === "end") this.#app.feature(LearnStore).changes += 1;
    this.#app.terminals.locked = view.pages.length === 0 && view.problem === "";
    // This window may have opened a terminal just as the lesson opened its own.
    if (this.view?.returningTo !== undefined && view.returningTo === undefined) this.#app.terminals.reconnect();
    this.#rebuiltPage = rebuiltPage(view);
    this.view = view;
  }

  async #poll(): Promise<void> {
    for (let after = -1; ;) {
      try {
        const { version, lesson } = await this.#app.lab.call("lessons.now", { id: this.#app.welcome.lesson, after });
        // The backend switches this window to another lab.
        if (lesson === null) return;
        if (version !== after) this.#update(lesson);
        after = version;
      } catch {
        // The backend is unreachable, or the window shows the past. Keep the last known state and retry.
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
  }
}
