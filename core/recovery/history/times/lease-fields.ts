/**
 * Finds the two fields of a Lease that a renewal needs. Most writes of a cluster are renewals, and decoding them as
 * objects takes several times as long.
 */
import { Reader, WireError } from "../../../base/proto/wire.ts";

/** "k8s\0" */
const MAGIC = 0x6b387300;
/** Field numbers: of the envelope, the Lease, its spec and a MicroTime. */
const [RAW, SPEC, HOLDER, RENEW_TIME, SECONDS, NANOS] = [2, 2, 1, 4, 1, 2] as const;
const [VARINT, DELIMITED] = [0, 2] as const;

/** RFC 3339 has no later time. */
const END_MS = Date.UTC(10_000, 0);

export interface LeaseFields {
  readonly holder: string;
  readonly ms: number;
}

/** @returns undefined unless it is protobuf, and has a holder and a time of renewal */
export function leaseFields(value: Buffer): LeaseFields | undefined {
  if (value.length < 4 || value.readUInt32BE(0) !== MAGIC) return undefined;
  const reader = new Reader(value);
  reader.position = 4;
  try {
    const spec = enter(reader, enter(reader, value.length, RAW), SPEC);
    const holderEnd = enter(reader, spec, HOLDER);
    if (holderEnd === undefined) return undefined;
    const holder = value.toString("utf8", reader.position, holderEnd);
    reader.position = holderEnd;
    const end = enter(reader, spec, RENEW_TIME);
    if (end === undefined || !seek(reader, end, SECONDS, VARINT)) return undefined;
    const seconds = reader.int(end);
    const nanos = seek(reader, end, NANOS, VARINT) ? reader.int(end) : 0;
    const ms = seconds * 1000 + Math.floor(nanos / 1e6);
    return ms > 0 && ms < END_MS && nanos >= 0 && nanos < 1e9 ? { holder, ms } : undefined;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** Moves to the content of a later field. @returns its end */
function enter(reader: Reader, end: number | undefined, field: number): number | undefined {
  return end !== undefined && seek(reader, end, field, DELIMITED) ? reader.delimited(end) : undefined;
}

function seek(reader: Reader, end: number, field: number, type: number): boolean {
  while (reader.position < end) {
    const tag = reader.uint(end);
    if (tag === field * 8 + type) return true;
    if (tag % 8 === DELIMITED) reader.position = reader.delimited(end);
    else if (tag % 8 === VARINT) reader.uint(end);
    else return false;
  }
  return false;
}
