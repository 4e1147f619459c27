/** sum: prints the BSD or System V checksum of a file. */
import type { Commands } from "../command.ts";
import { type Counter, checksumCommand } from "./checksum-counter.ts";

/** The sum is rotated by one bit before each byte is added. */
function bsd(): Counter {
  let sum = 0;
  const take = (bytes: Uint8Array): void => {
    for (const byte of bytes) sum = ((sum >> 1) + ((sum & 1) << 15) + byte) & 0xffff;
  };
  return {
    take,
    line: (size, file) =>
      `${String(sum).padStart(5, "0")} ${String(Math.ceil(size / 1024)).padStart(5)}${file === "" ? "" : ` ${file}`}`,
  };
}

function systemV(): Counter {
  let sum = 0;
  const take = (bytes: Uint8Array): void => {
    for (const byte of bytes) sum = (sum + byte) >>> 0;
  };
  const line = (size: number, file: string): string => {
    const half = (sum & 0xffff) + (sum >>> 16);
    return `${(half & 0xffff) + (half >>> 16)} ${Math.ceil(size / 512)}${file === "" ? "" : ` ${file}`}`;
  };
  return { take, line };
}

const SUM = "sysv,s r";

export const commands: Commands = {
  sum: checksumCommand("sum", SUM, (options) => (options.has("sysv") ? systemV() : bsd())),
};
