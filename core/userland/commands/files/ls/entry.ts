/** The file metadata that ls uses, and its sort orders. */
import type { Stats } from "node:fs";
import { type Tool } from "../../shared/tool.ts";
import { lstatOf, statOf } from "../../shared/file-lookup.ts";
import { compareVersions } from "../../shared/version-order.ts";
import type { FileInfo } from "../../../host-file-system.ts";

export interface Entry {
  /** as it is listed */
  readonly name: string;
  readonly path: string;
  readonly info: FileInfo;
  /** on-disk metadata; absent for overlaid programs and devices */
  readonly stats: Stats | undefined;
  /** the target of a symlink that is not followed */
  readonly target: string;
}

/** @returns undefined if the file does not exist */
export async function entryOf(call: Tool, name: string, path: string, follows: boolean): Promise<Entry | undefined> {
  const { fileSystem } = call.shell;
  const info = await (
    follows ? fileSystem.stat(path).catch(() => fileSystem.lstat(path)) : fileSystem.lstat(path)
  ).catch(() => undefined);
  if (info === undefined) return undefined;
  const target = info.isSymbolicLink ? await fileSystem.readlink(path) : "";
  let stats: Stats | undefined;
  return {
    name,
    path,
    info,
    target,
    // lazy, because a plain list of names does not need it
    get stats() {
      return (stats ??= (info.isSymbolicLink ? lstatOf : statOf)(call.io, path));
    },
  };
}

const byName = (a: Entry, b: Entry): number => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
const ending = ({ name }: Entry): string => /(?<=.)\.[^.]*$/.exec(name)?.[0] ?? "";

/** The modification time, or the time that the options select, in ms since the epoch. */
export function timeOf(call: Tool, { info, stats }: Entry): number {
  const kind =
    call.last("c", "u") ?? { atime: "u", access: "u", use: "u", ctime: "c", status: "c" }[call.value("time") ?? ""];
  return (kind === "c" ? stats?.ctimeMs : kind === "u" ? stats?.atimeMs : stats?.mtimeMs) ?? info.mtime.getTime();
}

const SORTS: Readonly<Record<string, string>> = { time: "t", size: "S", version: "v", extension: "X", none: "U" };

export function ordered(call: Tool, entries: Entry[]): Entry[] {
  const how = call.last("t", "S", "v", "X", "U", "f", "sort");
  const order = how === "sort" ? SORTS[call.value("sort") ?? ""] : how;
  // in the long format, the selected time is shown but does not affect the order
  const byTime =
    order === "t" ||
    (order === undefined && call.has("c") && !call.has("l")) ||
    (order === undefined && call.has("u") && !call.has("l"));
  const orders: Readonly<Record<string, (a: Entry, b: Entry) => number>> = {
    t: (a, b) => timeOf(call, b) - timeOf(call, a),
    S: (a, b) => b.info.size - a.info.size,
    v: (a, b) => compareVersions(a.name, b.name),
    X: (a, b) => (ending(a) < ending(b) ? -1 : ending(a) > ending(b) ? 1 : 0),
  };
  const first = orders[byTime ? "t" : (order ?? "")];
  const sorted = entries.sort((a, b) => (first?.(a, b) ?? 0) || byName(a, b));
  if (call.has("r")) sorted.reverse();
  if (!call.has("group-directories-first")) return sorted;
  return [...sorted.filter(({ info }) => info.isDirectory), ...sorted.filter(({ info }) => !info.isDirectory)];
}
