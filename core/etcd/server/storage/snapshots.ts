/**
 * Takes, sends and restores snapshots (server/etcdserver/server.go: snapshot, compactRaftLog,
 * createMergedSnapshotMessage, applySnapshot).
 * - On disk: every snapshot-count entries, a .snap file with the membership and a WAL record are written, after the
 *   database has committed those entries.
 * - In memory: the Raft log is compacted except for the catch-up entries, so that slow followers can usually be sent
 *   entries.
 * - A follower that is further behind is sent the database, as of exactly the applied index.
 */
import type { Backend, BackendOptions } from "../../backend/backend.ts";
import { decodeV2Snapshot } from "../../membership/v2-snapshot.ts";
import type { Transport } from "../../peer/transport.ts";
import type { Meters } from "../../../base/platform/meters.ts";
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { Disk } from "../../../base/platform/disk.ts";
import { type ConfState, type Message, Snapshot } from "../../../base/proto/gen/raftpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import { type MemoryStorage, RaftError } from "../../raft/index.ts";
import type { Snapshotter } from "../../snap/snapshotter.ts";
import type { Wal } from "../../wal/wal.ts";
import type { ApplyLoop } from "../consensus/apply-loop.ts";
import { consistentTermOf } from "./meta-bucket.ts";
import type { Log } from "../log.ts";
import { type DataDirectoryPaths, openReceived } from "./data-directory.ts";
import type { MemberState } from "./member-state.ts";
import type { Telemetry } from "../instrumentation/telemetry.ts";

export interface SnapshotsParts {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly names: DataDirectoryPaths;
  readonly backendOptions: BackendOptions;
  readonly snapshotter: Snapshotter;
  readonly wal: Wal;
  readonly storage: MemoryStorage;
  readonly state: MemberState;
  readonly transport: Transport;
  readonly telemetry: Telemetry;
  readonly meters: Meters;
  readonly log: Log;
  readonly snapshotCount: number;
  readonly catchupEntries: number;
  readonly maxWals: number;
  readonly maxSnapshots: number;
  readonly onFailure: (error: Error) => void;
  /** reports to Raft that the snapshot for this peer could not be created */
  readonly reportFailed: (id: bigint) => void;
}

/** entries between two compactions of the in-memory log */
const MEMORY_EVERY = 100;
/**
 * After a snapshot is sent, log compaction pauses for this long so that the follower can get the following entries, ms.
 */
const HOLD_AFTER_SEND_MS = 30_000;
const PURGE_EVERY_MS = 30_000;
/** limit on the payload of applied entries kept in memory */
const CATCHUP_BYTES_MAX = 256 * 1024 * 1024;
/** limit on followers waiting for a snapshot; further requests are reported as failed, and Raft retries them */
const WAITING_MAX = 16;

export class Snapshots {
  private diskIndex: number;
  private memoryIndex: number;
  /** index of the last snapshot from a leader, set before its WAL record is written */
  private receivedIndex = 0;
  private saving: Promise<void> | undefined;
  /** take the next snapshot regardless of the entry count */
  private forced = false;
  private waiting: Message[] = [];
  private sending = 0;
  private readonly holds = new Set<Timer>();
  private purgeTimer: Timer | undefined;
  private stopped = false;
  /** total bytes applied at each log compaction, oldest first */
  private readonly marks: { readonly index: number; readonly bytes: number }[] = [];
  private dropped = 0;

  constructor(
    private readonly parts: SnapshotsParts,
    private readonly applying: ApplyLoop,
    diskIndex: number,
  ) {
    this.diskIndex = diskIndex;
    this.memoryIndex = diskIndex;
  }

  start(): void {
    this.schedulePurge();
  }

  /** Resolves when a snapshot being written is finished. */
  async stop(): Promise<void> {
    this.stopped = true;
    this.purgeTimer?.cancel();
    for (const hold of this.holds) hold.cancel();
    await this.saving;
  }

  /** Takes a snapshot after the current batch, regardless of the entry count. */
  force(): void {
    this.forced = true;
  }

  /** Called after each batch of applied entries. */
  onApplied(): void {
    const { index } = this.applying;
    const due = index - this.diskIndex > this.parts.snapshotCount || (this.forced && index > this.diskIndex);
    const toDisk = due && this.saving === undefined && !this.stopped;
    if (toDisk || index > this.memoryIndex + MEMORY_EVERY) this.cutMemory(index);
    if (toDisk) {
      this.saving = this.saveToDisk()
        .catch((error: Error) => this.parts.onFailure(error))
        .finally(() => {
          this.saving = undefined;
          if (this.forced) this.onApplied();
        });
    }
  }

  /** Queues a snapshot for a follower. @returns false if the queue is full */
  request(message: Message): boolean {
    if (this.waiting.length >= WAITING_MAX) return false;
    this.waiting = [...this.waiting.filter(({ to }) => to !== message.to), message];
    return true;
  }

  /** Sends the queued snapshots. Nothing may be applied meanwhile, so that the database matches the index. */
  async sendWaiting(): Promise<void> {
    for (let message = this.waiting.shift(); message !== undefined; message = this.waiting.shift()) {
      try {
        await this.send(message);
      } catch (error) {
        this.parts.log.warn("failed to create a snapshot for a peer", {
          to: idHex(message.to),
          error: (error as Error).message,
        });
        this.parts.reportFailed(message.to);
      }
    }
  }

  /** Called when a transfer has finished or failed. Log compaction resumes, after a delay if it succeeded. */
  onSent(ok: boolean): void {
    if (this.sending === 0) return;
    if (!ok) {
      this.sending--;
      return;
    }
    const hold = this.parts.clock.after(HOLD_AFTER_SEND_MS, () => {
      this.holds.delete(hold);
      this.sending--;
    });
    this.holds.add(hold);
  }

  /** Makes a received snapshot durable. Its database file already is. */
  async saveReceived(snapshot: Snapshot): Promise<void> {
    const { snapshotter, wal } = this.parts;
    const { index, term, confState } = snapshot.metadata;
    this.receivedIndex = index;
    await snapshotter.save(snapshot);
    await wal.saveSnapshot({ index, term, confState });
  }

  /** Switches to the received database. */
  async restore(snapshot: Snapshot): Promise<void> {
    const { log, telemetry } = this.parts;
    const { index, term } = snapshot.metadata;
    const fields = {
      "current-snapshot-index": this.diskIndex,
      "current-applied-index": this.applying.index,
      "incoming-leader-snapshot-index": index,
      "incoming-leader-snapshot-term": term,
    };
    log.info("applying snapshot", fields);
    const { server } = this.parts.meters;
    server.applyingSnapshots++;
    try {
      await this.switchTo(snapshot);
    } finally {
      server.applyingSnapshots--;
    }
    telemetry.timelineEvent("snapshot-received", term, `applied a snapshot from the leader at index ${index}`);
    log.info("applied snapshot", fields);
  }

  private async switchTo(snapshot: Snapshot): Promise<void> {
    const { disk, clock, snapshotter, names, backendOptions, state, wal, log } = this.parts;
    const { index, term, confState } = snapshot.metadata;
    if (index <= this.applying.index)
      throw new Error(`unexpected leader snapshot from outdated index ${index}; applied is ${this.applying.index}`);
    await this.saving;
    let old = false;
    const open = async (): Promise<Backend> => {
      const backend = await openReceived(disk, clock, snapshotter, names, { index }, backendOptions);
      log.info("applySnapshot: opened snapshot backend");
      old = consistentTermOf(backend) === undefined;
      return backend;
    };
    await state.replace(open, index, term);
    // a 3.4 leader keeps the membership in the v2 store, not in the database
    if (old && snapshot.data !== undefined && snapshot.data.length > 0)
      state.cluster.recoverFromV2(decodeV2Snapshot(snapshot.data));
    state.consistentIndex.setConfState(confState);
    await state.backend.commit();
    this.applying.restored(index, term, confState);
    this.diskIndex = index;
    this.memoryIndex = index;
    await wal.releaseLockTo(index);
    await snapshotter.releaseDatabases(index);
  }

  private cutMemory(index: number): void {
    const { storage } = this.parts;
    this.createInMemory(index, this.applying.confState);
    if (this.sending > 0) {
      this.parts.log.info("skip compaction since there is an inflight snapshot");
      return;
    }
    const from = Math.max(index - this.parts.catchupEntries, this.boundedFrom(index));
    if (from <= 0) return;
    try {
      storage.compact(from);
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== "raft.compacted") throw error;
    }
  }

  /** Unlike in etcd, the catch-up entries are also limited by size. @returns the last index to discard */
  private boundedFrom(index: number): number {
    const { bytes } = this.applying;
    this.marks.push({ index, bytes });
    while (this.marks.length > 1 && bytes - this.marks[0]!.bytes > CATCHUP_BYTES_MAX)
      this.dropped = this.marks.shift()!.index;
    const oldest = index - this.parts.catchupEntries;
    while (this.marks.length > 1 && this.marks[0]!.index < oldest) this.marks.shift();
    return this.dropped;
  }

  private createInMemory(index: number, confState: ConfState): void {
    try {
      this.parts.storage.createSnapshot(index, confState, Buffer.alloc(0));
      this.memoryIndex = index;
    } catch (error) {
      // a received snapshot is already newer
      if (!(error instanceof RaftError) || error.code !== "raft.snapshot_out_of_date") throw error;
    }
  }

  private async saveToDisk(): Promise<void> {
    const { state, snapshotter, wal, log, telemetry } = this.parts;
    const { index, term, confState } = this.applying;
    const data = state.cluster.snapshotData();
    log.info("triggering snapshot", {
      "local-member-applied-index": index,
      "local-member-snapshot-index": this.diskIndex,
      "local-member-snapshot-count": this.parts.snapshotCount,
      "snapshot-forced": this.forced,
    });
    this.forced = false;
    // the database must contain this index before the WAL records the snapshot
    await state.backend.commit();
    if (index <= this.diskIndex) return;
    await snapshotter.save(Snapshot.create({ data, metadata: { confState, index, term } }));
    // a newer snapshot was received: etcd 3.7 restarts from the last record, and the entries between the two are in no
    // WAL
    if (index <= this.receivedIndex) return;
    await wal.saveSnapshot({ index, term, confState });
    if (index <= this.diskIndex) return;
    this.diskIndex = index;
    await wal.releaseLockTo(index);
    await snapshotter.releaseDatabases(index);
    telemetry.timelineEvent("snapshot-saved", term, `saved a snapshot at index ${index}`);
    log.info("saved snapshot", { "snapshot-index": index });
  }

  private async send(message: Message): Promise<void> {
    const { state, transport, log, telemetry } = this.parts;
    const { index, term, confState } = this.applying;
    const data = state.cluster.snapshotData();
    const database = await state.backend.snapshot();
    log.info("sending merged snapshot", { to: idHex(message.to), index, bytes: database.size });
    this.sending++;
    telemetry.timelineEvent(
      "snapshot-sent",
      term,
      `is sending a snapshot at index ${index} (${database.size} bytes) to ${idHex(message.to)}, which needs entries that are no longer in the Raft log`,
      message.to,
    );
    transport.sendSnapshot(
      { ...message, snapshot: Snapshot.create({ data, metadata: { confState, index, term } }) },
      database,
    );
  }

  private schedulePurge(): void {
    const { clock, wal, snapshotter, maxWals, maxSnapshots, log } = this.parts;
    this.purgeTimer = clock.after(PURGE_EVERY_MS, () => {
      void Promise.all([wal.purge(maxWals), snapshotter.purge(maxSnapshots, this.diskIndex)])
        .then((removed) => {
          for (const path of removed.flat()) log.info("purged", { path });
        })
        .catch((error: Error) => log.warn("failed to purge", { error: error.message }))
        .finally(() => {
          if (!this.stopped) this.schedulePurge();
        });
    });
  }
}
