/**
 * `--force-new-cluster`: builds a single-member cluster from one member's data when the others are permanently lost
 * (server/etcdserver/bootstrap.go, server/storage/util.go). Entries not known to be committed are discarded, and
 * removals of all other members are appended as committed entries.
 */
import { encodeMember } from "../../membership/member.ts";
import { ConfChange, ConfChangeType, type ConfState, type Entry, EntryType } from "../../../base/proto/gen/raftpb.ts";
import { decodeConfChange } from "../../raft/index.ts";

type Members = Map<bigint, "voter" | "learner">;

export interface ForcedLog {
  /** committed entries, then the new ones */
  readonly entries: readonly Entry[];
  /** the new entries, which must be written to the WAL */
  readonly added: readonly Entry[];
  readonly commit: number;
}

/**
 * A learner cannot form a cluster alone. etcd panics with this message when it applies the last removal. Here it is
 * thrown before anything is written, so the data directory remains usable for a restore, or for its cluster if that
 * comes back.
 */
class NoVoterLeft extends Error {
  override readonly name = "NoVoterLeft";
  readonly code = "server.no_voter_left";

  constructor() {
    super("removed all voters");
  }
}

/**
 * @param entries the log entries after the snapshot
 * @param applied the index at which `confState` is valid
 * @param at the current term and the last index known to be committed
 * @throws NoVoterLeft
 */
export function forceNewCluster(
  self: bigint,
  entries: readonly Entry[],
  applied: number,
  confState: ConfState,
  at: { readonly term: number; readonly commit: number },
): ForcedLog {
  const committed = entries.filter(({ index }) => index <= at.commit);
  const members: Members = new Map([
    ...confState.learners.map((id) => [id, "learner"] as const),
    ...confState.voters.map((id) => [id, "voter"] as const),
  ]);
  for (const entry of committed) if (entry.index > applied) follow(members, entry);
  if (members.get(self) === "learner") throw new NoVoterLeft();
  const changes: ConfChange[] = [];
  // add this member first, because Raft rejects a configuration without voters
  if (!members.has(self)) {
    const context = encodeMember({
      id: self,
      name: "",
      peerUrls: ["http://localhost:2380", "http://localhost:7001"],
      clientUrls: [],
      isLearner: false,
    });
    changes.push(ConfChange.create({ type: ConfChangeType.ConfChangeAddNode, nodeId: self, context }));
  }
  for (const nodeId of [...members.keys()].sort((a, b) => (a < b ? -1 : 1))) {
    if (nodeId !== self) changes.push(ConfChange.create({ type: ConfChangeType.ConfChangeRemoveNode, nodeId }));
  }
  const added = changes.map((change, count): Entry => ({
    type: EntryType.EntryConfChange,
    term: at.term,
    index: at.commit + 1 + count,
    data: ConfChange.encode(change),
  }));
  return { entries: [...committed, ...added], added, commit: at.commit + added.length };
}

function follow(members: Members, entry: Entry): void {
  const change = decodeConfChange(entry);
  if (change === undefined || "changes" in change) return;
  if (change.type === ConfChangeType.ConfChangeRemoveNode) members.delete(change.nodeId);
  else if (change.type === ConfChangeType.ConfChangeAddNode) members.set(change.nodeId, "voter");
  else if (change.type === ConfChangeType.ConfChangeAddLearnerNode && !members.has(change.nodeId))
    members.set(change.nodeId, "learner");
}
