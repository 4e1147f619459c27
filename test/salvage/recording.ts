/** Runs a real cluster once, and keeps its members' files of several moments in memory. */
import { closeSync, openSync, readFileSync, readSync } from "node:fs";
import { relative } from "node:path";
import { vi } from "vitest";
import { PageFile } from "../../core/etcd-files/database/page-file.ts";
import { seededRandom } from "../../core/base/platform/random.ts";
import type { KeyValue } from "../../core/base/proto/gen/mvccpb.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { databasePath, filesOf, fillSegment, type RealVersion, startCluster } from "../diagnosis/real-members.ts";
import { Workload } from "./workload.ts";

/** A data directory's files, by their paths in it. */
export type Files = Map<string, Buffer>;

export interface Recording {
  /** for each moment, the files of each member */
  readonly moments: readonly (readonly Files[])[];
  /** as in `Workload` */
  readonly changes: readonly KeyValue[];
}

/** The writes before each moment. Few of them leave most pages as they were, as the last seconds before a crash do. */
const WRITES = [120, 60, 6, 70, 3, 10, 80, 40, 5, 60, 3, 12];
const COMPACTED_BEFORE = [3, 7, 10];
/** From this moment on, the WAL has a second segment, and the first is left out, as after a purge. */
const PURGED_FROM = 6;
const WAL_BYTES_MAX = 2 * 1024 * 1024;
/** No value of the workload has a zero. */
const ZEROS = Buffer.alloc(512);

export async function record(version: RealVersion, size: number): Promise<Recording> {
  const cluster = await startCluster(version, size, ["--snapshot-count=100", "--backend-batch-limit=6"]);
  const { members } = cluster;
  const client = new Client(connect(members[0]!.clientUrl));
  try {
    const workload = new Workload(client, seededRandom(size + 10 * Number(version.minor.slice(2))));
    const moments: Files[][] = [];
    for (const [at, writes] of WRITES.entries()) {
      if (at === PURGED_FROM) for (const member of members) await vi.waitFor(() => beginSecondSegment(member), 120_000);
      if (COMPACTED_BEFORE.includes(at))
        await client.compact({ revision: (await workload.settle()) - 20, physical: true });
      await workload.write(writes);
      moments.push(members.map(crashImage));
    }
    await workload.settle();
    return { moments, changes: workload.changes };
  } finally {
    client.close();
    await cluster.end();
  }
}

async function beginSecondSegment(member: MemberProcess): Promise<void> {
  // A linearizable read waits until the member has the entries that were sent to the others.
  await member.call("kv/range", { key: "AA==" });
  if (filesOf(member.dataDir, "wal").length === 1) await fillSegment(member);
}

/** The files that a kill would leave at this moment. */
function crashImage({ pid, dataDir }: MemberProcess): Files {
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
