/**
 * The leader's view of one follower, and the state machine for its flow control (etcd raft, tracker/progress.go).
 * Probe: send one MsgApp, then wait. Replicate: send optimistically within the in-flight window. Snapshot: wait until
 * the snapshot is applied.
 */
import { InvariantError } from "./errors.ts";
import { Inflights } from "./inflights.ts";

/** The names that etcd prints. */
export type ProgressState = "StateProbe" | "StateReplicate" | "StateSnapshot";

export interface InflightLimits {
  readonly maxMessages: number;
  readonly maxBytes: number;
}

export class Progress {
  /** The index up to which the follower's log is known to match the leader's. */
  match = 0;
  /** The next index to send; always above `match`. Entries between the two are in flight. */
  next: number;
  state: ProgressState = "StateProbe";
  /** The index of the snapshot being sent, or 0. */
  pendingSnapshot = 0;
  /** Whether the follower has responded since the last quorum check. */
  recentActive = false;
  /** Send no MsgApp until the follower responds: a probe is in flight, or the window is full. */
  flowPaused = false;
  /** The highest commit index sent to the follower. */
  private sentCommitIndex = 0;

  constructor(
    next: number,
    readonly inflights: Inflights,
    readonly isLearner: boolean,
  ) {
    this.next = next;
  }

  static create(next: number, limits: InflightLimits, isLearner: boolean): Progress {
    return new Progress(next, new Inflights(limits.maxMessages, limits.maxBytes), isLearner);
  }

  /** A copy with a different learner flag, which shares the in-flight window. */
  withLearner(isLearner: boolean): Progress {
    const copy = new Progress(this.next, this.inflights, isLearner);
    copy.match = this.match;
    copy.state = this.state;
    copy.pendingSnapshot = this.pendingSnapshot;
    copy.recentActive = this.recentActive;
    copy.flowPaused = this.flowPaused;
    copy.sentCommitIndex = this.sentCommitIndex;
    return copy;
  }

  /** Resets the progress, as a node does in each new term. */
  restart(match: number, next: number): void {
    this.enter("StateProbe");
    this.match = match;
    this.next = next;
    this.recentActive = false;
    this.sentCommitIndex = 0;
  }

  /** True while no entries may be sent. */
  get paused(): boolean {
    return this.state === "StateSnapshot" || this.flowPaused;
  }

  get inflightCount(): number {
    return this.inflights.count;
  }

  get inflightFull(): boolean {
    return this.inflights.full;
  }

  becomeProbe(): void {
    // Assume that a delivered snapshot was applied, and probe after it.
    const base = this.state === "StateSnapshot" ? Math.max(this.match, this.pendingSnapshot) : this.match;
    this.enter("StateProbe");
    this.next = base + 1;
    this.sentCommitIndex = Math.min(this.sentCommitIndex, base);
  }

  becomeReplicate(): void {
    this.enter("StateReplicate");
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.enter("StateSnapshot");
    this.pendingSnapshot = index;
    this.next = index + 1;
    this.sentCommitIndex = index;
  }

  /**
   * Records a sent MsgApp with `count` entries (`bytes` of payload) starting at `next`.
   * @throws InvariantError while a snapshot is pending
   */
  sentEntries(count: number, bytes: number): void {
    if (this.state === "StateReplicate") {
      if (count > 0) {
        this.next += count;
        this.inflights.add(this.next - 1, bytes);
      }
      // With a full window this message acts as a probe: pause until the follower responds.
      this.flowPaused = this.inflights.full;
    } else if (this.state === "StateProbe") {
      if (count > 0) this.flowPaused = true;
    } else {
      throw new InvariantError(`sending append in unhandled state ${this.state}`);
    }
  }

  sentCommit(index: number): void {
    this.sentCommitIndex = index;
  }

  /** Whether sending `commit` could advance the follower's commit index beyond what was already sent. */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommitIndex && this.sentCommitIndex < this.next - 1;
  }

  /** Records an acknowledgment of `index`; returns false if it is stale. */
  acknowledge(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    if (this.next <= index) this.next = index + 1;
    this.flowPaused = false;
    return true;
  }

  /**
   * Handles the rejection of a MsgApp whose previous index was `rejected`; the logs may match at `hint`.
   * @returns false if the rejection is stale (reordered or duplicated) and nothing changed
   */
  stepBack(rejected: number, hint: number): boolean {
    if (this.state === "StateReplicate") {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
    } else {
      // Probes are sent one at a time, so a current rejection must refer to the last one.
      if (rejected !== this.next - 1) return false;
      this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
      this.flowPaused = false;
    }
    this.sentCommitIndex = Math.min(this.sentCommitIndex, this.next - 1);
    return true;
  }

  private enter(state: ProgressState): void {
    this.flowPaused = false;
    this.pendingSnapshot = 0;
    this.state = state;
    this.inflights.reset();
  }
}
