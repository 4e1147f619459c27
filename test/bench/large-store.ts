/** Makes a large snapshot and data directory from copies of a real cluster's objects. */
import { renameSync, statSync, truncateSync } from "node:fs";
import { join } from "node:path";
import type { BackupDatabase } from "../../core/recovery/etcd-files/database/index.ts";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { DIGEST_BYTES } from "../../core/base/platform/snapshot-digest.ts";
import { PutRequest, RequestOp } from "../../core/base/proto/gen/etcdserverpb.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { run } from "../peers/harness/run.ts";
import { builtProgram } from "./pair.ts";

const PUTS_A_TRANSACTION = 100;
/** The writes are made in this many equal parts, and the data directory's database lacks the last. */
const PARTS = 10;
const SUFFIX_LENGTH = 4;

/** The objects that are copied, and how often for each megabyte. They have about 470, 2,500 and 9,400 bytes. */
const MIX = [
  { prefix: "/registry/events/staging/web.1001", copies: 90 },
  { prefix: "/registry/pods/staging/web-", copies: 90 },
  { prefix: "/registry/secrets/monitoring/sh.helm", copies: 52 },
] as const;

type Pair = Pick<PutRequest, "key" | "value">;

export interface LargeStore {
  readonly snapshot: string;
  /** The last tenth of the writes is only in its WAL. */
  readonly dataDirectory: string;
  readonly revision: number;
}

function originals(database: BackupDatabase): Pair[] {
  const existing = [...database.records.latest()].filter(({ deleted }) => !deleted);
  return existing.map((record) => ({ key: Buffer.from(record.key), value: database.value(record) }));
}

/** The new name has the same length, so the protobuf stays valid. */
function renamed({ key, value }: Pair, number: number): Pair {
  const name = key.toString().split("/").at(-1)!;
  const newName = name.slice(0, -SUFFIX_LENGTH) + number.toString(36).padStart(SUFFIX_LENGTH, "0");
  const replaced = (bytes: Buffer): Buffer => Buffer.from(bytes.toString("latin1").replaceAll(name, newName), "latin1");
  return { key: replaced(key), value: replaced(value) };
}

function copiesOf(pairs: readonly Pair[], megabytes: number, part: number): Pair[] {
  const inKeyOrder = pairs.toSorted((a, b) => a.key.compare(b.key));
  return MIX.flatMap(({ prefix, copies }) => {
    const original = inKeyOrder.find(({ key }) => key.toString().startsWith(prefix))!;
    const length = Math.ceil((copies * megabytes) / PARTS);
    return Array.from({ length }, (_, index) => renamed(original, part * length + index));
  });
}

/** @returns the revision afterward */
async function putAll(client: Client, pairs: readonly Pair[]): Promise<number> {
  const puts = pairs.map((pair) => RequestOp.create({ requestPut: PutRequest.create(pair) }));
  let revision = 0;
  while (puts.length > 0)
    revision = (await client.txn({ success: puts.splice(0, PUTS_A_TRANSACTION) })).header!.revision;
  return revision;
}

/** Fills a running member, and stops it. */
export async function makeLargeStore(member: MemberProcess, megabytes: number): Promise<LargeStore> {
  const save = async (name: string): Promise<string> => {
    const file = join(member.plan.directory, name);
    await run(builtProgram("etcdctl"), ["--endpoints", member.clientUrl, "snapshot", "save", file]);
    return file;
  };
  const fixtures = new TestBackups();
  const client = new Client(connect(member.clientUrl));
  try {
    const pairs = originals((await fixtures.open(fixtures.fixture("plain"))).database);
    await putAll(client, pairs);
    for (let part = 0; part < PARTS - 1; part++) await putAll(client, copiesOf(pairs, megabytes, part));
    const earlier = await save("earlier.db");
    const revision = await putAll(client, copiesOf(pairs, megabytes, PARTS - 1));
    const snapshot = await save("snapshot.db");
    await member.stop("SIGTERM");
    truncateSync(earlier, statSync(earlier).size - DIGEST_BYTES);
    renameSync(earlier, join(member.dataDir, "member/snap/db"));
    return { snapshot, dataDirectory: member.dataDir, revision };
  } finally {
    client.close();
    fixtures.close();
  }
}
