/**
 * Finds all reachable pages. This rebuilds the freelist when none is stored, as with etcd on Linux (bbolt db.go,
 * freepages). It proceeds level by level, reads nearby pages together and validates every page.
 */
import type { DiskFile } from "../../base/platform/disk.ts";
import { decodeBucketHeader } from "./bucket.ts";
import { ScratchBuffer } from "./bytes.ts";
import { corruptionError } from "./errors.ts";
import type { Span } from "./freelist.ts";
import type { Meta } from "./meta.ts";
import { BUCKET_FLAG, ELEMENT_BYTES, openPage, Page, PAGE_HEADER_BYTES, pageFlags, readPageHeader } from "./page.ts";
import { PageSet } from "./page-set.ts";

/** The maximum bytes per read. */
const READ_BYTES = 1024 * 1024;
/**
 * Bytes read synchronously between two asynchronous reads. A thread pool round trip costs more than reading a page, but
 * the occasional one yields to the event loop.
 */
const SPOT_BYTES = 4 * 1024 * 1024;
/** The largest gap, in pages, that is cheaper to read through than to seek over. */
const BRIDGED_PAGES = 8;

/** Reads into reusable buffers: a page is not needed after it has been visited. */
class Reading {
  readonly run = new ScratchBuffer();
  readonly whole = new ScratchBuffer();
  private onTheSpot = 0;

  constructor(private readonly file: DiskFile) {}

  fill(target: Buffer, position: number): Promise<number> | number {
    this.onTheSpot += target.length;
    if (this.onTheSpot <= SPOT_BYTES) return this.file.readSync(target, position);
    this.onTheSpot = 0;
    return this.file.read(target, position);
  }
}

export async function reachablePages(file: DiskFile, path: string, meta: Meta): Promise<PageSet> {
  const reading = new Reading(file);
  const reached = new PageSet();
  let level = [meta.root];
  while (level.length > 0) {
    level.sort((a, b) => a - b);
    const next: number[] = [];
    for (let first = 0; first < level.length;) first = await visitRun(reading, path, meta, level, first, reached, next);
    level = next;
  }
  if (meta.freelist !== undefined) reached.addRange(meta.freelist, 1);
  return reached;
}

/** The pages from 2 to hwm-1 that are not in `reached`. */
export function* unreachedSpans(reached: PageSet, hwm: number): IterableIterator<Span> {
  for (let id = 2; id < hwm;) {
    if (reached.has(id)) {
      id++;
      continue;
    }
    const start = id;
    while (id < hwm && !reached.has(id)) id++;
    yield { start, length: id - start };
  }
}

/** Visits nearby pages of a level with one read. @returns the index of the first page not read */
async function visitRun(
  reading: Reading,
  path: string,
  meta: Meta,
  level: readonly number[],
  first: number,
  reached: PageSet,
  next: number[],
): Promise<number> {
  const { pageSize, hwm } = meta;
  const start = level[first] as number;
  if (!(start >= 2 && start < hwm))
    throw corruptionError(
      "bbolt.tree_damaged",
      path,
      start * pageSize,
      "reference to a page outside the database",
      `2..${hwm - 1}`,
      start,
    );
  const most = Math.max(1, Math.floor(READ_BYTES / pageSize));
  let end = first + 1;
  while (end < level.length) {
    const id = level[end] as number;
    if (id >= hwm || id - (level[end - 1] as number) > BRIDGED_PAGES || id - start >= most) break;
    end++;
  }
  const run = reading.run.take(((level[end - 1] as number) - start + 1) * pageSize);
  const count = await reading.fill(run, start * pageSize);
  if (count < run.length)
    throw corruptionError(
      "bbolt.truncated",
      path,
      start * pageSize,
      `page ${start} is truncated`,
      `${run.length} bytes`,
      `${count} bytes`,
    );
  for (let index = first; index < end; index++) {
    const id = level[index] as number;
    const at = (id - start) * pageSize;
    const { overflow } = readPageHeader(run, at);
    if (id + overflow >= hwm) {
      const what = `page ${id} extends beyond the database`;
      throw corruptionError(
        "bbolt.tree_damaged",
        path,
        id * pageSize + 12,
        what,
        `less than ${hwm - id} pages of overflow`,
        overflow,
      );
    }
    const length = (overflow + 1) * pageSize;
    // The run has the overflow pages of all its pages but the last.
    let data = run.subarray(at, at + length);
    if (data.length < length) {
      const whole = reading.whole.take(length);
      data.copy(whole);
      for (const [from, to] of partsToCheck(data.subarray(0, pageSize), length)) {
        if (to <= pageSize) continue;
        const got = from + (await reading.fill(whole.subarray(from, to), id * pageSize + from));
        if (got < to)
          throw corruptionError(
            "bbolt.truncated",
            path,
            id * pageSize,
            `page ${id} is truncated`,
            `${whole.length} bytes`,
            `${got} bytes`,
          );
      }
      data = whole;
    }
    for (let part = id; part <= id + overflow; part++) {
      if (reached.has(part))
        throw corruptionError(
          "bbolt.tree_damaged",
          path,
          part * pageSize,
          `page ${part}: multiple references`,
          "one reference",
          "another",
        );
    }
    reached.addRange(id, overflow + 1);
    collect(openPage(data, id, { path, offset: id * pageSize }), path, pageSize, next);
  }
  return end;
}

/**
 * The byte ranges still to read of a page of `length` bytes that starts with `first`. Large values do not affect the
 * tree structure and are skipped.
 */
function partsToCheck(first: Buffer, length: number): (readonly [from: number, to: number])[] {
  const { flags, count } = readPageHeader(first);
  const fewAndLarge =
    flags === pageFlags.leaf &&
    PAGE_HEADER_BYTES + count * ELEMENT_BYTES <= first.length &&
    length > count * BRIDGED_PAGES * first.length;
  if (!fewAndLarge) return [[first.length, length]];
  // The page is not validated yet, so its offsets are clamped to its length.
  const page = new Page(0, true, count, 0, first);
  return Array.from({ length: count }, (_, index) => {
    const start = page.keyStartAt(index);
    const end = start + page.keySizeAt(index) + (page.flagsAt(index) === 0 ? 0 : page.valueSizeAt(index));
    return [Math.min(start, length), Math.min(end, length)];
  });
}

/** Pages that a page refers to: children, and roots of nested buckets. */
function collect(page: Page, path: string, pageSize: number, next: number[]): void {
  for (let index = 0; index < page.count; index++) {
    if (!page.leaf) next.push(page.pgidAt(index));
    else if ((page.flagsAt(index) & BUCKET_FLAG) !== 0) {
      const { rootPage } = decodeBucketHeader(page.valueAt(index), path, page.id * pageSize);
      if (rootPage !== 0) next.push(rootPage);
    }
  }
}
