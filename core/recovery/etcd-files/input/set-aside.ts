/** Recognizes the copies that people and tools leave beside a member's files. etcd ignores them, but they may have data. */
import { readdir } from "node:fs/promises";
import { posix } from "node:path";
import { parseSegmentName } from "../../../etcd/wal/segment-name.ts";

const COPIES = [
  /(^|\/)member[._-][^/]+(?=\/(snap|wal)\/)/,
  /(^|\/)snap[._-][^/]+\/db$/,
  // An interrupted defragmentation leaves db.tmp.N, which has nothing that `db` lacks.
  /(^|\/)snap\/(db[._~-](?!tmp)[^/]*|[^/]+\.db([._-][^/]+)?)$/,
  /(^|\/)[0-9a-f]{16}-[0-9a-f]{16}\.wal[._~-][^/]*$/,
];
/** Other siblings, such as etcd-2 or etcd-events, are the directories of other members or clusters. */
const OLD_DIRECTORY = /^[._-](.*[._-])?(old|bak|backup|orig|broken|corrupt|damaged|save|copy)/i;

/** @param entry a file's path, with slashes @returns the copy that it is or belongs to; undefined for any other file */
export function copyOf(entry: string): string | undefined {
  for (const pattern of COPIES) {
    const match = pattern.exec(entry);
    if (match !== null) return entry.slice(0, match.index + match[0].length);
  }
  return undefined;
}

/** @returns the name of the segment, if the file is SEGMENT.broken */
export function brokenSegment(entry: string): string | undefined {
  return entry.endsWith(".broken") ? parseSegmentName(posix.basename(entry, ".broken"))?.name : undefined;
}

/** The names of the earlier data directories beside one, such as etcd-old-TIME beside etcd. */
export async function oldDirectoriesBeside(parent: string, own: string): Promise<string[]> {
  // The user may be unable to list what is outside the input.
  const namesIn = (directory: string): Promise<string[]> => readdir(directory).catch(() => []);
  const found: string[] = [];
  for (const name of await namesIn(parent)) {
    if (
      !name.startsWith(own) ||
      !(own === "member" ? /^member[._-]/.test(name) : OLD_DIRECTORY.test(name.slice(own.length)))
    )
      continue;
    if ((await namesIn(`${parent}/${name}`)).some((child) => ["member", "snap", "wal"].includes(child)))
      found.push(name);
  }
  return found;
}
