/** Drill actions for the command palette. */
import { act, offlineOr } from "./act.ts";
import { focusView } from "../frame/pane-focus.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { drillFrameText } from "../text/drill-frame.ts";
import { text } from "../text/index.ts";

const t = text.actions;

/** Shows the dialog that creates an exam. @param code an exam code to fill in */
export function openExamDialog({ screen }: App, code = ""): void {
  screen.dialog = { kind: "exam", code };
}

/** Shows a drill's description in the Practice view, or says why that view shows something else. */
export function showDrill(app: App, name: string): void {
  const { drills, preferences, screen } = app;
  const { drill, exam } = drills;
  if (exam?.result === null) screen.notice(drillFrameText.examOpen);
  else if (exam !== null) act(app, text.views.drills, "drill.exam.close", {});
  else if (drill !== null && drill !== undefined && drill.name !== name)
    screen.notice(drillFrameText.otherOpen(drill.title));
  [drills.chosen, drills.resultId, drills.showsResults] = [name, "", false];
  preferences.set("view", "drills");
}

/** Shows a stored attempt or exam in the Practice view, or says why that view shows something else. */
export function showResult({ drills, preferences, screen }: App, id: string): void {
  if (drills.isBusy) return screen.notice(drillFrameText.resultLater);
  drills.resultId = id;
  preferences.set("view", "drills");
}

/** Switches between a drill's full-height terminal and its cluster. From any other view, returns to the terminal. */
export function toggleDrillCluster({ drills, preferences, screen, terminals }: App): void {
  drills.showsCluster = drills.showsTerminal;
  preferences.set("view", "drills");
  if (drills.showsCluster) {
    // A closed dock takes the focused terminal with it.
    if (!terminals.open) focusView();
    return;
  }
  // The inspector would take the terminal's width.
  screen.selection = null;
  terminals.focusSoon();
}

/** Starts the lesson that the learner chose in a debrief, if there is one. */
export function startLessonAfterDrill(app: App): void {
  const name = app.drills.takeLesson();
  if (name === "") return;
  import("../lessons/start.ts")
    .then(({ startLesson }) => startLesson(app, name, { resume: true }))
    .catch((error: unknown) => app.screen.notice(error instanceof Error ? error.message : String(error)));
}

/**
 * Returns the actions on the running drill or, without one, an action per drill that selects it in the Practice view.
 */
export function drillActions(app: App): Action[] {
  const { drills, lab, preferences } = app;
  if (drills.absent) return [];
  const { drill, shown } = drills;
  const away = lab.online ? "" : t.offline;
  const open = drill?.phase === "open";
  const blocked = offlineOr(app, open ? "" : t.noDrill);
  const actions: Action[] = [];
  if (drill !== null && drill !== undefined) {
    actions.push(
      {
        id: "drill-hint",
        label: t.drillHint,
        icon: "hint",
        blocked: open && drill.hintsLeft === 0 ? t.noHints : blocked,
        run: () => act(app, t.drillHint, "drill.hint", {}),
      },
      {
        id: "drill-look",
        label: t.drillLook,
        icon: "restart",
        blocked,
        run: () => act(app, t.drillLook, "drill.check", {}),
      },
      {
        id: "drill-finish",
        label: t.drillFinish,
        icon: "heal",
        blocked,
        run: () => act(app, t.drillFinish, "drill.finish", {}),
      },
      {
        id: "drill-leave",
        label: t.drillLeave,
        icon: "close",
        blocked: away,
        run: () => void (preferences.set("view", "drills"), (drills.leaving = true)),
      },
    );
    if (drills.isWorking)
      actions.push({
        id: "drill-cluster",
        label: drills.showsTerminal ? drillFrameText.cluster : drillFrameText.terminal,
        keys: "F2",
        icon: "terminal",
        run: () => toggleDrillCluster(app),
      });
    if (drill.concealed && drills.exam === null)
      actions.push({
        id: "drill-reveal",
        label: drillFrameText.reveal(drill.hintCosts),
        icon: "hint",
        blocked,
        run: () => act(app, drillFrameText.reveal(drill.hintCosts), "drill.reveal", {}),
      });
    if (shown) {
      actions.push(
        { id: "drill-left", label: t.drillLeft, icon: "panes", run: () => preferences.set("drillSide", "left") },
        { id: "drill-right", label: t.drillRight, icon: "panes", run: () => preferences.set("drillSide", "right") },
        { id: "drill-hidden", label: t.drillHidden, icon: "panes", run: () => preferences.set("drillSide", "hidden") },
      );
    }
    return actions;
  }
  for (const one of drills.all) {
    if (one.problem === "")
      actions.push({
        id: `drill-${one.name}`,
        label: t.drillStart(one.title),
        icon: "drills",
        run: () => showDrill(app, one.name),
      });
  }
  return actions;
}
