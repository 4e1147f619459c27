/** Copies a lab without stopping it. The copy has all files as they were at one instant, as after a power loss. */
import { statSync } from "node:fs";
import { storedPath } from "../../base/platform/node/file-names.ts";
import { copyLab, walkLab } from "./copy-tree.ts";
import { copySparse } from "./sparse-files.ts";

const PASSES_MAX = 8;

/**
 * Files that changed are copied again, until none has. Otherwise, one member's copy could have committed an entry that
 * the copies of all others lack.
 * @param target an empty directory
 * @returns false if the lab kept changing, in which case the copy is useless
 */
export async function copyRunningLab(source: string, target: string): Promise<boolean> {
  const copies = new Map<string, { to: string; stamp: string }>();
  const copy = (from: string, to: string): void => {
    copies.set(from, { to, stamp: stampOf(from) });
    copySparse(from, to);
  };
  await copyLab(source, target, {}, copy);
  // Synchronous, so that the controllers and journals of this process write nothing meanwhile.
  for (let pass = 0; ; pass++) {
    const changed = [...copies].filter(([from, { stamp }]) => stampOf(from) !== stamp);
    if (changed.length === 0) break;
    if (pass === PASSES_MAX) return false;
    for (const [from, { to }] of changed) copy(from, to);
  }
  for await (const { kind, path } of walkLab(source))
    if (kind === "file" && !copies.has(storedPath(source, path))) return false;
  return true;
}

function stampOf(path: string): string {
  const { ino, size, mtimeNs } = statSync(path, { bigint: true });
  return `${ino} ${size} ${mtimeNs}`;
}
