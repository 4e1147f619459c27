/** The commands that concern the window itself. */
import * as v from "valibot";
import { textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { type CommandTable, noReply, READS_LAB, servedBy } from "../command-entry.ts";
import { hostNameOrNone, identifier } from "../fields.ts";

const SETTINGS_CHARS_MAX = 64 * 1024;
const viewTopic = v.picklist(["watching", "snapshots", "journal", "kubernetes"]);
/** A topic that a window can subscribe to. */
export type ViewTopic = Infer<typeof viewTopic>;
const windowPace = v.picklist(["lively", "calm", "hidden"]);
/**
 * A calm window gets routine changes together, once a second. So does a hidden window, and the lab then collects only
 * what it would collect without a window.
 */
export type WindowPace = Infer<typeof windowPace>;

export const windowCommands = {
  /** Stores the UI settings, as serialized by the UI. The next page load receives them. */
  "window.keep": { ...servedBy("window"), args: v.object({ settings: textUpTo(SETTINGS_CHARS_MAX) }), reply: noReply },
  /** A new connection is lively. */
  "window.pace": { ...servedBy("window"), args: v.object({ pace: windowPace }), reply: noReply },
  /** Subscribes or unsubscribes. `viewer` is an ID that the window chooses; `host` applies only to "journal". */
  "view.look": {
    ...READS_LAB,
    inRewind: "live",
    args: v.object({ viewer: identifier, topic: viewTopic, host: hostNameOrNone, on: v.boolean() }),
    reply: noReply,
  },
} satisfies CommandTable;
