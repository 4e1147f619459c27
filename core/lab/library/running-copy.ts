/** Copies a lab without stopping it. The copy has all files as they were at one instant, as after a power loss. */
import { closeSync, fchmodSync, fstatSync, ftruncateSync, openSync, readSync, statSync, writeSync } from "node:fs";
import { storedPath } from "../../base/platform/node/file-names.ts";
import { copyLab, walkLab } from "./copy-tree.ts";

const PASSES_MAX = 8;
const CHUNK_BYTES = 256 * 1024;

/**
 * Files that changed are copied again, until none has. Otherwise, one member's copy could have committed an entry that
 * the copies of all others lack.
 * @param target an empty directory
 * @returns false if the lab kept changing, in which case the copy is useless
 */
export async function copyRunningLab(source: string, target: string): Promise<boolean> {
  const copies = new Map<string, { to: string; stamp: string }>();
  const copySparse = sparseCopier();
  const copy = (from: string, to: string): void => {
    copies.set(from, { to, stamp: stampOf(from) });
    copySparse(from, to);
  };
  await copyLab(source, target, undefined, copy);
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

/** Zeros are not written: most of a lab's bytes are the unused parts of its WAL files. */
function sparseCopier(): (from: string, to: string) => void {
  const [chunk, zeros] = [Buffer.alloc(CHUNK_BYTES), Buffer.alloc(CHUNK_BYTES)];
  return (from, to) => {
    const input = openSync(from, "r");
    let output: number | undefined;
    try {
      output = openSync(to, "w");
      fchmodSync(output, fstatSync(input).mode);
      let size = 0;
      for (let count; (count = readSync(input, chunk, 0, CHUNK_BYTES, size)) > 0; size += count)
        if (chunk.compare(zeros, 0, count, 0, count) !== 0)
          for (let done = 0; done < count;) done += writeSync(output, chunk, done, count - done, size + done);
      ftruncateSync(output, size);
    } finally {
      closeSync(input);
      if (output !== undefined) closeSync(output);
    }
  };
}
