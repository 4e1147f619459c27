/** cksum and sum: small numbers that tell whether a copy is whole, as old scripts and installers compare them. */
import { fileError } from "../../base/platform/system-words.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { piecesOf } from "../tools/text/input.ts";
import { Arguments } from "../tools/text/getopt.ts";
import { explained } from "./help.ts";
import { named } from "./quoted.ts";

/** Takes the bytes as they come, and then says what it made of them. */
interface Counter {
  take(bytes: Uint8Array): void;
  /** @param file "" where there is no name to tell */
  line(size: number, file: string): string;
}

const POLYNOMIAL = 0x04c11db7;
const TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte << 24;
  for (let bit = 0; bit < 8; bit++) rest = rest < 0 ? (rest << 1) ^ POLYNOMIAL : rest << 1;
  return rest;
});

/** POSIX's: the file's length goes in behind its bytes. */
function crc(): Counter {
  let sum = 0;
  const take = (bytes: Uint8Array): void => {
    let next = sum;
    // an index is faster than for...of, which counts where a database is read
    for (let at = 0; at < bytes.length; at++) next = (next << 8) ^ TABLE[(next >>> 24) ^ bytes[at]!]!;
    sum = next;
  };
  const line = (size: number, file: string): string => {
    for (let rest = size; rest > 0; rest = Math.floor(rest / 256)) take(Uint8Array.of(rest % 256));
    return `${~sum >>> 0} ${size}${file === "" ? "" : ` ${file}`}`;
  };
  return { take, line };
}

/** Each byte is added after the sum has turned by a bit. */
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

function counting(program: string, table: string, counter: (options: Arguments) => Counter): ShellCommand {
  return explained(`${program} [OPTION]... [FILE]...`, table, async (io) => {
    const options = new Arguments(io.argv, table);
    const wrong = options.misuse(program);
    if (wrong !== undefined) {
      io.stderr.write(wrong);
      return 1;
    }
    let code = 0;
    for (const file of options.words.length === 0 ? ["-"] : options.words) {
      try {
        const counts = counter(options);
        let size = 0;
        for await (const piece of piecesOf(io, file)) {
          counts.take(piece);
          size += piece.length;
        }
        io.stdout.write(`${counts.line(size, options.words.length === 0 ? "" : file)}\n`);
      } catch (error) {
        io.stderr.write(`${program}: ${named(file)}: ${fileError(error)}\n`);
        code = 1;
      }
    }
    return code;
  });
}

export const commands: Commands = {
  cksum: counting("cksum", "", crc),
  sum: counting("sum", SUM, (options) => (options.has("sysv") ? systemV() : bsd())),
};
