/** The value that a key had before its first write in the history. */
import type { Page } from "../../../etcd/bbolt/page.ts";
import { isRevision, mainOf } from "../../../etcd/mvcc/revision.ts";
import {
  type BackupDatabase,
  encodingOf,
  keyText,
  PageFile,
  type StoredRecord,
  type Task,
  UNKNOWN,
  UNKNOWN_OR_ABSENT,
} from "../../etcd-files/index.ts";
import { allLeaves, endOf, validRecords } from "../../salvage/index.ts";
import { type Additions, NO_CONTENT } from "./additions.ts";
import type { FirstWrite } from "./logged-records.ts";

/** Values from free pages are kept in memory, because a running member reuses those pages. */
const PAGE_VALUE_BYTES_MAX = 64 * 1024 * 1024;

export interface EarlierSources {
  /** the revision at which the history begins */
  readonly from: number;
  readonly older: BackupDatabase | undefined;
  /** the path of the member's database */
  readonly file: string | undefined;
}

/** A value from elsewhere is used only if it has exactly the revision that the first write expected. */
export async function addEarlierValues(
  firstWrites: readonly FirstWrite[],
  { from, older, file }: EarlierSources,
  additions: Additions,
  task: Task,
): Promise<void> {
  const wanted = new Map<string, StoredRecord>();
  for (const { key, before, createRevision, revision: written } of firstWrites) {
    if (before === "absent" || createRevision === written) continue;
    const known = before === "unknown" ? undefined : before;
    const record: StoredRecord = {
      ...NO_CONTENT,
      key,
      revision: known?.revision ?? from,
      createRevision: createRevision ?? known?.creation?.revision ?? 0,
      version: known?.version ?? 0,
      deleted: false,
      leased: (known?.lease ?? 0n) !== 0n,
      encoding: known === undefined && createRevision === undefined ? UNKNOWN_OR_ABSENT : UNKNOWN,
    };
    const saved = known?.revision === undefined ? undefined : older?.records.at(key, known.revision);
    if (known?.value !== undefined) additions.add(record, known.value, known.lease);
    else if (saved?.revision === record.revision && !saved.deleted)
      additions.add(saved, { database: older!, record: saved });
    else if (known?.revision !== undefined) wanted.set(key, record);
    else additions.add(record, undefined);
  }
  if (wanted.size > 0 && file !== undefined) await searchFreePages(file, wanted, additions, task);
  for (const record of wanted.values()) additions.add(record, undefined);
}

/** Removes from `wanted` what it finds. */
async function searchFreePages(
  path: string,
  wanted: Map<string, StoredRecord>,
  additions: Additions,
  task: Task,
): Promise<void> {
  const revisions = new Set([...wanted.values()].map(({ revision }) => revision));
  const file = new PageFile(path);
  let bytes = 0;
  try {
    for await (const page of allLeaves(file, task)) {
      if (!hasRevision(page, revisions)) continue;
      for (const { pair, revision, deleted, at } of validRecords(page, file.pageSize)) {
        const key = keyText(pair.key);
        const record = wanted.get(key);
        // Nothing shows whether the overflow pages of a free leaf have been reused.
        if (deleted || record?.revision !== revision || endOf(page, at) > file.pageSize) continue;
        const { createRevision, version, lease, value } = pair;
        const found = { ...record, createRevision, version, leased: lease !== 0n, encoding: encodingOf(value) };
        additions.add(found, Buffer.from(value), lease);
        wanted.delete(key);
        if ((bytes += value.length) > PAGE_VALUE_BYTES_MAX) return;
      }
    }
  } finally {
    file.close();
  }
}

function hasRevision(page: Page, revisions: ReadonlySet<number>): boolean {
  for (let at = 0; at < page.count; at++) {
    const start = page.keyStartAt(at);
    if (isRevision(page.data, start, start + page.keySizeAt(at)) && revisions.has(mainOf(page.data, start)))
      return true;
  }
  return false;
}
