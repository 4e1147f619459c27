/**
 * Delays vote requests until the candidate's state is durable. With asynchronous storage writes, a Ready emits MsgVote
 * together with the append that persists the candidate's term and log tail. If the request were sent first and a crash
 * lost the append, a vote could be in flight for a log that no longer exists. The restarted node could use it to win
 * the same term while missing committed entries (Raft 5.4.1 assumes that a candidate's log is stable). etcd's server is
 * not affected: it does not use asynchronous writes, and its candidates send only after saving. This module restores
 * that order for the driver.
 */
import { Message, MessageType } from "../../base/proto/gen/raftpb.ts";
import { APPEND_THREAD } from "./types.ts";

/**
 * Returns a Ready's messages with every MsgVote moved into the responses of its MsgStorageAppend, so that it is sent
 * once that write and all earlier ones are durable. The input is not modified. MsgPreVote promises nothing and can be
 * sent immediately.
 */
export function votesAfterAppend(messages: readonly Message[]): readonly Message[] {
  const votes = messages.filter(({ type }) => type === MessageType.MsgVote);
  if (votes.length === 0) return messages;
  const rest = messages.filter(({ type }) => type !== MessageType.MsgVote);
  const at = rest.findLastIndex(({ to }) => to === APPEND_THREAD);
  const append =
    rest[at] ?? Message.create({ type: MessageType.MsgStorageAppend, to: APPEND_THREAD, from: votes[0]!.from });
  const held = { ...append, responses: [...append.responses, ...votes] };
  return at < 0 ? [...rest, held] : rest.with(at, held);
}
