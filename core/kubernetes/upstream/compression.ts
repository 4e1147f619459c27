/**
 * The frame in which Kubernetes 1.38 stores an object with --storage-compression-config. Encryption is applied to the
 * whole frame. Its header has `\0k8s`, the algorithm, and a little-endian CRC32C of all other bytes. The format is
 * documented in k8s.io/apiserver v0.38.0, pkg/storage/value/compression/format.go.
 */
import { inflateRawSync } from "node:zlib";
import { crc32c } from "../../base/platform/crc32c.ts";
import { DecodeError } from "../schema/object.ts";

const MAGIC = 0x00_6b_38_73;
const [ALGORITHM_AT, CHECKSUM_AT, BODY_AT] = [4, 5, 9];
const [STORED, DEFLATE] = [0, 1];
/** The API server inflates no more than this, so the length is a varint of at most three bytes. */
const INFLATED_BYTES_MAX = 1472 * 1024;

export function isCompressed(data: Buffer, start = 0, end = data.length): boolean {
  return end - start >= 4 && data[start] === 0 && data.readUInt32BE(start) === MAGIC;
}

/** @returns the object inside a frame, or the value itself if it has no frame @throws DecodeError */
export function decompress(value: Buffer): Buffer {
  if (!isCompressed(value)) return value;
  const body = value.subarray(BODY_AT);
  if (body.length === 0 || value.readUInt32LE(CHECKSUM_AT) !== crc32c(body, crc32c(value.subarray(0, CHECKSUM_AT))))
    throw new DecodeError(CHECKSUM_AT, "the checksum of the compressed object", "another checksum");
  const algorithm = value[ALGORITHM_AT];
  if (algorithm === STORED) return body;
  if (algorithm !== DEFLATE)
    throw new DecodeError(ALGORITHM_AT, "a compression algorithm of Kubernetes 1.38", String(algorithm));
  const lengthBytes = body.subarray(0, 3).findIndex((byte) => byte < 0x80) + 1;
  const length = body.subarray(0, lengthBytes).reduceRight((sum, byte) => sum * 128 + (byte & 0x7f), 0);
  const inflated = length > INFLATED_BYTES_MAX ? undefined : inflate(body.subarray(lengthBytes), length);
  if (inflated?.length !== length) throw new DecodeError(BODY_AT, "DEFLATE data of the declared length", "other data");
  return inflated;
}

function inflate(stream: Buffer, maxOutputLength: number): Buffer | undefined {
  try {
    return inflateRawSync(stream, { maxOutputLength });
  } catch {
    return undefined;
  }
}
