/** Reads what the files of one data directory say, without judging it. */
import { readFile, stat } from "node:fs/promises";
import { goError } from "../../base/platform/errno-text.ts";
import type { Entry } from "../../base/proto/gen/raftpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { MembershipError } from "../../etcd/membership/membership-error.ts";
import { type ClusterState, decodeV2Snapshot } from "../../etcd/membership/v2-snapshot.ts";
import { SnapError } from "../../etcd/snap/snap-error.ts";
import { databaseIndex, decodeSnapFile, snapIndex } from "../../etcd/snap/snap-file.ts";
import {
  type BackupDatabase,
  BackupError,
  ClusterKeys,
  type MemberFiles,
  openDatabase,
  type Task,
} from "../etcd-files/index.ts";
import { type Foreign, foreignDatabase } from "./foreign-database.ts";
import { type Lineage, lineageOf } from "./lineage.ts";
import { mayChangeMembership, Membership } from "./membership.ts";
import { type LogPosition, termAt } from "./wal-runs.ts";
import { scanWal, type WalScan } from "./wal-scan.ts";

/** A .snap file has a few kilobytes, unless the v2 store is in use. */
const SNAP_BYTES_MAX = 256 * 1024 ** 2;
const KUBERNETES_MARKS = ["k8s\0", "k8s:enc:"].map((mark) => Buffer.from(mark));

export interface SnapFile extends LogPosition {
  readonly name: string;
  readonly cluster: ClusterState;
}

export interface DatabaseFile {
  /** "db", or that of a .snap.db */
  readonly name: string;
  readonly content: BackupDatabase | undefined;
  /** why there is no content: "missing", "empty", or a clause */
  readonly problem: string;
}

export interface ObservedMember {
  readonly files: MemberFiles;
  readonly wal: WalScan;
  readonly database: DatabaseFile;
  /** a database that the leader sent for the WAL's last snapshot, and that has not replaced an older `db` yet */
  readonly received: DatabaseFile | undefined;
  /** the valid ones, newest first */
  readonly snapFiles: readonly SnapFile[];
  /** why files could not be examined, a clause each */
  readonly unread: readonly string[];
  /** whether the files changed while they were read */
  readonly isChanging: boolean;
  readonly membership: Membership;
  readonly lineage: Lineage;
  /** if the database belongs to another history than the WAL */
  readonly foreign: Foreign | undefined;
  /** These three are "" if they are unknown. The version is the cluster's, such as "3.6". */
  readonly id: string;
  readonly clusterId: string;
  readonly etcdVersion: string;
  readonly kubernetes: boolean | undefined;
}

/** Holds the databases that it opens until `close`. */
export class Observer {
  private readonly opened: BackupDatabase[] = [];

  constructor(private readonly task: Task) {}

  /** @throws the signal's reason */
  async observe(files: MemberFiles): Promise<ObservedMember> {
    const before = await modificationTimes(files);
    const { wal, changes, hasObjects } = await readWal(files, this.task);
    const unread = wal.damage.filter(({ kind }) => kind === "unreadable").map(({ text }) => text);
    const database = await this.open("db", files.database, unread);
    const { content } = database;
    // The files of a running member are read at different moments, and would seem to contradict each other.
    const isChanging = before !== (await modificationTimes(files));
    if (isChanging)
      unread.unshift("its files changed while they were read, so etcd is running or restarting. Stop it first");
    const index = wal.snapshots.findLast((snapshot) => snapshot.index <= wal.hardState.commit)?.index ?? 0;
    const sent = [...files.snapshots].find(([name]) => databaseIndex(name) === index);
    const isBehind = (content?.metadata.appliedIndex ?? 0) < index;
    const snapFiles = await readSnapFiles(files, unread);
    const id = wal.metadata === undefined ? "" : idHex(wal.metadata.memberId);
    const logged = withChanges(baseMembership(snapFiles[0], undefined, wal), changes, wal.hardState.commit);
    const foreign = content && unread.length === 0 ? foreignDatabase(content, wal, logged, id) : undefined;
    // The commit index reaches the WAL only with the next entry, so the database can be ahead of it.
    const committed = Math.max(wal.hardState.commit, content?.metadata.appliedIndex ?? 0);
    const membership = foreign ? logged : withChanges(baseMembership(snapFiles[0], content, wal), changes, committed);
    return {
      files,
      wal,
      database,
      received: sent !== undefined && isBehind ? await this.open(...sent, unread) : undefined,
      snapFiles,
      unread,
      isChanging,
      membership,
      // A running member may have purged the files with those entries by now.
      lineage: lineageOf(isChanging ? { ...wal, runs: [] } : wal, changes),
      foreign,
      id,
      clusterId: wal.metadata === undefined ? "" : idHex(wal.metadata.clusterId),
      etcdVersion: /^\d+\.\d+/.exec(membership.version || (content?.metadata.clusterVersion ?? ""))?.[0] ?? "",
      kubernetes: hasObjects || (content && isOfKubernetes(content)),
    };
  }

  close(): void {
    for (const database of this.opened.splice(0)) database.close();
  }

  private async open(name: string, path: string | undefined, unread: string[]): Promise<DatabaseFile> {
    const without = (problem: string): DatabaseFile => ({ name, content: undefined, problem });
    try {
      if (path === undefined) return without("missing");
      if ((await stat(path)).size === 0) return without("empty");
      const content = await openDatabase(path, { ...this.task, verifyDigest: false });
      this.opened.push(content);
      return { name, content, problem: "" };
    } catch (error) {
      // A failed start leaves a valid database without etcd's buckets in place of a missing one.
      if (error instanceof BackupError) return without(error.code === "unsupported" ? "empty" : error.message);
      unread.push(systemProblem(name, error));
      return without("unreadable");
    }
  }
}

/** Only an intact database with other keys shows that it is not. */
function isOfKubernetes({ records, damage }: BackupDatabase): boolean | undefined {
  if (new ClusterKeys(records).prefixes.length > 0) return true;
  return damage.length === 0 && records.keys.length > 0 ? false : undefined;
}

async function modificationTimes({ database, segments }: MemberFiles): Promise<string> {
  const paths = [database ?? [], ...segments.values()].flat();
  const stats = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
  return stats.map((one) => one?.mtimeMs).join();
}

/** @returns also the entries that may change the membership, and whether any entry has a Kubernetes object */
async function readWal(
  files: MemberFiles,
  task: Task,
): Promise<{ wal: WalScan; changes: Entry[]; hasObjects: boolean }> {
  const candidates: Entry[] = [];
  let hasObjects = false;
  const wal = await scanWal(files.segments, task, (entry) => {
    hasObjects ||= KUBERNETES_MARKS.some((mark) => entry.data?.includes(mark));
    // A copy, because the data is a view of a large chunk.
    if (mayChangeMembership(entry)) candidates.push({ ...entry, data: Buffer.from(entry.data!) });
  });
  const isInLog = ({ term, index }: Entry): boolean => wal.runs.some((run) => termAt(run, index) === term);
  return { wal, changes: candidates.filter(isInLog), hasObjects };
}

/** etcd skips a .snap file that is not valid, too. */
async function readSnapFiles({ snapshots }: MemberFiles, unread: string[]): Promise<SnapFile[]> {
  const valid: SnapFile[] = [];
  for (const [name, path] of snapshots) {
    if (snapIndex(name) === undefined) continue;
    try {
      if ((await stat(path)).size > SNAP_BYTES_MAX) unread.push(`${name} is too large to read`);
      else {
        const { metadata, data = Buffer.from("{}") } = decodeSnapFile(await readFile(path), name);
        valid.push({ name, term: metadata?.term ?? 0, index: metadata?.index ?? 0, cluster: decodeV2Snapshot(data) });
      }
    } catch (error) {
      if (!(error instanceof SnapError || error instanceof MembershipError)) unread.push(systemProblem(name, error));
    }
  }
  return valid.sort((a, b) => b.term - a.term || b.index - a.index);
}

/** Up to etcd 3.5 the database can list former members, so it is used only if the WAL does not lead up to it. */
function baseMembership(
  snapFile: SnapFile | undefined,
  database: BackupDatabase | undefined,
  wal: WalScan,
): Membership {
  const base = snapFile === undefined ? new Membership() : Membership.ofSnapshot(snapFile.index, snapFile.cluster);
  if (database === undefined || database.metadata.members.length === 0) return base;
  const { appliedIndex } = database.metadata;
  const leadsUp = wal.runs.some((run) => run.first <= base.index + 1 && termAt(run, appliedIndex) !== undefined);
  return leadsUp || (snapFile !== undefined && appliedIndex <= base.index)
    ? base
    : Membership.ofDatabase(database.metadata);
}

function withChanges(membership: Membership, changes: readonly Entry[], upTo: number): Membership {
  for (const entry of changes) if (entry.index <= upTo) membership.apply(entry);
  return membership;
}

/** @throws the error, unless it is one of the operating system */
function systemProblem(name: string, error: unknown): string {
  if ((error as NodeJS.ErrnoException | undefined)?.syscall === undefined) throw error;
  return `${name} cannot be read: ${goError(error)}`;
}
