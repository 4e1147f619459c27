/** The properties of a file that find tests, and how names and modes are matched. */
import { modeText } from "../ls/long.ts";
import type { FileInfo } from "../../../host-file-system.ts";

export interface Found {
  /** as find prints it */
  readonly path: string;
  /** the starting point under which it was found */
  readonly start: string;
  readonly depth: number;
  readonly info: FileInfo;
  /** absolute path in the shell's file system */
  readonly whole: string;
}

export const nameOf = ({ path }: Found): string =>
  path
    .replace(/(?<=.)\/+$/, "")
    .split("/")
    .at(-1) || path;

export function kindOf({ isDirectory, isSymbolicLink }: FileInfo): string {
  return isSymbolicLink ? "l" : isDirectory ? "d" : "f";
}

const BITS: Readonly<Record<string, number>> = { r: 4, w: 2, x: 1 };
const SHIFTS: Readonly<Record<string, number>> = { u: 6, g: 3, o: 0 };

/** Parses the mode of `600`, `-u+x` or `/o=w`, without the prefix. @returns undefined if it is invalid */
export function modeOf(text: string): number | undefined {
  if (/^[0-7]+$/.test(text)) return Number.parseInt(text, 8);
  let mode = 0;
  for (const part of text.split(",")) {
    const [, who, letters] = /^([ugoa]*)[+=]([rwx]+)$/.exec(part) ?? [];
    if (who === undefined) return undefined;
    const bits = [...letters!].reduce((sum, letter) => sum | BITS[letter]!, 0);
    for (const one of who === "" || who.includes("a") ? "ugo" : who) mode |= bits << SHIFTS[one]!;
  }
  return mode;
}

/** find -ls */
export function listed(file: Found, inode: number, owner: string, target: string): string {
  const time = file.info.mtime.toUTCString().slice(5, 22);
  const [day, month, , clock] = time.split(" ");
  return `${String(inode).padStart(9)} ${String(Math.ceil(file.info.size / 4096) * 4).padStart(6)} ${modeText(file.info)}   1 ${owner} ${String(file.info.size).padStart(8)} ${month!} ${day!.replace(/^0/, " ")} ${clock!} ${file.path}${target === "" ? "" : ` -> ${target}`}\n`;
}
