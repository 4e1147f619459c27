/**
 * What a user chose and the window remembers: theme, sizes, what is open. The program keeps it in the user's data folder and hands it to
 * every page, so that it is the same on each port; the browser's own storage tells the other windows, and is all there is without that.
 */
import { type View, views } from "../views/index.ts";
import type { MemberTab } from "../views/members/member-tab.ts";

export type Theme = "system" | "light" | "dark";
export type Contrast = "system" | "more";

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
  terminalSize: number;
  /** the first page opens by itself: it has never been closed */
  welcome: boolean;
}

const STORAGE_KEY = "quorum-lab.window";
const VERSION = 1;
const usual: Remembered = {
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
  terminalSize: 12,
  welcome: true,
};

/** What can be chosen of what is neither a number nor a name: another release may have had more, or others. */
const CHOICES: { readonly [K in keyof Remembered]?: readonly Remembered[K][] } = {
  theme: ["system", "light", "dark"],
  contrast: ["system", "more"],
  view: views,
  layout: ["ring", "rows"],
  memberTab: ["metrics", "configuration", "log", "disk"],
  dockSide: ["bottom", "right"],
  inspector: ["left", "right", "hidden"],
  drillSide: ["left", "right", "hidden"],
};

type Stored = Readonly<Record<string, unknown>>;

function parsed(text: string): Stored {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? (value as Stored) : {};
  } catch {
    // It is empty or something else: the usual will do.
    return {};
  }
}

/** What the program had when it made this page; later, what was chosen last. */
let held = parsed(document.querySelector<HTMLMetaElement>('meta[name="window-settings"]')?.content ?? "");
/** The program has none yet, or has not heard of the last choice. */
let unkept = Object.keys(held).length === 0;
if (!unkept) share();

/** All that is remembered, also what only another release knows. */
function stored(): Stored {
  try {
    const text = localStorage.getItem(STORAGE_KEY);
    return text === null ? held : parsed(text);
  } catch {
    // Storage is off.
    return held;
  }
}

/** With the other windows, and with this one after it was loaded anew. */
function share(): void {
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify(held));
  } catch {
    // Storage is off or full: the program has them all the same.
  }
}

function read(): Remembered {
  const found = stored();
  const known = Object.entries(usual).map(([name, value]) => {
    const choices: readonly unknown[] | undefined = CHOICES[name as keyof Remembered];
    const fits = choices === undefined ? typeof found[name] === typeof value : choices.includes(found[name]);
    return [name, fits ? found[name] : value];
  });
  return Object.fromEntries(known) as Remembered;
}

/** What a window of its own shows: one view, or the terminals. */
export type Alone = View | "terminal";

/** The view that this window was opened for, from its address; null in the window that has them all. */
function aloneFromAddress(): Alone | null {
  const wanted = new URLSearchParams(location.search).get("view");
  return wanted === "terminal" ? wanted : (views.find((view) => view === wanted) ?? null);
}

/** Choices that all windows share; the others are each window's own until it is opened again. */
const SHARED: readonly (keyof Remembered)[] = ["theme", "contrast", "moving", "terminalSize"];

export class Preferences {
  /** this window's one view */
  readonly alone = aloneFromAddress();
  readonly #kept = $state(read());
  #call: (settings: string) => Promise<unknown> = () => Promise.resolve();

  constructor() {
    // a window that was opened for a file begins with the view that shows it
    this.#kept.view =
      views.find((view) => view === new URLSearchParams(location.search).get("begin")) ?? this.#kept.view;
    if (this.alone !== null && this.alone !== "terminal") this.#kept.view = this.alone;
    this.#show();
    for (const query of ["(prefers-contrast: more)", "(forced-colors: active)"])
      matchMedia(query).addEventListener("change", () => this.#show());
    addEventListener("storage", (event) => {
      if (event.key !== STORAGE_KEY) return;
      const told = read();
      for (const name of SHARED) Object.assign(this.#kept, { [name]: told[name] });
      this.#show();
    });
  }

  get<K extends keyof Remembered>(name: K): Remembered[K] {
    return this.#kept[name];
  }

  set<K extends keyof Remembered>(name: K, value: Remembered[K]): void {
    this.#kept[name] = value;
    this.#show();
    // where a window of its own is now, is nobody else's business
    if (this.alone !== null && name === "view") return;
    held = { version: VERSION, ...stored(), [name]: value };
    share();
    unkept = true;
    this.keep();
  }

  /** @param call tells the program what it is to keep; fails while that is away */
  keptBy(call: (settings: string) => Promise<unknown>): void {
    this.#call = call;
  }

  /** Has the program keep what it does not have yet. */
  keep(): void {
    const settings = stored();
    if (!unkept || Object.keys(settings).length === 0) return;
    unkept = false;
    this.#call(JSON.stringify({ version: VERSION, ...settings })).catch(() => {
      unkept = true;
    });
  }

  /** Messages do not move when the user or the system says so. */
  get still(): boolean {
    return !this.#kept.moving || matchMedia("(prefers-reduced-motion: reduce)").matches;
  }

  #show(): void {
    const root = document.documentElement;
    if (this.#kept.theme === "system") delete root.dataset["theme"];
    else root.dataset["theme"] = this.#kept.theme;
    const more = this.#kept.contrast === "more" || matchMedia("(prefers-contrast: more)").matches;
    if (more) root.dataset["contrast"] = "more";
    else delete root.dataset["contrast"];
    if (this.#kept.moving) delete root.dataset["motion"];
    else root.dataset["motion"] = "none";
  }
}
