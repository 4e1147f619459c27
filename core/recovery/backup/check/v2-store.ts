/** The keys of etcd's v2 API in a data directory. They are in the Raft snapshot and the WAL, never in the database. */
import { readFile, stat } from "node:fs/promises";
import type { DiskFile } from "../../../base/platform/disk.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { Entry, EntryType } from "../../../base/proto/gen/raftpb.ts";
import { Request } from "../../../base/proto/gen/v2pb.ts";
import { decodeSnapFile } from "../../../etcd/snap/snap-file.ts";
import { RecordDecoder } from "../../../etcd/wal/record-decoder.ts";
import { recordTypes } from "../../../etcd/wal/record.ts";
import { selectSegments } from "../../../etcd/wal/segment-name.ts";
import { WalError } from "../../../etcd/wal/wal-error.ts";
import { MIB } from "../../findings/index.ts";
import { at, isPlainObject, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { checkpoint, type MemberFiles, type Task } from "../../etcd-files/index.ts";

/** Clients' keys. The membership is under /0. */
const KEYS = "/1/";
const SNAPSHOT_BYTES_MAX = 256 * MIB;

export interface V2Keys {
  /** Sorted. A key may be listed although a conditional request has deleted it, or its TTL has run out. */
  readonly keys: readonly string[];
  /** false if the newest Raft snapshot, or the WAL after it, is missing or cannot be read */
  readonly isComplete: boolean;
}

export async function readV2Keys({ snapshots, segments }: MemberFiles, task: Task): Promise<V2Keys> {
  const paths = new Set<string>();
  const newest = [...snapshots.keys()].sort().findLast((name) => name.endsWith(".snap"));
  let isComplete = true;
  try {
    const index = newest === undefined ? 0 : await addSnapshot(paths, snapshots.get(newest)!);
    await addWal(paths, segments, index, task);
  } catch (error) {
    task.signal?.throwIfAborted();
    // A torn record was never acknowledged.
    isComplete = error instanceof WalError && error.code === "wal.torn";
  }
  return { keys: [...paths].map((path) => path.slice(KEYS.length - 1)).sort(), isComplete };
}

/** @returns its Raft index */
async function addSnapshot(paths: Set<string>, file: string): Promise<number> {
  if ((await stat(file)).size > SNAPSHOT_BYTES_MAX) throw new RangeError("the Raft snapshot is too large");
  const { data, metadata } = decodeSnapFile(await readFile(file), file);
  const nodes = [at(JSON.parse(String(data)), "Root")];
  for (const node of nodes) {
    const children = at(node, "Children");
    if (isPlainObject(children)) for (const child of Object.values(children)) nodes.push(child);
    else if (textAt(node, "Path").startsWith(KEYS)) paths.add(textAt(node, "Path"));
  }
  return metadata.index;
}

async function addWal(paths: Set<string>, segments: MemberFiles["segments"], after: number, task: Task): Promise<void> {
  const files: DiskFile[] = [];
  try {
    for (const { name } of selectSegments([...segments.keys()].sort(), "", after))
      files.push(await nodeDisk.open(segments.get(name)!, "read"));
    const decoder = new RecordDecoder(files);
    for (let record = decoder.next(); record !== undefined; record = decoder.next()) {
      await checkpoint(task, "reading", 0, 0);
      if (record.type !== recordTypes.entry || record.data?.includes(KEYS) !== true) continue;
      const entry = Entry.decode(record.data);
      const request = entry.index > after ? v2RequestOf(entry) : undefined;
      if (request?.path.startsWith(KEYS) === true) apply(paths, request, entry.index);
    }
  } finally {
    await Promise.all(files.map((file) => file.close()));
  }
}

function v2RequestOf({ type, data }: Entry): Request | undefined {
  try {
    return type === EntryType.EntryNormal && data !== undefined ? Request.decode(data) : undefined;
  } catch {
    // A request of the v3 API.
    return undefined;
  }
}

function apply(paths: Set<string>, request: Request, index: number): void {
  const { method, path, dir, recursive } = request;
  // Such a request never creates a key, and may have failed.
  if (request.prevValue !== "" || request.prevIndex > 0 || request.prevExist === true) return;
  if (method === "PUT" && !dir) paths.add(path);
  // etcd names an in-order key after an index of its own; any distinct name counts it.
  else if (method === "POST" && !dir) paths.add(`${path}/${index}`);
  else if (method === "DELETE" && !paths.delete(path) && recursive)
    for (const one of paths) if (one.startsWith(`${path}/`)) paths.delete(one);
}
