/** Writes an uploaded file or directory. It creates no links, so a path without ".." stays inside its directory. */
import { mkdir, utimes, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { storedPath } from "../../../base/platform/node/file-names.ts";
import { CommandError } from "../../../contract/backend.ts";
import type { UploadEntry } from "../../../contract/diagnosis/commands.ts";

/** @throws CommandError unless the first entry is a plain name, and all others are below it */
export function checkEntries(entries: readonly UploadEntry[]): void {
  const name = entries[0]?.path ?? refuse("the upload is empty");
  for (const { path } of entries) {
    const parts = path.split("/");
    if (parts[0] !== name || parts.some((part) => /^\.{0,2}$/.test(part) || part.includes("\0")))
      refuse(`${JSON.stringify(path)} is not a path inside the upload`);
  }
}

export function totalBytes(entries: readonly UploadEntry[]): number {
  return entries.reduce((sum, { bytes }) => sum + bytes, 0);
}

/**
 * @param entries as checked by `checkEntries`
 * @param content the contents of their files, in order
 * @returns the path of the first entry
 */
export async function writeEntries(
  directory: string,
  entries: readonly UploadEntry[],
  content: AsyncIterable<Buffer>,
): Promise<string> {
  const take = splitter(content);
  for (const { path, kind, bytes, modifiedAt } of entries) {
    const target = storedPath(directory, path);
    await mkdir(kind === "directory" ? target : dirname(target), { recursive: true, mode: 0o700 });
    if (kind === "file") await writeFile(target, take(bytes), { flag: "wx", mode: 0o600 });
    if (modifiedAt > 0) await utimes(target, modifiedAt / 1000, modifiedAt / 1000);
  }
  return storedPath(directory, entries[0]!.path);
}

/** @returns a function that streams the next bytes of `content` */
function splitter(content: AsyncIterable<Buffer>): (bytes: number) => AsyncIterable<Buffer> {
  const source: AsyncIterator<Buffer, undefined> = content[Symbol.asyncIterator]();
  let rest: Buffer = Buffer.alloc(0);
  return async function* (bytes) {
    for (let left = bytes; left > 0;) {
      if (rest.length === 0) rest = (await source.next()).value ?? refuse("the upload is incomplete");
      const part = rest.subarray(0, left);
      rest = rest.subarray(part.length);
      left -= part.length;
      yield part;
    }
  };
}

function refuse(problem: string): never {
  throw new CommandError("bad-argument", problem);
}
