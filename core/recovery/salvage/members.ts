/** Reads what each member has: its WAL, and the current tree of its database. */
import { goError } from "../../base/platform/errno-text.ts";
import { BackupError, type Digest, digestOf, type MemberFiles, PageFile, type Task } from "../etcd-files/index.ts";
import { scanWal, WalReader } from "../data-directory/index.ts";
import { readTree, type Tree } from "./database/tree.ts";

export interface MemberDatabase {
  /** such as "the database of m1" */
  readonly name: string;
  readonly path: string;
  readonly file: PageFile;
  /** Only a snapshot has a digest. */
  readonly digest: Digest["status"];
  /** undefined if the list of buckets is lost */
  readonly tree: Tree | undefined;
  /** The same tree with its own page buffer, to be read side by side with another. */
  readonly peerTree: Tree | undefined;
}

export interface Member {
  readonly name: string;
  readonly wal: WalReader;
  /** of its newest `.snap` file; 0 if it has none */
  readonly snapshotIndex: number;
  /** `db`, and the newest database that it received from the leader but has not switched to */
  readonly databases: readonly MemberDatabase[];
  /**
   * Beside a WAL that begins after a restore. before: a database without that WAL's writes, whose index counts as
   * 0. lost: its database has nothing but those writes.
   */
  readonly restore?: "before" | "lost";
}

/** Whether a database from before a restore is in the restored member's own directory. */
export const hasForeignDatabase = ({ restore, wal }: Member): boolean =>
  restore === "before" && wal.scan.segments.length > 0;

/** @param opened receives what the caller must close, also after a failure @throws BackupError */
export async function readMember(files: MemberFiles, opened: { close(): void }[], task: Task): Promise<Member> {
  const wal = new WalReader(await scanWal(files.segments, task));
  opened.push(wal);
  // Going on would lose data that a change of permissions can bring back.
  const denied = wal.scan.damage.find(({ kind, text }) => kind === "unreadable" && text.endsWith("permission denied"));
  if (denied !== undefined) throw new BackupError("not-found", `${files.name}: ${denied.text}`);
  const received = [...files.snapshots.keys()].sort().findLast((name) => name.endsWith(".snap.db")) ?? "";
  const databases: MemberDatabase[] = [];
  for (const [name, path] of [
    ["the database", files.database],
    [received, files.snapshots.get(received)],
  ])
    if (path !== undefined) databases.push(await readDatabase(`${name} of ${files.name}`, path, opened, task));
  const indexes = [...files.snapshots.keys()].map((name) =>
    Number.parseInt(/([0-9a-f]{16})\.snap$/.exec(name)?.[1] ?? "0", 16),
  );
  return { name: files.name, wal, databases, snapshotIndex: Math.max(0, ...indexes) };
}

async function readDatabase(
  name: string,
  path: string,
  opened: { close(): void }[],
  task: Task,
): Promise<MemberDatabase> {
  const open = (): PageFile => {
    try {
      const file = new PageFile(path);
      opened.push(file);
      return file;
    } catch (cause) {
      throw new BackupError("not-found", `cannot read ${name}: ${goError(cause)}`, { cause });
    }
  };
  const [file, second] = [open(), open()];
  const read = file.meta && (await readTree(file, file.meta.root, task));
  // etcd creates an empty database in place of a missing one, before it fails to start.
  const tree = read?.index === undefined && read?.slices.length === 0 ? undefined : read;
  return {
    name,
    path,
    file,
    digest: (await digestOf(file, task)).status,
    tree,
    get peerTree(): Tree | undefined {
      return tree && { ...tree, slices: tree.slices.map((slice) => ({ ...slice, file: second })) };
    },
  };
}
