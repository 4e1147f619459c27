/** Describes a Raft message held in step mode, with the numbers that determine how the receiver will handle it. */
import type { HeldMessageView } from "./state.ts";

/**
 * The description omits the sender and the receiver.
 * @param withTerms false leaves the terms out of appends and heartbeats, for a lesson that has not introduced them
 */
export function heldMessageText(message: HeldMessageView, withTerms = true): string {
  const { type, term, logTerm, index, commit, reject, entryCount } = message;
  const last = `last entry ${index} (term ${logTerm})`;
  const after = withTerms ? `after ${index} (term ${logTerm})` : `after ${index}`;
  switch (type) {
    case "MsgApp":
      return entryCount === 0
        ? `empty append ${after}, commit ${commit}`
        : `append ${entriesText(message, withTerms)} ${after}, commit ${commit}`;
    case "MsgAppResp":
      return reject ? `append rejected: no matching entry at ${index}` : `append accepted up to ${index}`;
    case "MsgVote":
      return `vote request for term ${term}, ${last}`;
    case "MsgPreVote":
      return `pre-vote request for term ${term}, ${last}`;
    case "MsgVoteResp":
      return reject ? `vote rejected in term ${term}` : `vote granted for term ${term}`;
    case "MsgPreVoteResp":
      return reject ? `pre-vote rejected in term ${term}` : `pre-vote granted for term ${term}`;
    case "MsgHeartbeat":
      return `heartbeat${withTerms ? ` in term ${term}` : ""}, commit ${commit}`;
    case "MsgHeartbeatResp":
      return "heartbeat response";
    case "MsgProp":
      return `forwarded proposal: ${entriesText(message, withTerms)}`;
    case "MsgSnap":
      return `snapshot at index ${index}`;
    case "MsgReadIndex":
      return "read index request";
    case "MsgReadIndexResp":
      return `read index response: ${index}`;
    case "MsgTimeoutNow":
      return "leadership transfer: start an election now";
    default:
      return type;
  }
}

function entriesText({ entries, entryCount }: HeldMessageView, withTerms: boolean): string {
  const shown = entries.map(
    ({ operation, key, term }) =>
      `${key === "" ? operation : `${operation} ${key}`}${withTerms && term > 0 ? ` (term ${term})` : ""}`,
  );
  const rest = entryCount - shown.length;
  return rest > 0 ? `${shown.join(", ")} and ${rest} more` : shown.join(", ");
}
