/** Whether the first page is open, and where in which tour this window is. The tours themselves are loaded with their pane (`welcome/`). */
import { isPassingLab } from "../../core/contract/labs.ts";
import type { View } from "../views/index.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { Preferences } from "./preferences.svelte.ts";
import { keep, kept } from "./tab-storage.ts";

export type TourName = "leader" | "keys" | "kubernetes" | "snapshot";

export interface Progress {
  readonly tour: TourName;
  /** the id of the lab that was made for it: in no other does it do anything */
  readonly lab: string;
  readonly step: number;
  /** the member that its steps speak of */
  readonly host: string;
  /** what the window showed before */
  readonly back: { readonly lab: string; readonly view: View; readonly dockOpen: boolean };
}

/** Each start of the program has another token in its address, and counts its tours' labs anew. */
const PROGRESS = `quorum-lab.tour${location.hash}`;

export class WelcomeStore {
  /** how often the page was asked for since it was last closed: then it takes the keyboard, which it never does by itself */
  asked = $state(0);
  #progress = $state.raw(JSON.parse(kept(PROGRESS) || "null") as Progress | null);
  readonly #lab: LabStore;
  readonly #preferences: Preferences;

  constructor(lab: LabStore, preferences: Preferences) {
    this.#lab = lab;
    this.#preferences = preferences;
  }

  /** of the tour whose lab is on the screen */
  get progress(): Progress | null {
    return this.#progress?.lab === this.#lab.present?.lab.id ? this.#progress : null;
  }

  set progress(progress: Progress | null) {
    this.#progress = progress;
    keep(PROGRESS, JSON.stringify(progress));
  }

  get shown(): "page" | "tour" | "nothing" {
    if (this.asked > 0) return "page";
    if (this.progress !== null) return "tour";
    // who opened a recording or a drill came for that
    const id = this.#lab.present?.lab.id;
    return this.#preferences.get("welcome") && id !== undefined && !isPassingLab(id) ? "page" : "nothing";
  }

  open(): void {
    this.asked += 1;
  }

  close(): void {
    this.asked = 0;
    this.#preferences.set("welcome", false);
  }
}
