/** Data directories that a test describes entry by entry, also in states that are hard to reach with a real cluster. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32c } from "../../../base/platform/crc32c.ts";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { ConfChange, Entry, EntryType, HardState } from "../../../base/proto/gen/raftpb.ts";
import { Metadata } from "../../../base/proto/gen/v2pb.ts";
import { Record, Snapshot } from "../../../base/proto/gen/walpb.ts";
import { ConsistentIndex } from "../../../etcd/apply/consistent-index.ts";
import type { Backend } from "../../../etcd/backend/backend.ts";
import { openBackend } from "../../../etcd/backend/open-backend.ts";
import { scheduledCompactKey } from "../../../etcd/mvcc/compactor.ts";
import { encodeRevision } from "../../../etcd/mvcc/revision.ts";
import { FRAME_WORD_BYTES, paddingFor, recordTypes, writeFrameWord } from "../../../etcd/wal/record.ts";
import { segmentName } from "../../../etcd/wal/segment-name.ts";
import { StateMachine } from "../replay/state-machine.ts";

export type Request = Partial<InternalRaftRequest>;

export const putOp = (request: Partial<pb.PutRequest>): pb.RequestOp =>
  pb.RequestOp.create({ requestPut: pb.PutRequest.create(request) });

/** As Kubernetes writes. */
export function ifUnchanged(key: Buffer, modRevision: number, operation: pb.RequestOp): pb.TxnRequest {
  return pb.TxnRequest.create({
    compare: [pb.Compare.create({ key, target: pb.Compare_CompareTarget.MOD, modRevision })],
    success: [operation],
    failure: [pb.RequestOp.create({ requestRange: pb.RangeRequest.create({ key }) })],
  });
}

export const put = (key: string, value: string | Buffer = `value of ${key}`): Request => ({
  put: pb.PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value) }),
});
export const update = (key: string, expected: number, value: string | Buffer): Request => ({
  txn: ifUnchanged(Buffer.from(key), expected, putOp(put(key, value).put!)),
});
export const remove = (key: string): Request => ({
  deleteRange: pb.DeleteRangeRequest.create({ key: Buffer.from(key) }),
});
export const compact = (revision: number): Request => ({ compaction: pb.CompactionRequest.create({ revision }) });

/** A log that adds members 1 to `size`, and then has these requests in term 2. The first has index `size + 2`. */
export function logOf(requests: readonly Request[], size = 1): Entry[] {
  const members = Array.from({ length: size }, (_, at) => {
    const context = Buffer.from(JSON.stringify({ id: at + 1, peerURLs: [`http://192.0.2.${at + 1}:2380`] }));
    const data = ConfChange.encode(ConfChange.create({ nodeId: BigInt(at + 1), context }));
    return Entry.create({ term: 1, index: at + 1, type: EntryType.EntryConfChange, data });
  });
  return extended(members, 2, [{ clusterVersionSet: { ver: "3.6.0" } }, ...requests]);
}

export function extended(log: readonly Entry[], term: number, requests: readonly Request[]): Entry[] {
  const data = requests.map((request) => InternalRaftRequest.encode(InternalRaftRequest.create(request)));
  return [...log, ...data.map((one, at) => Entry.create({ term, index: log.length + at + 1, data: one }))];
}

export interface DirectoryPlan {
  /** the entries of each of the database's commits; without any, it is missing */
  readonly commits?: readonly (readonly Entry[])[];
  /** the entries of each WAL segment */
  readonly segments?: readonly (readonly Entry[])[];
  /** of the last hard state; by default those of the last entry */
  readonly state?: Partial<HardState>;
  readonly member?: number;
  readonly cluster?: number;
  readonly restored?: boolean;
  /** the entries that made the restored snapshot, and the --bump-revision */
  readonly restoredFrom?: { readonly entries: readonly Entry[]; readonly bump: number };
}

export async function writeDirectory(path: string, plan: DirectoryPlan): Promise<void> {
  for (const name of ["snap", "wal"]) mkdirSync(join(path, "member", name), { recursive: true });
  writeWal(join(path, "member/wal"), plan);
  if (plan.commits === undefined) return;
  const backend = await openBackend(nodeDisk, nodeClock, join(path, "member/snap/db"), { batchIntervalMs: 600_000 });
  if (plan.restoredFrom !== undefined) await writeRestored(backend, plan.restoredFrom);
  const [machine, position] = [await StateMachine.open(backend, {}), new ConsistentIndex(backend)];
  for (const entries of plan.commits) {
    for (const entry of entries) await machine.apply(entry);
    position.advance(entries.at(-1)!.index, entries.at(-1)!.term);
    position.save((bucket, key, value) => backend.put(bucket, key, value));
    await backend.commit();
  }
  machine.close();
  await backend.close();
}

/** As `etcdutl snapshot restore --bump-revision --mark-compacted` leaves the keys. */
async function writeRestored(
  backend: Backend,
  { entries, bump }: NonNullable<DirectoryPlan["restoredFrom"]>,
): Promise<void> {
  const machine = await StateMachine.open(backend, {});
  for (const entry of entries) await machine.apply(entry);
  const bumped = encodeRevision(machine.store.revision() + bump, 0);
  machine.close();
  if (bump > 0) {
    backend.put("key", bumped, Buffer.alloc(0));
    backend.put("meta", scheduledCompactKey, bumped);
  }
  await backend.commit();
}

export function writeWal(
  directory: string,
  { segments = [], state, member = 1, cluster = 1, restored }: DirectoryPlan,
): void {
  let crc = 0;
  const frame = (type: number, data?: Buffer): Buffer => {
    if (data !== undefined) crc = crc32c(data, crc);
    const record = Record.encode({ type, crc, data });
    const bytes = Buffer.alloc(FRAME_WORD_BYTES + record.length + paddingFor(record.length));
    writeFrameWord(bytes, 0, record.length);
    bytes.set(record, FRAME_WORD_BYTES);
    return bytes;
  };
  for (const [sequence, entries] of segments.entries()) {
    const { term, index } = entries.at(-1)!;
    const frames = [
      frame(recordTypes.crc),
      frame(recordTypes.metadata, Metadata.encode({ nodeID: BigInt(member), clusterID: BigInt(cluster) })),
      ...entries.map((entry) => frame(recordTypes.entry, Entry.encode(entry))),
      frame(recordTypes.state, HardState.encode(HardState.create({ term, commit: index, ...state }))),
    ];
    if (restored === true)
      frames.push(frame(recordTypes.snapshot, Snapshot.encode(Snapshot.create({ term: 1, index: 1 }))));
    writeFileSync(
      join(directory, segmentName(sequence, entries[0]!.index === 1 ? 0 : entries[0]!.index).name),
      Buffer.concat(frames),
    );
  }
}

/** Changes a file at each place where it has some text. */
export function overwrite(path: string, text: string, change: (bytes: Buffer, offset: number) => unknown): void {
  const bytes = readFileSync(path);
  if (!bytes.includes(text)) throw new Error(`${path} does not have ${text}`);
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1)) change(bytes, at);
  writeFileSync(path, bytes);
}
