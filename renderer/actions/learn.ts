/** Starts lessons and drills, from the Learn page and the command palette. */
import { searchTextOf } from "../derive/drill-groups.ts";
import { startLesson } from "../lessons/start.ts";
import { drills, lab, preferences, screen } from "../state/app.ts";
import { text } from "../text/index.ts";
import { learn } from "../views/learn/store.svelte.ts";
import { drillActions, openExamDialog } from "./drills.ts";
import type { PaletteAction } from "./palette-action.ts";

const t = text.actions;

function reportFailure(what: string, error: unknown): void {
  screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
}

export function lessonAction({ name, title }: { readonly name: string; readonly title: string }): PaletteAction {
  const label = t.lessonStart(title);
  return {
    id: `lesson-${name}`,
    label,
    icon: "learn",
    blocked: !lab.online ? t.offline : learn.starting !== "" ? t.lessonStarting : "",
    run: () => {
      learn.starting = name;
      startLesson(name)
        .catch((error: unknown) => reportFailure(label, error))
        .finally(() => (learn.starting = ""));
    },
  };
}

/** Shows a drill's description in the Drills view. */
export function showDrill(name: string): void {
  drills.chosen = name;
  preferences.set("view", "drills");
}

/** Starts a drill with a random seed. If a drill or an exam is running, the Drills view shows that instead. */
export function startDrill({ name, title }: { readonly name: string; readonly title: string }): void {
  showDrill(name);
  if (drills.drill === null && drills.exam === null)
    drills.start(name, 0).catch((error: unknown) => reportFailure(title, error));
}

export function examAction(): PaletteAction {
  return {
    id: "exam",
    label: t.exam,
    icon: "clock",
    blocked: !lab.online ? t.offline : drills.absent ? t.noDrills : "",
    run: () => (drills.exam === null ? openExamDialog() : preferences.set("view", "drills")),
  };
}

/** One palette entry for each lesson and drill. */
export function courseActions(): PaletteAction[] {
  const listed = new Map(drills.all.map((drill) => [`drill-${drill.name}`, drill]));
  return [
    ...learn.lessons
      .filter(({ problem }) => problem === "")
      .map((lesson) => ({ ...lessonAction(lesson), keywords: `${lesson.name} ${lesson.part} ${lesson.question}` })),
    ...drillActions().flatMap((action) => {
      const drill = listed.get(action.id);
      return drill === undefined ? [] : { ...action, keywords: searchTextOf(drill) };
    }),
  ];
}
