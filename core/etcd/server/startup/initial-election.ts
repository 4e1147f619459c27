/**
 * Shortens a starting member's wait for a leader (etcd server/etcdserver/server.go, adjustTicks). With several peers
 * connected, it need not wait for the whole first election timeout. If a quorum is connected and no leader has been
 * heard from, the member with the smallest ID starts a pre-vote without waiting for its randomized timeout. This cannot
 * disrupt the cluster: members that do have a leader reject the pre-vote.
 */

/** How long after startup this applies, ms. */
const WINDOW_MS = 5000;
/** Polling interval, ms. */
const STEP_MS = 10;

export interface InitialElectionParts {
  readonly localId: bigint;
  readonly preVote: boolean;
  readonly electionTicks: number;
  readonly heartbeatMs: number;
  /**
   * how long a quorum must be connected without a leader being heard from; a leader's heartbeat would arrive in this
   * time
   */
  readonly silenceMs: number;
  /** monotonic ms */
  now(): number;
  pause(ms: number): Promise<void>;
  /** false once a leader is known, the member stops, or step mode pauses its clock */
  waiting(): boolean;
  voters(): readonly bigint[];
  inReach(id: bigint): boolean;
  activePeers(): number;
  campaign(): void;
  advanceTicks(ticks: number): void;
}

export async function speedUpInitialElection(parts: InitialElectionParts): Promise<void> {
  const begun = parts.now();
  let inReachSince: number | undefined;
  let advanced = false;
  while (parts.now() - begun < WINDOW_MS && parts.waiting()) {
    await parts.pause(STEP_MS);
    if (parts.preVote && campaignsFirst(parts)) {
      const now = parts.now();
      inReachSince ??= now;
      // a leader may have been heard from during the pause
      if (now - inReachSince >= parts.silenceMs && parts.waiting()) {
        parts.campaign();
        await parts.pause(parts.heartbeatMs);
      }
    } else inReachSince = undefined;
    if (!advanced && parts.activePeers() > 1) {
      advanced = true;
      parts.advanceTicks(parts.electionTicks - 2);
    }
  }
}

/** Whether a quorum is reachable and this member has the smallest ID in it. */
function campaignsFirst({ localId, voters, inReach }: InitialElectionParts): boolean {
  const all = voters();
  const reached = all.filter((id) => id === localId || inReach(id));
  return (
    reached.length > 1 &&
    2 * reached.length > all.length &&
    reached.includes(localId) &&
    reached.every((id) => id >= localId)
  );
}
