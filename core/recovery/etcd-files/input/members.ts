/** Finds the files of data directories by their names, as etcd does: a damaged file has no recognizable content. */
import { readdir, realpath, stat } from "node:fs/promises";
import { basename, dirname, join, posix } from "node:path";
import { goError } from "../../../base/platform/errno-text.ts";
import { formatCount } from "../../../base/text/numbers.ts";
import { parseSegmentName } from "../../../etcd/wal/segment-name.ts";
import { BackupError } from "../backup-error.ts";
import { joinWalDirectories, type MemberFiles } from "../member-files.ts";
import type { Task } from "../task.ts";
import { brokenSegment, copyOf, oldDirectoriesBeside } from "./set-aside.ts";

/** Enough for a copy of /var/lib/rancher from each of several hosts. */
const DEPTH_MAX = 8;
export const FILES_MAX = 20_000;
const TOO_MANY_FILES = `it has more than ${formatCount(FILES_MAX)} files. Name only the data directory, or the log of etcd.`;
const SNAP_FILE = /(^|\/)snap\/(db|[0-9a-f]{16}-[0-9a-f]{16}\.snap|[0-9a-f]{16}\.snap\.db)$/;

const isSegment = (entry: string): boolean => parseSegmentName(posix.basename(entry)) !== undefined;

/** @param entry a path with slashes */
export function isMemberFile(entry: string): boolean {
  return SNAP_FILE.test(entry) || isSegment(entry);
}

/** @throws BackupError */
export function checkFileCount(count: number): void {
  if (count > FILES_MAX) throw new BackupError("invalid", TOO_MANY_FILES);
}

/**
 * @param files the paths of the members' files, by their entries in the input `name`
 * @param copies the entries of what was set aside, as in `copyOf`
 */
export function groupMembers(
  files: ReadonlyMap<string, string>,
  name: string,
  archived: boolean,
  copies: Iterable<string> = [],
): MemberFiles[] {
  const unused = [...copies].map((entry) => posix.join(name, entry)).sort();
  const directories = new Map<string, Map<string, string>>();
  for (const [entry, path] of files) {
    const directory = posix.join(name, posix.dirname(entry)).replace(/(?<=.)\/$/, "");
    directories.set(directory, (directories.get(directory) ?? new Map()).set(posix.basename(entry), path));
  }
  const filesIn = (directory: string | undefined, wanted: (file: string) => boolean): Map<string, string> =>
    new Map([...(directories.get(directory ?? "") ?? [])].filter(([file]) => wanted(file)));
  const members = new Map<string, MemberFiles>();
  for (const directory of [...directories.keys()].sort()) {
    const parent = posix.dirname(directory);
    const isInMember =
      /(^|\/)(snap|member\/wal)$/.test(directory) ||
      (posix.basename(directory) === "wal" && directories.has(posix.join(parent, "snap")));
    const [snap, wal] = isInMember ? [posix.join(parent, "snap"), posix.join(parent, "wal")] : [undefined, directory];
    const own = isInMember ? parent.replace(/(?<=.)\/member$/, "") : directory;
    members.set(wal, {
      name: own === "member" ? "." : own,
      database: directories.get(snap ?? "")?.get("db"),
      segments: filesIn(wal, isSegment),
      snapshots: filesIn(snap, (file) => file.includes(".snap")),
      brokenSegments: new Map(
        [...filesIn(wal, (file) => brokenSegment(file) !== undefined)].map(([file, path]) => [
          brokenSegment(file)!,
          path,
        ]),
      ),
      unused: unused.filter((copy) => isBeside(copy, isInMember ? parent : wal)),
      layout: { snap, wal, inputs: [archived ? name : own], archived },
    });
  }
  return joinWalDirectories([...members.values()]);
}

/** @param home a directory `member`, or a separate --wal-dir */
function isBeside(copy: string, home: string): boolean {
  const path = posix.resolve(copy);
  const directory = posix.resolve(home).replace(/\/member$/, "");
  return path.startsWith(`${directory}/`) || posix.dirname(path) === posix.dirname(directory);
}

/**
 * @param root a data directory, its `member`, `member/snap` or `member/wal`, or a directory above
 * @param problems receives the subdirectories that cannot be read
 */
export async function membersInDirectory(
  root: string,
  name: string,
  task: Task,
  problems: string[] = [],
): Promise<MemberFiles[]> {
  const real = await realpath(root);
  const isPart = basename(real) === "snap" || /[\\/]member[\\/]wal$/.test(real);
  const base = isPart ? real : root;
  const files = new Map<string, string>();
  const copies = new Set<string>();
  let [examined, isCutShort] = [0, false];

  async function visit(directory: string, depth: number): Promise<void> {
    const all = await readdir(join(base, directory), { withFileTypes: true });
    examined += all.length;
    // Beside `member`, people keep old copies of it, which etcd ignores.
    const hasMember = all.some((child) => child.name === "member" && !child.isFile());
    if (hasMember)
      for (const old of await oldDirectoriesBeside(join(base, directory), "member"))
        copies.add(posix.join(directory, old));
    for (const child of all) {
      task.signal?.throwIfAborted();
      const entry = posix.join(directory, child.name);
      const path = join(base, entry);
      const isOwn = ["member", "snap", "wal"].includes(child.name);
      if (!isOwn && (hasMember || (directory === ".." && !/^(snap|wal)[._-]/.test(child.name)))) continue;
      // etcd follows links, with which people move the WAL to another disk.
      const follow = child.isSymbolicLink() && (isOwn || isMemberFile(entry));
      const kind = follow ? await stat(path).catch(() => child) : child;
      if (kind.isFile() && (isMemberFile(entry) || brokenSegment(entry) !== undefined)) files.set(entry, path);
      const copy = kind.isFile() ? copyOf(entry) : undefined;
      if (copy !== undefined) copies.add(copy);
      if (!kind.isDirectory() || depth === DEPTH_MAX) continue;
      // A member that was begun is read to its end, so that none of its files is reported as missing.
      if (examined > FILES_MAX && !isOwn) {
        isCutShort = true;
        continue;
      }
      await visit(entry, depth + 1).catch((error: NodeJS.ErrnoException) => {
        // A part of a member that cannot be read must not be reported as missing.
        if (isOwn || error.syscall === undefined) throw error;
        for (const found of files.keys()) if (found.startsWith(`${entry}/`)) files.delete(found);
        problems.push(`${entry}: ${goError(error)}`);
      });
    }
  }

  await visit(isPart ? ".." : "", 0);
  if (isCutShort) problems.push(`not all of it was searched for data directories, because ${TOO_MANY_FILES}`);
  // The copies of `member` and of the data directory are outside the input if it is one of these.
  const top = isPart ? ".." : ".";
  for (const level of basename(join(real, top)) === "member" ? [top, `${top}/..`] : [top]) {
    const path = join(real, level);
    for (const old of await oldDirectoriesBeside(dirname(path), basename(path))) copies.add(`${level}/../${old}`);
  }
  return groupMembers(files, name, false, copies);
}
