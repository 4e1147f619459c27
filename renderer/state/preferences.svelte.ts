/**
 * The user's preferences: theme, sizes and open panes. The backend stores them in the user's data directory and embeds
 * them in every page, so they do not depend on the port. localStorage notifies the other windows, and is the fallback
 * if the backend does not store them.
 */
import { TEXT_SIZES } from "../styles/zoom.ts";
import { isJob, type View, views } from "../views/index.ts";
import type { MemberTab } from "../views/members/member-tab.ts";
import type { LabStore } from "./lab.svelte.ts";

export type Theme = "system" | "light" | "dark";
export type Contrast = "system" | "more";
type Track = "new" | "internals" | "ha" | "cka" | "recovery" | "on-call";

interface Remembered {
  theme: Theme;
  contrast: Contrast;
  view: View;
  layout: "ring" | "rows";
  memberHost: string;
  memberTab: MemberTab;
  moving: boolean;
  dockOpen: boolean;
  dockHeight: number;
  sideWidth: number;
  dockSide: "bottom" | "right";
  dockWidth: number;
  inspector: "left" | "right" | "hidden";
  drillSide: "left" | "right" | "hidden";
  drillWidth: number;
  /** The width of the task beside a drill's full-height terminal. */
  taskWidth: number;
  /** The size of the whole UI, in percent. */
  textSize: number;
  terminalSize: number;
  /** The welcome page opens automatically, because it has never been closed. */
  welcome: boolean;
  /** The learning path that the Learn page shows. */
  track: Track;
}

const STORAGE_KEY = "quorum-lab.window";
const VERSION = 1;
const defaults: Remembered = {
  theme: "system",
  contrast: "system",
  view: "cluster",
  layout: "ring",
  memberHost: "",
  memberTab: "metrics",
  moving: true,
  dockOpen: true,
  dockHeight: 0,
  sideWidth: 304,
  dockSide: "bottom",
  dockWidth: 520,
  inspector: "right",
  drillSide: "left",
  drillWidth: 304,
  taskWidth: 420,
  textSize: 100,
  terminalSize: 12,
  welcome: true,
  track: "new",
};

/** The valid values of enumerated preferences. Another release may have stored others. */
const CHOICES: { readonly [K in keyof Remembered]?: readonly Remembered[K][] } = {
  theme: ["system", "light", "dark"],
  contrast: ["system", "more"],
  view: views,
  layout: ["ring", "rows"],
  memberTab: ["metrics", "configuration", "log", "disk"],
  dockSide: ["bottom", "right"],
  inspector: ["left", "right", "hidden"],
  drillSide: ["left", "right", "hidden"],
  textSize: TEXT_SIZES,
  track: ["new", "internals", "ha", "cka", "recovery", "on-call"],
};

type Stored = Readonly<Record<string, unknown>>;

function parsed(text: string): Stored {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? (value as Stored) : {};
  } catch {
    // Empty or invalid: use the defaults.
    return {};
  }
}

/** The valid preferences among the stored ones, and defaults for the rest. */
function withDefaults(found: Stored): Remembered {
  const known = Object.entries(defaults).map(([name, value]) => {
    const choices: readonly unknown[] | undefined = CHOICES[name as keyof Remembered];
    const fits = choices === undefined ? typeof found[name] === typeof value : choices.includes(found[name]);
    return [name, fits ? found[name] : value];
  });
  return Object.fromEntries(known) as Remembered;
}

/** What a separate window shows: one view, or the terminals. */
export type SingleView = View | "terminal";

/** The view that the URL of a separate window names; null in the main window. */
function aloneFromAddress(): SingleView | null {
  const wanted = new URLSearchParams(location.search).get("view");
  return wanted === "terminal" ? wanted : (views.find((view) => view === wanted) ?? null);
}

function isReload(): boolean {
  return (performance.getEntriesByType("navigation") as PerformanceNavigationTiming[])[0]?.type === "reload";
}

/** Preferences that apply to all windows immediately. The others are read only when a window opens. */
const SHARED: readonly (keyof Remembered)[] = ["theme", "contrast", "moving", "textSize", "terminalSize"];

export class Preferences {
  /** The only view of a separate window. */
  readonly alone = aloneFromAddress();
  /** The view of the lab that this window left last. It is not stored. */
  lastLabView: View = defaults.view;
  readonly #lab: LabStore;
  readonly #kept: Remembered;
  /** Initially the preferences that the backend embedded in the page; later the user's latest choices. */
  #held = parsed(document.querySelector<HTMLMetaElement>('meta[name="window-settings"]')?.content ?? "");
  /** The backend has no preferences yet, or has not received the latest change. */
  #unkept = Object.keys(this.#held).length === 0;
  #saving: Promise<unknown> = Promise.resolve();

  constructor(lab: LabStore) {
    this.#lab = lab;
    // Preferences may have changed while the backend was unreachable, or only the browser may have stored them.
    lab.onSnapshot(() => this.#keep());
    if (!this.#unkept) this.#share();
    this.#kept = $state(withDefaults(this.#stored()));
    // A new window is about its lab or recording, whatever backup another window showed last.
    if (this.#kept.view === "backups" && !isReload()) this.#kept.view = defaults.view;
    // A job shows nothing of the lab that a window was opened for.
    if (isJob(this.#kept.view) && new URLSearchParams(location.search).has("lab") && !isReload())
      this.#kept.view = defaults.view;
    // A window that was opened for a file starts with the view that shows the file.
    if (new URLSearchParams(location.search).has("backup")) this.#kept.view = "backups";
    if (this.alone !== null && this.alone !== "terminal") this.#kept.view = this.alone;
    this.#show();
    for (const query of ["(prefers-contrast: more)", "(forced-colors: active)"])
      matchMedia(query).addEventListener("change", () => this.#show());
    addEventListener("storage", (event) => {
      if (event.key !== STORAGE_KEY) return;
      const latest = withDefaults(this.#stored());
      for (const name of SHARED) Object.assign(this.#kept, { [name]: latest[name] });
      this.#show();
    });
  }

  get<K extends keyof Remembered>(name: K): Remembered[K] {
    return this.#kept[name];
  }

  set<K extends keyof Remembered>(name: K, value: Remembered[K]): void {
    if (name === "view" && !isJob(this.#kept.view)) this.lastLabView = this.#kept.view;
    this.#kept[name] = value;
    this.#show();
    // The view of a separate window is not stored.
    if (this.alone !== null && name === "view") return;
    this.#held = { version: VERSION, ...this.#stored(), [name]: value };
    this.#share();
    this.#unkept = true;
    this.#keep();
  }

  /** Sends unsaved preferences to the backend. */
  #keep(): void {
    const settings = this.#stored();
    if (!this.#unkept || Object.keys(settings).length === 0) return;
    this.#unkept = false;
    this.#saving = this.#lab
      .call("window.keep", { settings: JSON.stringify({ version: VERSION, ...settings }) })
      .catch(() => {
        this.#unkept = true;
      });
  }

  /** Waits for the last save, and never rejects. A reloaded page starts with the preferences that the backend has. */
  saved(): Promise<unknown> {
    return this.#saving;
  }

  /** The text size, as a factor. */
  get zoom(): number {
    return this.#kept.textSize / 100;
  }

  /** Whether the user or the system has turned off message animations. */
  get still(): boolean {
    return !this.#kept.moving || matchMedia("(prefers-reduced-motion: reduce)").matches;
  }

  /** All stored preferences, including those that only another release uses. */
  #stored(): Stored {
    try {
      const text = localStorage.getItem(STORAGE_KEY);
      return text === null ? this.#held : parsed(text);
    } catch {
      // Storage is off.
      return this.#held;
    }
  }

  /** Writes to localStorage, for the other windows and for this one after a reload. */
  #share(): void {
    try {
      localStorage.setItem(STORAGE_KEY, JSON.stringify(this.#held));
    } catch {
      // Storage is off or full. The backend still stores the preferences.
    }
  }

  #show(): void {
    const root = document.documentElement;
    root.style.setProperty("--text-zoom", String(this.zoom));
    if (this.#kept.theme === "system") delete root.dataset["theme"];
    else root.dataset["theme"] = this.#kept.theme;
    const more = this.#kept.contrast === "more" || matchMedia("(prefers-contrast: more)").matches;
    if (more) root.dataset["contrast"] = "more";
    else delete root.dataset["contrast"];
    if (this.#kept.moving) delete root.dataset["motion"];
    else root.dataset["motion"] = "none";
  }
}
