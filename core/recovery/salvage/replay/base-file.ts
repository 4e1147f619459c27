/** Writes the database from which a plan starts. */
import { constants } from "node:fs";
import { chmod, copyFile, truncate } from "node:fs/promises";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import type { Backend } from "../../../etcd/backend/backend.ts";
import { openBackend } from "../../../etcd/backend/open-backend.ts";
import { scheduledCompactKey } from "../../../etcd/mvcc/compactor.ts";
import { keyBytes, keyString } from "../../../etcd/mvcc/key-range.ts";
import { encodeRevision } from "../../../etcd/mvcc/revision.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import type { Candidate } from "../candidates.ts";
import type { AuditedTree } from "../database/audit.ts";
import { recordsOf } from "../database/slices.ts";
import { revisionOf } from "../database/tree.ts";
import type { Plan } from "../plans.ts";
import { within } from "../ranges.ts";
import { BATCH_BYTES } from "./state-machine.ts";

/** Commits are made by size. */
const OPTIONS = { batchIntervalMs: 60_000 };

/** @param path in a private directory @param until the file must have no later record, not even in a free page */
export async function writeBase(plan: Plan, path: string, until: number, task: Task): Promise<Backend> {
  const { base, start, replay, bump } = plan;
  const isCopied = base !== undefined && canCopy(base) && revisionOf(base.tree) <= until;
  if (isCopied) {
    await copyFile(base.database.path, path, constants.COPYFILE_FICLONE);
    await chmod(path, 0o600);
    // The unused end may be cut off anywhere, or be a snapshot's digest.
    await truncate(path, base.database.file.meta!.hwm * base.database.file.pageSize);
  }
  const backend = await openBackend(nodeDisk, nodeClock, path, OPTIONS);
  try {
    if (isCopied)
      for (const [{ page, at }] of recordsOf(within(base.tree.slices, [{ from: start.revision + 1, to: Infinity }])))
        backend.delete("key", Buffer.from(page.keyAt(at)));
    else if (base !== undefined) await rebuild(backend, base.tree, start.revision, task);
    if (replay === "restore") await restore(backend, base!.tree, bump && start.revision + bump);
    return backend;
  } catch (error) {
    await backend.close();
    throw error;
  }
}

/** The log adds the new members, and has its own indexes. A store's revision is at least its compacted one. */
async function restore(backend: Backend, { buckets }: AuditedTree, bumpedTo: number | undefined): Promise<void> {
  for (const bucket of ["members", "members_removed"] as const)
    for (const key of buckets.entries.get(bucket)?.keys() ?? []) backend.delete(bucket, keyBytes(key));
  for (const key of ["consistent_index", "term"]) backend.delete("meta", keyBytes(key));
  if (bumpedTo !== undefined) backend.put("meta", scheduledCompactKey, encodeRevision(bumpedTo, 0));
  await backend.commit();
}

/** A stored freelist is not checked, and a wrong one would overwrite records. */
function canCopy({ isIntact, database: { file } }: Candidate): boolean {
  return isIntact && file.meta!.freelist === undefined && file.pages >= file.meta!.hwm;
}

async function rebuild(backend: Backend, tree: AuditedTree, last: number, task: Task): Promise<void> {
  for (const [bucket, entries] of tree.buckets.entries)
    for (const [key, value] of entries) backend.put(bucket, keyBytes(key), value);
  let bytes = 0;
  for (const [{ page, at, pair, revision }] of recordsOf(within(tree.slices, [{ from: 0, to: last }]))) {
    // etcd counts a key's versions from its first record, so the records before a gap would make it miscount.
    if (tree.breaks.get(keyString(pair.key))?.some((after) => revision < after && after <= last) === true) continue;
    backend.put("key", Buffer.from(page.keyAt(at)), Buffer.from(page.valueAt(at)));
    if ((bytes += page.valueSizeAt(at)) < BATCH_BYTES) continue;
    bytes = 0;
    await backend.commit();
    await checkpoint(task, "restoring", revision, last);
  }
}
