/** Starts lessons and drills, from the Learn page and the command palette. */
import { searchTextOf } from "../derive/drill-groups.ts";
import { focusView } from "../frame/pane-focus.ts";
import { confirmStartOver, startLesson } from "../lessons/start.ts";
import { LessonStore } from "../lessons/store.svelte.ts";
import type { App } from "../state/app.svelte.ts";
import { text } from "../text/index.ts";
import { lessonStep, type Step } from "../views/learn/path.ts";
import { LearnStore } from "../views/learn/store.svelte.ts";
import { drillActions, openExamDialog, showDrill } from "./drills.ts";
import type { PaletteAction } from "./palette-action.ts";

const t = text.actions;

function reportFailure({ screen }: App, what: string, error: unknown): void {
  screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
}

/** Continues a lesson where the learner left it. If it is still open in this window, its lab stays as it is. */
export async function continueLesson(app: App, name: string): Promise<void> {
  const { drills, navigation } = app;
  const lesson = app.feature(LessonStore);
  // As from its debrief: the drill's score is already recorded.
  if (drills.shown && drills.drill?.phase === "over") return drills.leaveForLesson(name);
  if (lesson.view?.name !== name || lesson.view.pages.at(-1)?.kind === "end")
    return startLesson(app, name, { resume: true });
  navigation.showLab();
  focusView();
}

function startAction(app: App, id: string, label: string, name: string, start: () => Promise<void>): PaletteAction {
  const learn = app.feature(LearnStore);
  return {
    id,
    label,
    icon: "learn",
    blocked: !app.lab.online
      ? t.offline
      : learn.starting !== ""
        ? t.lessonStarting
        : app.labs.moving
          ? t.switchingLabs
          : "",
    run: () => {
      if (learn.starting !== "") return;
      learn.starting = name;
      start()
        .catch((error: unknown) => reportFailure(app, label, error))
        // After a switch of labs, this page stays until the new one has loaded.
        .finally(() => app.labs.moving || (learn.starting = ""));
    },
  };
}

export function lessonAction(app: App, step: Step): PaletteAction {
  const label = step.place === "" ? t.lessonStart(step) : t.lessonResume(step, step.place);
  return startAction(app, `lesson-${step.name}`, label, step.name, () => continueLesson(app, step.name));
}

/** Asks, and then discards the learner's place. */
export function startOverAction(app: App, step: Step): PaletteAction {
  const start = startAction(app, `start-over-${step.name}`, t.lessonOver(step), step.name, () =>
    startLesson(app, step.name, { resume: false }),
  );
  return { ...start, run: () => void confirmStartOver(app, step.title, step.place).then((yes) => yes && start.run()) };
}

/** Starts a drill with a random seed. If a drill or an exam is running, the Practice view shows that instead. */
export function startDrill(app: App, { name, title }: { readonly name: string; readonly title: string }): void {
  showDrill(app, name);
  if (app.drills.drill === null && app.drills.exam === null)
    app.drills.start(name, 0).catch((error: unknown) => reportFailure(app, title, error));
}

export function examAction(app: App): PaletteAction {
  const { drills, lab, preferences } = app;
  return {
    id: "exam",
    label: t.exam,
    icon: "clock",
    blocked: !lab.online ? t.offline : drills.absent ? t.noDrills : "",
    run: () => (drills.exam === null ? openExamDialog(app) : preferences.set("view", "drills")),
  };
}

/** One palette entry for each lesson and drill. */
export function courseActions(app: App): PaletteAction[] {
  const listed = new Map(app.drills.all.map((drill) => [`drill-${drill.name}`, drill]));
  return [
    ...app
      .feature(LearnStore)
      .lessons.filter(({ problem }) => problem === "")
      .map((one) => ({
        ...lessonAction(app, lessonStep(one)),
        keywords: `start ${one.name} ${one.part} ${one.question}`,
      })),
    ...drillActions(app).flatMap((action) => {
      const drill = listed.get(action.id);
      return drill === undefined ? [] : { ...action, keywords: searchTextOf(drill) };
    }),
  ];
}
