import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a follower resends a proposal that the leader had accepted before the connection broke",
  origin: "Quorum Lab itself",
  edits: [{ file: "core/etcd/peer/pipeline.ts", from: "message.type !== MessageType.MsgProp", to: "true" }],
  scenario: "compaction-and-watches",
  seeds: 12,
};
