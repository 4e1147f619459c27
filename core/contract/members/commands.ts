/** The commands that control a member's process, and that read its configuration, log and data directory. */
import * as v from "valibot";
import { integer, textUpTo } from "../../base/schema/fields.ts";
import { CHANGES_LAB, type CommandTable, noReply, READS_LAB, replyOf } from "../command-entry.ts";
import { hostName, keyBound, onHost, pathText, wholeNumber } from "../fields.ts";
import type { Damage } from "../snapshots/damage.ts";
import type { DatabaseView, DataFile, PageRow, PageView, PairRow, SnapFileView, WalRow } from "./data-dir.ts";
import type { LogLineView, MemberConfiguration, MeterSample } from "./page.ts";

/** Maximum rows in one reply. */
const limit = integer(1, 1000);
const isBelow = (path: string): boolean => path.split("/").every((part) => !["", ".", ".."].includes(part));

export const onDataFile = v.object({
  host: hostName,
  /** relative to the data directory, as returned by `disk.files` */
  file: v.pipe(pathText, v.check(isBelow, "a path inside the data directory")),
});
const onRows = v.object({ ...onDataFile.entries, from: wholeNumber, limit });

export const memberCommands = {
  /** SIGKILL, SIGSTOP and SIGCONT; then stop, start and restart through the service manager. */
  "member.kill": { ...CHANGES_LAB, args: onHost, reply: noReply },
  "member.pause": { ...CHANGES_LAB, args: onHost, reply: noReply },
  "member.resume": { ...CHANGES_LAB, args: onHost, reply: noReply },
  "member.stop": { ...CHANGES_LAB, args: onHost, reply: noReply },
  "member.start": { ...CHANGES_LAB, args: onHost, reply: noReply },
  "member.restart": { ...CHANGES_LAB, args: onHost, reply: noReply },
  "member.configuration": { ...READS_LAB, args: onHost, reply: replyOf<MemberConfiguration>() },
  "member.samples": { ...READS_LAB, args: onHost, reply: replyOf<{ samples: readonly MeterSample[] }>() },
  /** The newest lines of the member's log, oldest first. */
  "member.log": {
    ...READS_LAB,
    args: v.object({ host: hostName, limit: integer(1, 4000) }),
    reply: replyOf<{ lines: readonly LogLineView[]; more: boolean }>(),
  },
  "disk.files": {
    ...READS_LAB,
    args: onHost,
    reply: replyOf<{ directory: string; files: readonly DataFile[]; more: number }>(),
  },
  /**
   * Records in file order, starting at number `from`. Reading stops at the end of the file, at unwritten zeros, or at
   * corruption, which is reported in `damage`.
   */
  "disk.wal": {
    ...READS_LAB,
    args: onRows,
    reply: replyOf<{ rows: readonly WalRow[]; total: number; end: number; fileBytes: number; damage: Damage | null }>(),
  },
  "disk.snap": {
    ...READS_LAB,
    args: onDataFile,
    reply: replyOf<{ snap: SnapFileView | null; damage: Damage | null }>(),
  },
  "disk.database": {
    ...READS_LAB,
    args: onDataFile,
    reply: replyOf<{ database: DatabaseView | null; damage: Damage | null }>(),
  },
  "disk.pages": {
    ...READS_LAB,
    args: onRows,
    reply: replyOf<{ rows: readonly PageRow[]; total: number; txid: number }>(),
  },
  "disk.page": {
    ...READS_LAB,
    args: v.object({ ...onDataFile.entries, page: wholeNumber }),
    reply: replyOf<{ page: PageView | null; damage: Damage | null }>(),
  },
  /** Pairs of a bucket in key order, after the key `after` (base64; "" starts at the first). */
  "disk.pairs": {
    ...READS_LAB,
    args: v.object({ ...onDataFile.entries, bucket: textUpTo(256), after: keyBound, limit }),
    reply: replyOf<{ pairs: readonly PairRow[]; more: boolean; damage: Damage | null }>(),
  },
} satisfies CommandTable;
