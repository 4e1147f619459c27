/**
 * The driver's interface to a Raft node (etcd raft, rawnode.go): pass in ticks, proposals and messages, take a Ready,
 * process it and acknowledge it. It is deterministic: it never blocks, reads no clock and has no randomness of its own.
 */
import {
  ConfChange,
  ConfChangeType,
  EntryType,
  MessageType,
  type ConfState,
  type Entry,
  type Message,
} from "../../base/proto/gen/raftpb.ts";
import { confChangeEntry } from "./conf-change.ts";
import { encodedSize } from "./entry-size.ts";
import { RaftError } from "./errors.ts";
import type { Progress } from "./progress.ts";
import { Raft } from "./raft.ts";
import { basicStatusOf, statusOf, type BasicStatus, type Status } from "./status.ts";
import {
  APPEND_THREAD,
  APPLY_THREAD,
  isLocalMessage,
  isResponseMessage,
  isStorageThread,
  newMessage,
  NONE,
  type AnyConfChange,
  type BootstrapPeer,
  type RaftConfig,
  type Ready,
  type Role,
} from "./types.ts";

export class RawNode {
  private readonly raft: Raft;
  private readonly asynchronous: boolean;
  /** The state in the last Ready; the next one contains only what changed. */
  private shownLead: bigint;
  private shownRole: Role;
  private shownTerm: number;
  private shownVote: bigint;
  private shownCommit: number;
  /** The messages that `advance` steps on behalf of storage, determined when the Ready was taken. */
  private onAdvance: Message[] = [];

  /** @throws RaftError "raft.config_invalid"; InvariantError when storage contradicts itself */
  constructor(config: RaftConfig) {
    this.raft = new Raft(config);
    this.asynchronous = config.asyncStorageWrites ?? false;
    this.shownLead = this.raft.lead;
    this.shownRole = this.raft.role;
    this.shownTerm = this.raft.term;
    this.shownVote = this.raft.vote;
    this.shownCommit = this.raft.log.committed;
  }

  get id(): bigint {
    return this.raft.id;
  }

  /** The term of the entry at `index`, stable or not; undefined if it is compacted or beyond the last index. */
  termAt(index: number): number | undefined {
    return this.raft.log.term(index);
  }

  /**
   * Bootstraps a new cluster with one ConfChangeAddNode entry per peer, committed at term 1, as every etcd member
   * writes them.
   * @throws RaftError "raft.bootstrap_refused" if there are no peers or storage is not empty
   */
  bootstrap(peers: readonly BootstrapPeer[]): void {
    if (peers.length === 0)
      throw new RaftError("raft.bootstrap_refused", "must provide at least one peer to Bootstrap");
    const { raft } = this;
    if (raft.log.storage.lastIndex() !== 0) throw new RaftError("raft.bootstrap_refused");
    // Nothing is stored yet, so the first Ready must include the hard state.
    this.shownTerm = 0;
    this.shownVote = NONE;
    this.shownCommit = 0;
    raft.becomeFollower(1, NONE);
    const changes = peers.map(({ id, context }) =>
      ConfChange.create({ type: ConfChangeType.ConfChangeAddNode, nodeId: id, context }),
    );
    const entries = changes.map((change, at) => ({
      term: 1,
      index: at + 1,
      type: EntryType.EntryConfChange,
      data: ConfChange.encode(change),
    }));
    raft.log.append(entries);
    // The changes are applied twice: here, so that the node can campaign immediately, and when the driver applies the
    // entries.
    raft.log.committed = entries.length;
    for (const change of changes) raft.applyConfChange(change);
  }

  tick(): void {
    this.raft.tick();
  }

  /**
   * How many upcoming ticks the driver may defer, provided that it delivers them before the next message; a follower
   * only counts them. They stop halfway to the earliest election, so that a paused process that catches up on them
   * still hears from its leader in time.
   */
  emptyTicks(): number {
    const { role, lead, electionTimeout, electionElapsed } = this.raft;
    return role === "StateFollower" && lead !== NONE
      ? Math.max(0, Math.floor(electionTimeout / 2) - electionElapsed)
      : 0;
  }

  /** Starts an election immediately. Ignored by a leader and by a node that is not promotable. */
  campaign(): void {
    this.raft.step(newMessage(MessageType.MsgHup, NONE));
  }

  /** @throws RaftError "raft.proposal_dropped" without a leader, during a transfer, over quota */
  propose(data: Buffer): void {
    this.proposeBatch([{ term: 0, index: 0, type: EntryType.EntryNormal, data }]);
  }

  /**
   * Proposes several entries atomically, in one round of messages. The leader assigns their terms and indexes.
   * @throws RaftError "raft.proposal_dropped"; InvariantError on an empty batch
   */
  proposeBatch(entries: Entry[]): void {
    const message = newMessage(MessageType.MsgProp, NONE);
    message.from = this.raft.id;
    message.entries = entries;
    this.stepOrThrow(message);
  }

  /**
   * Proposes a configuration change; undefined proposes leaving a joint configuration. A change that is not allowed now
   * becomes an empty entry.
   * @throws RaftError "raft.proposal_dropped"
   */
  proposeConfChange(change: AnyConfChange | undefined): void {
    const message = newMessage(MessageType.MsgProp, NONE);
    message.entries = [confChangeEntry(change)];
    this.stepOrThrow(message);
  }

  /**
   * The driver must call this when it applies a committed configuration change, unless it rejects the change.
   * @returns the new membership, to be stored with the next snapshot
   * @throws InvariantError if the change is invalid for the active configuration
   */
  applyConfChange(change: AnyConfChange): ConfState {
    return this.raft.applyConfChange(change);
  }

  /**
   * Handles a message from a peer or a response from a storage thread. The message is not modified and may be delivered
   * again. Messages that claim to come from a storage thread are trusted, so the transport must reject them.
   * @throws RaftError "raft.step_local_message" | "raft.step_peer_not_found" | "raft.proposal_dropped"
   */
  step(message: Message): void {
    if (!isStorageThread(message.from)) {
      if (isLocalMessage(message.type)) throw new RaftError("raft.step_local_message");
      if (isResponseMessage(message.type) && !this.raft.tracker.progress.has(message.from)) {
        throw new RaftError("raft.step_peer_not_found");
      }
    }
    this.stepOrThrow(message);
  }

  /** Whether `ready()` would return any work. */
  hasReady(): boolean {
    const { raft } = this;
    const { log } = raft;
    return (
      raft.outbox.length > 0 ||
      raft.outboxAfterAppend.length > 0 ||
      log.hasNextEntries() ||
      log.hasNextCommitted(!this.asynchronous) ||
      this.hardStateChanged() ||
      this.softStateChanged() ||
      raft.readStates.length > 0 ||
      log.nextSnapshot() !== undefined
    );
  }

  /**
   * Returns all pending work, which counts as in progress from then on.
   * @throws InvariantError if the last Ready was not acknowledged by `advance` (without asynchronous storage writes)
   */
  ready(): Ready {
    const { raft } = this;
    const { log } = raft;
    const entries = log.nextEntries();
    const committedEntries = log.nextCommitted(!this.asynchronous);
    const snapshot = log.nextSnapshot();
    const ready: Ready = {
      softState: this.softStateChanged() ? { lead: raft.lead, role: raft.role } : undefined,
      hardState: this.hardStateChanged() ? raft.hardState() : undefined,
      readStates: raft.readStates,
      entries,
      snapshot,
      committedEntries,
      messages: raft.outbox,
      mustSync: entries.length > 0 || raft.vote !== this.shownVote || raft.term !== this.shownTerm,
    };
    if (this.asynchronous) this.queueStorageWork(ready);
    else this.queueForAdvance(ready);
    this.accept(ready);
    return ready;
  }

  /**
   * Acknowledges that the last Ready was written, sent and applied. With asynchronous storage writes, response messages
   * do this instead.
   * @throws InvariantError with asynchronous storage writes
   */
  advance(): void {
    if (this.asynchronous) this.raft.fail("Advance must not be called when using AsyncStorageWrites");
    const steps = this.onAdvance;
    this.onAdvance = [];
    for (const message of steps) this.raft.step(message);
  }

  /** The full status. It copies data, so it is meant for the UI and not for every Ready. */
  status(): Status {
    return statusOf(this.raft);
  }

  /** Index of the last entry of the log, durable or not. */
  get lastIndex(): number {
    return this.raft.log.lastIndex();
  }

  basicStatus(): BasicStatus {
    return basicStatusOf(this.raft);
  }

  /** Visits all tracked members in ascending order of ID. The Progress is the live object and must not be modified. */
  visitProgress(visit: (id: bigint, progress: Readonly<Progress>) => void): void {
    for (const [id, progress] of this.raft.tracker.members) visit(id, progress);
  }

  /** Reports that a message to `id` could not be sent. */
  reportUnreachable(id: bigint): void {
    const message = newMessage(MessageType.MsgUnreachable, NONE);
    message.from = id;
    this.raft.step(message);
  }

  /**
   * Reports whether the snapshot for `id` was delivered. Required: the leader pauses replication to `id` until then.
   */
  reportSnapshot(id: bigint, failed: boolean): void {
    const message = newMessage(MessageType.MsgSnapStatus, NONE);
    message.from = id;
    message.reject = failed;
    this.raft.step(message);
  }

  /** Asks the leader, local or remote, to transfer leadership to `id` (thesis 3.10). */
  transferLeader(id: bigint): void {
    const message = newMessage(MessageType.MsgTransferLeader, NONE);
    message.from = id;
    this.raft.step(message);
  }

  /**
   * Makes a follower forget its leader but keep its term and vote, so that it can grant votes and pre-votes before its
   * election timeout.
   */
  forgetLeader(): void {
    this.raft.step(newMessage(MessageType.MsgForgetLeader, NONE));
  }

  /**
   * Requests a ReadState with this context in a later Ready. The request can be lost (no leader, dropped message), so
   * the caller must retry.
   */
  readIndex(context: Buffer): void {
    const message = newMessage(MessageType.MsgReadIndex, NONE);
    message.entries = [{ term: 0, index: 0, type: EntryType.EntryNormal, data: context }];
    this.raft.step(message);
  }

  /** For fault injection and step mode: sets the election timeout in ticks, until the term or role changes. */
  setRandomizedElectionTimeout(ticks: number): void {
    this.raft.randomizedElectionTimeout = ticks;
  }

  private stepOrThrow(message: Message): void {
    const refusal = this.raft.step(message);
    if (refusal !== undefined) throw new RaftError(refusal);
  }

  private softStateChanged(): boolean {
    return this.raft.lead !== this.shownLead || this.raft.role !== this.shownRole;
  }

  private hardStateChanged(): boolean {
    const { raft } = this;
    return raft.log.committed !== this.shownCommit || raft.term !== this.shownTerm || raft.vote !== this.shownVote;
  }

  /** Converts the writes and applies in `ready` into messages to the storage threads. */
  private queueStorageWork(ready: Ready): void {
    const { raft } = this;
    const { hardState, snapshot } = ready;
    const responses = raft.outboxAfterAppend;
    if (ready.entries.length > 0 || hardState !== undefined || snapshot !== undefined || responses.length > 0) {
      const write = newMessage(MessageType.MsgStorageAppend, APPEND_THREAD);
      write.from = raft.id;
      write.entries = ready.entries;
      // The fields stay zero if the hard state did not change, so the append thread saves none.
      if (hardState !== undefined) {
        write.term = hardState.term;
        write.vote = hardState.vote;
        write.commit = hardState.commit;
      }
      write.snapshot = snapshot;
      write.responses = responses;
      const written = this.writtenResponse(ready);
      // This goes after the leader's self-acknowledgment, whose term lookup is faster while the entries are unstable.
      if (written !== undefined) responses.push(written);
      ready.messages.push(write);
    }
    if (ready.committedEntries.length > 0) {
      const apply = newMessage(MessageType.MsgStorageApply, APPLY_THREAD);
      apply.from = raft.id;
      apply.entries = ready.committedEntries;
      apply.responses = [this.appliedResponse(ready)];
      ready.messages.push(apply);
    }
  }

  private queueForAdvance(ready: Ready): void {
    const { raft } = this;
    if (this.onAdvance.length > 0) raft.fail("two accepted Ready structs without call to Advance");
    for (const message of raft.outboxAfterAppend) {
      if (message.to === raft.id) this.onAdvance.push(message);
      else ready.messages.push(message);
    }
    const written = this.writtenResponse(ready);
    if (written !== undefined) this.onAdvance.push(written);
    if (ready.committedEntries.length > 0) this.onAdvance.push(this.appliedResponse(ready));
  }

  /**
   * The append thread's confirmation that all entries passed to it so far are stable. It carries the last entry's ID
   * and the current term. If the term has advanced by the time it arrives, it is ignored, because another leader's
   * entries may be being written at the same indexes. For that reason, writes without entries also get one while any
   * entries are unstable: the first in a term replaces the ignored ones.
   */
  private writtenResponse(ready: Ready): Message | undefined {
    const { raft } = this;
    const unstable = raft.log.hasUnstableEntries();
    if (!unstable && ready.snapshot === undefined) return undefined;
    const response = newMessage(MessageType.MsgStorageAppendResp, raft.id);
    response.from = APPEND_THREAD;
    response.term = raft.term;
    if (unstable) {
      const last = raft.log.last();
      response.index = last.index;
      response.logTerm = last.term;
    }
    response.snapshot = ready.snapshot;
    return response;
  }

  /** Carries no term, because committed entries are valid in any term. */
  private appliedResponse(ready: Ready): Message {
    const response = newMessage(MessageType.MsgStorageApplyResp, this.raft.id);
    response.from = APPLY_THREAD;
    response.entries = ready.committedEntries;
    return response;
  }

  private accept(ready: Ready): void {
    const { raft } = this;
    this.shownLead = raft.lead;
    this.shownRole = raft.role;
    this.shownTerm = raft.term;
    this.shownVote = raft.vote;
    this.shownCommit = raft.log.committed;
    raft.readStates = [];
    raft.outbox = [];
    raft.outboxAfterAppend = [];
    raft.log.unstable.acceptInProgress();
    const { committedEntries } = ready;
    if (committedEntries.length > 0) {
      const index = committedEntries[committedEntries.length - 1]!.index;
      raft.log.acceptApplying(index, encodedSize(committedEntries), !this.asynchronous);
    }
  }
}
