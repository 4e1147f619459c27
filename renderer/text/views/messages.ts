/** Strings of the Raft message panel. */
import { plural } from "../../../core/base/text/numbers.ts";

export const messagesText = {
  way: (from: string, to: string) => `${from} to ${to}`,
  sent: "sent",
  carried: "entries",
  outcome: "outcome",
  delivered: "delivered",
  dropped: (why: string) => (why === "" ? "dropped" : `dropped: ${why}`),
  more: (n: number) => `and ${plural(n, "more entry", "more entries")}`,
  around: "Nearby messages between these members",
  count: "messages",
  like: (n: number) => `${n} consecutive messages of this type`,
  kinds: {
    MsgApp: "The leader replicates log entries or updates the commit index.",
    MsgAppResp: "The follower reports how far its log matches the leader's.",
    MsgHeartbeat: "The leader sends a heartbeat to maintain its leadership.",
    MsgHeartbeatResp: "The follower acknowledges a heartbeat.",
    MsgPreVote: "Pre-vote: a pre-candidate checks that it could win before it starts a new term.",
    MsgPreVoteResp: "The response to a pre-vote request.",
    MsgVote: "A candidate requests a vote in a new term.",
    MsgVoteResp: "The response to a vote request.",
    MsgSnap: "The leader sends a snapshot of its database, because the entries that the follower needs were compacted.",
    MsgTimeoutNow: "Leadership transfer: the leader asks this member to start an election now.",
    MsgProp: "A follower forwards a client's proposal to the leader.",
    MsgReadIndex: "A member requests the index that it must apply before it serves a linearizable read.",
    MsgReadIndexResp: "The leader returns the read index.",
  } as Readonly<Record<string, string>>,
  refused: "Rejected.",
  refusals: {
    MsgAppResp:
      "Rejected: the follower's log does not contain the preceding entry. The leader retries with earlier entries.",
    MsgVoteResp:
      "Rejected: the member has already voted in this term, or its log is more up to date (a later last term, or the same last term and more entries).",
    MsgPreVoteResp:
      "Rejected: the member has already reached that term, or its log is more up to date (a later last term, or the same last term and more entries).",
  } as Readonly<Record<string, string>>,
} as const;
