/** Finds the fields of an mvccpb.KeyValue in its page. `KeyValue.decode` spends most of its time on making Buffers. */
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { Reader } from "../../../base/proto/wire.ts";

const TAGS = { key: 10, createRevision: 16, modRevision: 24, version: 32, value: 42, lease: 48 } as const;

export class KeyValueFields {
  keyStart = 0;
  keyEnd = 0;
  valueStart = 0;
  valueEnd = 0;
  createRevision = 0;
  modRevision = 0;
  version = 0;
  leased = false;
  /** where the field of the lease begins */
  leaseStart = 0;

  /** @throws WireError if `KeyValue.decode` would */
  constructor(data: Buffer, start: number, end: number) {
    const reader = new Reader(data);
    reader.position = start;
    while (reader.position < end) {
      const tag = reader.uint(end);
      if (tag === TAGS.key) {
        this.keyEnd = reader.delimited(end);
        this.keyStart = reader.position;
        reader.position = this.keyEnd;
      } else if (tag === TAGS.value) {
        this.valueEnd = reader.delimited(end);
        this.valueStart = reader.position;
        reader.position = this.valueEnd;
      } else if (tag === TAGS.createRevision) this.createRevision = reader.int(end);
      else if (tag === TAGS.modRevision) this.modRevision = reader.int(end);
      else if (tag === TAGS.version) this.version = reader.int(end);
      else if (tag === TAGS.lease) {
        this.leaseStart = reader.position - 1;
        this.leased = reader.bool(end);
      } else reader.skip(tag, end, KeyValue);
    }
  }
}

/** The most bytes that the field of the lease takes. */
export const LEASE_FIELD_BYTES = 11;

/** @param data what follows the value of a record that has a lease @returns 0 if that is not the lease */
export function leaseIn(data: Buffer): bigint {
  return data[0] === TAGS.lease ? BigInt.asIntN(64, new Reader(data.subarray(1)).big(data.length - 1)) : 0n;
}
