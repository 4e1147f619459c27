/** The records of a `key` bucket as a list of leaves, which may come from several files. The records stay there. */
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { WireError } from "../../../base/proto/wire.ts";
import { Page, readPageHeader } from "../../../etcd/bbolt/page.ts";
import { isRevision, isTombstone, mainOf, subOf } from "../../../etcd/mvcc/revision.ts";
import { BackupError, type PageFile } from "../../etcd-files/index.ts";
import type { RevisionRange } from "../ranges.ts";

/** Those of a leaf's first `count` records that are in the range. */
export interface Slice extends RevisionRange {
  readonly file: PageFile;
  /** its ID, or the page of an inline bucket */
  readonly page: number | Page;
  readonly count: number;
  /** of the leaf's first record */
  readonly firstRevision: number;
  readonly firstSub: number;
  /** No tree leads to it, so it may have records that were compacted since. */
  readonly loose: boolean;
}

/** Its buffers are valid only until the next page of its file is read. */
export interface LeafRecord {
  readonly revision: number;
  readonly sub: number;
  readonly deleted: boolean;
  /** Its key is empty in the record with which a restore bumps the revision. */
  readonly pair: KeyValue;
  readonly page: Page;
  /** its position in the page */
  readonly at: number;
}

/** @returns undefined if it is not a record of the `key` bucket */
function recordAt(page: Page, at: number): LeafRecord | undefined {
  const { data } = page;
  const start = page.keyStartAt(at);
  const end = start + page.keySizeAt(at);
  if (!isRevision(data, start, end) || page.flagsAt(at) !== 0) return undefined;
  const [revision, deleted] = [mainOf(data, start), isTombstone(data, start, end)];
  try {
    const pair = KeyValue.decode(page.valueAt(at));
    const isValid = pair.key.length > 0 ? deleted || pair.modRevision === revision : page.valueSizeAt(at) === 0;
    return isValid ? { revision, sub: subOf(data, start), deleted, pair, page, at } : undefined;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** A leaf's records, up to the first that is invalid or reaches into another page. */
export function validRecords(page: Page, pageSize: number): LeafRecord[] {
  let pages = 1;
  // An overflow page has no header. If it has one, it holds an older or a newer page.
  while (pages <= page.overflow && !hasHeader(page, pages, pageSize)) pages++;
  const records: LeafRecord[] = [];
  for (let at = 0; at < page.count && endOf(page, at) <= pages * pageSize; at++) {
    const record = recordAt(page, at);
    if (record === undefined) break;
    records.push(record);
  }
  return records;
}

function hasHeader({ data, id }: Page, overflow: number, pageSize: number): boolean {
  return id > 0 && readPageHeader(data, overflow * pageSize).id === id + overflow;
}

export const endOf = (page: Page, at: number): number =>
  page.keyStartAt(at) + page.keySizeAt(at) + page.valueSizeAt(at);

/** @param records of one leaf; at least one */
export function sliceOf(file: PageFile, records: readonly LeafRecord[], loose: boolean): Slice {
  const { page, revision: from, sub: firstSub } = records[0]!;
  const [to, count] = [records.at(-1)!.revision, records.length];
  return { file, page: page.id === 0 ? page : page.id, count, from, to, firstRevision: from, firstSub, loose };
}

export function inOrder(slices: readonly Slice[]): Slice[] {
  const sub = ({ from, firstRevision, firstSub }: Slice): number => (from === firstRevision ? firstSub : 0);
  return slices.toSorted((a, b) => a.from - b.from || sub(a) - sub(b));
}

/** Each record once, by revision. @param slices in order; they may overlap @throws BackupError */
export function* recordsOf(slices: readonly Slice[]): Generator<readonly [LeafRecord, Slice], undefined> {
  let [revision, sub] = [0, 0];
  for (const slice of slices) {
    const page = typeof slice.page === "number" ? slice.file.page(slice.page) : slice.page;
    for (let at = 0; at < slice.count; at++) {
      const record = page instanceof Page && at < page.count ? recordAt(page, at) : undefined;
      if (record === undefined) throw changedError();
      if (record.revision > slice.to) break;
      if (record.revision < slice.from || (record.revision - revision || record.sub - sub) <= 0) continue;
      ({ revision, sub } = record);
      yield [record, slice];
    }
  }
  return undefined;
}

export function changedError(): BackupError {
  return new BackupError("invalid", "a database was written to while it was read. Stop etcd first, or read a copy.");
}

/** Reads records in step with another sequence. Nothing else may read its files meanwhile. */
export class RecordCursor {
  current: LeafRecord | undefined;
  private readonly records: ReturnType<typeof recordsOf>;

  constructor(slices: readonly Slice[]) {
    this.records = recordsOf(slices);
    this.advance();
  }

  advance(): void {
    this.current = this.records.next().value?.[0];
  }
}
