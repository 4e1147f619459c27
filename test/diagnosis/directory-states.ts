/** The states of a single member's data directory, and what etcd and the diagnosis must make of each. */
import { closeSync, copyFileSync, openSync, readFileSync, renameSync, rmSync, truncateSync, writeSync } from "node:fs";
import { basename, join } from "node:path";
import { scanWal } from "../../core/recovery/data-directory/wal-scan.ts";
import { PageFile } from "../../core/recovery/etcd-files/database/page-file.ts";
import type { DirectoryReport } from "../../core/contract/diagnosis/report.ts";
import { databaseName, snapIndex } from "../../core/etcd/snap/snap-file.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { copyDirectory, databasePath, filesOf, fillSegment, FLAGS, purgeWal, tryStart } from "./real-members.ts";

/**
 * The copies that are made of one member, with their numbers of keys. young: before its first Raft snapshot. earlier:
 * after the last snapshot of `usual`. long: with two WAL files. purged: with only the second.
 */
export const KEYS = { young: 10, earlier: 60, usual: 70, long: 100, purged: 100 };
type Copy = keyof typeof KEYS;

export const pairs = (from: number, to: number): [string, string][] =>
  Array.from({ length: to - from }, (_, at) => [`k${from + at + 1}`, `value${from + at + 1}-`.padEnd(1500, "x")]);

export async function makeCopies(cluster: ClusterProcesses): Promise<void> {
  const member = cluster.members[0]!;
  let written = 0;
  for (const [name, keys] of Object.entries(KEYS)) {
    if (name === "purged") await purgeWal(cluster, member);
    else if (!member.running)
      await tryStart(cluster, member, name === "usual" ? [...FLAGS, "--snapshot-count=1000"] : FLAGS);
    if (name === "long") await fillSegment(member);
    await member.puts(pairs(written, keys));
    written = keys;
    await member.stop("SIGTERM");
    await copyDirectory(member.dataDir, join(cluster.directory, name));
  }
}

export function overwrite(path: string, offset: number, bytes: Buffer): void {
  const fd = openSync(path, "r+");
  writeSync(fd, bytes, 0, bytes.length, offset);
  closeSync(fd);
}

type Damage = (dataDir: string) => void | Promise<void>;

export const databaseOf =
  (copy: Copy): Damage =>
  (dataDir) =>
    copyFileSync(databasePath(join(dataDir, "..", copy)), databasePath(dataDir));
const remove =
  (kind: "wal" | "snap"): Damage =>
  (dataDir) =>
    filesOf(dataDir, kind).forEach((path) => rmSync(path));
const removeDatabase: Damage = (dataDir) => rmSync(databasePath(dataDir));
const emptyFile =
  (kind: "wal" | "snap", at: number): Damage =>
  (dataDir) =>
    truncateSync(filesOf(dataDir, kind).at(at)!);

/** Changes the first WAL file at the record of its tenth entry from the end: in `usual`, the put of k61. */
const atRecord =
  (change: (path: string, offset: number) => void, back = 10): Damage =>
  async (dataDir) => {
    const path = filesOf(dataDir, "wal")[0]!;
    const { runs } = await scanWal(new Map([[basename(path), path]]));
    change(path, runs[0]!.offsets.at(-back)!);
  };
export const badRecord = atRecord((path, offset) => overwrite(path, offset + 200, Buffer.from("XXXX")));

const zeroPage =
  (pageOf: (file: PageFile) => number): Damage =>
  (dataDir) => {
    const file = new PageFile(databasePath(dataDir));
    overwrite(databasePath(dataDir), pageOf(file) * file.pageSize, Buffer.alloc(file.pageSize));
    file.close();
  };

/** Free pages can have older copies of the leaf. */
const zeroLeaf: Damage = (dataDir) => {
  const bytes = readFileSync(databasePath(dataDir));
  for (let at = bytes.indexOf("value30-"); at >= 0; at = bytes.indexOf("value30-", at + 1)) {
    let page = Math.floor(at / 4096);
    while (bytes.readBigUInt64LE(page * 4096) !== BigInt(page)) page--;
    overwrite(databasePath(dataDir), page * 4096, Buffer.alloc(4096));
  }
};

/** Zeroes the first byte of a text wherever the database has it. */
const zeroByte =
  (text: string): Damage =>
  (dataDir) => {
    const bytes = readFileSync(databasePath(dataDir));
    for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1))
      overwrite(databasePath(dataDir), at, Buffer.alloc(1));
  };

const asReceived: Damage = (dataDir) => {
  const index = snapIndex(basename(filesOf(dataDir, "snap").at(-1)!))!;
  renameSync(databasePath(dataDir), join(dataDir, "member/snap", databaseName(index)));
};

export interface State {
  readonly title: string;
  /** by default "usual" */
  readonly from?: Copy;
  readonly damage: readonly Damage[];
  /** absent if nothing is wrong */
  readonly cause?: string;
  /** by default "no" with a cause, and "yes" without */
  readonly starts?: DirectoryReport["starts"];
  /** the versions to which `cause` applies; the others start */
  readonly only?: RegExp;
  /** the versions that start in spite of `cause` */
  readonly startsWith?: RegExp;
  /** how many keys the member has once it runs, if not all */
  readonly keys?: number;
  /** whether its fix is run only with FIXES=all */
  readonly rare?: true;
}

const BEHIND = "database-behind-snapshot";
const UP_TO_36 = /3\.[456]/;

export const STATES: readonly State[] = [
  { title: "healthy", damage: [] },
  { title: "healthy, with a purged WAL", from: "purged", damage: [] },
  { title: "database behind the snapshot", damage: [databaseOf("young")], cause: BEHIND },
  { title: "database missing", damage: [removeDatabase], cause: BEHIND },
  { title: "database empty", damage: [(dataDir) => truncateSync(databasePath(dataDir))], cause: BEHIND },
  { title: "database behind, but not behind the snapshot", damage: [databaseOf("earlier")] },
  { title: "database missing before the first snapshot", from: "young", damage: [removeDatabase] },
  { title: "bad WAL record", damage: [badRecord], cause: "wal-corrupt" },
  { title: "WAL file of length 0", damage: [emptyFile("wal", 0)], cause: "wal-corrupt" },
  { title: "no WAL file", damage: [remove("wal")], cause: "wal-missing", starts: "as-new-member" },
  { title: "zeroed page", damage: [zeroLeaf], cause: "database-corrupt" },
  { title: "zeroed root page", damage: [zeroPage(({ meta }) => meta!.root)], cause: "database-corrupt", rare: true },
  {
    title: "corrupt member record",
    damage: [zeroByte('"peerURLs"')],
    cause: "database-corrupt",
    startsWith: /3\.[45]/,
  },
  { title: "zeroed meta page", damage: [zeroPage(() => 0)] },
  {
    title: "truncated database",
    damage: [(dataDir) => truncateSync(databasePath(dataDir), 40_960)],
    cause: "database-corrupt",
  },
  {
    title: "torn last record",
    damage: [databaseOf("earlier"), atRecord((path, offset) => overwrite(path, offset + 100, Buffer.alloc(4096)), 1)],
    keys: 69,
  },
  {
    title: "WAL cut off in its last record",
    damage: [databaseOf("earlier"), atRecord((path, offset) => truncateSync(path, offset + 100), 1)],
    keys: 69,
  },
  {
    title: "implausible length of the last record",
    damage: [
      databaseOf("earlier"),
      atRecord((path, offset) => overwrite(path, offset, Buffer.alloc(4096).fill(1, 0, 5)), 1),
    ],
    cause: "wal-corrupt",
    only: /3\.4/,
    keys: 69,
  },
  {
    title: "zeros before committed records",
    damage: [databaseOf("earlier"), atRecord((path, offset) => overwrite(path, offset, Buffer.alloc(8)))],
    cause: "wal-corrupt",
    starts: "yes",
    keys: 60,
    rare: true,
  },
  {
    title: "WAL behind the database",
    damage: [atRecord(truncateSync)],
    cause: "wal-corrupt",
    starts: "yes",
    rare: true,
  },
  { title: "no .snap files", damage: [remove("snap")] },
  { title: "newest .snap file empty", damage: [emptyFile("snap", -1)] },
  {
    title: "no .snap files, database behind",
    damage: [remove("snap"), databaseOf("young")],
    cause: BEHIND,
    only: /3\.7/,
    rare: true,
  },
  {
    title: "no .snap files, purged WAL",
    from: "purged",
    damage: [remove("snap")],
    cause: "wal-missing",
    only: UP_TO_36,
  },
  { title: "database behind, purged WAL", from: "purged", damage: [databaseOf("usual")], cause: BEHIND, keys: 70 },
  { title: "bad record before the snapshot", from: "long", damage: [badRecord], cause: "wal-corrupt", rare: true },
  { title: "older WAL file of length 0", from: "long", damage: [emptyFile("wal", 0)] },
  {
    title: "newer WAL file of length 0",
    from: "long",
    damage: [emptyFile("wal", 1)],
    cause: "wal-corrupt",
    starts: "yes",
    rare: true,
  },
  { title: "a database from the leader not yet in place", damage: [asReceived, databaseOf("young")] },
  {
    title: "old database copied to .snap.db",
    damage: [databaseOf("young"), asReceived, databaseOf("young")],
    cause: BEHIND,
    rare: true,
  },
];
