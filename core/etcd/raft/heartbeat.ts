/**
 * The leader's heartbeats. They prevent elections, carry the commit index and confirm leadership for reads (Raft 5.2,
 * thesis 6.4).
 */
import { MessageType } from "../../base/proto/gen/raftpb.ts";
import type { RaftState } from "./state.ts";
import { newMessage } from "./types.ts";

/** Sends a heartbeat to all other members, with the context of the reads that await confirmation. */
export function broadcastHeartbeat(raft: RaftState): void {
  const context = raft.reads.heartbeatContext();
  for (const [id, progress] of raft.tracker.members) {
    if (id === raft.id) continue;
    // Never send a commit index beyond the follower's match index.
    const commit = Math.min(progress.match, raft.log.committed);
    const message = newMessage(MessageType.MsgHeartbeat, id);
    message.commit = commit;
    message.context = context;
    raft.send(message);
    progress.sentCommit(commit);
  }
}
