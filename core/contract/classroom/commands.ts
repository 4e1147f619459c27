/** The commands of the classroom service (core/classroom). */
import * as v from "valibot";
import { matching, textUpTo } from "../../base/schema/fields.ts";
import { type CommandTable, noReply, replyOf, servedBy } from "../command-entry.ts";
import type { DrillFile } from "../drills/state.ts";
import { base64UpTo, noArguments, wholeNumber } from "../fields.ts";
import {
  type AddedClass,
  CLASS_PART_BYTES,
  type ClassOverview,
  type ClassView,
  MATERIAL_NAME,
  OVERVIEW_FORMATS,
  RESULTS_BYTES_MAX,
} from "./state.ts";

const CLASSROOM = servedBy("classroom");
const bytesUpTo = (bytes: number): v.GenericSchema<string> => base64UpTo(Math.ceil(bytes / 3) * 4);

/** The class whose results are wanted; "" for all results. Absent: the class in which most learners have results. */
const shownClass = v.optional(v.union([v.literal(""), matching(MATERIAL_NAME, "a class name")], "a class name"));

export const classCommands = {
  /** `learner` is "" until the learner has chosen a name. */
  "class.learner": {
    ...CLASSROOM,
    args: noArguments,
    reply: replyOf<{ learner: string; lessons: number; drills: number; exams: number }>(),
  },
  /** Stores the learner's name, and returns their record. */
  "class.export": { ...CLASSROOM, args: v.object({ learner: textUpTo(1024) }), reply: replyOf<DrillFile>() },
  "class.list": { ...CLASSROOM, args: noArguments, reply: replyOf<{ classes: readonly ClassView[] }>() },
  /** Appends base64 data to a class file. The upload 0 starts a new one. */
  "class.upload": {
    ...CLASSROOM,
    args: v.object({ upload: wholeNumber, data: bytesUpTo(CLASS_PART_BYTES) }),
    reply: replyOf<{ upload: number }>(),
  },
  /** Adds the class of a complete upload. */
  "class.add": { ...CLASSROOM, timeout: "long", args: v.object({ upload: wholeNumber }), reply: replyOf<AddedClass>() },
  "class.remove": { ...CLASSROOM, args: v.object({ name: matching(MATERIAL_NAME, "a class name") }), reply: noReply },
  /** Adds a file, in base64, to the collected results, which are kept in memory. Returns what could not be read. */
  "class.collect": {
    ...CLASSROOM,
    args: v.object({ file: textUpTo(1024), data: bytesUpTo(RESULTS_BYTES_MAX) }),
    reply: replyOf<{ problems: readonly string[] }>(),
  },
  "class.clear": { ...CLASSROOM, args: noArguments, reply: noReply },
  /** Of the collected results. */
  "class.summary": { ...CLASSROOM, args: v.object({ class: shownClass }), reply: replyOf<ClassOverview>() },
  /** JSON has all results of all classes, because it is read again. */
  "class.overview": {
    ...CLASSROOM,
    args: v.object({ format: v.picklist(OVERVIEW_FORMATS), class: shownClass }),
    reply: replyOf<DrillFile>(),
  },
} satisfies CommandTable;
