/** Whether a snapshot is an earlier state of the same history. A cluster uses revisions again after a restore. */
import { BackupError, type BackupSource, checkpoint, type Task } from "../../etcd-files/index.ts";

/** Two new clusters can have the same keys at the same revisions, but their values have other UIDs. */
const VALUES_COMPARED = 200;

/** Every key that has not changed since the snapshot's revision must be in the snapshot. @throws BackupError */
export async function checkOlderSnapshot(older: BackupSource, newer: BackupSource, task: Task): Promise<void> {
  const [{ database: old }, { database }] = [older, newer];
  const [oldName, name] = [older.input.file.name, newer.input.file.name];
  if (old.revision > database.revision)
    throw new BackupError(
      "invalid",
      `${oldName} is not older than ${name}: it has revision ${old.revision}, and ${name} has ${database.revision}`,
    );
  const flaw = old.digest.status === "invalid" ? "its SHA-256 does not match" : old.damage[0]?.text;
  if (flaw !== undefined || old.partial !== undefined)
    throw new BackupError("damaged", `${oldName} cannot add to the history: ${flaw ?? "it is a partial salvage"}`);
  const { keys } = database.records;
  let compared = 0;
  for (const [at, key] of keys.entries()) {
    const pause = checkpoint(task, "comparing", at, keys.length);
    if (pause !== undefined) await pause;
    const record = database.records.at(key, Math.max(old.revision, database.metadata.compactRevision));
    if (record === undefined || record.deleted || record.revision > old.revision) continue;
    const other = old.records.at(key);
    const isSame =
      other?.revision === record.revision &&
      other.valueBytes === record.valueBytes &&
      (compared++ >= VALUES_COMPARED || old.value(other).equals(database.value(record)));
    if (!isSame)
      throw new BackupError(
        "invalid",
        `${oldName} is not an earlier state of ${name}: they differ in ${key} at revision ${record.revision}. ` +
          "It is of another cluster, or the cluster was restored to an earlier state since.",
      );
  }
}
