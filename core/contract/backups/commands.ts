/**
 * The commands of the Your cluster view. They are replies only: nothing about a backup enters the lab's stream of
 * changes, so nothing is recorded. The view polls `backups.list` while work is in progress.
 */
import * as v from "valibot";
import { integer, listUpTo, textUpTo } from "../../base/schema/fields.ts";
import { type CommandTable, noReply, replyOf, servedBy } from "../command-entry.ts";
import type { DiagnosisStatus } from "../diagnosis/commands.ts";
import { identifier, noArguments, onId, wholeNumber } from "../fields.ts";
import { FILE_PURPOSES, givenFiles } from "./given-files.ts";
import type { CheckReport, DiffReport, SizeReport } from "./report.ts";
import { backupKey, backupKeys, backupSearch, backupSelection } from "./selection.ts";
import type { BackupExport, BackupObjectDetail, BackupRow, HelmReleaseName, OpenBackup } from "./state.ts";
import { EXPANDED_MAX, type TimelineOverview, timelinePosition, type TimelineRow, timelineSearch } from "./timeline.ts";
import { UNDO_REVISIONS_MAX, type UndoPlan } from "./undo.ts";

const BACKUPS = { ...servedBy("backups"), timeout: "long" } as const;
const page = { from: wholeNumber, limit: integer(0, 5000) };
const keyFile = v.nullable(textUpTo(1024 * 1024));

/** The options are those of `backup extract`. */
const onSelection = v.object({
  id: identifier,
  selection: backupSelection,
  /** Without it, Secrets are left out and listed as such. */
  secrets: v.boolean(),
  owned: v.optional(v.boolean()),
  revision: v.optional(wholeNumber),
  /** the name of the YAML file in the commands; nothing is written */
  file: v.optional(textUpTo(255)),
});

/** No command takes a path. */
export const backupCommands = {
  /** The backups that are open in the app, oldest first. They outlast a reload and a switch to another lab. */
  "backups.list": {
    ...BACKUPS,
    args: noArguments,
    reply: replyOf<{ backups: readonly OpenBackup[]; diagnosis: DiagnosisStatus }>(),
  },
  /** Cancels its opening or closes it, and removes any temporary copy. */
  "backups.close": { ...BACKUPS, args: onId, reply: noReply },
  /** Cancels its long commands, which then fail with the code "canceled". */
  "backups.cancel": { ...BACKUPS, args: onId, reply: noReply },
  /** Sets the content of an EncryptionConfiguration or of a K3s or RKE2 token file, in memory only. null: unchanged. */
  "backups.unlock": {
    ...BACKUPS,
    args: v.object({ id: identifier, encryptionConfig: keyFile, token: keyFile }),
    reply: noReply,
  },
  /** Sets further input of the check, in memory only. null removes it. */
  "backups.useFiles": {
    ...BACKUPS,
    args: v.object({ id: identifier, purpose: v.picklist(FILE_PURPOSES), given: v.nullable(givenFiles) }),
    reply: noReply,
  },
  "backups.check": { ...BACKUPS, args: onId, reply: replyOf<{ report: CheckReport }>() },
  /** `report` is of the database. `contents` groups the keys that can be searched, if a WAL adds to them. */
  "backups.size": { ...BACKUPS, args: onId, reply: replyOf<{ report: SizeReport; contents: SizeReport | null }>() },
  /** Searches all keys. Rows are sorted by resource, namespace and name. */
  "backups.search": {
    ...BACKUPS,
    args: v.object({ id: identifier, search: backupSearch, ...page }),
    reply: replyOf<{ rows: readonly BackupRow[]; total: number }>(),
  },
  /** Revision 0: its last value. `reveal` shows the values of a Secret. */
  "backups.object": {
    ...BACKUPS,
    args: v.object({ id: identifier, key: backupKey, revision: wholeNumber, reveal: v.boolean() }),
    reply: replyOf<{ detail: BackupObjectDetail }>(),
  },
  "backups.timeline": {
    ...BACKUPS,
    args: v.object({ id: identifier, search: timelineSearch }),
    reply: replyOf<{ overview: TimelineOverview }>(),
  },
  /** Newest first. `expanded` has the IDs of the rows whose cascades are listed too. */
  "backups.changes": {
    ...BACKUPS,
    args: v.object({
      id: identifier,
      search: timelineSearch,
      expanded: listUpTo(timelinePosition, EXPANDED_MAX),
      ...page,
    }),
    reply: replyOf<{ rows: readonly TimelineRow[]; total: number }>(),
  },
  /** A unified diff of one change, with secret values masked. */
  "backups.diffChange": {
    ...BACKUPS,
    args: v.object({ id: identifier, key: backupKey, revision: wholeNumber }),
    reply: replyOf<{ diff: string }>(),
  },
  /** Plans the undo of some rows. `force` has the IDs of choices. Only `script` has the values of Secrets. */
  "backups.undo": {
    ...BACKUPS,
    args: v.object({
      id: identifier,
      revisions: v.pipe(listUpTo(wholeNumber, UNDO_REVISIONS_MAX), v.nonEmpty("at least one revision")),
      force: backupKeys,
    }),
    reply: replyOf<{ plan: UndoPlan; script: string }>(),
  },
  /** Takes the values that a data directory lacks from another open backup, until that is closed. null: from none. */
  "backups.useOlder": { ...BACKUPS, args: v.object({ id: identifier, older: v.nullable(identifier) }), reply: noReply },
  /** Includes uninstalled releases that are still in the history. */
  "backups.helmReleases": { ...BACKUPS, args: onId, reply: replyOf<{ releases: readonly HelmReleaseName[] }>() },
  "backups.extract": { ...BACKUPS, args: onSelection, reply: replyOf<{ report: BackupExport }>() },
  /** The report's `changes` are one page of those of the given types, and `notCompared` has at most 1,000. */
  "backups.diff": {
    ...BACKUPS,
    args: v.object({
      old: identifier,
      new: identifier,
      changes: listUpTo(v.picklist(["added", "removed", "changed"]), 3),
      ...page,
    }),
    reply: replyOf<{ report: DiffReport; total: number }>(),
  },
  /** A unified diff of one key's YAML, with secret values masked. */
  "backups.diffObject": {
    ...BACKUPS,
    args: v.object({ old: identifier, new: identifier, key: backupKey }),
    reply: replyOf<{ diff: string }>(),
  },
  /**
   * Creates a one-member lab from the backup, of the etcd version closest to the backup's own, and returns its ID.
   * `note` says if that version is a different one, and what else to know about the restored data.
   */
  "backups.createLab": { ...BACKUPS, args: onId, reply: replyOf<{ lab: string; note: string }>() },
} satisfies CommandTable;
