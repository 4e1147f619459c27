/** One key of a backup for the Your cluster view: its history, and its value at one revision as text. */
import { formatBytes, formatCount } from "../../../base/text/numbers.ts";
import type { BackupObjectDetail } from "../../../contract/backups/state.ts";
import { hexDump } from "../../../contract/keys/hex-dump.ts";
import { isUnavailable } from "../../findings/index.ts";
import { yamlText } from "../../../kubernetes/schema/index.ts";
import { BackupError, encodingOf, isEncrypted, isUnknown, type StoredRecord } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import { isConfidentialKey, isMaskable, isSecret, MASK, maskSecret } from "../objects/secrets.ts";
import { textOf } from "../objects/value-text.ts";

/** A lease that was never compacted has millions of revisions. */
const HISTORY_MAX = 5000;
const HEX_BYTES_MAX = 64 * 1024;
const MAY_BE_ALTERED = "The file's SHA-256 does not match, so this value may be altered.";

type Value = Pick<BackupObjectDetail, "text" | "masked" | "problems">;

/**
 * @param options.revision 0: the key's last value. The revision of a deletion gives the value that was deleted.
 * @throws BackupError if the key has no such value
 */
export function describeObject(
  backup: Backup,
  key: string,
  { revision, reveal }: { readonly revision: number; readonly reveal: boolean },
): BackupObjectDetail {
  const entry = backup.objects.entry(key, revision || undefined);
  if (entry === undefined)
    throw new BackupError("not-found", `${key} has no value ${revision ? `at revision ${revision}` : "in the backup"}`);
  const { text, masked, problems } = valueOf(backup, entry.record, entry.resource, reveal);
  const history: BackupObjectDetail["history"][number][] = [];
  const omitted: string[] = [];
  for (const record of backup.database.records.history(key)) {
    if (history.length === HISTORY_MAX) {
      omitted.push(`Only the newest ${formatCount(HISTORY_MAX)} revisions are listed.`);
      break;
    }
    history.push({ revision: record.revision, deleted: record.deleted, bytes: knownBytes(record) });
  }
  const altered = backup.summary.digest === "invalid" ? [MAY_BE_ALTERED] : [];
  return { history, revision: entry.record.revision, text, masked, problems: [...altered, ...problems, ...omitted] };
}

/** null if the value is in none of the inputs */
export function knownBytes(record: StoredRecord): number | null {
  return isUnknown(record) ? null : record.valueBytes;
}

function valueOf({ objects }: Backup, record: StoredRecord, resource: string, reveal: boolean): Value {
  const value = objects.plainValue(record);
  if (isUnavailable(value)) return { text: "", masked: false, problems: [`This value is ${value.unavailable}.`] };
  // Other JSON belongs to some application, and is shown as it was written.
  const reading = resource !== "" || encodingOf(value) === "protobuf" ? objects.read(record) : undefined;
  const object = reading?.object;
  const confidential =
    (resource === "" ? isConfidentialKey(record.key) : resource === "secrets") ||
    (object === undefined ? isEncrypted(record) : isSecret(object));
  const masked = confidential && !reveal;
  if (reading?.object !== undefined && (!masked || isMaskable(reading.object))) {
    const problems = reading.undecoded.map((field) => `Not decoded: ${field}`);
    return { text: yamlText(masked ? maskSecret(reading.object) : reading.object), masked, problems };
  }
  const problems = reading !== undefined && "problem" in reading ? [`This object is ${reading.problem}.`] : [];
  if (masked) return { text: MASK, masked, problems };
  const text = textOf(value);
  if (text === undefined && value.length > HEX_BYTES_MAX)
    problems.push(`Only the first ${formatBytes(HEX_BYTES_MAX)} of ${formatBytes(value.length)} are shown.`);
  return { text: text ?? hexDump(value.subarray(0, HEX_BYTES_MAX), 16), masked, problems };
}
