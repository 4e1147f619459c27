/** How a lesson, and the learner's place in it, are named outside the lesson pane. */
import type { LessonSummary } from "../../core/contract/lessons/state.ts";

export type NumberedLesson = Pick<LessonSummary, "number" | "title">;

/** A lesson that cannot be read or is not installed has no number. */
export const lessonLabel = (number = 0): string => (number > 0 ? `Lesson ${number}` : "Lesson");

/** Within a sentence: "lesson 2: Terms and elections". */
export const lessonWords = ({ number, title }: NumberedLesson): string =>
  `${lessonLabel(number).toLowerCase()}: ${title}`;

/** Where the lesson resumes; "" if it starts at the beginning. */
export function placeLabel({ place, steps }: Pick<LessonSummary, "place" | "steps">): string {
  if (place >= steps && place > 0) return `question ${place - steps + 1}`;
  return place > 0 ? `step ${place + 1} of ${steps}` : "";
}
