/** The operands and options with which `backup history` and `backup undo` select changes. */
import { statSync } from "node:fs";
import { type Backup, targetWords } from "../../recovery/backup/index.ts";
import {
  firstRevision,
  type HistoryFilter,
  momentOf,
  outsideHistory,
  parseTime,
  TIME_FORMS,
} from "../../recovery/history/index.ts";
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { isUnavailable } from "../../recovery/findings/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall } from "./command.ts";
import { shortOption } from "./get-options.ts";
import { openWithHistory } from "./moment.ts";

const REVISION = /^\d{1,15}$/;

export interface FilteredHistory {
  readonly backup: Backup;
  readonly filter: HistoryFilter;
  /** as the user gave them */
  readonly path: string;
  readonly olderSnapshot: string | undefined;
}

/** @throws UsageError, BackupError */
export async function openWithFilter(call: BackupCall): Promise<FilteredHistory> {
  const [path = "", ...rest] = call.input.operands;
  const olderSnapshot = call.text("older-snapshot") ?? (isSnapshotOperand(rest[0]) ? rest.shift() : undefined);
  for (const option of ["since", "until"]) {
    const text = call.text(option);
    if (text !== undefined && !REVISION.test(text) && parseTime(text, 0) === undefined)
      throw new UsageError(`--${option} takes a revision, or a time such as ${TIME_FORMS}`);
  }
  const backup = await openWithHistory(call, path, { olderSnapshot });
  const filter = { ...selectionOf(call, backup, rest), ...(await periodOf(call, backup)) };
  return { backup, filter, path, olderSnapshot };
}

/** A TYPE or a key prefix can follow PATH too. A snapshot's name with a typing error must not be taken for one. */
function isSnapshotOperand(word: string | undefined): boolean {
  if (word === undefined) return false;
  try {
    return !statSync(word).isDirectory();
  } catch {
    return /\.(db|gz|tgz|zip|zst|tar)$/.test(word) && !/^[a-z]+\//.test(word);
  }
}

function selectionOf(call: BackupCall, { summary }: Backup, words: readonly string[]): HistoryFilter {
  const namespace = call.flag("all-namespaces") ? undefined : shortOption(call, "namespace");
  const [labels, fields] = [shortOption(call, "selector"), call.text("field-selector")];
  if (namespace === "") throw new UsageError("--namespace must not be empty");
  const isPlain = summary.prefixes.length === 0;
  if (isPlain || words[0]?.startsWith("/") === true) {
    if ((namespace ?? labels ?? fields) === undefined) return { keyPrefixes: words };
    throw new UsageError(
      `${isPlain ? "the backup has no Kubernetes objects, and " : ""}a key prefix takes no namespace or selector`,
    );
  }
  const targets = words.length === 0 ? [] : targetWords(words);
  if (isUnavailable(targets)) throw new UsageError(targets.unavailable);
  return { namespace, targets, labels, fields };
}

/** Every change that may be in the period is included. @throws BackupError if it is outside the history */
async function periodOf(call: BackupCall, backup: Backup): Promise<Pick<HistoryFilter, "after" | "until">> {
  const revisionOf = async (option: "since" | "until"): Promise<number | undefined> => {
    const text = call.text(option);
    if (text === undefined) return undefined;
    if (REVISION.test(text)) {
      const revision = Number(text);
      if (option === "since" ? revision > backup.summary.revision : revision < firstRevision(backup))
        backup.checkRevision(revision);
      return option === "since" ? revision - 1 : revision;
    }
    const moment = await momentOf(backup, text, call.task);
    if (option === "since" ? moment.isAfterEnd : moment.possible < firstRevision(backup))
      throw await outsideHistory(backup, moment, call.task);
    return option === "since" ? moment.certain : moment.possible;
  };
  const [after, until] = [await revisionOf("since"), await revisionOf("until")];
  if ((after ?? 0) > (until ?? Infinity)) throw new BackupError("invalid", "--since is later than --until");
  return { after, until };
}
