/** Validates the arguments of the lesson commands. */
import type { LessonCommands, LessonPlace } from "./lessons/state.ts";
import { anyText, bool, id, integer, optional, record } from "./validators.ts";

type Args<K extends keyof LessonCommands> = LessonCommands[K]["args"];

const index = integer(0, 9999);
const place = record<LessonPlace>({ id, page: index });

export const lessonChecks: { readonly [K in keyof LessonCommands]: (args: unknown) => Args<K> } = {
  "lessons.list": record<Args<"lessons.list">>({}),
  "lessons.start": record<Args<"lessons.start">>({ name: anyText(255), resume: optional(bool) }),
  "lessons.reset": record<Args<"lessons.reset">>({ id }),
  "lessons.now": record<Args<"lessons.now">>({ id, after: integer(-1, Number.MAX_SAFE_INTEGER) }),
  "lessons.answer": record<Args<"lessons.answer">>({ id, page: index, choice: index }),
  "lessons.act": place,
  "lessons.hurry": place,
  "lessons.next": place,
  "lessons.leave": record<Args<"lessons.leave">>({ id }),
  "lessons.keep": record<Args<"lessons.keep">>({ id }),
};
