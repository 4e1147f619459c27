/**
 * CRC-32C (Castagnoli, reflected polynomial 0x82f63b78): the checksum of the WAL's records, of .snap files and of
 * etcd's Hash and HashKV. Processes eight bytes at a time with eight tables ("slicing by 8").
 */

const slices = buildSlices();
/** For shorter inputs, creating a DataView costs more than it saves. */
const SLICED_BYTES_MIN = 96;

function buildSlices(): Int32Array {
  const tables = new Int32Array(8 * 256);
  for (let byte = 0; byte < 256; byte++) {
    let value = byte;
    for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0x82f63b78 : value >>> 1;
    tables[byte] = value;
  }
  for (let byte = 0; byte < 256; byte++) {
    for (let slice = 1; slice < 8; slice++) {
      const before = tables[(slice - 1) * 256 + byte] as number;
      tables[slice * 256 + byte] = (before >>> 8) ^ (tables[before & 0xff] as number);
    }
  }
  return tables;
}

/**
 * @param seed a finished value to continue from: crc32c(b, crc32c(a)) equals crc32c of a followed by b
 * @returns an unsigned 32-bit number
 */
export function crc32c(bytes: Uint8Array, seed = 0): number {
  const tables = slices;
  const length = bytes.length;
  let crc = ~seed;
  let at = 0;
  if (length >= SLICED_BYTES_MIN) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, length);
    for (const last = length - 8; at <= last; at += 8) {
      const low = crc ^ view.getInt32(at, true);
      const high = view.getInt32(at + 4, true);
      // The lookups that do not depend on the previous step come first, so that the CPU can run them ahead.
      crc =
        tables[high >>> 24]! ^
        tables[256 + ((high >>> 16) & 0xff)]! ^
        tables[512 + ((high >>> 8) & 0xff)]! ^
        tables[768 + (high & 0xff)]! ^
        tables[1024 + (low >>> 24)]! ^
        tables[1280 + ((low >>> 16) & 0xff)]! ^
        tables[1536 + ((low >>> 8) & 0xff)]! ^
        tables[1792 + (low & 0xff)]!;
    }
  }
  for (; at < length; at++) crc = (crc >>> 8) ^ (tables[(crc ^ (bytes[at] as number)) & 0xff] as number);
  return ~crc >>> 0;
}
