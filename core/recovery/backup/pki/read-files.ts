/** Reads the small files of a directory or an archive into memory. They include private keys, so nothing is written. */
import { readdir, realpath, stat } from "node:fs/promises";
import { join, posix, sep } from "node:path";
import { Readable } from "node:stream";
import { goError } from "../../../base/platform/errno-text.ts";
import { MEBIBYTE } from "../../../base/platform/node/input-file.ts";
import { formatCount } from "../../../base/text/numbers.ts";
import type { GivenFiles } from "../../../contract/backups/given-files.ts";
import {
  type ArchiveEntry,
  BackupError,
  checkpoint,
  type Chunks,
  decompressZstd,
  explain,
  FILES_MAX,
  formatOf,
  HEAD_BYTES,
  inflate,
  isSystemError,
  type Obstacle,
  PeekableChunks,
  readPipe,
  readRange,
  type RegularFile,
  tarEntries,
  type Task,
  zipEntries,
} from "../../etcd-files/index.ts";
import type { UserInterface, Worded } from "../advice.ts";

const FILE_BYTES_MAX = MEBIBYTE;
const KEPT_BYTES_MAX = 64 * MEBIBYTE;
/** An archive may also have snapshots, which are unpacked to get past them. */
const UNPACKED_BYTES_MAX = 32 * 1024 * MEBIBYTE;
const CONTAINERS_MAX = 5;
const DEPTH_MAX = 12;
/** A pipe or an outer archive cannot be read at random positions, which zip needs. */
const STREAMED_ZIP: Worded = {
  cli: "is a zip archive in a pipe or in another archive. Name the zip file itself, or use tar.",
  ui: "is a zip archive. Unpack it, and choose its directory.",
};
const AGE: Worded = {
  cli: "is encrypted with age. Decrypt it into a pipe: --pki <(age --decrypt -i KEY_FILE FILE)",
  ui: "is encrypted with age. Decrypt it first.",
};
const TOO_LARGE = "is larger than 1 MiB";
const UNREADABLE: readonly Obstacle[] = ["age", "xz", "bzip2", "lz4", "7z", "compress", "empty"];

export interface ReadFiles {
  /** by relative path, in which an archive counts as a directory. A string continues a sentence about the file. */
  readonly files: ReadonlyMap<string, Buffer | string>;
  /** what is wrong with each archive; "" is the outermost */
  readonly damage: ReadonlyMap<string, string>;
}

/** @param path a directory, an archive, a pipe or "-" @throws BackupError, a system error, or the signal's reason */
export async function readFiles(path: string, task: Task): Promise<ReadFiles> {
  const reader = new Reader(task, "cli");
  const stats = path === "-" ? undefined : await stat(path);
  if (stats === undefined || stats.isFIFO()) await reader.visit(readPipe(stats && path, task), "", 0);
  else if (stats.isDirectory()) await reader.directory(await realpath(path), "", []);
  else if (stats.isFile()) await reader.file({ path, bytes: stats.size }, "");
  else throw new BackupError("invalid", `${path} is neither a directory nor an archive.`);
  return reader;
}

/** Reads what the user chose in the UI: a directory, or one archive. @throws BackupError, or the signal's reason */
export async function readGivenFiles({ directory, files }: GivenFiles, task: Task): Promise<ReadFiles> {
  const reader = new Reader(task, "ui");
  for (const file of files) {
    const name = directory === "" && files.length === 1 ? "" : file.name;
    if (file.content === null) reader.files.set(name, TOO_LARGE);
    else await reader.visit(Readable.from([Buffer.from(file.content, "base64")]), name, 0);
  }
  return reader;
}

class Reader implements ReadFiles {
  readonly files = new Map<string, Buffer | string>();
  readonly damage = new Map<string, string>();
  private entries = 0;
  private keptBytes = 0;
  private unpackedBytes = 0;

  constructor(
    private readonly task: Task,
    private readonly shownIn: UserInterface,
  ) {}

  /** @param path a real path @param parents the real paths above it, beginning with the directory that the user named */
  async directory(path: string, name: string, parents: readonly string[]): Promise<void> {
    const chain = [...parents, path];
    // A volume of a Secret has its files in `..data`, and a link to each of them.
    for (const child of (await readdir(path)).filter((one) => !one.startsWith("..")).sort()) {
      await this.countEntry();
      const childName = posix.join(name, child);
      try {
        const real = await realpath(join(path, child));
        const stats = await stat(real);
        // It would pass on this host, and be lost with the host.
        if (!join(real, sep).startsWith(join(chain[0]!, sep)))
          this.files.set(childName, "is a symbolic link that leads out of the copy");
        else if (stats.isFile()) await this.file({ path: real, bytes: stats.size }, childName);
        else if (stats.isDirectory() && !chain.includes(real) && chain.length < DEPTH_MAX)
          await this.directory(real, childName, chain);
      } catch (error) {
        if (!isSystemError(error)) throw error;
        this.files.set(childName, `cannot be read: ${goError(error)}`);
      }
    }
  }

  file(file: RegularFile, name: string): Promise<void> {
    return this.visit(readRange(file, this.task), name, 0, file);
  }

  async visit(source: Chunks, name: string, depth: number, file?: RegularFile): Promise<void> {
    const chunks = new PeekableChunks(this.counted(source));
    const report = (problem: string): void => void this.damage.set(name, problem);
    try {
      const format = formatOf(await chunks.peek(HEAD_BYTES));
      const obstacle = depth > CONTAINERS_MAX ? "nested" : UNREADABLE.find((one) => one === format);
      if (obstacle !== undefined) this.refuse(obstacle, name);
      else if (format === "gzip") await this.visit(inflate(format, chunks, report), name, depth + 1);
      else if (format === "zstd") await this.visit(decompressZstd(chunks, report), name, depth + 1);
      else if (format === "tar") await this.archive(tarEntries(chunks, report), name, depth + 1);
      else if (format !== "zip") await this.keep(chunks, name);
      else if (file === undefined) this.files.set(name, STREAMED_ZIP[this.shownIn]);
      else await this.archive(zipEntries(file, this.task, report), name, depth + 1);
    } finally {
      await chunks.close();
    }
  }

  private async archive(entries: AsyncIterable<ArchiveEntry>, archive: string, depth: number): Promise<void> {
    const report = (problem: string): void => void this.damage.set(archive, problem);
    for await (const { name: entry, content } of entries) {
      await this.countEntry();
      // Some programs on Windows write backslashes.
      const name = posix.join(archive, posix.join("/", entry.replaceAll("\\", "/")).slice(1));
      if (typeof content === "string") this.refuse(content, name);
      else await this.visit(content(report), name, depth);
    }
  }

  private async keep(chunks: Chunks, name: string): Promise<void> {
    let content = Buffer.alloc(0);
    for await (const chunk of chunks) {
      content = Buffer.concat([content, chunk]);
      if (content.length > FILE_BYTES_MAX) return void this.files.set(name, TOO_LARGE);
    }
    if ((this.keptBytes += content.length) > KEPT_BYTES_MAX)
      throw tooLarge(`${KEPT_BYTES_MAX / MEBIBYTE} MiB of small files`);
    this.files.set(name, content);
  }

  private refuse(obstacle: Obstacle, name: string): void {
    if (obstacle === "empty") this.files.set(name, "is empty");
    else if (obstacle === "age") this.files.set(name, AGE[this.shownIn]);
    else this.files.set(name, explain(obstacle, "").message.trim());
  }

  private async countEntry(): Promise<void> {
    if (++this.entries > FILES_MAX) throw tooLarge(`${formatCount(FILES_MAX)} files`);
    await checkpoint(this.task, "reading", 0, 0);
  }

  private async *counted(chunks: Chunks): Chunks {
    for await (const chunk of chunks) {
      this.task.signal?.throwIfAborted();
      if ((this.unpackedBytes += chunk.length) > UNPACKED_BYTES_MAX) throw tooLarge("32 GiB to unpack");
      yield chunk;
    }
  }
}

function tooLarge(limit: string): BackupError {
  return new BackupError("too-large", `it has more than ${limit}`);
}
