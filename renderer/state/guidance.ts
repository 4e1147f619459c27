/** In a drill, an exam or a lesson, only the task tells the learner what to do. This decides what the frame may offer. */
import { isTemporaryLab, LESSON_LAB } from "../../core/contract/labs/state.ts";
import type { App } from "./app.svelte.ts";

/** Whether the frame and the views may suggest what to do. A rehearsal by hand is a drill. */
export const givesAdvice = ({ lab }: Pick<App, "lab">): boolean => !isTemporaryLab(lab.present?.lab.id ?? "");

const isLesson = ({ lab }: App): boolean => lab.present?.lab.id?.startsWith(LESSON_LAB) === true;

/** A task asks for Heal by the button's name or by its command. "Do not heal" in plain words does not. */
const taskAsksForHeal = (task: string): boolean => /\bHeal\b|\bfault heal\b/.test(task);

/** Whether Heal exists: its button, its shortcut and its entry in the palette. */
export function offersHeal(app: App): boolean {
  const { drills, screen } = app;
  if (givesAdvice(app)) return true;
  return isLesson(app) ? screen.lessonAsksForHeal : drills.shown && taskAsksForHeal(drills.drill?.task ?? "");
}

/**
 * The faults of a drill's setup are its scenario, so undoing them one by one is healing too.
 * @param since when the fault began, in wall ms
 */
export function offersUndo(app: App, since: number): boolean {
  const { drills } = app;
  return offersHeal(app) || isLesson(app) || (drills.shown && since >= (drills.drill?.startedAt ?? Infinity));
}
