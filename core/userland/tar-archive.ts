/**
 * Streams tar archives: writes them as the consumer reads, and reads them entry by entry. tar-stream handles the
 * format.
 */
import type { Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { extract, type Header, pack } from "tar-stream";

export interface TarEntry {
  /** a folder's without a slash at its end */
  readonly path: string;
  /** a twin is another name of a file that stands before it */
  readonly kind: "folder" | "file" | "link" | "twin";
  readonly mode: number;
  readonly size: number;
  /** of a link, or the twin's first name */
  readonly target: string;
  /** seconds */
  readonly at: number;
  /** absent: nobody's in particular */
  readonly owner?: TarOwner;
}

export interface TarOwner {
  /** "" where only the numbers are known */
  readonly user: string;
  readonly group: string;
  readonly uid: number;
  readonly gid: number;
}

/** What is no archive, or was damaged, or leads out of where it is opened. */
export class ArchiveError extends Error {
  override readonly name = "ArchiveError";
  readonly code = "bad-archive";
}

/** It ends before its end. */
export class TruncatedArchiveError extends ArchiveError {}

const TYPES = { folder: "directory", file: "file", link: "symlink", twin: "link" } as const;
const kinds = Object.keys(TYPES) as TarEntry["kind"][];

/** @param data of a file, as long as the entry says */
export type AddEntry = (entry: TarEntry, data?: Buffer | Readable) => Promise<void>;

/** The bytes of an archive; `fill` goes on as they are taken. */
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
      // `added` is told as well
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
    // who fills it knows better what went wrong
    await filled;
    throw error;
  }
}

/** The entries of an archive with their data; what nobody reads of it is passed over. @throws ArchiveError */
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

/** @param fed fails where the archive does, and says why */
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

/** What the source says has a code, what tar-stream says has none. */
function inOurWords(error: Error): Error {
  if ("code" in error) return error;
  if (error.message === "Unexpected end of data")
    return new TruncatedArchiveError("the archive is truncated: it was not copied completely", { cause: error });
  return new ArchiveError("not a tar archive, or the archive is corrupted", { cause: error });
}
