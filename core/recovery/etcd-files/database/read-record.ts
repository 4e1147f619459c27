/** Reads and validates one element of a leaf of the `key` bucket: a revision and an mvccpb.KeyValue. */
import { isUtf8 } from "node:buffer";
import { ELEMENT_BYTES } from "../../../etcd/bbolt/page.ts";
import { isRevision, isTombstone, mainOf } from "../../../etcd/mvcc/revision.ts";
import { isCompressed } from "../../../kubernetes/upstream/index.ts";
import { KeyValueFields } from "./key-value.ts";
import type { StoredRecord } from "./record-index.ts";
import type { Leaf } from "./tree-walk.ts";

/** A KMS provider's name can be long. */
const ENCRYPTED_PREFIX_BYTES_MAX = 256;
/**
 * A key's name can have colons, and then only the configuration shows where it ends (`Keyring.prefixOf`). The time that
 * K3s and RKE2 append to a rotated key's name is recognized without it.
 */
const ENCRYPTED_PREFIX = /^k8s:enc:[a-z]+:v\d+:[^:]*(?:(?<=T\d\d):\d\d:\d\d(?:Z|[+-]\d\d:\d\d))?:/;

interface RecordProblem {
  /** as in `DatabaseDamage` */
  readonly kind: "record" | "inconsistent";
  readonly text: string;
}

/** @returns the record, or what is wrong with it */
export function readRecord({ page, offset }: Leaf, index: number): StoredRecord | RecordProblem {
  const { data } = page;
  const start = page.keyStartAt(index);
  const end = start + page.keySizeAt(index);
  if (!isRevision(data, start, end) || page.flagsAt(index) !== 0)
    return { kind: "record", text: "a record's key is not a revision" };
  const revision = mainOf(data, start);
  const deleted = isTombstone(data, start, end);
  let pair: KeyValueFields;
  try {
    pair = new KeyValueFields(data, end, end + page.valueSizeAt(index));
  } catch {
    return { kind: "record", text: `the record of revision ${revision} cannot be decoded` };
  }
  if (pair.keyStart === pair.keyEnd || (!deleted && pair.modRevision !== revision))
    return { kind: "inconsistent", text: `the record of revision ${revision} has no key, or another revision` };
  const { valueStart, valueEnd } = pair;
  return {
    key: keyTextAt(data, pair.keyStart, pair.keyEnd),
    revision,
    createRevision: pair.createRevision,
    version: pair.version,
    deleted,
    leased: pair.leased,
    encoding: encodingOf(data, valueStart, valueEnd),
    valueOffset: offset + (valueStart === valueEnd ? pair.leaseStart : valueStart),
    valueBytes: valueEnd - valueStart,
    storedBytes: ELEMENT_BYTES + (end - start) + page.valueSizeAt(index),
  };
}

/** `etcdutl snapshot restore --bump-revision` stores the new revision as a record without content, which is no damage. */
export function isRevisionBump({ page }: Leaf, index: number): boolean {
  return page.valueSizeAt(index) === 0 && page.flagsAt(index) === 0 && isRevision(page.keyAt(index));
}

export function keyText(key: Buffer): string {
  if (isUtf8(key)) return key.toString("utf8");
  return key.toString("latin1").replace(/[\u0080-\u00ff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);
}

/** Invalid UTF-8 decodes to U+FFFD, so only a key with that character needs a closer look. */
function keyTextAt(data: Buffer, start: number, end: number): string {
  const text = data.toString(undefined, start, end);
  return text.includes("\ufffd") ? keyText(data.subarray(start, end)) : text;
}

/** As `StoredRecord.encoding`, of the value from `start` to `end`. */
export function encodingOf(data: Buffer, start = 0, end = data.length): string {
  const length = end - start;
  if (length > 0 && data[start] === 0x7b) return "json";
  // CBOR's self-described tag
  if (length > 2 && data[start] === 0xd9 && data[start + 1] === 0xd9 && data[start + 2] === 0xf7) return "cbor";
  if (isCompressed(data, start, end)) return "compressed";
  if (length < 4 || data[start] !== 0x6b || data[start + 1] !== 0x38 || data[start + 2] !== 0x73) return "other";
  if (data[start + 3] === 0) return "protobuf";
  const head = data.toString("latin1", start, start + Math.min(length, ENCRYPTED_PREFIX_BYTES_MAX));
  return ENCRYPTED_PREFIX.exec(head)?.[0] ?? "other";
}

/** Other programs write JSON and CBOR too. */
export function isKubernetesEncoding(encoding: string): boolean {
  return encoding === "protobuf" || encoding === "compressed" || isEncrypted({ encoding });
}

export function isEncrypted(record: Pick<StoredRecord, "encoding">): boolean {
  return record.encoding.startsWith("k8s:enc:");
}

/** The encodings of a record that stands for a value that no input has. With the second, the key may not have existed. */
export const UNKNOWN = "unknown";
export const UNKNOWN_OR_ABSENT = "unknown-or-absent";

export function isUnknown({ encoding }: Pick<StoredRecord, "encoding">): boolean {
  return encoding === UNKNOWN || encoding === UNKNOWN_OR_ABSENT;
}
