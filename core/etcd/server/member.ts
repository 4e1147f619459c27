/**
 * A running member (server/etcdserver/server.go): routes events from the Raft loop and the apply loop to the other
 * components, and starts and stops the background tasks. Client requests are handled in `requests/`; `start-member.ts`
 * wires everything together.
 */
import { ROOT_NAME } from "../auth/auth-store.ts";
import type { Checkpoint } from "../lease/lessor.ts";
import { NONE, type ReadState, type Role } from "../raft/index.ts";
import type { Wal } from "../wal/wal.ts";
import { AlarmType, LeaseCheckpointRequest } from "../../base/proto/gen/etcdserverpb.ts";
import {
  type ConfChange,
  ConfChangeType,
  type Entry,
  type HardState,
  type Message,
  MessageType,
  type Snapshot,
} from "../../base/proto/gen/raftpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import type { ApplyLoopListener } from "./consensus/apply-loop.ts";
import { AutoCompactor } from "./storage/auto-compaction.ts";
import type { CorruptionChecker } from "./storage/corruption-checker.ts";
import { speedUpInitialElection } from "./startup/initial-election.ts";
import type { MemberParts } from "./member-parts.ts";
import { electionTicks, requestTimeoutMs } from "./options.ts";
import { longestConnected } from "./requests/quorum-checks.ts";
import { raiseAlarm } from "./consensus/raise-alarm.ts";
import type { RaftLoopListener } from "./consensus/raft-loop.ts";
import { isInConfState, refuseDowngrade } from "./startup/recovery.ts";
import { isLower } from "./peers/semver.ts";
import type { Snapshots } from "./storage/snapshots.ts";
import type { VersionMonitor } from "./peers/version-monitor.ts";

/** Adds the components that only `Member` uses. */
interface OwnParts extends MemberParts {
  readonly wal: Wal;
  readonly snapshots: Snapshots;
  readonly versions: VersionMonitor;
  readonly corruption: CorruptionChecker;
}

export class Member implements RaftLoopListener, ApplyLoopListener {
  private compactor: AutoCompactor | undefined;
  private ready: (() => void) | undefined;
  /** resolves when the member has published its client URLs to the cluster */
  readonly published: Promise<void> = new Promise((resolve) => {
    this.ready = resolve;
  });
  private stopped: Promise<void> | undefined;
  private campaigned = false;
  private ledTerm = 0;
  /** the last leadership transfer reported; MsgTimeoutNow is sent again with every response from the transferee */
  private reportedTransfer = "";

  constructor(private readonly parts: OwnParts) {
    parts.loop.listen(this);
    parts.applying.listen(this);
  }

  /** Starts everything except the client listeners. */
  start(publish: () => Promise<void>): void {
    const {
      options,
      clock,
      log,
      loop,
      state,
      proposals,
      snapshots,
      versions,
      corruption,
      telemetry,
      memberId,
      status,
    } = this.parts;
    state.lessor.onExpired((ids) => this.revokeExpired(ids));
    if (options.gates.LeaseCheckpoint === true)
      state.lessor.onCheckpoint((checkpoints) => this.checkpointLeases(checkpoints));
    state.cluster.onMemberChange((change) => this.follow(change));
    state.cluster.onVersionChange((version, before) => {
      // this server version may not understand what a newer cluster writes from now on
      refuseDowngrade(version, options.version, log);
      log.info(before === undefined ? "set initial cluster version" : "updated cluster version", {
        "cluster-version": version,
        ...(before === undefined ? {} : { from: before }),
      });
      if (isLower(version, before)) {
        // an older version then starts from the snapshot and never reads the earlier entries that a newer one wrote
        log.info("Cluster version downgrade detected, forcing snapshot", {
          "prev-cluster-version": before,
          "new-cluster-version": version,
        });
        snapshots.force();
      }
      log.info("enabled capabilities for version", { "cluster-version": version.split(".").slice(0, 2).join(".") });
      versions.now();
    });
    proposals.start(loop);
    if (options.autoCompaction !== undefined) {
      const host = { revision: () => state.store.revision(), compact: (revision: number) => this.compactTo(revision) };
      this.compactor = new AutoCompactor(options.autoCompaction, host, clock, log);
      this.compactor.start();
    }
    loop.start();
    snapshots.start();
    versions.start();
    corruption.start(options.corruptCheckMs, options.compactHashCheckMs);
    telemetry.timelineEvent("started", status.term, `member ${idHex(memberId)} started`);
    // a removed member exits without waiting for a peer to report the removal
    if (state.cluster.isRemoved(memberId) && !isInConfState(memberId, this.parts.applying.confState)) status.leave();
    this.campaignAlone();
    this.speedUpInitialElection();
    void publish().then(() => {
      telemetry.timelineEvent("ready", status.term, "is ready to serve clients");
      this.ready?.();
    });
  }

  // ---- Raft loop

  onRole(lead: bigint, role: Role): void {
    const { state, log, telemetry, memberId, clock, status } = this.parts;
    const before = { lead: status.lead, role: status.role };
    status.lead = lead;
    status.role = role;
    if (role === "StateLeader") this.ledTerm = status.term;
    else if (before.role === "StateLeader")
      telemetry.timelineEvent(
        "stepped-down",
        status.term,
        `stepped down as leader (${status.term === this.ledTerm ? "lost quorum" : "saw a higher term"})`,
      );
    if (lead !== NONE && lead !== before.lead) {
      status.leaderChanges++;
      status.leadElectedAt = clock.monotonic();
      status.leaderChanged.notify();
      const text =
        before.lead === NONE
          ? `elected leader ${idHex(lead)}`
          : `changed leader from ${idHex(before.lead)} to ${idHex(lead)}`;
      log.info(`raft.node: ${idHex(memberId)} ${text} at term ${status.term}`, { logger: "raft" });
      if (lead === memberId) telemetry.timelineEvent("leader-elected", status.term, "was elected leader");
      else telemetry.timelineEvent("leader-followed", status.term, `follows leader ${idHex(lead)}`, lead);
    } else if (lead === NONE && before.lead !== NONE) {
      log.info(`raft.node: ${idHex(memberId)} lost leader ${idHex(before.lead)} at term ${status.term}`, {
        logger: "raft",
      });
      if (before.lead !== memberId)
        telemetry.timelineEvent("leader-lost", status.term, `lost leader ${idHex(before.lead)}`, before.lead);
    }
    if (role !== before.role && (role === "StateCandidate" || role === "StatePreCandidate")) {
      const action = role === "StateCandidate" ? "started an election" : "started a pre-vote";
      telemetry.timelineEvent("campaign", status.term, action + this.campaignCause(before.lead), before.lead);
    }
    if (!status.isLeader) state.lessor.demote();
    this.compactor?.setLeading(status.isLeader);
    telemetry.roleChanged();
  }

  /** The cause of an election, as a suffix for its timeline event; "" unless another member was the leader. */
  private campaignCause(oldLeader: bigint): string {
    const { loop, memberId, clock, status } = this.parts;
    if (oldLeader === NONE || oldLeader === memberId) return "";
    if (status.role === "StateCandidate" && loop.transferTerm === status.term - 1)
      return ` (leadership transfer from ${idHex(oldLeader)})`;
    return ` (no heartbeat from ${idHex(oldLeader)} for ${Math.round(clock.monotonic() - loop.leaderHeardAt)} ms)`;
  }

  onHardState(hard: HardState): void {
    const { telemetry, status } = this.parts;
    if (status.take(hard) && telemetry.wants("commit"))
      telemetry.pass({ kind: "commit", at: telemetry.now(), index: hard.commit });
    telemetry.touch();
  }

  onReadState(state: ReadState): void {
    this.parts.reads.onReadState(state);
  }

  onAppend(entries: readonly Entry[]): void {
    const { telemetry } = this.parts;
    if (!telemetry.watching) return;
    const last = this.parts.wal.lastIndex;
    const first = entries[0]!.index;
    if (first <= last) telemetry.pass({ kind: "truncation", at: telemetry.now(), fromIndex: first, toIndex: last });
    telemetry.entries(entries);
  }

  send(messages: readonly Message[]): void {
    for (const message of messages) if (message.type === MessageType.MsgTimeoutNow) this.reportTransfer(message);
    this.parts.transport.send(messages);
  }

  private reportTransfer({ to, term }: Message): void {
    const { telemetry, status } = this.parts;
    if (this.reportedTransfer !== `${term} ${to}`)
      telemetry.timelineEvent("hands-over", status.term, `started a leadership transfer to ${idHex(to)}`, to);
    this.reportedTransfer = `${term} ${to}`;
  }

  sendSnapshot(message: Message): void {
    const { snapshots, loop, state } = this.parts;
    if (state.cluster.isRemoved(message.to)) return;
    if (!snapshots.request(message)) {
      loop.reportSnapshot(message.to, false);
      return;
    }
    loop.betweenApplies(() => snapshots.sendWaiting());
  }

  apply(entries: readonly Entry[]): Promise<void> {
    return this.parts.applying.apply(entries);
  }

  onApplied(): void {
    this.parts.applying.settle();
    this.parts.snapshots.onApplied();
    this.campaignAlone();
  }

  saveSnapshot(snapshot: Snapshot): Promise<void> {
    return this.parts.snapshots.saveReceived(snapshot);
  }

  restore(snapshot: Snapshot): Promise<void> {
    return this.parts.snapshots.restore(snapshot);
  }

  onFailure(error: Error): void {
    this.parts.status.fail(error);
  }

  // ---- apply loop

  onFirstEntryOfTerm(): void {
    const { options, state, versions, status } = this.parts;
    status.firstCommit.notify();
    // all entries of earlier terms are applied, so this member can take over tracking lease expiry
    if (status.isLeader) state.lessor.promote(options.electionMs);
    versions.now();
  }

  onBatch(index: number): void {
    const { telemetry, state } = this.parts;
    if (telemetry.wants("applied"))
      telemetry.pass({ kind: "applied", at: telemetry.now(), index, revision: state.store.revision() });
    telemetry.touch();
  }

  async raiseNoSpace(): Promise<void> {
    await raiseAlarm(this.parts, this.parts.memberId, AlarmType.NOSPACE);
  }

  onSelfRemoved(): void {
    this.parts.status.leave();
  }

  onConfChange({ type, nodeId }: ConfChange): void {
    const { telemetry, status } = this.parts;
    if (type === ConfChangeType.ConfChangeRemoveNode)
      telemetry.timelineEvent("member-removed", status.term, `member ${idHex(nodeId)} was removed`);
    else if (type === ConfChangeType.ConfChangeAddLearnerNode)
      telemetry.timelineEvent("member-added", status.term, `learner ${idHex(nodeId)} was added`);
    else if (type === ConfChangeType.ConfChangeAddNode)
      telemetry.timelineEvent("member-added", status.term, `voter ${idHex(nodeId)} was added`);
  }

  // ---- shutdown

  /** Shuts down gracefully: transfers leadership, lets in-flight work finish, and closes the files. */
  shutDown(transferLeadership: boolean): Promise<void> {
    this.stopped ??= this.close(transferLeadership);
    return this.stopped;
  }

  private async close(transferLeadership: boolean): Promise<void> {
    const {
      telemetry,
      loop,
      proposals,
      reads,
      transport,
      snapshots,
      versions,
      corruption,
      state,
      wal,
      log,
      passwords,
      status,
    } = this.parts;
    telemetry.timelineEvent("stopping", status.term, "is shutting down");
    if (transferLeadership) await this.transferLeadershipOnStop();
    status.abort();
    this.compactor?.stop();
    versions.stop();
    corruption.stop();
    reads.stop();
    proposals.stop();
    await passwords.close();
    await loop.stop();
    await transport.stop();
    await snapshots.stop();
    // a write failure has been reported already; close the files anyway
    for (const [name, closing] of [
      ["WAL", wal.close()],
      ["backend", state.close()],
    ] as const) {
      await closing.catch((error: Error) => log.warn(`failed to close ${name}`, { error: error.message }));
    }
    telemetry.stop();
  }

  private async transferLeadershipOnStop(): Promise<void> {
    const { state, transport, memberId, log, options, status, leadership } = this.parts;
    if (!status.isLeader || state.cluster.votingMembers().length < 2) {
      log.info(
        status.isLeader
          ? "skipped leadership transfer for single voting member cluster"
          : "skipped leadership transfer; local server is not leader",
      );
      return;
    }
    const to = longestConnected(state.cluster.members(), memberId, (id) => transport.activeSince(id));
    if (to === undefined || !(await leadership.transfer(to, status.stopping, requestTimeoutMs(options))))
      log.warn("leadership transfer failed", { "local-member-id": idHex(memberId) });
  }

  // ---- background tasks

  /** The only voter need not wait for an election timeout, because no other member can become leader. */
  private campaignAlone(): void {
    const { state, loop, memberId, status } = this.parts;
    if (this.campaigned || status.lead !== NONE) return;
    const voters = state.cluster.votingMembers();
    if (voters.length !== 1 || voters[0]!.id !== memberId) return;
    this.campaigned = true;
    loop.campaign();
  }

  private speedUpInitialElection(): void {
    const { options, transport, loop, clock, state, memberId, status } = this.parts;
    if (!options.initialElectionTickAdvance) return;
    void speedUpInitialElection({
      localId: memberId,
      preVote: options.preVote,
      electionTicks: electionTicks(options),
      heartbeatMs: options.heartbeatMs,
      // a new cluster has no leader whose heartbeat could arrive
      silenceMs: options.newCluster && status.committed === 0 ? 0 : 1.5 * options.heartbeatMs,
      now: () => clock.monotonic(),
      pause: (ms) => status.pause(ms),
      waiting: () =>
        !status.stopping.aborted && status.lead === NONE && status.role === "StateFollower" && !loop.isStepping,
      voters: () => state.cluster.votingMembers().map(({ id }) => id),
      inReach: (id) => transport.activeSince(id) !== undefined,
      activePeers: () => transport.activePeers(),
      campaign: () => loop.campaign(),
      advanceTicks: (ticks) => loop.tick(ticks),
    });
  }

  private follow(change: {
    readonly kind: string;
    readonly member?: { readonly id: bigint; readonly peerUrls: readonly string[] };
    readonly id?: bigint;
  }): void {
    const { transport, memberId } = this.parts;
    if (change.kind === "removed") {
      if (change.id !== memberId) transport.removePeer(change.id!);
      return;
    }
    const { id, peerUrls } = change.member!;
    if (id === memberId) return;
    if (change.kind === "added") transport.addPeer(id, peerUrls);
    else transport.updatePeer(id, peerUrls);
  }

  /** @throws EtcdError if the checkpoints were not applied */
  private async checkpointLeases(checkpoints: readonly Checkpoint[]): Promise<void> {
    const { proposals } = this.parts;
    const leaseCheckpoint = LeaseCheckpointRequest.create({
      checkpoints: checkpoints.map(({ id, remainingTtlSeconds }) => ({ ID: id, remainingTTL: remainingTtlSeconds })),
    });
    const { error } = await proposals.propose({ leaseCheckpoint });
    if (error !== undefined) throw error;
  }

  private revokeExpired(leases: readonly bigint[]): void {
    const { proposals, log, state, meters, status, leadership } = this.parts;
    void leadership.ensure().then((leading) => {
      if (!leading) {
        log.warn("Ignore the lease revoking request because current member isn't a leader");
        return;
      }
      for (const ID of leases) {
        const { auth } = state;
        // revoke as root, because the attached keys may belong to any user
        const info = auth.enabled ? { username: ROOT_NAME, revision: auth.revision } : undefined;
        meters.leases.expired++;
        proposals.propose({ leaseRevoke: { ID } }, info).catch((error: Error) => {
          if (!status.stopping.aborted)
            log.warn("failed to revoke lease", { "lease-id": idHex(ID), error: error.message });
        });
      }
    });
  }

  private async compactTo(revision: number): Promise<void> {
    const result = await this.parts.proposals.propose({ compaction: { revision, physical: false } });
    if (result.error !== undefined) throw result.error;
  }
}
