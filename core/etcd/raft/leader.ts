/** Message handling for the leader (Raft 5.3, 6; thesis 3.10, 6.2, 6.4). */
import { idHex } from "../../base/proto/id-hex.ts";
import { MessageType, type Message } from "../../base/proto/gen/raftpb.ts";
import { admitConfChanges } from "./configuration.ts";
import type { RaftErrorCode } from "./errors.ts";
import { describeProgress } from "./format.ts";
import { broadcastHeartbeat } from "./heartbeat.ts";
import type { Progress } from "./progress.ts";
import { handleReadEcho, handleReadIndex } from "./read-index.ts";
import { appendProposals, broadcastAppend, handleAppendResponse, sendAppend } from "./replication.ts";
import type { RaftState } from "./state.ts";
import { newMessage, NONE } from "./types.ts";

/** @returns an error code, or undefined if the message was handled */
export function stepLeader(raft: RaftState, message: Message): RaftErrorCode | undefined {
  switch (message.type) {
    case MessageType.MsgBeat:
      broadcastHeartbeat(raft);
      return undefined;
    case MessageType.MsgCheckQuorum:
      checkQuorum(raft);
      return undefined;
    case MessageType.MsgProp:
      return propose(raft, message);
    case MessageType.MsgReadIndex:
      handleReadIndex(raft, message);
      return undefined;
    case MessageType.MsgForgetLeader:
      return undefined;
    default:
      stepFromMember(raft, message);
      return undefined;
  }
}

function stepFromMember(raft: RaftState, message: Message): void {
  const progress = raft.tracker.progress.get(message.from);
  if (progress === undefined) {
    if (raft.isLogEnabled("debug"))
      raft.logger.log("debug", `${raft.hexId} no progress available for ${idHex(message.from)}`);
    return;
  }
  switch (message.type) {
    case MessageType.MsgAppResp:
      handleAppendResponse(raft, message, progress);
      break;
    case MessageType.MsgHeartbeatResp:
      handleHeartbeatResponse(raft, message, progress);
      break;
    case MessageType.MsgSnapStatus:
      handleSnapshotStatus(raft, message, progress);
      break;
    case MessageType.MsgUnreachable:
      // The in-flight messages are probably lost, so probe for where to resume.
      if (progress.state === "StateReplicate") progress.becomeProbe();
      logAbout(raft, "failed to send message to", message.from, "because it is unreachable ", progress);
      break;
    case MessageType.MsgTransferLeader:
      transferLeader(raft, message.from, progress);
  }
}

function propose(raft: RaftState, message: Message): RaftErrorCode | undefined {
  if (message.entries.length === 0) raft.fail(`${raft.hexId} stepped empty MsgProp`);
  // A removed leader keeps replicating its log but accepts no new proposals.
  if (!raft.tracker.progress.has(raft.id)) return "raft.proposal_dropped";
  if (raft.transferee !== NONE) {
    if (raft.isLogEnabled("debug")) {
      const what = `transfer leadership to ${idHex(raft.transferee)} is in progress; dropping proposal`;
      raft.logger.log("debug", `${raft.hexId} [term ${raft.term}] ${what}`);
    }
    return "raft.proposal_dropped";
  }
  if (!appendProposals(raft, admitConfChanges(raft, message.entries))) return "raft.proposal_dropped";
  broadcastAppend(raft);
  return undefined;
}

function checkQuorum(raft: RaftState): void {
  if (!raft.tracker.quorumActive()) {
    if (raft.isLogEnabled("warn")) {
      raft.logger.log("warn", `${raft.hexId} stepped down to follower since quorum is not active`);
    }
    raft.becomeFollower(raft.term, NONE);
  }
  for (const [id, progress] of raft.tracker.members) if (id !== raft.id) progress.recentActive = false;
}

function handleHeartbeatResponse(raft: RaftState, message: Message, progress: Progress): void {
  progress.recentActive = true;
  progress.flowPaused = false;
  // Also send to a caught-up follower in StateProbe: its response to an empty MsgApp moves it to StateReplicate.
  if (progress.match < raft.log.lastIndex() || progress.state === "StateProbe") {
    sendAppend(raft, message.from, progress, true);
  }
  if (raft.readOnlyOption !== "safe" || message.context === undefined || message.context.length === 0) return;
  handleReadEcho(raft, message.from, message.context);
}

function handleSnapshotStatus(raft: RaftState, message: Message, progress: Progress): void {
  if (progress.state !== "StateSnapshot") return;
  if (message.reject) progress.pendingSnapshot = 0;
  progress.becomeProbe();
  const outcome = message.reject ? "failed" : "succeeded";
  logAbout(raft, `snapshot ${outcome}, resumed sending replication messages to`, message.from, "", progress);
  // After a success, wait for the MsgAppResp; after a failure, wait for the next heartbeat.
  progress.flowPaused = true;
}

function transferLeader(raft: RaftState, to: bigint, progress: Progress): void {
  const info = raft.isLogEnabled("info");
  const who = `${raft.hexId} [term ${raft.term}]`;
  if (progress.isLearner) {
    if (raft.isLogEnabled("debug"))
      raft.logger.log("debug", `${raft.hexId} is learner. Ignored transferring leadership`);
    return;
  }
  if (raft.transferee !== NONE) {
    const previous = idHex(raft.transferee);
    if (raft.transferee === to) {
      if (info) {
        const text = `transfer leadership to ${previous} is in progress, ignores request to same node ${previous}`;
        raft.logger.log("info", `${who} ${text}`);
      }
      return;
    }
    raft.transferee = NONE;
    if (info) raft.logger.log("info", `${who} abort previous transferring leadership to ${previous}`);
  }
  if (to === raft.id) {
    if (raft.isLogEnabled("debug")) {
      raft.logger.log("debug", `${raft.hexId} is already leader. Ignored transferring leadership to self`);
    }
    return;
  }
  const target = idHex(to);
  if (info) raft.logger.log("info", `${who} starts to transfer leadership to ${target}`);
  // The transfer must complete within one election timeout.
  raft.electionElapsed = 0;
  raft.transferee = to;
  if (progress.match === raft.log.lastIndex()) {
    raft.send(newMessage(MessageType.MsgTimeoutNow, to));
    if (info) {
      const text = `sends MsgTimeoutNow to ${target} immediately as ${target} already has up-to-date log`;
      raft.logger.log("info", `${raft.hexId} ${text}`);
    }
  } else {
    sendAppend(raft, to, progress, true);
  }
}

function logAbout(raft: RaftState, what: string, id: bigint, why: string, progress: Progress): void {
  if (!raft.isLogEnabled("debug")) return;
  raft.logger.log("debug", `${raft.hexId} ${what} ${idHex(id)} ${why}[${describeProgress(progress)}]`);
}
