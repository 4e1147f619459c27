/** Finds the backups in a directory, including those that a failed job left behind. */
import type { Dirent, Stats } from "node:fs";
import { readdir, realpath, stat } from "node:fs/promises";
import { basename, join, posix, resolve, sep } from "node:path";
import { goError } from "../../../base/platform/errno-text.ts";
import { formatCount } from "../../../base/text/numbers.ts";
import type { UncheckedFile } from "../../../contract/backups/series.ts";
import {
  BackupError,
  closeSource,
  dataDirectoryAt,
  DEPTH_MAX,
  ENTRIES_MAX,
  FILES_MAX,
  type InputOptions,
  isMemberFile,
  isSystemError,
  type Obstacle,
  openSource,
  Search,
  staticResourcesPath,
  withTemporaryFiles,
} from "../../etcd-files/index.ts";
import { hasDate } from "../check/file-time.ts";
import { isDelta } from "./deltas.ts";
import {
  type Content,
  ENCRYPTED_NAME,
  type Entry,
  isCompanion,
  selectBackups,
  SNAPSHOT_LIKE,
  UNFINISHED,
} from "./selection.ts";

export interface Listing {
  readonly backups: readonly Entry[];
  /** false if the directory is opened as one backup, which also explains why it cannot be read */
  readonly isSeries: boolean;
  readonly deltas: readonly string[];
  /** everything but `backups` */
  readonly skipped: readonly string[];
  /** those among `skipped` that could be backups */
  readonly unchecked: readonly UncheckedFile[];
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
const OPAQUE: readonly Obstacle[] = [
  ...(["age", "encrypted-zip", "xz", "bzip2", "lz4", "7z", "compress"] as const),
  ...(["gardener-lzw", "zip-method", "sparse", "nested"] as const),
];

/**
 * @returns undefined if the directory is a part of a data directory, or has too many files that are no backups
 * @throws BackupError
 */
export async function listBackups(root: string, options: ListOptions): Promise<Listing | undefined> {
  const walk = new Walk(root, options);
  return (await walk.run()) ? walk.listing() : undefined;
}

class Walk {
  private readonly entries: Entry[] = [];
  private readonly skipped: string[] = [];
  private readonly unchecked: UncheckedFile[] = [];
  private readonly deltas: string[] = [];
  /** the data directories that contain `member` */
  private readonly homes = new Set<string>();
  /** the directories whose `member` is a backup of the v2 store */
  private readonly v2Homes = new Set<string>();
  private standsFor: string | undefined;
  private examined = 0;
  /** A mistaken argument, such as a home directory, must not start a long search. A job's own files do not count. */
  private unrelated = 0;

  constructor(
    private readonly root: string,
    private readonly options: ListOptions,
  ) {}

  /** @returns false if there is nothing to list */
  async run(): Promise<boolean> {
    const { root, homes } = this;
    if (await hasMember(root, "").catch(() => false)) {
      if (!(await this.isV2Home(""))) homes.add((this.standsFor = ""));
    } else if (await isDataDirectory(root, "").catch(() => true)) return false;
    let level = [""];
    for (let depth = 0; depth < DEPTH_MAX; depth++) {
      const below: string[] = [];
      for (const directory of level) await this.visit(directory, below);
      if (this.unrelated > FILES_MAX) {
        if (this.standsFor !== undefined) return true;
        if (selectBackups(this.entries).backups.length < 2) return false;
        const problem = `it has more than ${formatCount(FILES_MAX)} files that are no backups. Name a subdirectory.`;
        throw new BackupError("invalid", `${root}: ${problem}`);
      }
      // The parent of a data directory stands for it, although K3s has its snapshots one level further down.
      const found = this.entries.filter(({ content }) => ["database", "opaque", "data-directory"].includes(content));
      const isAlone = found.length === 1 && this.v2Homes.size === 0;
      if (isAlone && found[0]!.content === "data-directory") this.standsFor ??= found[0]!.name;
      level = [];
      for (const name of below) {
        if (!homes.has(name) || name === this.standsFor || !hasDate(name)) level.push(name);
        else await this.noteCopiedAlong(name);
      }
    }
    for (const name of level) if (!homes.has(name)) this.leaveOut(name, "it is too many subdirectories down");
    return true;
  }

  listing(): Listing {
    const { standsFor, deltas } = this;
    const { backups, uncounted, unchecked } = selectBackups(this.entries.filter(({ name }) => name !== standsFor));
    const counted = new Set(backups);
    const others = this.entries.filter((entry) => !counted.has(entry)).map(({ name }) => name);
    const found = backups.length + uncounted.length;
    // The reader of one backup would choose the v2 backup, give up, or not know that the file is encrypted.
    const needsListing =
      this.v2Homes.size > 0 || this.examined > ENTRIES_MAX || backups.some(({ name }) => ENCRYPTED_NAME.test(name));
    return {
      backups,
      isSeries: found >= (standsFor !== undefined || needsListing ? 1 : 2),
      deltas,
      skipped: [...this.skipped, ...deltas, ...others].sort(),
      unchecked: [...this.unchecked, ...unchecked].sort((a, b) => (a.name < b.name ? -1 : 1)),
      uncounted,
      standsFor,
    };
  }

  /** @param below gets its subdirectories */
  private async visit(directory: string, below: string[]): Promise<void> {
    const { root, entries } = this;
    if (this.unrelated > FILES_MAX) return;
    const children = await readdir(join(root, directory), { withFileTypes: true }).catch(async (error: unknown) => {
      entries.push(...(await unreadable(root, directory, error)));
      return [];
    });
    this.examined += children.length;
    for (const child of children.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      this.options.signal?.throwIfAborted();
      if (this.unrelated > FILES_MAX) return;
      const name = posix.join(directory, child.name);
      const before = entries.length;
      try {
        await this.examine(child, name, directory, below);
      } catch (error) {
        entries.push(...(await unreadable(root, name, error)));
      }
      const isBackup = entries.length > before && entries.at(-1)!.content === "database";
      if (!isBackup && !isCompanion(name) && !hasDate(name)) this.unrelated++;
    }
  }

  private async examine(child: Dirent, name: string, directory: string, below: string[]): Promise<void> {
    const { root } = this;
    if (child.name === "member" && this.v2Homes.has(directory))
      return this.leaveOut(
        name,
        "it has no keys of the v3 API, like a v2 backup. The snapshot beside it is the backup",
      );
    // Beside `member`, people keep old copies of it.
    if (this.homes.has(directory) && child.name.startsWith("member") && !child.isFile()) return;
    if (IGNORED.test(child.name))
      return SNAPSHOT_LIKE.test(child.name) && !isCompanion(name)
        ? this.leaveOut(name, "it is hidden")
        : void this.skipped.push(name);
    if (child.isSymbolicLink() && !isCompanion(name) && (await leadsOut(root, name)))
      return this.leaveOut(name, "it is a symbolic link that leads out of the directory");
    if (child.isFile() ? isCompanion(name) || isMemberFile(name) : !child.isDirectory()) this.skipped.push(name);
    else if (child.isFile() && isDelta(name)) this.deltas.push(name);
    else if (child.isFile()) this.entries.push(await fileEntry(root, name, this.options));
    else if (!(await isDataDirectory(root, name)) || (await this.isV2Home(name))) below.push(name);
    else {
      this.entries.push(await dataDirectoryEntry(root, name));
      if (!(await hasMember(root, name))) return;
      this.homes.add(name);
      // A job that runs in etcd's pod can write only there.
      below.push(name);
    }
  }

  private leaveOut(name: string, reason: string): void {
    this.skipped.push(name);
    this.unchecked.push({ name, reason });
  }

  private async snapshotsIn(directory: string): Promise<string[]> {
    const children = await readdir(join(this.root, directory), { withFileTypes: true });
    return children
      .filter((child) => child.isFile() && SNAPSHOT_LIKE.test(child.name) && !isCompanion(child.name))
      .map(({ name }) => posix.join(directory, name));
  }

  private async noteCopiedAlong(home: string): Promise<void> {
    for (const name of await this.snapshotsIn(home).catch(() => []))
      this.leaveOut(name, "it is inside a copy of a data directory, which is the backup");
  }

  /**
   * Kubespray writes snapshot.db and the output of `etcdctl backup` into one dated directory. Without a date, it would
   * be a member that has lost its data.
   */
  private async isV2Home(name: string): Promise<boolean> {
    const { root, options } = this;
    if (!hasDate(name || basename(resolve(root))) || !(await hasMember(root, name))) return false;
    if ((await this.snapshotsIn(name)).length === 0) return false;
    const entry = posix.join(name, "member/snap/db");
    const signature = await signatureOf([join(root, entry)]);
    const content =
      signature === ""
        ? "other"
        : (options.knownContent(entry, signature) ?? (await keysIn(join(root, entry), options)));
    options.onContent(entry, signature, content);
    if (content === "other") this.v2Homes.add(name);
    return content === "other";
  }
}

/** @returns "other" if no key can be read. The database of `etcdctl backup` lacks the bucket of the keys. */
async function keysIn(path: string, options: InputOptions): Promise<Content> {
  try {
    const source = await openSource(path, { ...options, verifyDigest: false });
    const { liveKeys } = source.database;
    closeSource(source);
    return liveKeys === 0 ? "other" : "database";
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    // The check of the data directory reports a file that it may not read.
    return error.code === "not-found" ? "database" : "other";
  }
}

/** Any other link, such as `latest`, is a second name for a backup that is checked. */
async function leadsOut(root: string, name: string): Promise<boolean> {
  const target = await realpath(join(root, name)).catch(() => undefined);
  return target !== undefined && !join(target, sep).startsWith(join(await realpath(root), sep));
}

/** Also one that has lost its database. @throws a system error */
async function isDataDirectory(root: string, name: string): Promise<boolean> {
  return (await hasMember(root, name)) || (await dataDirectoryAt(root, name)) !== undefined;
}

async function hasMember(root: string, name: string): Promise<boolean> {
  return (await readdir(join(root, name))).includes("member");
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
