/**
 * A member's Raft status (role, term, leader, commit index) and lifecycle (stopping, failed, removed). It is created
 * before the other components, which read it; `member.ts` updates it.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { type HardState } from "../../base/proto/gen/raftpb.ts";
import { type Role, NONE } from "../raft/index.ts";
import type { Log } from "./log.ts";
import { Signal } from "./consensus/signals.ts";
import type { Telemetry } from "./instrumentation/telemetry.ts";

/** A fatal error: a disk or database failure, or a violated invariant. No acknowledged write is lost. */
export class MemberFailure extends Error {
  override readonly name = "MemberFailure";
  readonly code = "server.failed";
}

/** Why a member exits without being asked to. */
export type MemberExitReason = { readonly kind: "removed" } | { readonly kind: "failed"; readonly error: Error };

/** Delay before a removed member exits, so that the others still learn that the removal is committed, ms. */
const LEAVING_MS = 1000;

export class RuntimeStatus {
  /** a different leader was elected */
  readonly leaderChanged = new Signal();
  /** a leader committed its first entry */
  readonly firstCommit = new Signal();
  lead = NONE;
  role: Role = "StateFollower";
  term = 0;
  vote = NONE;
  committed = 0;
  leaderChanges = 0;
  /** monotonic, ms */
  leadElectedAt = -Infinity;
  private readonly stop = new AbortController();
  /** aborted when the member stops */
  readonly stopping: AbortSignal = this.stop.signal;
  private finish: ((end: MemberExitReason) => void) | undefined;
  /** resolves when the member has failed or was removed, and must exit */
  readonly end: Promise<MemberExitReason> = new Promise((resolve) => {
    this.finish = resolve;
  });
  private leaving = false;
  private readonly pauses = new Set<Timer>();

  constructor(
    readonly memberId: bigint,
    private readonly parts: { readonly clock: Clock; readonly log: Log; readonly telemetry: Telemetry },
  ) {}

  get isLeader(): boolean {
    return this.lead === this.memberId;
  }

  /** @returns whether the commit index advanced */
  take({ term, vote, commit }: HardState): boolean {
    this.term = term;
    this.vote = vote;
    if (commit <= this.committed) return false;
    this.committed = commit;
    return true;
  }

  pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.parts.clock.after(ms, () => {
        this.pauses.delete(timer);
        resolve();
      });
      this.pauses.add(timer);
    });
  }

  /** Reports a fatal error. */
  fail(error: Error): void {
    if (this.stopping.aborted) return;
    const { telemetry, log } = this.parts;
    telemetry.timelineEvent("failed", this.term, error.message);
    log.error("fatal error; the member will exit", { error: error.message });
    this.finish?.({ kind: "failed", error: new MemberFailure(error.message, { cause: error }) });
  }

  /** Called when a peer reports that this member was removed, or when the removal is applied here. */
  leave(): void {
    if (this.stopping.aborted || this.leaving) return;
    this.leaving = true;
    const { log } = this.parts;
    log.warn("server error", { error: "the member has been permanently removed from the cluster" });
    log.warn("data-dir used by this member must be removed");
    void this.pause(LEAVING_MS).then(() => this.finish?.({ kind: "removed" }));
  }

  /** Signals `stopping` and cancels all pauses, which then never resolve. */
  abort(): void {
    this.stop.abort();
    for (const timer of this.pauses) timer.cancel();
  }
}
