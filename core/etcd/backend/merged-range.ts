/** Reads a range from the database merged with the write buffers; the newest write of a key wins. */
import type { Bucket } from "../bbolt/bucket.ts";
import { compareKeys } from "../bbolt/bytes.ts";
import type { KeyValuePair } from "./backend.ts";
import type { BucketBuffer, BufferedWrite } from "./write-buffer.ts";

/**
 * @param stored undefined if the database has no such bucket
 * @param buffers newest first
 * @param end undefined: to the end of the bucket
 * @param limit 0: no limit
 */
export function mergedRange(
  stored: Bucket | undefined,
  buffers: readonly BucketBuffer[],
  start: Buffer,
  end: Buffer | undefined,
  limit: number,
  bytesMax = Infinity,
): KeyValuePair[] {
  const result: KeyValuePair[] = [];
  if (end !== undefined && compareKeys(start, end) >= 0) return result;
  const most = limit > 0 ? limit : Infinity;
  const overlay = overlayOf(buffers, start, end);
  const cursor = stored?.cursor();
  let more = cursor !== undefined && (start.length === 0 ? cursor.first() : cursor.seek(start));
  let next = overlay.next();
  let bytes = 0;
  const add = (key: Buffer, value: Buffer): void => {
    result.push({ key, value });
    bytes += value.length;
  };
  while (result.length < most && bytes < bytesMax) {
    let key: Buffer | undefined;
    if (more && cursor !== undefined) {
      key = cursor.key;
      if (end !== undefined && compareKeys(key, end) >= 0) {
        more = false;
        key = undefined;
      }
    }
    if (key === undefined && next.done === true) break;
    const order = key === undefined ? 1 : next.done === true ? -1 : compareKeys(key, next.value.key);
    if (order < 0 && cursor !== undefined) {
      if (!cursor.isBucket) add(key as Buffer, cursor.value);
      more = cursor.next();
      continue;
    }
    const write = next.value as BufferedWrite;
    if (write.value !== undefined) add(write.key, write.value);
    next = overlay.next();
    if (order === 0 && cursor !== undefined) more = cursor.next();
  }
  return result;
}

/** The buffered writes of a range in byte order. For each key, the newest buffer wins. */
function* overlayOf(
  buffers: readonly BucketBuffer[],
  start: Buffer,
  end: Buffer | undefined,
): Generator<BufferedWrite, undefined> {
  const sources = buffers.map((buffer) => ({ writes: buffer.writes, at: buffer.lowerBound(start) }));
  for (;;) {
    let least: BufferedWrite | undefined;
    for (const { writes, at } of sources) {
      const write = writes[at];
      if (write !== undefined && (least === undefined || compareKeys(write.key, least.key) < 0)) least = write;
    }
    if (least === undefined || (end !== undefined && compareKeys(least.key, end) >= 0)) return undefined;
    for (const source of sources)
      if (source.at < source.writes.length && compareKeys(source.writes[source.at]!.key, least.key) === 0) source.at++;
    yield least;
  }
}
