/** Runs a real cluster once, and keeps its members' files of several moments in memory. */
import { closeSync, mkdirSync, openSync, readFileSync, readSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { vi } from "vitest";
import { PageFile } from "../../core/recovery/etcd-files/database/page-file.ts";
import { seededRandom } from "../../core/base/platform/random.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { databasePath, filesOf, fillSegment, type RealVersion, startCluster } from "../diagnosis/real-members.ts";
import { type History, Workload } from "./workload.ts";

/** A data directory's files, by their paths in it. */
export type Files = Map<string, Buffer>;

export function writeFiles(directory: string, files: Files): void {
  rmSync(directory, { recursive: true, force: true });
  for (const kind of ["snap", "wal"]) mkdirSync(join(directory, "member", kind), { recursive: true, mode: 0o700 });
  for (const [path, bytes] of files) writeFileSync(join(directory, path), bytes);
}

/** The files that a kill would leave of a member. */
export interface Image {
  readonly files: Files;
  readonly history: History;
  /** The member had applied this revision. */
  readonly revision: number;
}

export interface Recording {
  readonly version: RealVersion;
  /** Stopped. Its members keep their ports, so that they can run on other files. */
  readonly cluster: ClusterProcesses;
  /** for each moment, the image of each member */
  readonly moments: readonly (readonly Image[])[];
}

export const FLAGS = ["--snapshot-count=100", "--backend-batch-limit=6", "--bcrypt-cost=4"];

/** The writes before each moment. Few of them leave most pages as they were, as the last seconds before a crash do. */
const WRITES = [120, 60, 6, 70, 3, 10, 80, 40, 5, 60, 3, 12];
const COMPACTED_BEFORE = [3, 7, 10];
/** From this moment on, the WAL has a second segment, and the first is left out, as after a purge. */
export const PURGED_FROM = 6;
const WAL_BYTES_MAX = 2 * 1024 * 1024;
/** No value of the workload has a zero. */
const ZEROS = Buffer.alloc(512);

/** Call `cluster.end` afterward. */
export async function record(version: RealVersion, size: number): Promise<Recording> {
  const cluster = await startCluster(version, size, FLAGS);
  const { members } = cluster;
  const client = new Client(connect(members[0]!.clientUrl));
  try {
    const workload = await Workload.begin(client, seededRandom(size + 10 * Number(version.minor.slice(2))));
    const moments: Image[][] = [];
    for (const [at, writes] of WRITES.entries()) {
      if (at === PURGED_FROM) for (const member of members) await vi.waitFor(() => beginSecondSegment(member), 120_000);
      if (COMPACTED_BEFORE.includes(at))
        await client.compact({ revision: (await workload.settle()) - 20, physical: true });
      await workload.write(writes);
      moments.push(await Promise.all(members.map((member) => crashImage(member, workload.history))));
    }
    await workload.end();
    return { version, cluster, moments };
  } finally {
    client.close();
    await Promise.all(members.map((member) => member.stop()));
  }
}

async function beginSecondSegment(member: MemberProcess): Promise<void> {
  // A linearizable read waits until the member has the entries that were sent to the others.
  await member.call("kv/range", { key: "AA==" });
  if (filesOf(member.dataDir, "wal").length === 1) await fillSegment(member);
}

export async function crashImage(member: MemberProcess, history: History): Promise<Image> {
  const { header } = await member.call<{ header: { revision: string } }>("kv/range", {
    key: "AA==",
    serializable: true,
  });
  return { files: frozenFiles(member), history, revision: Number(header.revision) };
}

export function frozenFiles({ pid, dataDir }: MemberProcess): Files {
  process.kill(pid, "SIGSTOP");
  try {
    const paths = [databasePath(dataDir), ...filesOf(dataDir, "snap").slice(-1), filesOf(dataDir, "wal").at(-1)!];
    return new Map(paths.map((path) => [relative(dataDir, path), usedPart(path)]));
  } finally {
    process.kill(pid, "SIGCONT");
  }
}

/** Without the preallocated space, where random damage would do no harm. */
function usedPart(path: string): Buffer {
  if (path.endsWith(".snap")) return readFileSync(path);
  if (path.endsWith("db")) {
    const file = new PageFile(path);
    const used = file.read(0, (file.meta!.hwm + 2) * file.pageSize);
    file.close();
    return used;
  }
  const [fd, bytes] = [openSync(path, "r"), Buffer.alloc(WAL_BYTES_MAX)];
  readSync(fd, bytes);
  closeSync(fd);
  return Buffer.from(bytes.subarray(0, bytes.indexOf(ZEROS) + ZEROS.length));
}
