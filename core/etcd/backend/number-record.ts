/** Reads the 8-byte big-endian records in which etcd stores indexes, terms and revisions. Also defines RecordError. */
import type { BackendReader, BucketName } from "./backend.ts";

/** An invalid record in a structurally valid database file. */
export class RecordError extends Error {
  override readonly name = "RecordError";
  readonly code = "backend.bad_record";
  constructor(bucket: BucketName, key: Buffer, what: string, options?: ErrorOptions) {
    super(
      `bucket ${bucket}, key ${/^[\x20-\x7e]*$/.test(key.toString("latin1")) ? key.toString() : key.toString("hex")}: ${what}`,
      options,
    );
  }
}

/** @returns undefined if there is no such record. @throws RecordError */
export function readNumber64(backend: Pick<BackendReader, "get">, bucket: BucketName, key: Buffer): number | undefined {
  const value = backend.get(bucket, key);
  if (value === undefined) return undefined;
  if (value.length !== 8) throw new RecordError(bucket, key, `${value.length} bytes, expected 8`);
  const number = value.readBigUInt64BE(0);
  if (number > BigInt(Number.MAX_SAFE_INTEGER)) throw new RecordError(bucket, key, `${number} is too large`);
  return Number(number);
}
