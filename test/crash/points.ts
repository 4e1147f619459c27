/** The crash points: a member's disk calls, each named after the operation and the file. */

/** The activity during which a member reaches a crash point. */
export type CrashCondition =
  /** clients write */
  | "load"
  /** its database is being defragmented */
  | "defragmentation"
  /** it restarts so far behind that the leader sends a snapshot */
  | "catching up"
  /** it restarts */
  | "start"
  /** it starts for the first time */
  | "birth";

export type Operation = "open" | "write" | "allocate" | "truncate" | "sync" | "rename" | "remove";

/** The first match wins. */
const files: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/\/wal\.tmp(\/[^/]*)?$/, "new log"],
  [/\/wal\/\d\.tmp$/, "next segment"],
  [/\/wal\/[^/]*\.wal$/, "segment"],
  [/\/wal$/, "log folder"],
  [/\/snap\/tmp\d+$/, "incoming database"],
  [/\/snap\/[^/]*\.snap\.db$/, "received database"],
  [/\/snap\/[^/]*\.snap$/, "snap file"],
  [/\/snap\/db\.tmp\.[^/]*$/, "compact copy"],
  [/\/snap\/db$/, "database"],
  [/\/snap$/, "snap folder"],
  [/\/member$/, "member folder"],
];

/** Both meta pages of a database are below this offset. */
const META_BYTES = 2 * 4096;

/** @param position the file offset of a write */
export function pointOf(operation: Operation, path: string, position = Infinity): string {
  const file = files.find(([pattern]) => pattern.test(path))?.[1] ?? "other";
  const isMeta = position < META_BYTES && (file === "database" || file === "compact copy");
  return `${operation} ${isMeta ? `meta page of ${file}` : file}`;
}

interface Point {
  readonly occasion: CrashCondition;
  readonly name: string;
  /** true: called many times a second; false: once or twice each time its condition occurs */
  readonly often: boolean;
}

const at = (occasion: CrashCondition, names: readonly string[], often = false): Point[] =>
  names.map((name) => ({ occasion, name, often }));

export const points: readonly Point[] = [
  ...at(
    "load",
    ["write segment", "sync segment", "write database", "write meta page of database", "sync database"],
    true,
  ),
  ...at("load", ["truncate segment", "sync log folder", "remove segment"]),
  ...at("load", [
    "open next segment",
    "allocate next segment",
    "write next segment",
    "sync next segment",
    "rename next segment",
  ]),
  ...at("load", ["open snap file", "write snap file", "sync snap file", "sync snap folder", "remove snap file"]),
  ...at("defragmentation", [
    "open compact copy",
    "write compact copy",
    "write meta page of compact copy",
    "sync compact copy",
    "rename compact copy",
    "sync snap folder",
  ]),
  ...at("catching up", [
    "open incoming database",
    "write incoming database",
    "sync incoming database",
    "rename incoming database",
  ]),
  ...at("catching up", [
    "write snap file",
    "sync snap file",
    "write segment",
    "sync segment",
    "rename received database",
    "sync snap folder",
    "write database",
    "write meta page of database",
  ]),
  ...at("start", [
    "truncate segment",
    "allocate segment",
    "write segment",
    "sync segment",
    "write database",
    "write meta page of database",
  ]),
  ...at("birth", [
    "write meta page of database",
    "sync database",
    "write database",
    "allocate new log",
    "write new log",
    "sync new log",
    "rename new log",
    "sync member folder",
    "write segment",
  ]),
];
