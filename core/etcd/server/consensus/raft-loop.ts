/**
 * Drives the Raft node: ticks, messages and proposals go in; writes, messages and committed entries come out (the role
 * of etcd server/etcdserver/raft.go, with etcd raft's asynchronous storage writes).
 *
 * All work of one turn of the event loop is batched: one Ready, one batch of proposals, one write. While that write's
 * fdatasync is in flight, further Readys pass their entries to the WAL, which batches them for the next one.
 *
 * Why this is safe. Raft needs four guarantees from its storage, and ordering alone provides each:
 * - An acknowledgment or a vote counts only when it is durable. Those messages are the `responses` of MsgStorageAppend
 *   and are released after the WAL write completes. A leader's own acknowledgment is one of them, so it does not count
 *   itself toward a commit before the entry is on its disk. A leader's MsgApp may be sent before its own write (thesis
 *   10.2.1), because a follower's acknowledgment vouches only for the follower's disk.
 * - A candidate requests votes with a term and a log that it will still have after a crash: MsgVote is held back until
 *   its term and all earlier writes are durable (`votesAfterAppend`).
 * - Writes reach the disk in the order of the Readys. Saves enter the WAL in that order, and the WAL never reorders
 *   them. Completions are handled in the same order: each updates the in-memory log first and only then notifies Raft.
 *   Until then Raft reads those entries from its unstable log.
 * - A member applies only entries that are stable on its own disk. With asynchronous writes Raft returns committed
 *   entries only up to the last stable one, so the database never runs ahead of the WAL, and after a crash every
 *   applied entry is in the WAL.
 *
 * A received snapshot is the one operation that does not overlap with others. It is passed to Raft only after all
 * committed entries returned so far are applied: Raft adopts the snapshot's membership immediately, and an older
 * configuration change applied afterward would undo that. The snapshot then waits for all earlier writes, and all later
 * writes wait for it, because it replaces both the log and the database.
 */
import type { Clock } from "../../../base/platform/clock.ts";
import {
  type ConfState,
  type Entry,
  type HardState,
  type Message,
  MessageType,
  type Snapshot,
} from "../../../base/proto/gen/raftpb.ts";
import { RecordSlab } from "../../mvcc/record-slab.ts";
import {
  APPEND_THREAD,
  APPLY_THREAD,
  type AnyConfChange,
  type MemoryStorage,
  NONE,
  RaftError,
  type RawNode,
  type ReadState,
  type Role,
  type Status,
  votesAfterAppend,
} from "../../raft/index.ts";
import { CommitNotifier } from "./commit-notifier.ts";
import { Ticker } from "./ticker.ts";

/** The part of the WAL (core/etcd/wal) that the loop uses. */
export interface DurableLog {
  /**
   * @param mustSync whether to fsync; by default only when Raft requires it, which a new commit index alone does not
   */
  save(state: HardState | undefined, entries: readonly Entry[], mustSync?: boolean): Promise<void>;
}

export interface RaftLoopParts {
  readonly node: RawNode;
  /** the in-memory log that Raft reads; the loop appends to it after the WAL write */
  readonly storage: MemoryStorage;
  readonly log: DurableLog;
  readonly clock: Clock;
  readonly heartbeatMs: number;
  /** Defers taking a Ready to the end of the turn, for batching: setImmediate, or the simulator's equivalent. */
  readonly soon: (run: () => void) => void;
}

/** Callbacks from the loop to the member. All but `apply` and `restore` must be quick and must not throw. */
export interface RaftLoopListener {
  onRole(lead: bigint, role: Role): void;
  onHardState(state: HardState): void;
  onReadState(state: ReadState): void;
  /** entries about to be written; they replace any existing entries from the first one's index on */
  onAppend(entries: readonly Entry[]): void;
  send(messages: readonly Message[]): void;
  /** a follower is too far behind and needs a snapshot; the MsgSnap has no data yet */
  sendSnapshot(message: Message): void;
  /** Applies committed entries, in order. @throws any error that is fatal for the member */
  apply(entries: readonly Entry[]): Promise<void>;
  /** called after Raft was notified of the applied entries; only now may another configuration change be proposed */
  onApplied(): void;
  /** Makes a received snapshot durable: .snap file and WAL record. */
  saveSnapshot(snapshot: Snapshot): Promise<void>;
  /** Replaces this member's state with a received snapshot that is already durable. */
  restore(snapshot: Snapshot): Promise<void>;
  /** the loop has stopped because the disk failed or an invariant was violated */
  onFailure(error: Error): void;
}

/** Limit on proposals waiting for a leader; further ones are rejected. */
const WAITING_MAX = 20_000;
/** entry bytes per proposal message */
const PROPOSAL_BYTES = 512 * 1024;

/** An entry waiting to be proposed. */
export interface Proposal {
  readonly entry: Entry;
  /**
   * The call that waits for it; undefined for the member's internal requests. If the call is canceled while there is no
   * leader, the entry is not proposed (etcd's Propose waits with the call's context).
   */
  readonly caller: Caller | undefined;
  /** Called when Raft rejects the proposal; not when it is merely lost in transit. */
  dropped(error: Error): void;
}

/** A proposal forwarded by a follower, whose client waits until that follower learns the new commit index. */
class ForwardedProposal implements Proposal {
  readonly caller = undefined;
  constructor(readonly entry: Entry) {}
  dropped(): void {
    // the follower's client times out and may retry
  }
}

/** A client's call. The signal may be created lazily, on first access. */
export interface Caller {
  readonly signal: AbortSignal;
}

export class ProposalQueueFull extends Error {
  override readonly name = "ProposalQueueFull";
  readonly code = "server.proposals_full";
}

export class RaftLoop {
  private readonly node: RawNode;
  private lead: bigint = NONE;
  /** some waiting proposals were queued while there was no leader, so their callers may have canceled since */
  private leaderless = false;
  private heardAt = 0;
  private timeoutNowTerm: number | undefined;
  private stepping = false;
  private scheduled = false;
  private stopped = false;
  private readonly payloads = new RecordSlab();
  private readonly ticker: Ticker;
  private waiting: Proposal[] = [];
  private appends: Message[] = [];
  private saves: (Promise<void> | undefined)[] = [];
  private appending: Promise<void> | undefined;
  private applies: (Message | (() => Promise<void>))[] = [];
  private applying: Promise<void> | undefined;
  private readonly commitNotifier: CommitNotifier;

  private listener!: RaftLoopListener;

  constructor(private readonly parts: RaftLoopParts) {
    this.node = parts.node;
    this.commitNotifier = new CommitNotifier(parts.clock, parts.soon, (messages) => this.listener.send(messages));
    this.ticker = new Ticker(parts.clock, parts.heartbeatMs, {
      tick: () => {
        if (this.stopped) return;
        this.guarded(() => this.node.tick());
        if (this.node.hasReady()) this.wake();
      },
      emptyTicks: () => this.node.emptyTicks(),
    });
  }

  /** Must be called before any other method. */
  listen(listener: RaftLoopListener): void {
    this.listener = listener;
  }

  start(): void {
    if (!this.stepping) this.ticker.start();
    this.wake();
  }

  /** Stops the loop: no more input or output. Resolves when the write and the apply in flight have finished. */
  async stop(): Promise<void> {
    this.halt();
    await Promise.allSettled([this.appending, this.applying]);
  }

  /** 1: real time; 10: ten times slower. */
  setSlowdown(factor: number): void {
    this.ticker.setInterval(this.parts.heartbeatMs * Math.max(1, factor));
  }

  /** In step mode the Raft clock is paused and advances only through `tick`. */
  setStepping(on: boolean): void {
    if (on === this.stepping) return;
    this.stepping = on;
    if (on || this.stopped) this.ticker.stop();
    else this.ticker.start();
  }

  get isStepping(): boolean {
    return this.stepping;
  }

  /**
   * @param count "timer": tick until this member's timer fires (a leader's heartbeat timeout, otherwise the election
   *   timeout)
   */
  tick(count: number | "timer"): void {
    const { softState, electionElapsed, randomizedElectionTimeout } = this.status();
    const ticks =
      count !== "timer"
        ? count
        : softState.role === "StateLeader"
          ? 1
          : Math.max(1, randomizedElectionTimeout - electionElapsed);
    this.ticker.add(ticks);
  }

  /** Monotonic time of the last tick: a member that has not ticked was not running. */
  get lastTick(): number {
    return this.ticker.lastTick;
  }

  get tickMs(): number {
    return this.ticker.tickMs;
  }

  /** Starts an election now. */
  campaign(): void {
    this.ticker.catchUp();
    this.guarded(() => this.node.campaign());
    this.wake();
  }

  /** Runs `work` while no entries are being applied; applying resumes when it has finished. */
  betweenApplies(work: () => Promise<void>): void {
    if (this.stopped) return;
    this.applies.push(work);
    this.applying ??= this.workOffApplies();
  }

  /**
   * Handles a message from a peer. A proposal forwarded by a follower is queued like a local one.
   * @throws RaftError if Raft rejects the message
   */
  step(message: Message): void {
    if (this.stopped) return;
    if (message.type === MessageType.MsgProp) {
      for (const entry of message.entries) this.propose(new ForwardedProposal(entry));
      return;
    }
    if (message.type === MessageType.MsgSnap && this.applying !== undefined) {
      this.stepWhenApplied(message);
      return;
    }
    this.ticker.catchUp();
    if (message.from === this.lead) this.heardAt = this.parts.clock.monotonic();
    if (message.type === MessageType.MsgTimeoutNow) this.timeoutNowTerm = message.term;
    this.guarded(() => this.node.step(message));
    this.wake();
  }

  private stepWhenApplied(message: Message): void {
    this.betweenApplies(async () => {
      if (this.applies.length > 0) {
        this.stepWhenApplied(message);
        return;
      }
      this.stepLate(message);
      this.wake();
    });
  }

  /** @throws ProposalQueueFull */
  propose(proposal: Proposal): void {
    if (this.waiting.length >= WAITING_MAX) throw new ProposalQueueFull(`${WAITING_MAX} proposals wait for a leader`);
    this.waiting.push(proposal);
    this.wake();
  }

  /** Withdraws a proposal that is still queued. @returns false if Raft already has it, so it may still be committed */
  withdraw(proposal: Proposal): boolean {
    const at = this.waiting.indexOf(proposal);
    if (at >= 0) this.waiting.splice(at, 1);
    return at >= 0;
  }

  readIndex(context: Buffer): void {
    if (this.stopped) return;
    this.guarded(() => this.node.readIndex(context));
    this.wake();
  }

  applyConfChange(change: AnyConfChange): ConfState {
    return this.node.applyConfChange(change);
  }

  transferLeader(to: bigint): void {
    this.guarded(() => this.node.transferLeader(to));
    this.wake();
  }

  reportUnreachable(id: bigint): void {
    if (this.stopped) return;
    this.guarded(() => this.node.reportUnreachable(id));
    this.wake();
  }

  reportSnapshot(id: bigint, ok: boolean): void {
    if (this.stopped) return;
    this.guarded(() => this.node.reportSnapshot(id, !ok));
    this.wake();
  }

  status(): Status {
    this.ticker.catchUp();
    return this.node.status();
  }

  /** Monotonic time of the last message from the leader, ms. */
  get leaderHeardAt(): number {
    return this.heardAt;
  }

  /** The term of the last MsgTimeoutNow, with which a leader transfers leadership to this member. */
  get transferTerm(): number | undefined {
    return this.timeoutNowTerm;
  }

  get durableIndex(): number {
    return this.parts.storage.lastIndex();
  }

  /** Up to `count` of the last entries passed to `onAppend`, including those that are not durable yet. */
  latestEntries(count: number): readonly Entry[] {
    const { storage } = this.parts;
    const end = storage.lastIndex() + 1;
    const start = Math.max(storage.firstIndex(), end - count);
    let latest = start < end ? storage.entries(start, end, Number.MAX_SAFE_INTEGER) : [];
    for (const { entries } of this.appends) {
      const first = entries[0]?.index;
      if (first !== undefined) latest = [...latest.filter(({ index }) => index < first), ...entries];
    }
    return latest.slice(-count);
  }

  private wake(): void {
    if (this.scheduled || this.stopped) return;
    this.scheduled = true;
    this.parts.soon(() => {
      this.scheduled = false;
      if (!this.stopped) this.guarded(() => this.turn());
    });
  }

  /** A RaftError goes to the caller; any other error means that Raft's state can no longer be trusted. */
  private guarded(action: () => void): void {
    try {
      action();
    } catch (error) {
      if (error instanceof RaftError) throw error;
      this.fail(error as Error);
    }
  }

  private halt(): void {
    this.stopped = true;
    this.ticker.stop();
    this.commitNotifier.stop();
  }

  private fail(error: Error): void {
    if (this.stopped) return;
    this.halt();
    this.listener.onFailure(error);
  }

  private turn(): void {
    this.flushProposals();
    while (this.node.hasReady() && !this.stopped) {
      const { softState, hardState, readStates, messages } = this.node.ready();
      // hard state first, so that a new role is reported with the new term
      if (hardState !== undefined) this.listener.onHardState(hardState);
      if (softState !== undefined) {
        this.lead = softState.lead;
        this.ticker.reconsider();
        this.listener.onRole(softState.lead, softState.role);
      }
      for (const state of readStates) this.listener.onReadState(state);
      this.dispatch(messages);
      if (this.waiting.length > 0 && softState !== undefined) this.flushProposals();
    }
  }

  /** Batches proposals into as few messages as their size allows, so that one round of MsgApp carries many. */
  private flushProposals(): void {
    if (this.waiting.length === 0) return;
    if (this.lead === NONE) {
      this.leaderless = true;
      return;
    }
    const all = this.leaderless ? this.waiting.filter(({ caller }) => caller?.signal.aborted !== true) : this.waiting;
    this.leaderless = false;
    this.waiting = [];
    let from = 0;
    while (from < all.length) {
      const batch: Proposal[] = [];
      let bytes = 0;
      for (; from < all.length && bytes < PROPOSAL_BYTES; from++) {
        const proposal = all[from]!;
        batch.push(proposal);
        bytes += proposal.entry.data?.length ?? 0;
      }
      try {
        this.node.proposeBatch(batch.map(({ entry }) => entry));
        if (batch.some((proposal) => proposal instanceof ForwardedProposal))
          this.commitNotifier.onForwarded(this.node.lastIndex);
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        if (this.node.basicStatus().softState.lead === NONE) {
          // the leader was lost in this turn: keep them queued
          this.leaderless = true;
          this.waiting = [...batch, ...all.slice(from)];
          return;
        }
        for (const proposal of batch) proposal.dropped(error as Error);
      }
    }
  }

  private dispatch(messages: readonly Message[]): void {
    const out: Message[] = [];
    const appends: Message[] = [];
    for (const message of votesAfterAppend(messages)) {
      if (message.to === APPEND_THREAD) appends.push(message);
      else if (message.to === APPLY_THREAD) this.queueApply(message);
      else if (message.type === MessageType.MsgSnap) this.listener.sendSnapshot(message);
      else if (message.type === MessageType.MsgApp && message.entries.length === 0) this.commitNotifier.hold(message);
      else {
        // these entries carry the newer commit index
        if (message.type === MessageType.MsgApp) this.commitNotifier.discard(message.to);
        out.push(message);
      }
    }
    // send before the local write, so that followers write in parallel
    if (out.length > 0) this.listener.send(out);
    for (const message of appends) this.queueAppend(message);
  }

  private queueAppend(message: Message): void {
    if (message.entries.length > 0) this.listener.onAppend(message.entries);
    this.appends.push(message);
    // writes queued after a snapshot wait until it is installed
    const held = this.appends.some((one) => one.snapshot !== undefined);
    this.saves.push(held ? undefined : this.save(message));
    this.appending ??= this.workOffAppends();
  }

  private save(message: Message, mustSync?: boolean): Promise<void> {
    const saved = this.parts.log.save(hardStateOf(message), message.entries, mustSync);
    // a failure is handled where the write is awaited
    saved.catch(() => undefined);
    return saved;
  }

  private async workOffAppends(): Promise<void> {
    try {
      for (let message = this.appends[0]; message !== undefined; message = this.appends[0]) {
        const saved = this.saves[0];
        if (message.snapshot !== undefined) {
          await this.applying;
          // At a restart the snapshot record is valid only if the hard state's commit index covers it. So the hard
          // state is written after the record, and must be durable before the database is replaced. Otherwise a member
          // that crashes finds its database ahead of its WAL and cannot start (etcd issue 10219).
          await this.listener.saveSnapshot(message.snapshot);
          await this.save(message, true);
          this.parts.storage.applySnapshot(message.snapshot);
          await this.listener.restore(message.snapshot);
        } else {
          await saved;
        }
        this.appends.shift();
        void this.saves.shift();
        if (this.stopped) break;
        if (message.snapshot !== undefined) this.saveHeld();
        this.written(message);
      }
    } catch (error) {
      this.fail(error as Error);
    } finally {
      this.appending = undefined;
    }
  }

  /** Passes all writes held behind a snapshot to the WAL at once, so that no later write can overtake them. */
  private saveHeld(): void {
    for (const [at, message] of this.appends.entries()) {
      if (message.snapshot !== undefined) return;
      this.saves[at] = this.save(message);
    }
  }

  private written(message: Message): void {
    const { storage } = this.parts;
    const state = hardStateOf(message);
    if (state !== undefined) storage.setHardState(state);
    // The log keeps thousands of entries. In a quiet cluster, each would otherwise pin a pooled buffer or a network chunk.
    for (const entry of message.entries) entry.data &&= this.payloads.copy(entry.data);
    storage.append(message.entries);
    this.deliver(message.responses);
  }

  private queueApply(message: Message): void {
    this.applies.push(message);
    this.applying ??= this.workOffApplies();
  }

  private async workOffApplies(): Promise<void> {
    try {
      for (let work = this.applies.shift(); work !== undefined && !this.stopped; work = this.applies.shift()) {
        if (typeof work === "function") await work();
        else await this.applyMessage(work);
      }
    } catch (error) {
      this.fail(error as Error);
    } finally {
      this.applying = undefined;
    }
  }

  private async applyMessage(message: Message): Promise<void> {
    await this.listener.apply(message.entries);
    if (this.stopped) return;
    this.deliver(message.responses);
    this.listener.onApplied();
  }

  private stepLate(message: Message): void {
    try {
      this.node.step(message);
    } catch (error) {
      // ignore a message that became invalid while it was queued, such as a self-acknowledgment after this member's
      // removal
      if (!(error instanceof RaftError)) throw error;
    }
  }

  private deliver(responses: readonly Message[]): void {
    const out: Message[] = [];
    for (const response of responses) {
      if (response.to === this.node.id) this.stepLate(response);
      else out.push(response);
    }
    if (out.length > 0) this.listener.send(out);
    this.wake();
  }
}

/** MsgStorageAppend carries the hard state in its own fields; all zero means that it did not change. */
function hardStateOf(message: Message): HardState | undefined {
  if (message.term === 0 && message.vote === NONE && message.commit === 0) return undefined;
  return { term: message.term, vote: message.vote, commit: message.commit };
}
