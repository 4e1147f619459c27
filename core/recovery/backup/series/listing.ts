/** Finds the backups in a directory, including those that a failed job left behind. */
import type { Dirent, Stats } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { join, posix } from "node:path";
import { goError } from "../../../base/platform/errno-text.ts";
import { formatCount } from "../../../base/text/numbers.ts";
import {
  BackupError,
  dataDirectoryAt,
  DEPTH_MAX,
  FILES_MAX,
  type InputOptions,
  isMemberFile,
  isSystemError,
  type Obstacle,
  Search,
  staticResourcesPath,
  withTemporaryFiles,
} from "../../etcd-files/index.ts";
import { latestTimeIn } from "./file-time.ts";

/** opaque: encrypted or compressed in a way that hides whether it is a backup */
export type Content = "database" | "opaque" | "other";

export interface Entry {
  /** its path in the directory, with slashes */
  readonly name: string;
  readonly content: Content | "data-directory" | "unfinished" | "unreadable";
  /** why it is unreadable */
  readonly problem?: string;
  readonly bytes: number;
  readonly modifiedMs: number;
  /** changes when the backup's files do, except by bit rot */
  readonly signature: string;
}

export interface Listing {
  readonly backups: readonly Entry[];
  readonly skipped: readonly string[];
  /** the data directories among `skipped` that may be those of running members */
  readonly uncounted: readonly string[];
  /** The data directory that the directory stands for; "" is the directory itself. It is not in `backups`. */
  readonly standsFor: string | undefined;
}

interface ListOptions extends InputOptions {
  /** what an earlier run found in the file, if it has not changed since */
  readonly knownContent: (name: string, signature: string) => Content | undefined;
  readonly onContent: (name: string, signature: string, content: Content) => void;
}

/** Hidden files include the metadata of K3s, the temporary files of rsync, and the snapshots of file servers. */
const IGNORED = /^(\.|lost\+found$)/;
/** Checksums, logs and the like, also rotated. They are no backups, even if they cannot be read. */
const COMPANION = /\.(log|sha\d+(sum)?|md5(sum)?|sig|txt|json|ya?ml|prom|sh|lock)([.-]\d+)?(\.(gz|xz|bz2|zst))?$/i;
const UNFINISHED = /\.(part|partial|tmp)$/i;
const SNAPSHOT_NAME = /(etcd|snapshot|backup).*\.db(\.(gz|zip|zst))?$|^(etcd-snapshot|on-demand)-.+-\d{10}(\.zip)?$/i;
/** The output of these programs has no signature that `formatOf` knows. */
export const ENCRYPTED_NAME = /\.(gpg|pgp|enc)$/i;
const OPAQUE: readonly Obstacle[] = [
  ...(["age", "encrypted-zip", "xz", "bzip2", "lz4", "7z", "compress"] as const),
  ...(["gardener-lzw", "zip-method", "sparse", "nested"] as const),
];

/**
 * @returns undefined unless the directory has several backups, or a backup and a data directory. Anything else is
 *   opened as one backup, which also explains why it cannot be read.
 * @throws BackupError
 */
export async function listBackups(root: string, options: ListOptions): Promise<Listing | undefined> {
  let standsFor: string | undefined;
  /** the directories that contain `member` */
  const homes = new Set<string>();
  if (await hasMember(root, "").catch(() => false)) homes.add((standsFor = ""));
  else if (await isDataDirectory(root, "").catch(() => true)) return undefined;
  const entries: Entry[] = [];
  const skipped: string[] = [];
  let level = [""];
  let examined = 0;
  for (let depth = 0; depth < DEPTH_MAX && examined <= FILES_MAX; depth++) {
    const below: string[] = [];
    for (const directory of level) {
      const children = await readdir(join(root, directory), { withFileTypes: true }).catch(async (error: unknown) => {
        entries.push(...(await unreadable(root, directory, error)));
        return [];
      });
      if ((examined += children.length) > FILES_MAX) {
        if (standsFor !== undefined) break;
        if (backupsAmong(entries).length < 2) return undefined;
        throw new BackupError(
          "invalid",
          `${root}: it has more than ${formatCount(FILES_MAX)} files. Name a subdirectory.`,
        );
      }
      for (const child of children.sort((a, b) => (a.name < b.name ? -1 : 1))) {
        options.signal?.throwIfAborted();
        const name = posix.join(directory, child.name);
        // Beside `member`, people keep old copies of it.
        if (homes.has(directory) && child.name.startsWith("member") && !child.isFile()) continue;
        try {
          if (isSkipped(child, name)) skipped.push(name);
          else if (child.isFile()) entries.push(await fileEntry(root, name, options));
          else if (await isDataDirectory(root, name)) {
            entries.push(await dataDirectoryEntry(root, name));
            if (await hasMember(root, name)) homes.add(name);
            // A job that runs in etcd's pod can write only there.
            if (homes.has(name)) below.push(name);
          } else below.push(name);
        } catch (error) {
          entries.push(...(await unreadable(root, name, error)));
        }
      }
    }
    // The parent of a data directory stands for it, although K3s has its snapshots one level further down.
    const found = entries.filter(({ content }) => ["database", "opaque", "data-directory"].includes(content));
    if (found.length === 1 && found[0]!.content === "data-directory") standsFor ??= found[0]!.name;
    // A snapshot inside a dated copy was only copied along.
    level = below.filter((name) => !homes.has(name) || name === standsFor || latestTimeIn(name) === undefined);
  }
  const candidates = backupsAmong(entries).filter(({ name }) => name !== standsFor);
  if (candidates.length < (standsFor === undefined ? 2 : 1)) return undefined;
  const uncounted = possiblyLive(candidates).map(({ name }) => name);
  const backups = new Set(candidates.filter(({ name }) => !uncounted.includes(name)));
  const others = entries.filter((entry) => !backups.has(entry)).map(({ name }) => name);
  const unvisited = level.filter((name) => !homes.has(name));
  return { backups: [...backups], skipped: [...skipped, ...others, ...unvisited].sort(), uncounted, standsFor };
}

/**
 * A running member's data directory is always fresh, and its files look like those of a copy. So data directories
 * count only where they are the job's output: not beside snapshots, and not without a date beside dated copies.
 */
function possiblyLive(backups: readonly Entry[]): Entry[] {
  const directories = backups.filter(({ content }) => content === "data-directory");
  if (backups.some(({ content }) => content !== "data-directory" && content !== "unreadable")) return directories;
  const undated = directories.filter(({ name }) => latestTimeIn(name) === undefined);
  return undated.length < directories.length ? undated : [];
}

/** A symbolic link, such as `latest`, is another name for a backup, or leads out of the directory. */
function isSkipped(child: Dirent, name: string): boolean {
  if (IGNORED.test(child.name)) return true;
  return child.isFile() ? COMPANION.test(child.name) || isMemberFile(name) : !child.isDirectory();
}

/** Also one that has lost its database. @throws a system error */
async function isDataDirectory(root: string, name: string): Promise<boolean> {
  return (await hasMember(root, name)) || (await dataDirectoryAt(root, name)) !== undefined;
}

async function hasMember(root: string, name: string): Promise<boolean> {
  return (await readdir(join(root, name))).includes("member");
}

/** A file without a database is a failed backup if it is named like a backup. An archive of the PKI, for one, is not. */
function backupsAmong(entries: readonly Entry[]): Entry[] {
  const shapeOf = (name: string): string => posix.basename(name).replace(/\d+/g, "0");
  const readable = new Set(entries.filter(({ content }) => content === "database").map(({ name }) => name));
  const shapes = new Set([...readable].map(shapeOf));
  return entries.filter(({ name, content }) => {
    if (content === "opaque") {
      const inner = name.replace(/\.\w+$/, "");
      // An encrypted copy beside its original is no further backup.
      if (readable.has(inner)) return false;
      return readable.size === 0 || shapes.has(shapeOf(inner)) || /etcd|snapshot|\.db\b/i.test(posix.basename(name));
    }
    if (content !== "other" && content !== "unfinished") return true;
    const finalName = name.replace(UNFINISHED, "");
    return shapes.has(shapeOf(finalName)) || SNAPSHOT_NAME.test(posix.basename(finalName));
  });
}

async function fileEntry(root: string, name: string, options: ListOptions): Promise<Entry> {
  const path = join(root, name);
  const stats = await stat(path);
  const signature = await signatureOf([path, staticResourcesPath(path) ?? []].flat());
  const entry = { name, bytes: stats.size, modifiedMs: stats.mtimeMs, signature };
  if (UNFINISHED.test(name)) return { ...entry, content: "unfinished" };
  const content = options.knownContent(name, signature) ?? (await contentOf(path, stats, options));
  options.onContent(name, signature, content);
  return { ...entry, content };
}

function contentOf(path: string, { size }: Stats, options: InputOptions): Promise<Content> {
  return withTemporaryFiles(path, options, async (temporary) => {
    const search = new Search("probe", temporary, options);
    await search.file({ path, bytes: size }, "");
    const { hasDatabase, others } = search.contents;
    if (hasDatabase) return "database";
    return OPAQUE.some((format) => others.has(format)) || ENCRYPTED_NAME.test(path) ? "opaque" : "other";
  });
}

async function dataDirectoryEntry(root: string, name: string): Promise<Entry> {
  const { entry = name, walDirectory = "" } = (await dataDirectoryAt(root, name)) ?? {};
  const segments = await readdir(walDirectory).catch(() => []);
  const signature = await signatureOf([join(root, entry), ...segments.sort().map((one) => join(walDirectory, one))]);
  const { size, mtimeMs } = await stat(join(root, entry));
  return { name, content: "data-directory", bytes: size, modifiedMs: mtimeMs, signature };
}

/** Unlike the modification time, the change time cannot be set back by `cp -p` or `touch`. */
async function signatureOf(paths: readonly string[]): Promise<string> {
  const all = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
  return all.map((stats) => (stats === undefined ? "" : `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`)).join();
}

/** @returns nothing for a file that was deleted meanwhile, as old backups are */
async function unreadable(root: string, name: string, error: unknown): Promise<Entry[]> {
  if (!isSystemError(error) && !(error instanceof BackupError)) throw error;
  const cause = error instanceof BackupError ? (error.cause ?? error) : error;
  // Node replaces the bytes of a name that are not UTF-8, and then cannot find the file.
  const hasBadName = name.includes("\ufffd");
  if (isSystemError(cause) && cause.code === "ENOENT" && !hasBadName) return [];
  const stats = await stat(join(root, name)).catch(() => stat(root));
  const problem = hasBadName ? "its name is not valid UTF-8" : goError(cause);
  const bytes = stats.isFile() ? stats.size : 0;
  return [{ name, content: "unreadable", problem, bytes, modifiedMs: stats.mtimeMs, signature: "" }];
}
