/**
 * Whether the welcome page is open, and the progress of the current tour. The tours are loaded lazily, from `welcome/`.
 */
import { isTemporaryLab } from "../../core/contract/labs.ts";
import type { View } from "../views/index.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { Preferences } from "./preferences.svelte.ts";
import { writeTabStorage, readTabStorage } from "./tab-storage.ts";

const TOUR_NAMES = ["leader", "keys", "kubernetes"] as const;
export type TourName = (typeof TOUR_NAMES)[number];

export interface Progress {
  readonly tour: TourName;
  /** The ID of the lab that was created for the tour. The tour is inactive in any other lab. */
  readonly lab: string;
  readonly step: number;
  /** The member that the steps refer to. */
  readonly host: string;
  /** What the window showed before the tour. */
  readonly back: { readonly lab: string; readonly view: View; readonly dockOpen: boolean };
}

/**
 * The key includes the token, which differs for each run of the program, because tour lab IDs restart with each run.
 */
const PROGRESS = `quorum-lab.tour${location.hash}`;

/** Another release may have stored the progress of a tour that this one does not have. */
function storedProgress(): Progress | null {
  const progress = JSON.parse(readTabStorage(PROGRESS) || "null") as Progress | null;
  return progress !== null && TOUR_NAMES.includes(progress.tour) ? progress : null;
}

export class WelcomeStore {
  /**
   * How often the user has opened the page since it was last closed. The page takes the focus only if this is above 0.
   */
  asked = $state(0);
  #progress = $state.raw(storedProgress());
  readonly #lab: LabStore;
  readonly #preferences: Preferences;

  constructor(lab: LabStore, preferences: Preferences) {
    this.#lab = lab;
    this.#preferences = preferences;
  }

  /** The progress of the tour whose lab is displayed. */
  get progress(): Progress | null {
    return this.#progress?.lab === this.#lab.present?.lab.id ? this.#progress : null;
  }

  set progress(progress: Progress | null) {
    this.#progress = progress;
    writeTabStorage(PROGRESS, JSON.stringify(progress));
  }

  get shown(): "page" | "tour" | "nothing" {
    if (this.asked > 0) return "page";
    if (this.progress !== null) return "tour";
    // Do not open the welcome page beside the user's backup, or in a recording or a drill.
    if (this.#preferences.get("view") === "backups") return "nothing";
    const id = this.#lab.present?.lab.id;
    return this.#preferences.get("welcome") && id !== undefined && !isTemporaryLab(id) ? "page" : "nothing";
  }

  open(): void {
    this.asked += 1;
  }

  close(): void {
    this.asked = 0;
    this.#preferences.set("welcome", false);
  }
}
