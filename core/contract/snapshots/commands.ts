/** The commands of the Snapshots view. */
import * as v from "valibot";
import { integer, listUpTo } from "../../base/schema/fields.ts";
import { CHANGES_LAB, type CommandTable, noReply, READS_LAB, replyOf } from "../command-entry.ts";
import { etcdKey, hostName, hostNameOrNone, identifier, noArguments, pathText, wholeNumber } from "../fields.ts";
import { DIFFERENCE_KINDS, type DifferenceRow, type SideValue, type SnapshotDiff, type SnapshotView } from "./state.ts";

const absolutePath = v.pipe(pathText, v.startsWith("/", "an absolute path"));
const onFile = v.object({ host: hostName, path: absolutePath });
const side = v.pipe(
  v.object({ host: hostNameOrNone, path: v.union([v.literal(""), absolutePath], "an absolute path") }),
  v.check(({ host, path }) => (host === "") === (path === ""), "both a host and a path, or neither"),
);

export const snapshotCommands = {
  /** Searches the hosts' files now. */
  "snapshots.list": {
    ...READS_LAB,
    args: noArguments,
    reply: replyOf<{ snapshots: readonly SnapshotView[]; searched: boolean }>(),
  },
  /** Reads one file now, even a member's live database. */
  "snapshots.inspect": { ...READS_LAB, timeout: "long", args: onFile, reply: replyOf<{ snapshot: SnapshotView }>() },
  /** Runs `etcdctl snapshot save PATH` on that host, unless PATH exists. The reply has the path as it is listed. */
  "snapshots.save": {
    ...CHANGES_LAB,
    timeout: "long",
    args: onFile,
    reply: replyOf<{ output: string; path: string }>(),
  },
  /** Interrupts the save to this path, if there is one. That save fails, and leaves no file. */
  "snapshots.cancel": { ...READS_LAB, args: onFile, reply: noReply },
  /** Returns the command line that restores this host's member from the file, for the terminal. */
  "snapshots.restore": { ...CHANGES_LAB, args: onFile, reply: replyOf<{ command: string }>() },
  "snapshots.diff": {
    ...READS_LAB,
    args: v.object({ from: side, to: side }),
    reply: replyOf<{ diff: SnapshotDiff }>(),
  },
  /** Rows of the given kinds, in key order. */
  "snapshots.rows": {
    ...READS_LAB,
    args: v.object({
      id: identifier,
      kinds: listUpTo(v.picklist(DIFFERENCE_KINDS), DIFFERENCE_KINDS.length),
      from: wholeNumber,
      limit: integer(1, 1000),
    }),
    reply: replyOf<{ rows: readonly DifferenceRow[]; total: number }>(),
  },
  /** `yaml`: for a Kubernetes object, both sides as text; "" for a side without the key */
  "snapshots.values": {
    ...READS_LAB,
    args: v.object({ id: identifier, key: etcdKey }),
    reply: replyOf<{ from: SideValue; to: SideValue; yaml?: { readonly from: string; readonly to: string } }>(),
  },
} satisfies CommandTable;
