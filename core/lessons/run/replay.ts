/** Plays a step for the learner, at full speed, on the way back to a later one. */
import type { Deadline } from "../../drills/run/deadline.ts";
import type { LessonLab } from "./lesson-lab.ts";
import type { StepRun } from "./step-run.ts";

const POLL_MS = 20;
/** How long a difference may last. Most end by themselves here, because only a busy computer causes them. */
const DIFFERENCE_MS = 15_000;
/** How long a step is awaited that may need the learner's own hands, and so reports no difference. */
const MANUAL_MS = 20_000;

/**
 * @param choice the prediction that the learner made
 * @returns false if the learner must complete it
 * @throws Error if the lab is not as the step describes
 */
export async function replayStep(step: StepRun, lab: LessonLab, choice: number): Promise<boolean> {
  let sinceAction: Deadline | undefined;
  let sinceMatch = lab.deadline(DIFFERENCE_MS);
  for (; step.view.phase !== "done"; await lab.pause(POLL_MS)) {
    const { phase, command, button, host, difference, prediction } = step.view;
    if (difference === "") sinceMatch = lab.deadline(DIFFERENCE_MS);
    else if (sinceMatch.hasPassed()) throw new Error(difference);
    if (sinceAction?.hasPassed() && (!lab.lesson.guarded || command + button === "")) return false;
    step.predict(prediction?.choices[choice] === undefined ? 0 : choice);
    if (phase !== "act" || sinceAction !== undefined) continue;
    sinceAction = lab.deadline(MANUAL_MS);
    step.hurry();
    if (command === "") step.act();
    else await lab.type(host, `${command}\r`);
  }
  return true;
}
