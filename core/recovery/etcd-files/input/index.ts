/** Recognizes a backup by its content, and finds or unpacks its database. */
import type { Stats } from "node:fs";
import { stat } from "node:fs/promises";
import { join, posix } from "node:path";
import { goError } from "../../../base/platform/errno-text.ts";
import { hasDigest } from "../../../base/platform/snapshot-digest.ts";
import type { BackupFile } from "../../../contract/backups/report.ts";
import { BackupError } from "../backup-error.ts";
import type { MemberFiles } from "../member-files.ts";
import { type Contents, NAMES_MAX } from "./contents.ts";
import { findBackup } from "./directory.ts";
import { formatOfFile } from "./formats.ts";
import { groupMembers, membersInDirectory } from "./members.ts";
import { readPipe } from "./pipe.ts";
import { producerOf } from "./producer.ts";
import { Search, type SearchOptions } from "./search.ts";
import { findStaticResources, type StaticResources } from "./static-resources.ts";
import { removeAbandonedCopies, TemporaryFiles } from "./temporary-files.ts";
import { type WalWrites, writesInDirectory, writesInSegments } from "./wal.ts";

export interface InputOptions extends SearchOptions {
  /** the name to show, if it is not the path */
  readonly name?: string;
  /** where a temporary copy is made; by default the system's temporary directory */
  readonly temporaryDirectory?: string;
}

export interface BackupInput {
  readonly file: BackupFile;
  /** a plain bbolt file: the user's own, or a private temporary copy */
  readonly databasePath: string;
  /** the program that writes backups of this form, such as "kOps"; "" if the form does not show it */
  readonly producer: string;
  /** the paths of the other files in the archive or directory, such as `pki/ca.key`; at most 1,000 */
  readonly otherEntries: readonly string[];
  /** the text of the k0s.yaml in an archive of `k0s backup` */
  readonly k0sConfig?: string | undefined;
  /** the second file of an OpenShift backup */
  readonly staticResources?: StaticResources | undefined;
  /** the file that was read, for commands that name it; undefined for a pipe, or if it is shown under another name */
  readonly path?: string | undefined;
  /** A container that is cut off or fails its checksum; the database is what could be unpacked. */
  readonly problems: readonly string[];
  /**
   * For a data directory: the writes in its WAL after the database's applied index.
   * @returns undefined if the input has no WAL; `problem` is "" if the whole WAL could be read
   */
  walAfter(appliedIndex: number): Promise<WalWrites | undefined>;
  /** The files of the data directory; undefined if the input is not one. */
  readonly member?: MemberFiles | undefined;
  /** Removes any temporary copy. */
  close(): void;
}

/**
 * @param path of a file, a directory or a pipe; "-" is standard input
 * @throws BackupError, whose message begins with the name; or the signal's reason
 */
export function openInput(path: string, options: InputOptions = {}): Promise<BackupInput> {
  const name = options.name ?? path;
  return withTemporaryFiles(name, options, (temporary) => find(path, name, temporary, options));
}

/** If `open` fails, this removes its files, and puts `name` before the error's message. */
export async function withTemporaryFiles<T>(
  name: string,
  options: InputOptions,
  open: (temporary: TemporaryFiles) => Promise<T>,
): Promise<T> {
  removeAbandonedCopies(options.temporaryDirectory);
  const temporary = new TemporaryFiles(options.temporaryDirectory);
  try {
    options.signal?.throwIfAborted();
    return await open(temporary);
  } catch (cause) {
    temporary.close();
    options.signal?.throwIfAborted();
    if (cause instanceof BackupError) throw new BackupError(cause.code, `${name}: ${cause.message}`, { cause });
    if ((cause as NodeJS.ErrnoException).syscall === undefined) throw cause;
    throw new BackupError("not-found", `${name}: ${goError(cause)}`, { cause });
  }
}

/**
 * Whether `openInput` would read or explain this file, by its first bytes. False for the lab's own recordings and saved
 * labs, which open elsewhere, and for anything but a readable regular file.
 */
export async function looksLikeBackup(path: string): Promise<boolean> {
  try {
    const stats = await stat(path);
    if (!stats.isFile()) return false;
    return !["unknown", "recording", "saved-lab"].includes(await formatOfFile({ path, bytes: stats.size }));
  } catch {
    return false;
  }
}

async function find(
  path: string,
  name: string,
  temporary: TemporaryFiles,
  options: InputOptions,
): Promise<BackupInput> {
  let stats = path === "-" ? undefined : await stat(path);
  const found = stats?.isDirectory() === true ? await findBackup(path, temporary, options) : undefined;
  const filePath = found === undefined ? path : join(path, found.entry);
  if (found !== undefined) stats = await stat(filePath);
  const search = new Search("open", temporary, options);
  const bytes = await readInput(search, filePath, stats, found?.entry ?? "", options);
  const { contents } = search;
  const { entry, archived, containers, problems, file } = contents.database();
  const otherEntries = [...contents.names.filter((other) => other !== entry), ...(found?.otherEntries ?? [])];
  const walDirectory = found?.walDirectory;
  const isDataDirectory = walDirectory !== undefined || (archived && /(^|\/)snap\/db$/.test(entry));
  const countWrites = async (appliedIndex: number): Promise<WalWrites | undefined> => {
    if (walDirectory !== undefined) return writesInDirectory(walDirectory, appliedIndex, options);
    return isDataDirectory
      ? writesInArchive(contents, posix.join(entry, "../../wal"), appliedIndex, options)
      : undefined;
  };
  const directory = posix.dirname(found?.entry ?? "");
  // `walAfter` reports a WAL directory that cannot be read.
  const members =
    walDirectory === undefined
      ? groupMembers(contents.memberFiles, name, true)
      : await membersInDirectory(join(path, directory, ".."), posix.join(name, directory, ".."), options).catch(
          () => [],
        );
  // The warnings and the check both ask.
  const counted = new Map<number, WalWrites | undefined>();
  return {
    file: {
      name,
      bytes,
      modifiedAt: stats?.isFile() === true ? stats.mtime.toISOString() : "",
      // etcd's own rule: nothing but the size marks the digest.
      kind: isDataDirectory ? "data-directory" : hasDigest(file.bytes) ? "snapshot" : "database",
      containers,
      entry,
    },
    databasePath: file.path,
    producer: producerOf(archived ? entry : "", otherEntries),
    otherEntries: otherEntries.slice(0, NAMES_MAX),
    k0sConfig: contents.k0sConfig,
    staticResources: await findStaticResources(filePath, contents, temporary, options),
    path: stats?.isFile() === true && name === path && !/^\/dev\/(stdin$|fd\/)/.test(path) ? filePath : undefined,
    problems: problems.flat(),
    member: members.find(({ database }) => database === file.path),
    walAfter: async (appliedIndex) => {
      if (!counted.has(appliedIndex)) counted.set(appliedIndex, await countWrites(appliedIndex));
      return counted.get(appliedIndex);
    },
    close: () => temporary.close(),
  };
}

/** @param stats undefined for standard input @returns the size of the input */
export async function readInput(
  search: Search,
  path: string,
  stats: Stats | undefined,
  entry: string,
  options: InputOptions,
): Promise<number> {
  if (stats?.isFile() === true) {
    await search.file({ path, bytes: stats.size }, entry);
    return stats.size;
  }
  // /dev/stdin cannot be opened again if it is a socket, which is what ssh and Node connect to it.
  const isStandardInput = stats === undefined || path === "/dev/stdin";
  if (!isStandardInput && !stats.isFIFO()) throw new BackupError("invalid", "it is not a file, a directory or a pipe.");
  return search.stream(readPipe(isStandardInput ? undefined : path, options));
}

async function writesInArchive(
  contents: Contents,
  directory: string,
  appliedIndex: number,
  options: InputOptions,
): Promise<WalWrites | undefined> {
  const isInWal = (entry: string): boolean => posix.dirname(posix.normalize(entry)) === directory;
  const segments = [...contents.memberFiles].filter(([entry]) => isInWal(entry));
  const result = await writesInSegments(
    new Map(segments.map(([entry, path]) => [posix.basename(entry), path])),
    appliedIndex,
    options,
  );
  const unread = contents.names.find(
    (entry) => isInWal(entry) && entry.endsWith(".wal") && !contents.memberFiles.has(entry),
  );
  return unread === undefined
    ? result
    : { writes: result?.writes ?? 0, problem: `${posix.basename(unread)} cannot be read` };
}
