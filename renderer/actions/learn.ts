/** Starts lessons and drills, from the Learn page and the command palette. */
import { searchTextOf } from "../derive/drill-groups.ts";
import { focusView } from "../frame/pane-focus.ts";
import { startLesson } from "../lessons/start.ts";
import { lesson } from "../lessons/store.svelte.ts";
import { drills, lab, labs, navigation, preferences, screen } from "../state/app.svelte.ts";
import { text } from "../text/index.ts";
import { lessonStep, type Step } from "../views/learn/path.ts";
import { learn } from "../views/learn/store.svelte.ts";
import { drillActions, openExamDialog, showDrill } from "./drills.ts";
import type { PaletteAction } from "./palette-action.ts";

const t = text.actions;

function reportFailure(what: string, error: unknown): void {
  screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
}

/** Continues a lesson where the learner left it. If it is still open in this window, its lab stays as it is. */
export async function continueLesson(name: string): Promise<void> {
  // As from its debrief: the drill's score is already recorded.
  if (drills.shown && drills.drill?.phase === "over") return drills.leaveForLesson(name);
  if (lesson.view?.name !== name || lesson.view.pages.at(-1)?.kind === "end")
    return startLesson(name, { resume: true });
  navigation.showLab();
  focusView();
}

function startAction(id: string, label: string, name: string, start: () => Promise<void>): PaletteAction {
  return {
    id,
    label,
    icon: "learn",
    blocked: !lab.online ? t.offline : learn.starting !== "" ? t.lessonStarting : labs.moving ? t.switchingLabs : "",
    run: () => {
      if (learn.starting !== "") return;
      learn.starting = name;
      start()
        .catch((error: unknown) => reportFailure(label, error))
        // After a switch of labs, this page stays until the new one has loaded.
        .finally(() => labs.moving || (learn.starting = ""));
    },
  };
}

export function lessonAction(step: Step): PaletteAction {
  const label = step.place === "" ? t.lessonStart(step) : t.lessonResume(step, step.place);
  return startAction(`lesson-${step.name}`, label, step.name, () => continueLesson(step.name));
}

/** Discards the learner's place. */
export function startOverAction(step: Step): PaletteAction {
  return startAction(`start-over-${step.name}`, t.lessonOver(step), step.name, () =>
    startLesson(step.name, { resume: false }),
  );
}

/** Starts a drill with a random seed. If a drill or an exam is running, the Practice view shows that instead. */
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
      .map((one) => ({ ...lessonAction(lessonStep(one)), keywords: `start ${one.name} ${one.part} ${one.question}` })),
    ...drillActions().flatMap((action) => {
      const drill = listed.get(action.id);
      return drill === undefined ? [] : { ...action, keywords: searchTextOf(drill) };
    }),
  ];
}
