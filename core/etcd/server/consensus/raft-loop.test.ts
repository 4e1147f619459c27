/** Tests the Raft loop: the order of writes, messages and applies, and the handling of proposals. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { seededRandom } from "../../../base/platform/random.ts";
import { SimulatedDisk } from "../../../base/platform/simulated-disk.ts";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import {
  ConfState,
  Entry,
  EntryType,
  type HardState,
  Message,
  MessageType,
  Snapshot,
  SnapshotMetadata,
} from "../../../base/proto/gen/raftpb.ts";
import { MemoryStorage, RawNode, decodeConfChange } from "../../raft/index.ts";
import { validSnapshotEntries } from "../../wal/read-records.ts";
import { Wal } from "../../wal/wal.ts";
import { RaftLoop, type RaftLoopListener } from "./raft-loop.ts";

class Member implements RaftLoopListener {
  readonly applied: string[] = [];
  readonly failures: Error[] = [];
  lead = 0n;
  confState: ConfState | undefined;
  /** undefined until the member is opened; earlier messages to it are dropped */
  loop!: RaftLoop;
  wal!: Wal;

  constructor(
    readonly id: bigint,
    private readonly network: Map<bigint, Member>,
  ) {}

  async open(directory: string, ids: readonly bigint[], failing = false): Promise<void> {
    const storage = new MemoryStorage();
    const exists = await nodeDisk.exists(directory);
    if (exists) {
      this.wal = await Wal.open(nodeDisk, directory, { index: 0, term: 0 });
      const contents = await this.wal.readAll();
      storage.setHardState(contents.hardState);
      storage.append(contents.entries);
    } else this.wal = await Wal.create(nodeDisk, directory, undefined);
    const random = seededRandom(Number(this.id));
    const node = new RawNode({
      id: this.id,
      electionTick: 10,
      heartbeatTick: 1,
      storage,
      random: (bound) => random.below(bound),
      asyncStorageWrites: true,
      maxSizePerMsg: 1024 * 1024,
      maxInflightMsgs: 512,
      checkQuorum: true,
      preVote: true,
    });
    if (!exists) node.bootstrap(ids.map((id) => ({ id })));
    const log = failing ? { save: () => Promise.reject(new Error("disk is gone")) } : this.wal;
    this.loop = new RaftLoop({
      node,
      storage,
      log,
      clock: nodeClock,
      heartbeatMs: 10,
      soon: (run) => void setImmediate(run),
    });
    this.loop.listen(this);
    this.loop.start();
  }

  onRole(lead: bigint): void {
    this.lead = lead;
  }
  onHardState(): void {}
  onReadState(): void {}
  onAppend(): void {}
  onApplied(): void {}
  send(messages: readonly Message[]): void {
    for (const message of messages) (this.network.get(message.to)?.loop as RaftLoop | undefined)?.step(message);
  }
  sendSnapshot(): void {}
  async apply(entries: readonly Entry[]): Promise<void> {
    for (const entry of entries) {
      const change = decodeConfChange(entry);
      if (change !== undefined) this.confState = this.loop.applyConfChange(change);
      else if (entry.data !== undefined && entry.data.length > 0) this.applied.push(entry.data.toString());
    }
  }
  async saveSnapshot(): Promise<void> {}
  async restore(): Promise<void> {}
  onFailure(error: Error): void {
    this.failures.push(error);
  }
}

/** A node whose log starts after a snapshot with these voters. */
function lone(storage: MemoryStorage, voters: bigint[]): RawNode {
  storage.applySnapshot(
    Snapshot.create({
      metadata: SnapshotMetadata.create({ index: 1, term: 1, confState: ConfState.create({ voters }) }),
    }),
  );
  return new RawNode({
    id: 1n,
    electionTick: 10,
    heartbeatTick: 1,
    storage,
    random: () => 0,
    asyncStorageWrites: true,
    maxSizePerMsg: 1024 * 1024,
    maxInflightMsgs: 512,
    applied: 1,
  });
}

function quiet(parts: Partial<RaftLoopListener>): RaftLoopListener {
  const nothing = (): void => undefined;
  const soon = (): Promise<void> => Promise.resolve();
  return {
    onRole: nothing,
    onHardState: nothing,
    onReadState: nothing,
    onAppend: nothing,
    onApplied: nothing,
    send: nothing,
    sendSnapshot: nothing,
    apply: soon,
    saveSnapshot: soon,
    restore: soon,
    onFailure: (error) => {
      throw error;
    },
    ...parts,
  };
}

interface Ticking {
  readonly manual: ManualClock;
  readonly loop: RaftLoop;
  /** the number of timers set, and the extra delay for new ones */
  readonly timers: { set: number; lateMs: number };
}

/** One of two voters, which ticks every 100 ms on a manual clock. */
function ticking(lateMs: number): Ticking {
  const manual = new ManualClock();
  const timers = { set: 0, lateMs };
  const after = (ms: number, fire: () => void) => (timers.set++, manual.after(ms + timers.lateMs, fire));
  const clock = { now: () => manual.now(), monotonic: () => manual.monotonic(), after };
  const storage = new MemoryStorage();
  const loop = new RaftLoop({
    node: lone(storage, [1n, 2n]),
    storage,
    log: { save: () => Promise.resolve() },
    clock,
    heartbeatMs: 100,
    soon: queueMicrotask,
  });
  loop.listen(quiet({}));
  loop.start();
  onTestFinished(() => loop.stop());
  return { manual, loop, timers };
}

describe("raft loop", () => {
  let directory: string;
  let members: Map<bigint, Member>;

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), "raft-loop-"));
    members = new Map();
  });
  afterEach(async () => {
    for (const { loop, wal } of members.values()) {
      await loop.stop();
      await wal.close();
    }
    await rm(directory, { recursive: true });
  });

  const until = async (condition: () => boolean): Promise<void> => {
    while (!condition()) await new Promise((resolve) => setTimeout(resolve, 2));
  };
  const start = async (ids: readonly bigint[], failing = false): Promise<void> => {
    for (const id of ids) members.set(id, new Member(id, members));
    for (const member of members.values()) await member.open(join(directory, String(member.id)), ids, failing);
  };
  const propose = (member: Member, data: string | Buffer, caller?: AbortController): void => {
    const dropped = (error: Error): void => {
      throw error;
    };
    const entry = {
      term: 0,
      index: 0,
      type: EntryType.EntryNormal,
      data: typeof data === "string" ? Buffer.from(data) : data,
    };
    member.loop.propose({ entry, caller, dropped });
  };

  it("three members apply the same entries in order, proposed on any member, even before an election", async () => {
    await start([1n, 2n, 3n]);
    for (let at = 0; at < 300; at++) propose(members.get(BigInt((at % 3) + 1))!, `v${at}`);
    await until(() => [...members.values()].every(({ applied }) => applied.length === 300));
    const [first, second, third] = [...members.values()];
    expect(second!.applied).toEqual(first!.applied);
    expect(third!.applied).toEqual(first!.applied);
    expect(new Set(first!.applied).size).toBe(300);
  });

  it("the log does not keep the buffers in which its entries arrived", async () => {
    await start([1n]);
    const member = members.get(1n)!;
    for (let at = 0; at < 20; at++) {
      const data = Buffer.alloc(65_536, "v").subarray(0, 10);
      propose(member, data);
    }
    await until(() => member.applied.length === 20);
    expect(new Set(member.applied)).toEqual(new Set(["vvvvvvvvvv"]));
    expect(new Set(member.loop.latestEntries(20).map(({ data }) => data!.buffer)).size).toBe(1);
  });

  it("a proposal that is abandoned before there is a leader is never proposed", async () => {
    const ids = [1n, 2n, 3n];
    for (const id of ids) members.set(id, new Member(id, members));
    const caller = new AbortController();
    const member = members.get(1n)!;
    // one member of three has no quorum, so there is never a leader
    await member.open(join(directory, "1"), ids);
    propose(member, "stays", new AbortController());
    propose(member, "goes", caller);
    await new Promise((resolve) => setImmediate(resolve));
    caller.abort();
    propose(member, "last");
    for (const id of [2n, 3n]) await members.get(id)!.open(join(directory, String(id)), ids);
    await until(() => member.applied.length >= 2 && member.applied.includes("last"));
    expect(member.applied).toEqual(["stays", "last"]);
  });

  it("applied entries are in the log after all members restart", async () => {
    await start([1n, 2n, 3n]);
    for (let at = 0; at < 100; at++) propose(members.get(1n)!, `v${at}`);
    await until(() => members.get(1n)!.applied.length === 100);
    for (const { loop, wal } of members.values()) {
      await loop.stop();
      await wal.close();
    }
    const before = members.get(1n)!.applied;
    members.clear();
    await start([1n, 2n, 3n]);
    await until(() => [...members.values()].every(({ applied }) => applied.length === 100));
    expect(members.get(2n)!.applied).toEqual(before);
  });

  it("a candidate sends no vote request before its term is on disk", async () => {
    const sent: Message[] = [];
    const writes: (() => void)[] = [];
    const storage = new MemoryStorage();
    const node = lone(storage, [1n, 2n, 3n]);
    const log = { save: (): Promise<void> => new Promise((resolve) => writes.push(resolve)) };
    const loop = new RaftLoop({
      node,
      storage,
      log,
      clock: nodeClock,
      heartbeatMs: 1_000_000,
      soon: (run) => void setImmediate(run),
    });
    loop.listen(quiet({ send: (messages) => sent.push(...messages) }));
    loop.start();
    loop.campaign();
    await until(() => writes.length > 0);
    await new Promise((resolve) => setTimeout(resolve, 20));
    expect(sent).toEqual([]);
    for (const done of writes) done();
    await until(() => sent.length === 2);
    expect(sent.map(({ type, to }) => [type, to])).toEqual([
      [MessageType.MsgVote, 2n],
      [MessageType.MsgVote, 3n],
    ]);
    await loop.stop();
  });

  it("its latest entries include those still being written, in place of those they overwrite", async () => {
    const writes: (() => void)[] = [];
    const storage = new MemoryStorage();
    const log = { save: (): Promise<void> => new Promise((resolve) => writes.push(resolve)) };
    const loop = new RaftLoop({
      node: lone(storage, [1n, 2n, 3n]),
      storage,
      log,
      clock: nodeClock,
      heartbeatMs: 1_000_000,
      soon: (run) => void setImmediate(run),
    });
    loop.listen(quiet({}));
    loop.start();
    const append = async (
      term: number,
      behind: { index: number; logTerm: number },
      indexes: number[],
    ): Promise<void> => {
      const before = writes.length;
      const entries = indexes.map((index) => Entry.create({ index, term }));
      loop.step(Message.create({ type: MessageType.MsgApp, from: 2n, to: 1n, term, ...behind, entries }));
      await until(() => writes.length > before);
    };
    const latest = (count: number): string[] =>
      loop.latestEntries(count).map(({ index, term }) => `${index} of ${term}`);
    await append(2, { index: 1, logTerm: 1 }, [2, 3, 4]);
    expect(latest(9)).toEqual(["2 of 2", "3 of 2", "4 of 2"]);
    writes[0]!();
    await until(() => loop.durableIndex === 4);
    await append(3, { index: 2, logTerm: 2 }, [3]);
    expect([latest(9), latest(1)]).toEqual([["2 of 2", "3 of 3"], ["3 of 3"]]);
    for (const done of writes) done();
    await loop.stop();
  });

  it("late timers do not slow Raft's clock, and ticks missed in a pause are not replayed", async () => {
    const { manual, loop, timers } = ticking(3);
    const begun = manual.monotonic();
    await manual.advance(950);
    expect(loop.lastTick - begun).toBe(903);
    expect(loop.status().electionElapsed).toBe(9);
    timers.lateMs = 350;
    await manual.advance(500);
    timers.lateMs = 3;
    await manual.advance(500);
    expect(loop.status().electionElapsed).toBeLessThan(17);
  });

  describe("a follower that receives heartbeats", () => {
    /**
     * A follower with an election timeout of ten ticks. It got a heartbeat 30 ms after each of its first twenty ticks.
     */
    async function following(): Promise<Ticking & { hear: () => void }> {
      const { manual, loop, timers } = ticking(0);
      const hear = (): void => loop.step(Message.create({ type: MessageType.MsgHeartbeat, from: 2n, to: 1n, term: 1 }));
      await manual.advance(30);
      for (let beat = 0; beat < 20; beat++) {
        await manual.advance(100);
        hear();
      }
      return { manual, loop, hear, timers };
    }

    it("sleeps through most ticks, but reports the correct tick count at any time", async () => {
      const { manual, loop, timers } = await following();
      expect(timers.set).toBeLessThan(8);
      for (let elapsed = 1; elapsed < 10; elapsed++) {
        await manual.advance(100);
        expect([loop.status().electionElapsed, manual.monotonic() - loop.lastTick]).toEqual([elapsed, 30]);
      }
    });

    it.each([0, 1, 2, 3, 4])(
      "campaigns after ten ticks without a heartbeat, wherever in its sleep they began (%i)",
      async (more) => {
        const { manual, loop, hear } = await following();
        for (let beat = 0; beat < more; beat++) await manual.advance(100).then(hear);
        await manual.advance(969);
        expect(loop.status().softState.role).toBe("StateFollower");
        await manual.advance(1);
        expect(loop.status().softState.role).toBe("StateCandidate");
      },
    );

    it("has time to receive another heartbeat after a long pause", async () => {
      const { manual, loop, hear, timers } = await following();
      timers.lateMs = 60_000;
      for (const set = timers.set; timers.set === set;) await manual.advance(100).then(hear);
      timers.lateMs = 0;
      for (const set = timers.set; timers.set === set;) await manual.advance(100);
      await manual.advance(300);
      expect(loop.status().softState.role).toBe("StateFollower");
    });

    it("sends a heartbeat at the next tick if it becomes leader while sleeping", async () => {
      const { manual, loop, hear, timers } = await following();
      for (const set = timers.set; timers.set === set;) await manual.advance(100).then(hear);
      loop.step(Message.create({ type: MessageType.MsgTimeoutNow, from: 2n, to: 1n, term: 1 }));
      await manual.advance(1);
      loop.step(Message.create({ type: MessageType.MsgVoteResp, from: 2n, to: 1n, term: 2 }));
      const sent: number[] = [];
      loop.listen(quiet({ send: (messages) => sent.push(...messages.map(({ type }) => type)) }));
      await manual.advance(100);
      expect(sent).toContain(MessageType.MsgHeartbeat);
    });
  });

  it("a snapshot is not passed to Raft while its committed entries are being applied", async () => {
    let release!: () => void;
    const applied: number[] = [];
    const storage = new MemoryStorage();
    const node = lone(storage, [1n, 2n]);
    const gate = new Promise<void>((resolve) => (release = resolve));
    const listener = quiet({
      apply: async (entries) => {
        await gate;
        applied.push(...entries.map(({ index }) => index));
      },
    });
    const loop = new RaftLoop({
      node,
      storage,
      log: { save: () => Promise.resolve() },
      clock: nodeClock,
      heartbeatMs: 1_000_000,
      soon: (run) => void setImmediate(run),
    });
    loop.listen(listener);
    loop.start();
    const from = { ...Message.create(), from: 2n, to: 1n, term: 2 };
    const entries = [Entry.create({ term: 2, index: 2, data: Buffer.from("x") })];
    loop.step({ ...from, type: MessageType.MsgApp, logTerm: 1, index: 1, commit: 2, entries });
    await until(() => loop.status().hardState.commit === 2 && storage.lastIndex() === 2);
    await new Promise((resolve) => setTimeout(resolve, 10));
    const metadata = SnapshotMetadata.create({
      index: 9,
      term: 2,
      confState: ConfState.create({ voters: [1n, 2n, 3n] }),
    });
    loop.step({
      ...from,
      type: MessageType.MsgSnap,
      snapshot: Snapshot.create({ data: Buffer.from("state"), metadata }),
    });
    await new Promise((resolve) => setTimeout(resolve, 10));
    expect(loop.status().hardState.commit).toBe(2);
    release();
    await until(() => storage.lastIndex() === 9);
    expect(applied).toEqual([2]);
    await loop.stop();
  });

  it("a received snapshot survives kill -9 even if nothing was written after it", async () => {
    const disk = new SimulatedDisk(seededRandom(1));
    await disk.makeDirectory("/member");
    const wal = await Wal.create(disk, "/member/wal", undefined);
    const storage = new MemoryStorage();
    const restored: number[] = [];
    const listener = quiet({
      saveSnapshot: ({ metadata: { index, term, confState } }) => wal.saveSnapshot({ index, term, confState }),
      restore: async ({ metadata }) => void restored.push(metadata.index),
    });
    const loop = new RaftLoop({
      node: lone(storage, [1n, 2n]),
      storage,
      log: wal,
      clock: nodeClock,
      heartbeatMs: 1_000_000,
      soon: (run) => void setImmediate(run),
    });
    loop.listen(listener);
    loop.start();
    const from = { ...Message.create(), from: 2n, to: 1n, term: 2 };
    // persist the term first, so that the snapshot changes only the commit index
    loop.step({
      ...from,
      type: MessageType.MsgApp,
      logTerm: 1,
      index: 1,
      commit: 1,
      entries: [Entry.create({ term: 2, index: 2 })],
    });
    await until(() => storage.lastIndex() === 2);
    const metadata = SnapshotMetadata.create({ index: 9, term: 2, confState: ConfState.create({ voters: [1n, 2n] }) });
    loop.step({
      ...from,
      type: MessageType.MsgSnap,
      snapshot: Snapshot.create({ data: Buffer.from("state"), metadata }),
    });
    await until(() => restored.length > 0);
    disk.kill();
    expect((await validSnapshotEntries(disk, "/member/wal")).map(({ index }) => index)).toContain(9);
    await loop.stop();
  });

  it("no write overtakes those that are queued behind a received snapshot", async () => {
    const saved: number[] = [];
    const writes: (() => void)[] = [];
    const log = {
      save: (_state: HardState | undefined, entries: readonly Entry[]): Promise<void> => {
        saved.push(...entries.map(({ index }) => index));
        return entries.length === 0 ? Promise.resolve() : new Promise((resolve) => writes.push(resolve));
      },
    };
    let restored!: () => void;
    let restoring = false;
    const listener = quiet({
      restore: () => {
        restoring = true;
        return new Promise((resolve) => (restored = resolve));
      },
    });
    const storage = new MemoryStorage();
    const loop = new RaftLoop({
      node: lone(storage, [1n, 2n]),
      storage,
      log,
      clock: nodeClock,
      heartbeatMs: 1_000_000,
      soon: (run) => void setImmediate(run),
    });
    loop.listen(listener);
    loop.start();
    const from = { ...Message.create(), from: 2n, to: 1n, term: 2 };
    const append = async (index: number): Promise<void> => {
      loop.step({
        ...from,
        type: MessageType.MsgApp,
        logTerm: 2,
        index: index - 1,
        commit: 9,
        entries: [Entry.create({ term: 2, index })],
      });
      await new Promise((resolve) => setTimeout(resolve, 5));
    };
    const metadata = SnapshotMetadata.create({ index: 9, term: 2, confState: ConfState.create({ voters: [1n, 2n] }) });
    loop.step({
      ...from,
      type: MessageType.MsgSnap,
      snapshot: Snapshot.create({ data: Buffer.from("state"), metadata }),
    });
    await until(() => restoring);
    for (const index of [10, 11, 12]) await append(index);
    expect(saved).toEqual([]);
    restored();
    await until(() => writes.length > 0);
    // the first of them is still being written
    await append(13);
    while (storage.lastIndex() < 13) {
      writes.shift()?.();
      await new Promise((resolve) => setImmediate(resolve));
    }
    expect(saved).toEqual([10, 11, 12, 13]);
    await loop.stop();
  });

  it("a failed log write stops the loop, and nothing is applied", async () => {
    await start([1n], true);
    propose(members.get(1n)!, "lost");
    await until(() => members.get(1n)!.failures.length > 0);
    expect(members.get(1n)!.failures[0]!.message).toBe("disk is gone");
    expect(members.get(1n)!.applied).toEqual([]);
  });
});
