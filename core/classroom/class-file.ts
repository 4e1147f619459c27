/**
 * A class file: a standard tar.gz of regular files. class.json comes first, followed by `lessons/NAME/FILE`,
 * `drills/NAME/FILE`, `incidents/NAME/FILE` and `labs/NAME.qlab`. The file is untrusted, so any other entry is rejected.
 */
import { createReadStream, createWriteStream } from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";
import { goError } from "../base/platform/errno-text.ts";
import { keepEarlier } from "../base/platform/node/keep-earlier.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { CLASS_BYTES_MAX, MATERIAL_NAME } from "../contract/classroom/state.ts";
import { FILE_BYTES_MAX } from "../drills/format/material.ts";
import { spaceProblem } from "../lab/library/free-space.ts";
import { ArchiveError, readTar, type TarEntry, writeTar } from "../userland/tar-archive.ts";
import { ClassError, type Manifest, MANIFEST, parseManifest } from "./manifest.ts";

export const MATERIAL_DIRECTORIES: readonly string[] = ["lessons", "drills", "incidents"];
const FILES_MAX = 2000;
const LABS_MAX = 20;
const MATERIAL_MAX = 100;
/** All lessons, drills and incidents are parsed whenever they are listed. The built-in ones have less than 1 MiB. */
const TEXT_BYTES_MAX = 8 * 1024 ** 2;
/** What every supported file system can store, and stores as given. */
const FILE_NAME = /^[\p{L}\p{N}_]([\p{L}\p{M}\p{N}_ .,()+-]{0,58}[\p{L}\p{M}\p{N}_)])?$/u;
const WINDOWS_DEVICE = /^(con|prn|aux|nul|(com|lpt)\d) *(\.|$)/i;

/** A file to pack: its content, or the path and size of a saved lab. */
export type ClassEntry = { readonly path: string } & (
  | { readonly content: Buffer }
  | { readonly source: string; readonly size: number }
);

export const sizeOf = (entry: ClassEntry): number => ("content" in entry ? entry.content.length : entry.size);

/** The rules for the entries of one class file. Packing applies them too, so that every packed class can be opened. */
export class EntryRules {
  private readonly paths = new Set<string>();
  private readonly material = new Set<string>();
  private labs = 0;
  private bytes = 0;
  private textBytes = 0;

  /** Counts an entry. @returns why it is not allowed; "" if it is */
  admit(path: string, size: number): string {
    const [top, ...names] = path.split("/");
    const isLab = top === "labs" && names.length === 1 && path.endsWith(".qlab");
    if (!isLab && !(MATERIAL_DIRECTORIES.includes(top!) && names.length === 2))
      return "is not part of a lesson, a drill, an incident or a lab";
    if (!isLab && !MATERIAL_NAME.test(names[0]!))
      return "the directory's name must have up to 64 lowercase letters, digits and dashes";
    if (!FILE_NAME.test(names.at(-1)!)) return "the name must have up to 60 letters, digits, spaces and _.,()+-";
    if (names.some((name) => WINDOWS_DEVICE.test(name))) return "the name is reserved on Windows";
    const folded = path.normalize().toLowerCase();
    if (this.paths.has(folded)) return "another file has the same name, ignoring case";
    if (this.paths.add(folded).size > FILES_MAX) return `a class can have at most ${FILES_MAX} files`;
    if ((this.bytes += size) > CLASS_BYTES_MAX) return `a class can have at most ${mebibytes(CLASS_BYTES_MAX)}`;
    if (isLab) return ++this.labs > LABS_MAX ? `a class can have at most ${LABS_MAX} labs` : "";
    if (size > FILE_BYTES_MAX) return `is larger than ${mebibytes(FILE_BYTES_MAX)}`;
    if (this.material.add(dirname(path)).size > MATERIAL_MAX)
      return `a class can have at most ${MATERIAL_MAX} lessons, drills and incidents`;
    return (this.textBytes += size) > TEXT_BYTES_MAX
      ? `lessons, drills and incidents can have at most ${mebibytes(TEXT_BYTES_MAX)} in total`
      : "";
  }
}

const mebibytes = (bytes: number): string => `${bytes / 1024 ** 2} MiB`;

/** The file appears only when it is complete. @returns the new name of an earlier file at that path */
export async function writeClassFile(
  path: string,
  manifest: Manifest,
  entries: readonly ClassEntry[],
  signal?: AbortSignal,
): Promise<string | undefined> {
  const first = { path: MANIFEST, content: Buffer.from(`${JSON.stringify(manifest, null, 1)}\n`) };
  const archive = writeTar(async (add) => {
    for (const entry of [first, ...entries])
      await add(
        { path: entry.path, kind: "file", mode: 0o644, size: sizeOf(entry), target: "", at: manifest.packedAt / 1000 },
        "content" in entry ? entry.content : createReadStream(entry.source),
      );
  });
  const part = `${path}.${process.pid}.part`;
  try {
    await pipeline(archive, createGzip(), createWriteStream(part, { flush: true }), { signal });
    const kept = keepEarlier(path);
    await rename(part, path);
    return kept;
  } catch (cause) {
    // The error of a failed write, as on a full disk, has no path.
    if ((cause as NodeJS.ErrnoException).syscall !== "write") throw cause;
    throw new ClassError(`${path} cannot be written: ${goError(cause)}`, { cause });
  } finally {
    await rm(part, { force: true });
  }
}

/**
 * @param directory must be empty; if the file is rejected, the caller removes what was unpacked
 * @throws ClassError, or a system error
 */
export async function unpackClassFile(path: string, directory: string, signal?: AbortSignal): Promise<Manifest> {
  const source = createReadStream(path, { signal });
  const gunzip = createGunzip();
  source.once("error", (error) => gunzip.destroy(error));
  const rules = new EntryRules();
  let manifest: Manifest | undefined;
  try {
    for await (const [entry, data] of readTar(limited(source.pipe(gunzip)))) {
      if (manifest === undefined) {
        if (entry.path !== MANIFEST || entry.kind !== "file" || entry.size > FILE_BYTES_MAX) break;
        manifest = parseManifest((await buffer(data)).toString());
        await writeFile(join(directory, MANIFEST), `${JSON.stringify(manifest, null, 1)}\n`, { flush: true });
      } else await unpackEntry(entry, data, directory, rules);
    }
  } catch (error) {
    signal?.throwIfAborted();
    if (source.errored) throw new ClassError(goError(source.errored), { cause: error });
    const isCorrupt = (error as NodeJS.ErrnoException).code?.startsWith("Z_") === true;
    if (!isCorrupt && !(error instanceof ArchiveError)) throw error;
    const problem = manifest === undefined ? "not a class file, or a corrupt one" : "the file is truncated or corrupt";
    throw new ClassError(problem, { cause: error });
  } finally {
    source.destroy();
    gunzip.destroy();
  }
  if (manifest === undefined) throw new ClassError(`not a class file: it does not begin with ${MANIFEST}`);
  return manifest;
}

/** Entries have their own limits, but tar's padding and extended headers do not. */
async function* limited(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let left = CLASS_BYTES_MAX + FILES_MAX * 4096;
  for await (const chunk of source) {
    if ((left -= chunk.length) < 0) throw new ArchiveError("too large");
    yield chunk;
  }
}

async function unpackEntry(
  { path, kind, size }: TarEntry,
  data: AsyncIterable<Buffer>,
  directory: string,
  rules: EntryRules,
): Promise<void> {
  const problem = kind === "file" ? rules.admit(path, size) : "is not a regular file";
  if (problem !== "") throw new ClassError(`${plainLine(path.slice(0, 200))}: ${problem}`);
  const noSpace = size > FILE_BYTES_MAX ? await spaceProblem(directory, [size], "the class") : "";
  if (noSpace !== "") throw new ClassError(noSpace);
  await mkdir(dirname(join(directory, path)), { recursive: true });
  await writeFile(join(directory, path), data, { flag: "wx" });
}
