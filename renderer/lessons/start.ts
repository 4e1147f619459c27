/** Starts, resets and leaves a lesson. Each switches this window to another lab, which reloads the page. */
import { workingIn } from "../derive/kept-lab.ts";
import { noticeAfterReload } from "../frame/notice-after-reload.ts";
import type { App } from "../state/app.svelte.ts";
import type { Keeping } from "../state/keeping.svelte.ts";
import { readTabStorage, writeTabStorage } from "../state/tab-storage.ts";
import { lessonText as t } from "../text/lessons.ts";
import { type View, views } from "../views/index.ts";
import { markRebuilt } from "./rebuilt.ts";
import { LessonStore } from "./store.svelte.ts";

/** What the window showed before the first of a series of lessons. */
interface Origin {
  readonly lab: string;
  readonly view: View;
  readonly dockOpen: boolean;
  readonly drillWidth: number;
}

const ORIGIN = "quorum-lab.before-lesson";
/** The least width of the lesson pane at the start, in px. A lesson has more text than a drill's task. */
const PANE_WIDTH = 360;

/** Starts a lesson in a lab of its own, and shows it in this window. `resume` returns to where it was left. */
export async function startLesson(app: App, name: string, options: { readonly resume?: boolean } = {}): Promise<void> {
  const { drills, lab, labs, preferences, rewind, welcome } = app;
  if (drills.shown) throw new Error(t.inDrill);
  if (lab.past !== null) rewind.goLive();
  const origin: Origin = {
    lab: lab.present?.lab.id ?? "",
    view: preferences.get("view"),
    dockOpen: preferences.get("dockOpen"),
    drillWidth: preferences.get("drillWidth"),
  };
  await labs.move(async () => {
    const { id } = await lab.call("lessons.start", { name, ...options });
    if (options.resume === true) markRebuilt(id);
    await lab.call("labs.open", { id, left: "runs" });
    if (welcome.lesson === "") {
      writeTabStorage(ORIGIN, JSON.stringify(origin));
      preferences.set("drillWidth", Math.max(origin.drillWidth, PANE_WIDTH));
    }
    await showView(app, "cluster");
    return id;
  });
}

/** Asks before the learner's place in a lesson is discarded. */
export function confirmStartOver({ screen }: App, title: string, place: string): Promise<boolean> {
  return screen.confirm({ title: t.startOver.title, text: t.startOver.text(title, place), action: t.startOver.action });
}

/** Replaces the lesson's lab by one at the start of the current step. */
export function resetStep({ lab, labs, welcome }: App): Promise<void> {
  return labs.move(async () => {
    const { id } = await lab.call("lessons.reset", { id: welcome.lesson });
    markRebuilt(id);
    await lab.call("labs.open", { id, left: "runs" });
    return id;
  });
}

/** Says so only if the backend has a place to resume from. */
async function announceKeptPlace(app: App): Promise<void> {
  // The lesson has been left even if the list cannot be read.
  const list = await app.lab.call("lessons.list", {}).catch(() => undefined);
  const left = list?.lessons.find(({ name }) => name === app.feature(LessonStore).view?.name);
  if (left !== undefined && left.place > 0) noticeAfterReload(t.placeKept(left.number));
}

/** Deletes the lesson's lab. @param view the view to open; by default the one from before the lesson */
export function leaveLesson(app: App, view?: View): Promise<void> {
  return app.labs.move(async () => {
    await app.lab.call("lessons.leave", { id: app.welcome.lesson });
    await announceKeptPlace(app);
    return restoreOrigin(app, view);
  });
}

/** Moves the lesson's lab into the library, and opens it there. */
export async function keepLessonLab(app: App): Promise<void> {
  const { keeping, lab, labs, preferences, welcome } = app;
  if (lab.present === null || labs.moving) return;
  let progress: Keeping = { startedAt: Date.now(), before: workingIn(lab.present), id: "", problem: "" };
  keeping.current = progress;
  try {
    await labs.move(async () => {
      const { id } = await lab.call("lessons.keep", { id: welcome.lesson });
      keeping.current = progress = { ...progress, id };
      await lab.call("labs.open", { id, left: "runs" });
      // It would invite the learner to start the course.
      welcome.close();
      await restoreOrigin(app, preferences.get("view"));
      return id;
    });
  } catch (error) {
    keeping.current = { ...progress, problem: error instanceof Error ? error.message : String(error) };
  }
}

export function leaveForDrill(app: App, name: string): Promise<void> {
  const { drills, lab, labs, welcome } = app;
  return labs.move(async () => {
    // First, so that the lesson stays open if the drill cannot start.
    const { id } = await lab.call("drill.start", { name, seed: 0 });
    await lab.call("lessons.leave", { id: welcome.lesson });
    drills.enterAfterReload(id);
    return restoreOrigin(app, "drills");
  });
}

/** @returns the ID of the lab from before the lesson; "" for the default lab */
async function restoreOrigin(app: App, view: View | undefined): Promise<string> {
  const origin = JSON.parse(readTabStorage(ORIGIN) || "null") as Origin | null;
  if (origin !== null) {
    app.preferences.set("dockOpen", origin.dockOpen);
    app.preferences.set("drillWidth", origin.drillWidth);
  }
  await showView(app, view ?? views.find((one) => one === origin?.view) ?? "learn");
  return origin?.lab ?? "";
}

/** Waits until the backend has the preference, because the reloaded page starts with what the backend has. */
async function showView({ preferences }: App, view: View): Promise<void> {
  preferences.set("view", view);
  await preferences.saved();
}
