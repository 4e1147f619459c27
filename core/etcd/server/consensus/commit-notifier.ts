/**
 * Delays a leader's empty MsgApps, which notify followers of a new commit index.
 *
 * No client of the leader waits for such a notification, so it is held in case entries for that follower come next and
 * carry the commit index instead. If none do, it is sent two milliseconds later. Sequential puts then cost a follower
 * one message each instead of two. If a follower forwarded the proposal, its client does wait, so the notification is
 * sent at the end of the turn, after the leader's own responses.
 *
 * Reads are not delayed: the heartbeats that confirm a read index also carry the commit index. Safety does not depend
 * on any of this, because Raft already tolerates lost and delayed messages.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { Message } from "../../../base/proto/gen/raftpb.ts";

/** How long a notification waits for entries that replace it, ms. */
const DELAY_MS = 2;

export class CommitNotifier {
  /** the latest held notification, by peer */
  private readonly held = new Map<bigint, Message>();
  private timer: Timer | undefined;
  /** a flush is scheduled for the end of this turn */
  private flushSoon = false;
  /** last log index after the most recent proposal that a follower forwarded */
  private forwardedIndex = 0;
  /** highest commit index that a flush has sent */
  private notifiedIndex = 0;
  private stopped = false;

  constructor(
    private readonly clock: Clock,
    private readonly soon: (run: () => void) => void,
    private readonly send: (messages: readonly Message[]) => void,
  ) {}

  /** A follower's client is waiting for an entry at or below `index`. */
  onForwarded(index: number): void {
    this.forwardedIndex = index;
  }

  /** Holds an empty MsgApp, replacing any earlier one for the same peer. */
  hold(message: Message): void {
    this.held.set(message.to, message);
    if (this.flushSoon) return;
    if (this.forwardedIndex > this.notifiedIndex) {
      this.flushSoon = true;
      this.soon(this.flush);
    } else this.timer ??= this.clock.after(DELAY_MS, this.flush);
  }

  /** Discards the peer's notification, because entries that carry the commit index are being sent to it. */
  discard(peer: bigint): void {
    if (this.held.delete(peer) && this.held.size === 0) this.cancelTimer();
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  private readonly flush = (): void => {
    this.cancelTimer();
    this.flushSoon = false;
    const messages = [...this.held.values()];
    this.held.clear();
    if (messages.length === 0 || this.stopped) return;
    for (const { commit } of messages) this.notifiedIndex = Math.max(this.notifiedIndex, commit);
    this.send(messages);
  };

  private cancelTimer(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }
}
