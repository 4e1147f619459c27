/** The format directives of `find -printf`. */
import type { ProgramIo } from "../../../../programs/program.ts";
import type { ShellControl } from "../../command.ts";
import { formatted as dateText } from "../../../tools/dates/format.ts";
import { modeText } from "../ls/long.ts";
import { lstatOf } from "../../shared/file-lookup.ts";
import { type Found, kindOf, nameOf } from "./file.ts";
import type { Accounts } from "../../../accounts.ts";

const ESCAPES: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  a: "\x07",
  b: "\b",
  f: "\f",
  v: "\v",
  "\\": "\\",
};

/** @param letter a date(1) conversion, or "@", "+" or "T", which include fractional seconds here */
function timeBy(letter: string, time: Date): string {
  const fraction = `${String(time.getUTCMilliseconds()).padStart(3, "0")}0000000`;
  if (letter === "@") return `${Math.floor(time.getTime() / 1000)}.${fraction}`;
  if (letter === "+") return `${dateText("%Y-%m-%d+%T", time)}.${fraction}`;
  if (letter === "T" || letter === "S") return `${dateText(`%${letter}`, time)}.${fraction}`;
  return dateText(`%${letter}`, time);
}

const WHOLE = "%a %b %e %T";

export async function formatted(
  format: string,
  file: Found,
  io: ProgramIo,
  shell: ShellControl,
  accounts: Accounts,
): Promise<string> {
  const { info, path, start, depth, whole } = file;
  const { fileSystem } = shell;
  const stats = lstatOf(io, whole);
  const times: Readonly<Record<string, Date>> = {
    T: info.mtime,
    A: stats?.atime ?? info.mtime,
    C: stats?.ctime ?? info.mtime,
  };
  const reported = (time: Date): string =>
    `${dateText(WHOLE, time)}.${String(time.getUTCMilliseconds()).padStart(3, "0")}0000000 ${time.getUTCFullYear()}`;
  const behind = info.isSymbolicLink ? await fileSystem.stat(whole).catch(() => undefined) : info;
  const parts: Readonly<Record<string, string>> = {
    f: nameOf(file),
    p: path,
    P: path.slice(start.length).replace(/^\/+/, ""),
    H: start,
    h: path.includes("/") ? path.slice(0, path.lastIndexOf("/")) || "/" : ".",
    s: String(info.size),
    b: String(stats?.blocks ?? 0),
    k: String(Math.ceil((stats?.blocks ?? 0) / 2)),
    m: (info.isSymbolicLink ? 0o777 : info.mode & 0o7777).toString(8),
    M: modeText(info),
    n: String(stats?.nlink ?? 1),
    i: String(stats?.ino ?? 0),
    D: String(stats?.dev ?? 0),
    u: accounts.name("passwd", stats?.uid),
    g: accounts.name("group", stats?.gid),
    U: String(stats?.uid ?? 0),
    G: String(stats?.gid ?? 0),
    y: kindOf(info),
    Y: behind === undefined ? "N" : kindOf(behind),
    d: String(depth),
    l: info.isSymbolicLink ? await fileSystem.readlink(whole) : "",
    t: reported(info.mtime),
    a: reported(times["A"]!),
    c: reported(times["C"]!),
  };
  return format.replace(
    /\\([0-7]{1,3}|.)|%(-?\d*)(?:([TAC])(.)|([a-zA-Z%]))/g,
    (all, escaped?: string, width?: string, kind?: string, time?: string, letter?: string) => {
      if (escaped !== undefined)
        return /^[0-7]/.test(escaped) ? String.fromCharCode(Number.parseInt(escaped, 8)) : (ESCAPES[escaped] ?? all);
      const text = time !== undefined ? timeBy(time, times[kind!]!) : letter === "%" ? "%" : parts[letter!];
      if (text === undefined) {
        io.stderr.write(`find: warning: unrecognized format directive \`%${letter!}'\n`);
        return all;
      }
      return width!.startsWith("-") ? text.padEnd(Number(width!.slice(1))) : text.padStart(Number(width));
    },
  );
}
