/** Whether the window shows a job (Learn, Practice, Your cluster) or its lab, and the way back to the lab. */
import { untrack } from "svelte";
import { isJob, type View } from "../views/index.ts";
import type { DrillsStore } from "./drills.svelte.ts";
import type { Preferences } from "./preferences.svelte.ts";
import type { RewindStore } from "./rewind.svelte.ts";

export class Navigation {
  readonly #preferences: Preferences;
  readonly #drills: DrillsStore;
  readonly #rewind: RewindStore;
  readonly view: View = $derived.by(() => (this.#drills.inExamTask ? "drills" : this.#preferences.get("view")));
  /** Nothing of the lab is displayed. While a drill is open, Practice is the workspace of that drill's lab instead. */
  readonly showsJob: boolean = $derived.by(
    () =>
      this.#preferences.alone !== "terminal" && isJob(this.view) && !(this.view === "drills" && this.#drills.isOpen),
  );

  constructor(preferences: Preferences, drills: DrillsStore, rewind: RewindStore) {
    this.#preferences = preferences;
    this.#drills = drills;
    this.#rewind = rewind;
  }

  startEffects(): void {
    // A job shows nothing of a recording that was just opened.
    $effect(() => {
      if (this.#rewind.facts !== null && this.#preferences.alone === null) untrack(() => this.showLab());
    });
  }

  /** Returns from a job to the lab's last view. */
  showLab(): void {
    if (this.showsJob) this.#preferences.set("view", this.#preferences.lastLabView);
  }
}
