/**
 * Derives membership from the Raft log alone: its snapshot and the conf changes after it. Raft uses this instead of the
 * database, which may describe another cluster: etcdctl 3.4 leaves the old members in it when it restores a snapshot.
 */
import { EtcdError } from "../../base/proto/errors.ts";
import {
  ConfChange,
  ConfChangeType,
  ConfState,
  type Entry,
  EntryType,
  type Snapshot,
} from "../../base/proto/gen/raftpb.ts";
import { readContext, validateChange } from "./conf-changes.ts";
import type { Member } from "./member.ts";
import { decodeV2Snapshot } from "./v2-snapshot.ts";

/**
 * @param entries the entries after the snapshot
 * @param index the last index to include
 * @throws MembershipError if the snapshot or a change cannot be decoded
 */
export function logMembership(
  snapshot: Snapshot | undefined,
  entries: readonly Entry[],
  index: number,
  maxLearners: number,
): ConfState {
  const { members, removed } = membersOf(snapshot);
  for (const entry of entries) {
    if (entry.index > index) break;
    if (entry.type !== EntryType.EntryConfChange) continue;
    const change = ConfChange.decode(entry.data ?? Buffer.alloc(0));
    try {
      validateChange({ members, removed }, change, maxLearners);
    } catch (error) {
      // The change was also rejected when it was applied.
      if (error instanceof EtcdError) continue;
      throw error;
    }
    const id = change.nodeId;
    const known = members.get(id);
    if (change.type === ConfChangeType.ConfChangeRemoveNode) {
      members.delete(id);
      removed.add(id);
    } else if (known === undefined)
      members.set(id, {
        ...readContext(change).member,
        id,
        isLearner: change.type === ConfChangeType.ConfChangeAddLearnerNode,
      });
    else if (change.type === ConfChangeType.ConfChangeUpdateNode)
      members.set(id, { ...known, peerUrls: readContext(change).member.peerUrls });
    else members.set(id, { ...known, isLearner: false });
  }
  const ids = (learners: boolean): bigint[] =>
    [...members.values()]
      .filter(({ isLearner }) => isLearner === learners)
      .map(({ id }) => id)
      .sort((a, b) => (a < b ? -1 : 1));
  return ConfState.create({ voters: ids(false), learners: ids(true) });
}

/** The voters and learners in the snapshot's ConfState, with their attributes from its v2 store. */
function membersOf(snapshot: Snapshot | undefined): {
  readonly members: Map<bigint, Member>;
  readonly removed: Set<bigint>;
} {
  if (snapshot === undefined) return { members: new Map(), removed: new Set() };
  const { data, metadata } = snapshot;
  const stored = data === undefined || data.length === 0 ? undefined : decodeV2Snapshot(data);
  const { voters, learners } = metadata.confState;
  const members = [...voters, ...learners].map((id): [bigint, Member] => {
    const member = stored?.members.get(id) ?? { id, name: "", peerUrls: [], clientUrls: [], isLearner: false };
    return [id, { ...member, isLearner: learners.includes(id) }];
  });
  return { members: new Map(members), removed: new Set(stored?.removed) };
}
