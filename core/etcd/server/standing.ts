/**
 * How a member stands: its place in raft, whether it goes on, and how it came to its end. Made before its other parts, which read it;
 * `member.ts` keeps it up to date.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { type HardState } from "../../base/proto/gen/raftpb.ts";
import { type Role, NONE } from "../raft/index.ts";
import type { Log } from "./log.ts";
import { Signal } from "./signals.ts";
import type { Telemetry } from "./telemetry.ts";

/** The member cannot go on: disk, database or an invariant. Nothing that was acknowledged is lost by it. */
export class MemberFailure extends Error {
  override readonly name = "MemberFailure";
  readonly code = "server.failed";
}

/** How a member came to its end by itself. */
export type MemberEnd = { readonly kind: "removed" } | { readonly kind: "failed"; readonly error: Error };

/** The others must still hear that its removal is committed here, ms. */
const LEAVING_MS = 1000;

export class Standing {
  /** another leader than before was elected */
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
  private finish: ((end: MemberEnd) => void) | undefined;
  /** resolves when the member ends by itself */
  readonly end: Promise<MemberEnd> = new Promise((resolve) => {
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

  /** @returns whether more is committed than before */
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

  /** It cannot go on. */
  fail(error: Error): void {
    if (this.stopping.aborted) return;
    const { telemetry, log } = this.parts;
    telemetry.happening("failed", this.term, error.message);
    log.error("the member cannot go on", { error: error.message });
    this.finish?.({ kind: "failed", error: new MemberFailure(error.message, { cause: error }) });
  }

  /** A peer has answered that this member was removed, or its removal was applied here. */
  leave(): void {
    if (this.stopping.aborted || this.leaving) return;
    this.leaving = true;
    const { log } = this.parts;
    log.warn("server error", { error: "the member has been permanently removed from the cluster" });
    log.warn("data-dir used by this member must be removed");
    void this.pause(LEAVING_MS).then(() => this.finish?.({ kind: "removed" }));
  }

  /** Nobody waits any more. */
  abort(): void {
    this.stop.abort();
    for (const timer of this.pauses) timer.cancel();
  }
}
