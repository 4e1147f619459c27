/**
 * Finds the snapshot files anywhere on a host, by name or by their first bytes. The search is bounded and follows no
 * links, so it cannot leave the host's tree or loop.
 */
import { type FileHandle, lstat, open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { decodeMetaPage, isBadMeta } from "../../etcd/bbolt/meta.ts";
import type { SnapshotKind } from "../../contract/snapshots/state.ts";

export interface FoundFile {
  /** real path */
  readonly real: string;
  readonly kind: SnapshotKind;
  readonly bytes: number;
  /** wall ms of the last write */
  readonly at: number;
}

const ENTRIES_MAX = 20_000;
const DEPTH_MAX = 12;
const FOUND_MAX = 100;
/** Maximum cached header checks, which avoid reopening unchanged files. */
const HEADS_MAX = 4000;
const HEAD_BYTES = 80;
const SECOND_META = 4096;
/** A smaller file cannot be a database, which has at least four pages. */
const DATABASE_BYTES_MIN = 4096;

const SAYS_SNAPSHOT = /\.db$|^snapshot/i;
const SAYS_OTHER_FORMAT = /\.(ya?ml|json|sh|txt|md|log|conf|service|tar|gz|tgz|zip)$/i;
const MEMBERS_OWN = /(?:^|[\\/])member[\\/]snap[\\/]([^\\/]+)$/;

/** Whether the search would list a snapshot at this path as an ordinary file. @param path as the host names it */
export function isSearched(path: string): boolean {
  const directories = path.split("/").slice(1, -1);
  return (
    directories.length <= DEPTH_MAX &&
    !directories.includes("wal") &&
    !path.endsWith(".part") &&
    !MEMBERS_OWN.test(path)
  );
}

export class SnapshotFinder {
  private readonly heads = new Map<string, boolean>();

  /** Files that disappear during the search are skipped. @param root the host's real directory */
  async find(root: string): Promise<FoundFile[]> {
    const found: FoundFile[] = [];
    const directories: { path: string; depth: number }[] = [{ path: root, depth: 0 }];
    let entries = 0;
    for (
      let directory = directories.pop();
      directory !== undefined && found.length < FOUND_MAX;
      directory = directories.pop()
    ) {
      for (const entry of await listed(directory.path)) {
        if (++entries > ENTRIES_MAX) return found;
        const path = join(directory.path, entry.name);
        if (entry.isDirectory()) {
          if (directory.depth < DEPTH_MAX && entry.name !== "wal")
            directories.push({ path, depth: directory.depth + 1 });
        } else if (entry.isFile()) {
          const one = await this.look(path, entry.name);
          if (one !== undefined) found.push(one);
        }
      }
    }
    return found;
  }

  private async look(path: string, name: string): Promise<FoundFile | undefined> {
    const own = MEMBERS_OWN.exec(path)?.[1];
    if (own !== undefined && !/(?:^db|\.snap|\.snap\.db)$/.test(own)) return undefined;
    // etcdctl is still writing it
    if (name.endsWith(".part")) return undefined;
    const isNamed = SAYS_SNAPSHOT.test(name) && !SAYS_OTHER_FORMAT.test(name);
    try {
      const { size, mtimeMs } = await lstat(path);
      const kind: SnapshotKind = own === undefined ? "file" : own.endsWith(".snap") ? "raft" : "database";
      if (kind !== "file" || isNamed || (await this.isDatabase(path, size, mtimeMs)))
        return { real: path, kind, bytes: size, at: mtimeMs };
      return undefined;
    } catch (error) {
      if (isGone(error)) return undefined;
      throw error;
    }
  }

  private async isDatabase(path: string, bytes: number, at: number): Promise<boolean> {
    if (bytes < DATABASE_BYTES_MIN) return false;
    const key = `${path}\0${bytes}\0${at}`;
    const known = this.heads.get(key);
    if (known !== undefined) return known;
    const file = await open(path, "r");
    try {
      const is = (await hasMeta(file, 0)) || (await hasMeta(file, SECOND_META));
      if (this.heads.size >= HEADS_MAX) this.heads.clear();
      this.heads.set(key, is);
      return is;
    } finally {
      await file.close();
    }
  }
}

async function hasMeta(file: FileHandle, offset: number): Promise<boolean> {
  const head = Buffer.alloc(HEAD_BYTES);
  const { bytesRead } = await file.read(head, 0, HEAD_BYTES, offset);
  return bytesRead === HEAD_BYTES && !isBadMeta(decodeMetaPage(head));
}

async function listed(path: string): ReturnType<typeof entriesOf> {
  try {
    return await entriesOf(path);
  } catch (error) {
    if (isGone(error)) return [];
    throw error;
  }
}

function entriesOf(path: string) {
  return readdir(path, { withFileTypes: true });
}

/** The file has disappeared or is not readable, so it is skipped. */
function isGone(error: unknown): boolean {
  return ["ENOENT", "ENOTDIR", "EACCES", "EPERM", "ELOOP"].includes((error as NodeJS.ErrnoException).code ?? "");
}
