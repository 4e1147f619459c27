/** The leader's side of ReadIndex: linearizable reads without writing to the Raft log (Raft 8, thesis 6.4). */
import { MessageType, type Message } from "../../base/proto/gen/raftpb.ts";
import { EMPTY } from "../../base/proto/wire.ts";
import { broadcastHeartbeat } from "./heartbeat.ts";
import type { RaftState } from "./state.ts";
import { newMessage, NONE } from "./types.ts";

/** Handles a read request from a follower or from this node. */
export function handleReadIndex(raft: RaftState, request: Message): void {
  if (raft.hasCommittedInTerm()) startRead(raft, request);
  else raft.earlyReads.push(request);
}

/** Starts the reads that arrived before the first commit of this term. Call it after each commit. */
export function releaseEarlyReads(raft: RaftState): void {
  if (raft.earlyReads.length === 0) return;
  if (!raft.hasCommittedInTerm()) {
    const text = "pending MsgReadIndex should be released only after first commit in current term";
    if (raft.isLogEnabled("error")) raft.logger.log("error", text);
    return;
  }
  const requests = raft.earlyReads;
  raft.earlyReads = [];
  for (const request of requests) startRead(raft, request);
}

/** Handles the read context that a follower echoes in a heartbeat response. */
export function handleReadEcho(raft: RaftState, from: bigint, context: Buffer): void {
  raft.reads.acknowledge(from, context);
  for (const read of raft.reads.takeConfirmed(raft.tracker.configuration)) answerRead(raft, read.request, read.index);
}

function startRead(raft: RaftState, request: Message): void {
  // A single voter needs no confirmation. It must still wait for the first commit of its term, because writes that it
  // acknowledged before a restart may be ahead of its saved commit index.
  if (raft.tracker.isSingleton || raft.readOnlyOption === "lease-based") {
    answerRead(raft, request, raft.log.committed);
    return;
  }
  raft.reads.add(request, raft.log.committed);
  raft.reads.acknowledgeSelf(raft.id);
  broadcastHeartbeat(raft);
}

function answerRead(raft: RaftState, request: Message, index: number): void {
  if (request.from === NONE || request.from === raft.id) {
    raft.readStates.push({ index, context: request.entries[0]?.data ?? EMPTY });
    return;
  }
  const response = newMessage(MessageType.MsgReadIndexResp, request.from);
  response.index = index;
  response.entries = request.entries;
  raft.send(response);
}
