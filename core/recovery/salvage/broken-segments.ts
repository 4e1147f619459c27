/**
 * Decides whether `.wal.broken` files can stand in for missing segments. etcd makes such a copy before it cuts a torn
 * record off a segment, and people rename a segment to get etcd started.
 */
import { posix } from "node:path";
import { scanWal } from "../data-directory/index.ts";
import type { MemberFiles, Task } from "../etcd-files/index.ts";

export interface WithBrokenSegments {
  readonly files: MemberFiles;
  /** the `.wal.broken` files that are now among its segments, in the user's terms */
  readonly read: readonly string[];
}

export async function withBrokenSegments(files: MemberFiles, task: Task): Promise<WithBrokenSegments> {
  // Beside its own segment, a copy is outdated: etcd has since written other entries in place of its end.
  const broken = [...(files.brokenSegments ?? [])].filter(([name]) => !files.segments.has(name));
  const segments = new Map([...files.segments, ...broken]);
  if (broken.length === 0 || (files.segments.size > 0 && !(await areOneLog(segments, task))))
    return { files, read: [] };
  const read = files.unused.filter((path) => broken.some(([name]) => posix.basename(path) === `${name}.broken`));
  return { files: { ...files, segments, unused: files.unused.filter((path) => !read.includes(path)) }, read };
}

/** If etcd has run without a segment, the checksums of the others no longer continue into it. */
async function areOneLog(segments: ReadonlyMap<string, string>, task: Task): Promise<boolean> {
  const scan = await scanWal(segments, task);
  return scan.damage.every(
    ({ file, kind, offset }) =>
      offset > 0 && file === scan.segments.at(-1)!.name && ["torn", "corrupt", "zeros"].includes(kind),
  );
}
