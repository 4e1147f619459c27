/**
 * Entry sizes. The encoded size limits messages and pages; the payload size limits the uncommitted tail and the
 * in-flight data per follower.
 */
import { Entry } from "../../base/proto/gen/raftpb.ts";

/** Encoded bytes (protobuf, as etcd 3.6 writes them). */
export function encodedSize(entries: readonly Entry[]): number {
  let size = 0;
  for (const entry of entries) size += Entry.size(entry);
  return size;
}

/** Payload bytes only. An empty entry (from a new leader, or one that leaves a joint configuration) counts as zero. */
export function payloadSize(entries: readonly Entry[]): number {
  let size = 0;
  for (const entry of entries) if (entry.data !== undefined) size += entry.data.length;
  return size;
}

/** The entries at positions [from, to) of `source`, limited to `maxSize` encoded bytes but at least one entry. */
export function sliceWithin(source: readonly Entry[], from: number, to: number, maxSize: number): Entry[] {
  if (maxSize === Infinity || to - from <= 1) return source.slice(from, to);
  let size = Entry.size(source[from]!);
  let end = from + 1;
  for (; end < to; end++) {
    size += Entry.size(source[end]!);
    if (size > maxSize) break;
  }
  return source.slice(from, end);
}
