/** The commands of the lesson service (core/lessons). */
import * as v from "valibot";
import { integer, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { type CommandTable, noReply, replyOf, servedBy } from "../command-entry.ts";
import { identifier, noArguments, onId, seenVersion } from "../fields.ts";
import type { LessonSummary, LessonView } from "./state.ts";

const LESSONS = servedBy("lessons");
const index = integer(0, 9999);

/** Names the current page. A command for any other page is ignored, so a repeated key press does no harm. */
const onPage = v.object({ id: identifier, page: index });
export type LessonPlace = Infer<typeof onPage>;

export const lessonCommands = {
  /** In the order of the course. */
  "lessons.list": { ...LESSONS, args: noArguments, reply: replyOf<{ lessons: readonly LessonSummary[] }>() },
  /** Ends the running lesson, and creates the lab of this one. The setup continues after the reply. */
  "lessons.start": {
    ...LESSONS,
    timeout: "long",
    args: v.object({ name: textUpTo(255), resume: v.optional(v.boolean()) }),
    reply: replyOf<{ id: string }>(),
  },
  /** Replaces the lab by one at the start of the last step that was reached. The reply has its ID. */
  "lessons.reset": { ...LESSONS, timeout: "long", args: onId, reply: replyOf<{ id: string }>() },
  /** Replies when the version differs from `after`, or after some seconds. `lesson` is null if it is over. */
  "lessons.now": {
    ...LESSONS,
    args: v.object({ id: identifier, after: seenVersion }),
    reply: replyOf<{ version: number; lesson: LessonView | null }>(),
  },
  /** Makes the prediction of a step, or answers a closing question. */
  "lessons.answer": { ...LESSONS, args: v.object({ ...onPage.entries, choice: index }), reply: noReply },
  "lessons.act": { ...LESSONS, args: onPage, reply: noReply },
  "lessons.hurry": { ...LESSONS, args: onPage, reply: noReply },
  "lessons.next": { ...LESSONS, args: onPage, reply: noReply },
  /** Ends the lesson and deletes its lab. Its place is kept. */
  "lessons.leave": { ...LESSONS, timeout: "long", args: onId, reply: noReply },
  /** Ends the lesson and moves its lab into the library. The reply has its ID there. */
  "lessons.keep": { ...LESSONS, timeout: "long", args: onId, reply: replyOf<{ id: string }>() },
} satisfies CommandTable;
