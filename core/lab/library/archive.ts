/**
 * A saved lab: a standard tar.gz. Its first entry, manifest.json, lists all other entries, with a SHA-256 for each
 * file; those are under `lab/`. An archive is unpacked into a temporary directory, and becomes a lab only if it matches
 * the manifest. No entry can escape: `..` and absolute paths are rejected, links may exist only in a host's tree and
 * must stay inside it, and all files are written before any link is created.
 */
import { createHash } from "node:crypto";
import { closeSync, createReadStream, createWriteStream, existsSync, openSync, readdirSync, rmSync } from "node:fs";
import { mkdir, open, rename, rm, stat } from "node:fs/promises";
import { dirname, join, posix } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import * as v from "valibot";
import { goError } from "../../base/platform/errno-text.ts";
import { InputError } from "../../base/platform/input-text.ts";
import { symlinkSync } from "../../base/platform/node/links.ts";
import { storedPath } from "../../base/platform/node/file-names.ts";
import { lockFileNow } from "../../base/platform/node/file-lock.ts";
import { LaterFormatError, parseVersionedJson } from "../../base/platform/versioned-json.ts";
import { finite, integer, listUpTo, matching } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import type { LabFile } from "./lab-file.ts";
import { spaceProblem } from "./free-space.ts";
import { relativeTarget, staysOnHost, storedTarget } from "./host-links.ts";
import { makeDirectoryWithMode, walkLab } from "./copy-tree.ts";
import { parallelGzip } from "./parallel-gzip.ts";
import { byteCounter, type Progress } from "./progress.ts";
import { writeSparse } from "./sparse-files.ts";
import { ArchiveError, readTar, type TarEntry, writeTar } from "../../userland/tar-archive.ts";

export { ArchiveError };
export const ARCHIVE_EXTENSION = ".quorum-lab.tar.gz";
/** The extension when saved from the UI. For a double click, macOS and Windows consider only the last extension. */
export const DOCUMENT_EXTENSION = ".qlab";
/** Suffix of an incomplete file. */
const PART = ".part";

const FORMAT = "quorum-lab";
const VERSION = 1;
const MANIFEST = "manifest.json";
const TOP = "lab/";
const ENTRIES_MAX = 200_000;
const MANIFEST_BYTES_MAX = 64 * 1024 * 1024;
/** Limit on the total unpacked size. */
const BYTES_MAX = 64 * 1024 ** 3;
const CHUNK = 256 * 1024;

const listedEntry = v.object({
  /** relative to the lab's directory, with forward slashes */
  path: v.string(),
  kind: v.picklist(["folder", "file", "link"]),
  mode: finite,
  size: integer(0, Number.MAX_SAFE_INTEGER),
  /** wall ms */
  modifiedAt: v.exactOptional(finite),
  target: v.string(),
  /** for a link that is absolute on its host; `target` is always relative */
  absoluteTarget: v.exactOptional(v.string()),
  /** "" if the entry is not a file */
  sha256: matching(/^([0-9a-f]{64})?$/, "a SHA-256"),
});

const schema = v.object({
  format: v.literal(FORMAT),
  version: v.literal(VERSION),
  name: v.string(),
  savedAt: v.exactOptional(finite),
  /** version of the program that saved it */
  program: v.exactOptional(v.string()),
  entries: listUpTo(listedEntry, ENTRIES_MAX),
});

type ListedEntry = Infer<typeof listedEntry>;
export type Manifest = Infer<typeof schema>;

/**
 * Saves a lab that no process has open.
 * @param path must not exist yet; the file appears only when it is complete
 * @returns its size in bytes
 */
export async function saveArchive(
  directory: string,
  path: string,
  about: { readonly file: LabFile; readonly savedAt: number; readonly program: string },
  progress: Progress = {},
): Promise<number> {
  const found = await Array.fromAsync(walkLab(directory));
  // Each file is read twice, because the manifest with its hash comes first.
  const advance = byteCounter([...found, ...found], progress);
  const read = (file: string): AsyncIterable<Buffer> => chunksOf(storedPath(directory, file), advance);
  const entries: ListedEntry[] = [];
  for (const entry of found) {
    const link = entry.target.startsWith("/") && {
      target: relativeTarget(entry.path, entry.target),
      absoluteTarget: entry.target,
    };
    entries.push({
      ...entry,
      ...link,
      sha256: entry.kind === "file" ? await hashOf(read(entry.path)) : "",
    });
  }
  const manifest: Manifest = {
    format: FORMAT,
    version: VERSION,
    name: about.file.name,
    savedAt: about.savedAt,
    program: about.program,
    entries,
  };
  const part = `${path}${PART}`;
  await mkdir(dirname(path), { recursive: true });
  const own = takePart(part);
  const text = Buffer.from(`${JSON.stringify(manifest, null, 1)}\n`);
  const at = about.savedAt / 1000;
  const archive = writeTar(async (add) => {
    await add({ path: MANIFEST, kind: "file", mode: 0o644, size: text.length, target: "", at }, text);
    for (const entry of entries) {
      const data = entry.kind === "file" ? Readable.from(read(entry.path), { objectMode: false }) : undefined;
      await add({ ...entry, path: `${TOP}${entry.path}`, at }, data);
    }
  });
  try {
    // flush, because the user may delete the lab once it is saved
    await pipeline(parallelGzip(archive), createWriteStream(part, { flush: true }));
    progress.signal?.throwIfAborted();
    if (existsSync(path)) throw new ArchiveError(`${path} already exists`);
    await rename(part, path);
  } catch (error) {
    await rm(part, { force: true });
    // The error of a failed write, as on a full disk, has no path.
    if (error instanceof Error && "syscall" in error && !("path" in error))
      throw new ArchiveError(`${path} cannot be written: ${goError(error)}`, { cause: error });
    throw error;
  } finally {
    closeSync(own);
  }
  return (await stat(path)).size;
}

/**
 * Locks the partial file. An unlocked one was left by a killed process, and is overwritten. @returns a file descriptor
 * that holds the lock while it is open
 */
function takePart(part: string): number {
  // it will contain private keys and password hashes
  closeSync(openSync(part, "a", 0o600));
  const own = lockFileNow(part, "segment");
  if (own === undefined) throw new ArchiveError(`another process is writing ${part}`);
  return own.fd;
}

/** Removes the partial files of processes that were killed while saving a lab. */
export function removePartialFiles(directory: string): void {
  for (const name of existsSync(directory) ? readdirSync(directory) : []) {
    if (![ARCHIVE_EXTENSION, DOCUMENT_EXTENSION].some((ending) => name.endsWith(ending + PART))) continue;
    const part = join(directory, name);
    const own = lockFileNow(part, "segment");
    if (own === undefined) continue;
    rmSync(part, { force: true });
    closeSync(own.fd);
  }
}

async function* chunksOf(path: string, advance: (bytes: number) => void): AsyncGenerator<Buffer> {
  for await (const chunk of createReadStream(path, { highWaterMark: CHUNK }) as AsyncIterable<Buffer>) {
    advance(chunk.length);
    yield chunk;
  }
}

async function hashOf(chunks: AsyncIterable<Buffer>): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of chunks) hash.update(chunk);
  return hash.digest("hex");
}

/**
 * Unpacks an archive.
 * @param directory must be empty; if the archive is rejected, the caller removes what was unpacked
 * @throws ArchiveError naming the entry and the problem
 */
export async function openArchive(path: string, directory: string, progress: Progress = {}): Promise<Manifest> {
  const source = createReadStream(path, { highWaterMark: CHUNK });
  // Each chunk costs a round trip to a thread, and every WAL file unpacks to 64 MB.
  const gunzip = createGunzip({ chunkSize: CHUNK });
  source.once("error", (error) => gunzip.destroy(error));
  const entries = readTar(source.pipe(gunzip));
  try {
    const manifest = await readManifest(entries);
    const problem = await spaceProblem(
      directory,
      manifest.entries.map(({ size }) => size),
    );
    if (problem !== "") throw new ArchiveError(problem);
    await unpack(entries, manifest, directory, progress);
    return manifest;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "EISDIR" || code === "EACCES")
      throw new ArchiveError(
        `${path}: ${code === "ENOENT" ? "no such file" : code === "EISDIR" ? "is a directory" : "permission denied"}`,
        { cause: error },
      );
    if (code === "ENOSPC" || code === "EDQUOT")
      throw new ArchiveError("not enough disk space to unpack the lab", { cause: error });
    if (String(code).startsWith("Z_") || code === "ERR_BUFFER_TOO_LARGE")
      throw new ArchiveError("not a gzip file, or the file is corrupt", { cause: error });
    throw error;
  } finally {
    await entries.return(undefined);
    source.destroy();
    gunzip.destroy();
  }
}

type Entries = ReturnType<typeof readTar>;

/** The next entry; undefined at the end. */
async function next(entries: Entries): Promise<readonly [TarEntry, AsyncIterable<Buffer>] | undefined> {
  const result = await entries.next();
  return result.done === true ? undefined : result.value;
}

async function readManifest(entries: Entries): Promise<Manifest> {
  const [head, data] = (await next(entries)) ?? [];
  if (head?.path !== MANIFEST || data === undefined || head.kind !== "file" || head.size > MANIFEST_BYTES_MAX)
    throw new ArchiveError("not a saved lab: the archive does not begin with manifest.json");
  const parts: Buffer[] = [];
  for await (const part of data) parts.push(part);
  const manifest = parseManifest(Buffer.concat(parts).toString("utf8"));
  const seen = new Set<string>();
  let bytes = 0;
  for (const entry of manifest.entries) {
    checkPath(entry.path);
    if (seen.has(entry.path)) throw new ArchiveError(`${entry.path}: duplicate entry`);
    // an entry's parent must be a directory that was listed before it
    const parent = posix.dirname(entry.path);
    if (parent !== "." && !seen.has(`${parent}/`))
      throw new ArchiveError(`${entry.path}: listed before its parent directory`);
    seen.add(entry.path);
    if (entry.kind === "folder") seen.add(`${entry.path}/`);
    else if (entry.kind === "link") checkLink(entry);
    bytes += entry.size;
  }
  if (bytes > BYTES_MAX)
    throw new ArchiveError(`the archive is too large: ${Math.round(bytes / 1024 ** 3)} GiB unpacked`);
  return manifest;
}

function parseManifest(text: string): Manifest {
  try {
    return parseVersionedJson(text, MANIFEST, { version: VERSION, schema });
  } catch (error) {
    if (error instanceof LaterFormatError) throw new ArchiveError(`this saved lab ${error.problem}`, { cause: error });
    throw error instanceof InputError ? new ArchiveError(`not a saved lab: ${error.message}`, { cause: error }) : error;
  }
}

function checkPath(path: string): void {
  const parts = path.split("/");
  const wrong = (part: string): boolean =>
    part === "" || part === "." || part === ".." || part.length > 255 || part.includes("\0");
  // a host's files may have any Linux name: `storedPath` keeps Windows from reading one as a directory or a drive
  const ofTheLab = parts[0] === "hosts" ? parts.slice(0, 2) : parts;
  if (parts.some(wrong) || ofTheLab.some((part) => /\\|^[A-Za-z]:/.test(part)))
    throw new ArchiveError(`${path.slice(0, 200)}: the path points outside the lab`);
}

function checkLink({ path, target, absoluteTarget }: ListedEntry): void {
  const used = absoluteTarget ?? target;
  if (used.startsWith("/") !== (absoluteTarget !== undefined) || !staysOnHost(path, used))
    throw new ArchiveError(`${path}: the link points outside its host`);
}

async function unpack(entries: Entries, manifest: Manifest, directory: string, progress: Progress): Promise<void> {
  const advance = byteCounter(manifest.entries, progress);
  const links: ListedEntry[] = [];
  for (const listed of manifest.entries) {
    advance(0);
    const [head, data] = (await next(entries)) ?? [];
    const same =
      head !== undefined &&
      data !== undefined &&
      head.path === `${TOP}${listed.path}` &&
      head.kind === listed.kind &&
      head.size === (listed.kind === "file" ? listed.size : 0) &&
      (listed.kind !== "link" || head.target === listed.target);
    if (!same) throw new ArchiveError(`${listed.path}: the archive does not match its manifest`);
    const to = storedPath(directory, listed.path);
    if (listed.kind === "folder") await makeDirectoryWithMode(to, listed.mode);
    else if (listed.kind === "link") links.push(listed);
    else await unpackFile(data, listed, to, advance);
  }
  if ((await next(entries)) !== undefined)
    throw new ArchiveError("the archive has entries that are not in its manifest");
  for (const { path, target, absoluteTarget } of links)
    symlinkSync(storedTarget(directory, path, absoluteTarget ?? target), storedPath(directory, path));
}

async function unpackFile(
  data: AsyncIterable<Buffer>,
  listed: ListedEntry,
  to: string,
  advance: (bytes: number) => void,
): Promise<void> {
  const hash = createHash("sha256");
  const file = await open(to, "wx", 0o600);
  try {
    await file.chmod((listed.mode & 0o755) | 0o600);
    let size = 0;
    for await (const part of data) {
      hash.update(part);
      writeSparse(file.fd, part, size);
      size += part.length;
      advance(part.length);
    }
    await file.truncate(size);
    const modified = new Date(listed.modifiedAt ?? NaN);
    if (modified.getTime() > 0) await file.utimes(new Date(), modified);
  } finally {
    await file.close();
  }
  if (hash.digest("hex") !== listed.sha256)
    throw new ArchiveError(`${listed.path}: its SHA-256 does not match the manifest`);
}
