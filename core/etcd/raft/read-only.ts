/**
 * Reads that wait for the leader to confirm its leadership (Raft 8, thesis 6.4). Each heartbeat carries the number of
 * reads queued so far, and a quorum of responses that echo n confirms the first n. etcd 3.6 sends the request's own
 * context instead; followers only echo it, so the two interoperate.
 */
import type { Message } from "../../base/proto/gen/raftpb.ts";
import { jointCommittedIndex, type JointVoters } from "./quorum.ts";

/** One read with the commit index at its arrival. */
export interface PendingRead {
  readonly request: Message;
  readonly index: number;
}

const CONTEXT_BYTES = 8;

export class ReadOnlyQueue {
  private acks = new Map<bigint, number>();
  private waiting: PendingRead[] = [];
  /** The number of reads confirmed so far. The positions of the waiting reads follow it. */
  private confirmed = 0;

  private readonly ackOf = (id: bigint): number | undefined => this.acks.get(id);

  get pending(): number {
    return this.waiting.length;
  }

  /** Drops all reads, as a node does in each new term. */
  reset(): void {
    this.acks = new Map();
    this.waiting = [];
    this.confirmed = 0;
  }

  add(request: Message, commit: number): void {
    this.waiting.push({ request, index: commit });
  }

  /**
   * The position that a heartbeat round started now will confirm, as 8 little-endian bytes; undefined if no read waits.
   */
  heartbeatContext(): Buffer | undefined {
    if (this.waiting.length === 0) return undefined;
    const context = Buffer.allocUnsafe(CONTEXT_BYTES);
    context.writeBigUInt64LE(BigInt(this.position));
    return context;
  }

  /** Records the leader's own acknowledgment of all waiting reads. */
  acknowledgeSelf(id: bigint): void {
    if (this.waiting.length > 0) this.acks.set(id, this.position);
  }

  /** Records an echoed context. One that this leader did not send (wrong length or future position) is ignored. */
  acknowledge(from: bigint, context: Buffer): void {
    if (context.length !== CONTEXT_BYTES) return;
    const position = Number(context.readBigUInt64LE());
    if (position <= this.position && position > (this.acks.get(from) ?? 0)) this.acks.set(from, position);
  }

  /** Removes and returns the reads that a quorum has confirmed. */
  takeConfirmed(voters: JointVoters): PendingRead[] {
    const position = Math.min(jointCommittedIndex(voters, this.ackOf), this.position);
    if (position <= this.confirmed) return [];
    const count = position - this.confirmed;
    this.confirmed = position;
    return this.waiting.splice(0, count);
  }

  private get position(): number {
    return this.confirmed + this.waiting.length;
  }
}
