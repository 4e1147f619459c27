/** The commands of the lab library. */
import * as v from "valibot";
import { listUpTo, matching, textUpTo } from "../../base/schema/fields.ts";
import { type CommandTable, noReply, replyOf, servedBy } from "../command-entry.ts";
import { noArguments, pathText } from "../fields.ts";
import {
  HOSTS_MAX,
  type LabProgress,
  labShape,
  type LabSummary,
  nameProblem,
  normalizeShape,
  PREVIOUS_LAB_ACTIONS,
  realEtcdChoice,
  type SavedLab,
  shapeProblem,
} from "./state.ts";

const LIBRARY = servedBy("library");

/** A directory name in the library, or ~ and a number for a lab that is stored elsewhere. */
const labId = matching(/^(?:[a-z0-9][a-z0-9-]{0,63}|~\d{1,4})$/, "a lab ID");
/** A window can also show the lab of a drill or a lesson. */
const shownId = v.union([labId, matching(/^(?:drill|lesson)~\d{1,9}$/, "a lab ID")], "a lab ID");

const labName = v.pipe(
  v.string(),
  v.check(
    (name) => nameProblem(name) === "",
    ({ input }) => `a valid name; ${nameProblem(input)}`,
  ),
);
const newShape = v.pipe(
  v.omit(labShape, ["rehearsal"]),
  v.transform((shape) => normalizeShape(shape)),
  v.check(
    (shape) => shapeProblem(shape) === "",
    ({ input }) => `a valid shape; ${shapeProblem(input)}`,
  ),
);

export const labCommands = {
  "labs.list": {
    ...LIBRARY,
    timeout: "long",
    args: noArguments,
    reply: replyOf<{ labs: readonly LabSummary[]; folder: string; saved: string }>(),
  },
  "labs.create": {
    ...LIBRARY,
    args: v.object({ name: labName, shape: newShape, realEtcd: v.optional(listUpTo(realEtcdChoice, HOSTS_MAX)) }),
    reply: replyOf<{ id: string }>(),
  },
  /**
   * Copies a stopped lab's directory. A running lab is rejected ("lab-running") unless `stopFirst` is set; then it is
   * stopped, copied and started again.
   */
  "labs.clone": {
    ...LIBRARY,
    timeout: "long",
    args: v.object({ id: labId, name: labName, stopFirst: v.boolean() }),
    reply: replyOf<{ id: string }>(),
  },
  "labs.rename": { ...LIBRARY, args: v.object({ id: labId, name: labName }), reply: noReply },
  /** `confirm` is the lab's name, typed by the user. */
  "labs.delete": {
    ...LIBRARY,
    timeout: "long",
    args: v.object({ id: labId, confirm: textUpTo(1000) }),
    reply: noReply,
  },
  /** Writes one archive to the saved-labs directory. A running lab is handled as in `labs.clone`. */
  "labs.save": {
    ...LIBRARY,
    timeout: "long",
    args: v.object({ id: labId, stopFirst: v.boolean() }),
    reply: replyOf<{ path: string; bytes: number }>(),
  },
  /** The archives in the saved-labs directory, newest first. */
  "labs.saved": { ...LIBRARY, args: noArguments, reply: replyOf<{ files: readonly SavedLab[] }>() },
  /**
   * Creates a lab from such an archive. The name "" keeps the saved name. The path may be quoted, may begin with ~, and
   * may be relative to the saved-labs directory.
   */
  "labs.import": {
    ...LIBRARY,
    timeout: "long",
    args: v.object({ path: pathText, name: v.union([v.literal(""), labName], "a valid name") }),
    reply: replyOf<{ id: string; name: string }>(),
  },
  /** Of this window's `labs.import`, `labs.save`, `labs.clone` or `labs.open`; null if none is running. */
  "labs.progress": { ...LIBRARY, args: noArguments, reply: replyOf<LabProgress | null>() },
  /** Makes those commands of this window fail, and undoes what they have done. */
  "labs.cancel": { ...LIBRARY, timeout: "long", args: noArguments, reply: noReply },
  /** Shows that lab in this window, and starts it if necessary. Its snapshot frame arrives before the reply. */
  "labs.open": {
    ...LIBRARY,
    timeout: "long",
    args: v.object({ id: shownId, left: v.picklist(PREVIOUS_LAB_ACTIONS) }),
    reply: noReply,
  },
  "labs.stop": { ...LIBRARY, timeout: "long", args: v.object({ id: labId }), reply: noReply },
} satisfies CommandTable;
