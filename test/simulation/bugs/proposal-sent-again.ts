import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a follower sends a proposal again when the connection breaks on which the leader had taken it",
  origin: "Quorum Lab itself",
  edits: [{ file: "core/etcd/peer/pipeline.ts", from: "message.type !== MessageType.MsgProp", to: "true" }],
  scene: "compaction-and-watches",
  seeds: 12,
};
