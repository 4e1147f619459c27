/**
 * The leader's side of log replication: appends proposals, sends entries and snapshots, and counts acknowledgments
 * (Raft 5.3).
 */
import { idHex } from "../../base/proto/id-hex.ts";
import { MessageType, type Entry, type Message } from "../../base/proto/gen/raftpb.ts";
import { payloadSize } from "./entry-size.ts";
import { InvariantError, isRaftError } from "./errors.ts";
import { describeProgress } from "./format.ts";
import type { Progress } from "./progress.ts";
import { releaseEarlyReads } from "./read-index.ts";
import type { RaftState } from "./state.ts";
import { isEmptySnapshot, newMessage } from "./types.ts";

/**
 * Appends proposals to the leader's log with their term and index. The input entries are not modified.
 * @returns false if the limit on uncommitted bytes would be exceeded; a proposal is always accepted if nothing is
 *   uncommitted
 */
export function appendProposals(raft: RaftState, proposals: readonly Entry[]): boolean {
  const size = payloadSize(proposals);
  if (raft.uncommittedSize > 0 && size > 0 && raft.uncommittedSize + size > raft.maxUncommittedSize) {
    if (raft.isLogEnabled("warn")) {
      const text = `${raft.hexId} appending new entries to log would exceed uncommitted entry size limit; dropping proposal`;
      raft.logger.log("warn", text);
    }
    return false;
  }
  raft.uncommittedSize += size;
  const { term } = raft;
  let index = raft.log.lastIndex();
  const entries: Entry[] = [];
  for (const { type, data } of proposals) entries.push({ term, index: ++index, type, data });
  // The leader acknowledges its own entries like a follower, once its write is durable.
  const ack = newMessage(MessageType.MsgAppResp, raft.id);
  ack.index = raft.log.append(entries);
  raft.send(ack);
  return true;
}

/** Applied entries no longer count against the limit on uncommitted bytes. */
export function reduceUncommittedSize(raft: RaftState, bytes: number): void {
  raft.uncommittedSize = Math.max(0, raft.uncommittedSize - bytes);
}

/** Sends a MsgApp to all other members that are not paused, even if it has no entries. */
export function broadcastAppend(raft: RaftState): void {
  for (const [id, progress] of raft.tracker.members) if (id !== raft.id) sendAppend(raft, id, progress, true);
}

/**
 * Sends a follower its missing entries, within the message size and window limits, or a snapshot if they are compacted.
 * @param evenIfEmpty an empty MsgApp still carries the commit index, and makes a probed follower respond
 * @returns whether a message was sent
 */
export function sendAppend(raft: RaftState, to: bigint, progress: Progress, evenIfEmpty: boolean): boolean {
  if (progress.paused) return false;
  const { log } = raft;
  const prevIndex = progress.next - 1;
  const prevTerm = log.term(prevIndex);
  if (prevTerm === undefined) return sendSnapshot(raft, to, progress);
  let entries: Entry[] | undefined = [];
  // With a full window, only empty messages are sent. If all in-flight messages were lost, the response to an empty one
  // restarts replication.
  if (progress.state !== "StateReplicate" || !progress.inflights.full) {
    entries = log.entriesFrom(progress.next, raft.maxMessageSize);
  }
  if (!evenIfEmpty && (entries === undefined || entries.length === 0)) return false;
  if (entries === undefined) return sendSnapshot(raft, to, progress);

  const message = newMessage(MessageType.MsgApp, to);
  message.index = prevIndex;
  message.logTerm = prevTerm;
  message.entries = entries;
  message.commit = log.committed;
  raft.send(message);
  progress.sentEntries(entries.length, payloadSize(entries));
  progress.sentCommit(log.committed);
  return true;
}

function sendSnapshot(raft: RaftState, to: bigint, progress: Progress): boolean {
  const debug = raft.isLogEnabled("debug");
  if (!progress.recentActive) {
    if (debug) raft.logger.log("debug", `ignore sending snapshot to ${idHex(to)} since it is not recently active`);
    return false;
  }
  let snapshot;
  try {
    snapshot = raft.log.snapshot();
  } catch (error) {
    if (!isRaftError(error, "raft.snapshot_temporarily_unavailable")) throw error;
    if (debug) {
      const text = `${raft.hexId} failed to send snapshot to ${idHex(to)} because snapshot is temporarily unavailable`;
      raft.logger.log("debug", text);
    }
    return false;
  }
  if (isEmptySnapshot(snapshot)) throw new InvariantError("need non-empty snapshot");
  const { index, term } = snapshot.metadata;
  if (debug) {
    const where = `[firstindex: ${raft.log.firstIndex()}, commit: ${raft.log.committed}]`;
    const what = `sent snapshot[index: ${index}, term: ${term}] to ${idHex(to)} [${describeProgress(progress)}]`;
    raft.logger.log("debug", `${raft.hexId} ${where} ${what}`);
  }
  progress.becomeSnapshot(index);
  if (debug) {
    const text = `${raft.hexId} paused sending replication messages to ${idHex(to)} [${describeProgress(progress)}]`;
    raft.logger.log("debug", text);
  }
  const message = newMessage(MessageType.MsgSnap, to);
  message.snapshot = snapshot;
  raft.send(message);
  return true;
}

/**
 * Commits the highest index that a quorum has stored, if its entry is from this term.
 * @returns whether the commit index advanced, in which case the caller should broadcast it
 */
export function commitByQuorum(raft: RaftState): boolean {
  return raft.log.tryCommit(raft.tracker.committed(), raft.term);
}

/** Handles a response to MsgApp or MsgSnap, including the leader's own. */
export function handleAppendResponse(raft: RaftState, message: Message, progress: Progress): void {
  progress.recentActive = true;
  if (message.reject) handleRejection(raft, message, progress);
  else handleAcknowledgement(raft, message, progress);
}

function handleRejection(raft: RaftState, message: Message, progress: Progress): void {
  const debug = raft.isLogEnabled("debug");
  if (debug) {
    const hint = `(rejected, hint: (index ${message.rejectHint}, term ${message.logTerm}))`;
    raft.logger.log(
      "debug",
      `${raft.hexId} received MsgAppResp${hint} from ${idHex(message.from)} for index ${message.index}`,
    );
  }
  let probe = message.rejectHint;
  if (message.logTerm > 0) {
    // The follower has logTerm at the hint, and terms never decrease along a log, so no leader entry with a greater
    // term can match at or before it. Skipping those entries takes one probe per term instead of one per entry.
    probe = raft.log.findConflictByTerm(message.rejectHint, message.logTerm).index;
  }
  if (!progress.stepBack(message.index, probe)) return;
  if (debug) {
    const text = `${raft.hexId} decreased progress of ${idHex(message.from)} to [${describeProgress(progress)}]`;
    raft.logger.log("debug", text);
  }
  if (progress.state === "StateReplicate") progress.becomeProbe();
  sendAppend(raft, message.from, progress, true);
}

function handleAcknowledgement(raft: RaftState, message: Message, progress: Progress): void {
  const { from, index } = message;
  // A repeated acknowledgment of the match index still stops probing, for example after ReportUnreachable.
  const useful = progress.acknowledge(index) || (progress.match === index && progress.state === "StateProbe");
  if (!useful) return;
  switch (progress.state) {
    case "StateProbe":
      progress.becomeReplicate();
      break;
    case "StateSnapshot":
      // It does not matter which snapshot the follower applied, as long as the leader's log continues from there.
      if (progress.match + 1 < raft.log.firstIndex()) break;
      if (raft.isLogEnabled("debug")) {
        const what = "recovered from needing snapshot, resumed sending replication messages to";
        raft.logger.log("debug", `${raft.hexId} ${what} ${idHex(from)} [${describeProgress(progress)}]`);
      }
      progress.becomeProbe();
      progress.becomeReplicate();
      break;
    case "StateReplicate":
      progress.inflights.freeUpTo(index);
  }

  const own = from === raft.id;
  if (commitByQuorum(raft)) {
    releaseEarlyReads(raft);
    broadcastAppend(raft);
  } else if (!own && progress.canBumpCommit(raft.log.committed)) {
    sendAppend(raft, from, progress, true);
  }
  // The window may now have capacity for several messages.
  if (!own) {
    let more = true;
    while (more) more = sendAppend(raft, from, progress, false);
  }

  if (from === raft.transferee && progress.match === raft.log.lastIndex()) {
    if (raft.isLogEnabled("info")) {
      raft.logger.log("info", `${raft.hexId} sent MsgTimeoutNow to ${idHex(from)} after received MsgAppResp`);
    }
    raft.send(newMessage(MessageType.MsgTimeoutNow, from));
  }
}
