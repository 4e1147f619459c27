/** cksum: prints the POSIX CRC and size of a file. */
import type { Commands } from "../command.ts";
import { type Counter, checksumCommand } from "./checksum-counter.ts";

const POLYNOMIAL = 0x04c11db7;
const TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte << 24;
  for (let bit = 0; bit < 8; bit++) rest = rest < 0 ? (rest << 1) ^ POLYNOMIAL : rest << 1;
  return rest;
});

/** The POSIX CRC, which appends the file's length to its data. */
function crc(): Counter {
  let sum = 0;
  const take = (bytes: Uint8Array): void => {
    let next = sum;
    // indexing is faster than for...of, which matters for files as large as a database
    for (let at = 0; at < bytes.length; at++) next = (next << 8) ^ TABLE[(next >>> 24) ^ bytes[at]!]!;
    sum = next;
  };
  const line = (size: number, file: string): string => {
    for (let rest = size; rest > 0; rest = Math.floor(rest / 256)) take(Uint8Array.of(rest % 256));
    return `${~sum >>> 0} ${size}${file === "" ? "" : ` ${file}`}`;
  };
  return { take, line };
}

export const commands: Commands = { cksum: checksumCommand("cksum", "", crc) };
