/** tar -d: compares an archive member with the file on the host. */
import { fileError } from "../../../../base/platform/errno-text.ts";
import type { TarEntry } from "../../../tar-archive.ts";
import { noFollowPath } from "../../../../programs/no-follow-path.ts";
import { type Run, within } from "./run.ts";
import { lstatSync, readlinkSync, open } from "../../../../base/platform/permissions/fs.ts";

export async function compare(run: Run, entry: TarEntry, data: AsyncIterable<Buffer>): Promise<void> {
  const real = noFollowPath(run.io, within(run.asked.directory, entry.path));
  try {
    for (const difference of await differences(run, entry, data, real)) {
      run.io.stdout.write(`${entry.path}: ${difference}\n`);
      run.code ||= 1;
    }
  } catch (error) {
    run.note(`${entry.path}: Warning: Cannot ${entry.kind === "link" ? "readlink" : "stat"}: ${fileError(error)}`);
    run.code ||= 1;
  }
}

async function differences(run: Run, entry: TarEntry, data: AsyncIterable<Buffer>, real: string): Promise<string[]> {
  const stats = lstatSync(real);
  if (entry.kind === "twin") return [];
  if (entry.kind === "link") {
    if (!stats.isSymbolicLink()) return ["File type differs"];
    return run.targetShown(readlinkSync(real)) === entry.target ? [] : ["Symlink differs"];
  }
  if (entry.kind === "folder" ? !stats.isDirectory() : !stats.isFile()) return ["File type differs"];
  const found = (stats.mode & 0o777) === entry.mode ? [] : ["Mode differs"];
  if (entry.kind === "folder") return found;
  if (Math.floor(stats.mtimeMs / 1000) !== entry.at) found.push("Mod time differs");
  if (stats.size !== entry.size) return [...found, "Size differs"];
  return (await hasContents(real, data)) ? found : [...found, "Contents differ"];
}

async function hasContents(real: string, data: AsyncIterable<Buffer>): Promise<boolean> {
  const file = await open(real, "r");
  let same = true;
  try {
    // read the member to its end even after a difference, or the archive stream stalls
    for await (const piece of data) {
      const own = Buffer.alloc(piece.length);
      await file.read(own, 0, own.length);
      same &&= own.equals(piece);
    }
    return same;
  } finally {
    await file.close();
  }
}
