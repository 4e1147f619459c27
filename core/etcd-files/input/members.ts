/** Finds the files of data directories by their names, as etcd does: a damaged file has no recognizable content. */
import { readdir, realpath, stat } from "node:fs/promises";
import { basename, join, posix } from "node:path";
import { goError } from "../../base/platform/errno-text.ts";
import { formatCount } from "../../base/text/numbers.ts";
import { parseSegmentName } from "../../etcd/wal/segment-name.ts";
import { BackupError } from "../backup-error.ts";
import { joinWalDirectories, type MemberFiles } from "../member-files.ts";
import type { Task } from "../task.ts";

/** Enough for a copy of /var/lib/rancher from each of several hosts. */
const DEPTH_MAX = 8;
const FILES_MAX = 20_000;
const SNAP_FILE = /(^|\/)snap\/(db|[0-9a-f]{16}-[0-9a-f]{16}\.snap|[0-9a-f]{16}\.snap\.db)$/;

const isSegment = (entry: string): boolean => parseSegmentName(posix.basename(entry)) !== undefined;

/** @param entry a path with slashes */
export function isMemberFile(entry: string): boolean {
  return SNAP_FILE.test(entry) || isSegment(entry);
}

/** @throws BackupError */
export function checkFileCount(count: number): void {
  if (count > FILES_MAX)
    throw new BackupError(
      "invalid",
      `it has more than ${formatCount(FILES_MAX)} files. Name the data directory itself.`,
    );
}

/** @param files the paths of the members' files, by their entries in the input `name` */
export function groupMembers(files: ReadonlyMap<string, string>, name: string, archived: boolean): MemberFiles[] {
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
      layout: { snap, wal, inputs: [archived ? name : own], archived },
    });
  }
  return joinWalDirectories([...members.values()]);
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
  let examined = 0;

  async function visit(directory: string, depth: number): Promise<void> {
    const all = await readdir(join(base, directory), { withFileTypes: true });
    checkFileCount((examined += all.length));
    // Beside `member`, people keep old copies of it, which etcd ignores.
    const hasMember = all.some((child) => child.name === "member" && !child.isFile());
    for (const child of all) {
      task.signal?.throwIfAborted();
      const entry = posix.join(directory, child.name);
      const path = join(base, entry);
      const isOwn = ["member", "snap", "wal"].includes(child.name);
      if ((hasMember || directory === "..") && !isOwn) continue;
      // etcd follows links, with which people move the WAL to another disk.
      const follow = child.isSymbolicLink() && (isOwn || isMemberFile(entry));
      const kind = follow ? await stat(path).catch(() => child) : child;
      if (kind.isFile() && isMemberFile(entry)) files.set(entry, path);
      if (!kind.isDirectory() || depth === DEPTH_MAX) continue;
      await visit(entry, depth + 1).catch((error: NodeJS.ErrnoException) => {
        // A part of a member that cannot be read must not be reported as missing.
        if (isOwn || error.syscall === undefined) throw error;
        for (const found of files.keys()) if (found.startsWith(`${entry}/`)) files.delete(found);
        problems.push(`${entry}: ${goError(error)}`);
      });
    }
  }

  await visit(isPart ? ".." : "", 0);
  return groupMembers(files, name, false);
}
