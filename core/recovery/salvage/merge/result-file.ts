/** The database of a finished salvage, and what it shows about each key. */
import { crc32 } from "node:zlib";
import { keyString } from "../../../etcd/mvcc/key-range.ts";
import { checkpoint, PageFile, type Task } from "../../etcd-files/index.ts";
import { type LeafRecord, recordsOf } from "../database/slices.ts";
import { readTree } from "../database/tree.ts";
import { uncertainRevisions } from "../partial.ts";
import { overlaps, type Ranges } from "../ranges.ts";
import type { Doubt } from "../replay/doubts.ts";
import type { Outcome } from "../replay/run-plan.ts";

/** A key's last record. */
export interface Version {
  readonly revision: number;
  readonly sub: number;
  readonly deleted: boolean;
  readonly version: number;
  readonly createRevision: number;
  readonly lease: bigint;
  /** of the whole record */
  readonly checksum: number;
  readonly valueChecksum: number;
  /** the zero bytes in its value; counted only if that may be damaged */
  readonly zeros: number;
}

/** What a result says about the keys. It outlasts the result's file. */
export interface Knowledge {
  readonly revision: number;
  /** by Latin-1 key */
  readonly versions: ReadonlyMap<string, Version>;
  readonly doubts: ReadonlyMap<string, Doubt>;
  readonly uncertain: Ranges;
}

/** Each record's buffers are valid only until the next. */
export async function forEachRecord(
  { path, revision }: Outcome,
  task: Task,
  visit: (key: string, record: LeafRecord) => Promise<void> | void,
): Promise<void> {
  const file = new PageFile(path);
  try {
    const tree = await readTree(file, file.meta!.root, task);
    for (const [record] of recordsOf(tree?.slices ?? [])) {
      const work = record.pair.key.length > 0 ? visit(keyString(record.pair.key), record) : undefined;
      const pause = work ?? checkpoint(task, "comparing", record.revision, revision);
      if (pause !== undefined) await pause;
    }
  } finally {
    file.close();
  }
}

export async function knowledgeOf(outcome: Outcome, task: Task): Promise<Knowledge> {
  const versions = new Map<string, Version>();
  await forEachRecord(outcome, task, (key, { revision, sub, deleted, pair, page, at }) => {
    const { version, createRevision, lease } = pair;
    const zeros = outcome.keys.get(key) === "altered" ? pair.value.filter((byte) => byte === 0).length : 0;
    versions.set(key, {
      zeros,
      revision,
      sub,
      deleted,
      version,
      createRevision,
      lease,
      checksum: crc32(page.valueAt(at)),
      valueChecksum: crc32(pair.value),
    });
  });
  return { revision: outcome.revision, versions, doubts: outcome.keys, uncertain: uncertainRevisions(outcome) };
}

/**
 * Whether a result has all records of that revision, but neither this one nor a later one of the key. A compaction has
 * then removed it, because the key was changed or deleted; or it is a wrong guess.
 */
export function rulesOut(known: Knowledge, key: string, { revision, deleted }: Version): boolean {
  if (revision > known.revision || overlaps(known.uncertain, revision)) return false;
  // A doubtful record that was stored, and not replayed, hides at most a deletion.
  const doubt = known.doubts.get(key);
  if (doubt === "outdated" || doubt === "missing" || (doubt !== undefined && deleted)) return false;
  const last = known.versions.get(key);
  // A key without any record agrees with its deletion.
  return last === undefined ? !deleted : last.revision < revision;
}

export function hasLaterDeletion({ versions, doubts }: Knowledge, key: string, { revision }: Version): boolean {
  const last = versions.get(key);
  return last?.deleted === true && last.revision > revision && !doubts.has(key);
}
