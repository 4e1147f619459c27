/** Rejects Raft messages from removed members or addressed to another member (server/etcdserver/server.go, Process). */
import type { Cluster } from "../../membership/cluster.ts";
import type { Message } from "../../../base/proto/gen/raftpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import { isStorageThread } from "../../raft/index.ts";
import type { Log } from "../log.ts";

/**
 * A message that must not reach Raft. The sender gets a generic failure, not "member removed": if a member was replaced
 * by another at the same URL, the old process rejects messages this way, and the senders must not conclude that they
 * were removed themselves. A removed member learns of its removal when it opens a stream.
 */
class MessageRefused extends Error {
  override readonly name = "MessageRefused";
  readonly code = "server.message_refused";
}

/** @throws MessageRefused */
export function checkSenderAndRecipient(
  { from, to }: Message,
  memberId: bigint,
  cluster: Pick<Cluster, "isRemoved">,
  log: Log,
): void {
  const local = { "local-member-id": idHex(memberId) };
  if (cluster.isRemoved(from)) {
    log.warn("rejected Raft message from removed member", { ...local, "removed-member-id": idHex(from) });
    throw new MessageRefused("cannot process message from removed member");
  }
  if (to !== memberId) {
    log.warn("rejected Raft message to mismatch member", { ...local, "mismatch-member-id": idHex(to) });
    throw new MessageRefused("cannot process message to mismatch member");
  }
  // Raft trusts messages from its storage threads about what is durable, so a peer must not use their IDs
  if (isStorageThread(from))
    throw new MessageRefused(`cannot process message from ${idHex(from)}, which is not a member`);
}
