/** Validates the arguments of the lesson commands. */
import type { LessonCommands } from "./lessons.ts";
import { record } from "./validators.ts";

type Args<K extends keyof LessonCommands> = LessonCommands[K]["args"];

export const lessonChecks: { readonly [K in keyof LessonCommands]: (args: unknown) => Args<K> } = {
  "lessons.list": record<Args<"lessons.list">>({}),
};
