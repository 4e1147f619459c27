/** Which messages are none of a member to this one (server/etcdserver/server.go, Process). */
import type { Cluster } from "../membership/cluster.ts";
import type { Message } from "../../base/proto/gen/raftpb.ts";
import { isStorageThread } from "../raft/index.ts";
import { type Log, hex } from "./log.ts";

/**
 * A message that raft must not see. Its sender hears of a failure and no more: where a member was removed and another added at its
 * URL, this is how the old process answers the others, who must not take it for their own removal. Who was removed himself hears of
 * that when he asks for a stream.
 */
class MessageRefused extends Error {
  override readonly name = "MessageRefused";
  readonly code = "server.message_refused";
}

/** @throws MessageRefused */
export function refuseStrangers(
  { from, to }: Message,
  memberId: bigint,
  cluster: Pick<Cluster, "isRemoved">,
  log: Log,
): void {
  const local = { "local-member-id": hex(memberId) };
  if (cluster.isRemoved(from)) {
    log.warn("rejected Raft message from removed member", { ...local, "removed-member-id": hex(from) });
    throw new MessageRefused("cannot process message from removed member");
  }
  if (to !== memberId) {
    log.warn("rejected Raft message to mismatch member", { ...local, "mismatch-member-id": hex(to) });
    throw new MessageRefused("cannot process message to mismatch member");
  }
  // raft trusts its own disk's word on what is durable
  if (isStorageThread(from)) throw new MessageRefused(`cannot process message from ${hex(from)}, which is no member`);
}
