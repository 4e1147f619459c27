/**
 * Streams tar archives: writes them as the consumer reads, and reads them entry by entry. tar-stream handles the
 * format.
 */
import type { Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { extract, type Header, pack } from "tar-stream";

export interface TarEntry {
  /** for a directory, without a trailing slash */
  readonly path: string;
  /** a twin is a hard link to an earlier file */
  readonly kind: "folder" | "file" | "link" | "twin";
  readonly mode: number;
  readonly size: number;
  /** the target of a symlink or a hard link */
  readonly target: string;
  /** seconds */
  readonly at: number;
  /** absent if there is no specific owner */
  readonly owner?: TarOwner;
}

export interface TarOwner {
  /** "" if only the numeric IDs are known */
  readonly user: string;
  readonly group: string;
  readonly uid: number;
  readonly gid: number;
}

/** The input is not an archive, is corrupt, or has a path that escapes the destination. */
export class ArchiveError extends Error {
  override readonly name = "ArchiveError";
  readonly code = "bad-archive";
}

export class TruncatedArchiveError extends ArchiveError {}

const TYPES = { folder: "directory", file: "file", link: "symlink", twin: "link" } as const;
const kinds = Object.keys(TYPES) as TarEntry["kind"][];

/** @param data a file's contents, with the size given in the entry */
export type AddEntry = (entry: TarEntry, data?: Buffer | Readable) => Promise<void>;

/** Streams an archive. `fill` proceeds as the bytes are consumed. */
export async function* writeTar(fill: (add: AddEntry) => Promise<void>): AsyncGenerator<Buffer> {
  const archive = pack();
  const add: AddEntry = ({ path, kind, mode, size, target, at, owner }, data = Buffer.alloc(0)) =>
    new Promise((resolve, reject) => {
      const header = {
        ...{ name: path, type: TYPES[kind], mode, size, mtime: new Date(at * 1000) },
        ...(target === "" ? {} : { linkname: target }),
        ...(owner === undefined ? {} : { uname: owner.user, gname: owner.group, uid: owner.uid, gid: owner.gid }),
      };
      const added = (error?: Error | null): void => {
        if (!Buffer.isBuffer(data)) data.destroy();
        if (error)
          reject(error.message === "Size mismatch" ? new ArchiveError(`${path} changed while it was saved`) : error);
        else resolve();
      };
      const entry = Buffer.isBuffer(data) ? archive.entry(header, data, added) : archive.entry(header, added);
      // the error also rejects `added`
      entry.on("error", () => undefined);
      if (Buffer.isBuffer(data)) return;
      data.on("error", (error) => entry.destroy(error));
      data.pipe(entry as unknown as Writable);
    });
  const filled = fill(add).then(() => archive.finalize());
  filled.catch((error: Error) => archive.destroy(error));
  try {
    yield* archive as AsyncIterable<Buffer>;
  } catch (error) {
    // the producer's error is more specific
    await filled;
    throw error;
  }
}

/** The entries of an archive with their data. Unread data is skipped. @throws ArchiveError */
export async function* readTar(
  source: AsyncIterable<Buffer>,
): AsyncGenerator<readonly [TarEntry, AsyncIterable<Buffer>]> {
  const archive = extract();
  const fed = pipeline(source, archive);
  fed.catch(() => undefined);
  try {
    for await (const entry of archive) {
      yield [entryOf(entry.header), dataOf(entry as AsyncIterable<Buffer>, fed)];
      entry.resume();
    }
  } catch (error) {
    throw inOurWords(error as Error);
  }
}

function entryOf({ name, type, mode, size, linkname, mtime, uname, gname, uid, gid }: Header): TarEntry {
  const path = name.replace(/\/$/, "");
  const kind = kinds.find((one) => TYPES[one] === type);
  if (kind === undefined) throw new ArchiveError(`${path}: not a regular file, directory or link`);
  return {
    ...{ path, kind, mode: mode & 0o777, size: kind === "file" ? size : 0, at: mtime.getTime() / 1000 },
    target: kind === "link" || kind === "twin" ? linkname : "",
    owner: { user: uname, group: gname, uid, gid },
  };
}

/** @param fed rejects with the cause if reading the archive fails */
async function* dataOf(entry: AsyncIterable<Buffer>, fed: Promise<void>): AsyncGenerator<Buffer> {
  try {
    yield* entry;
  } catch (error) {
    throw inOurWords(
      await fed.then(
        () => error as Error,
        (reason: Error) => reason,
      ),
    );
  }
}

/** Errors from the source have a code; those from tar-stream do not. */
function inOurWords(error: Error): Error {
  if ("code" in error) return error;
  if (error.message === "Unexpected end of data")
    return new TruncatedArchiveError("the archive is truncated: it was not copied completely", { cause: error });
  return new ArchiveError("not a tar archive, or the archive is corrupted", { cause: error });
}
