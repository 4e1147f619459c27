/**
 * Validates conf changes against the current membership (server/etcdserver/api/membership/cluster.go,
 * ValidateConfigurationChange).
 */
import { idHex } from "../../base/proto/id-hex.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import { type ConfChange, ConfChangeType } from "../../base/proto/gen/raftpb.ts";
import { type ConfChangeContext, decodeContext, decodeMember, type Member } from "./member.ts";
import { MembershipError } from "./membership-error.ts";

/** The current and the removed members of the cluster. */
export interface MemberSet {
  readonly members: ReadonlyMap<bigint, Member>;
  readonly removed: ReadonlySet<bigint>;
}

/**
 * Checks that a change is still valid, just before it is applied.
 * @throws EtcdError MemberNotFound | MemberExists | PeerUrlExists | MemberNotLearner | TooManyLearners
 * @throws MembershipError if its context cannot be decoded
 */
export function validateChange({ members, removed }: MemberSet, change: ConfChange, maxLearners: number): void {
  const id = change.nodeId;
  if (removed.has(id)) throw new EtcdError("MemberNotFound");
  switch (change.type) {
    case ConfChangeType.ConfChangeAddNode:
    case ConfChangeType.ConfChangeAddLearnerNode:
      validateAddition(members, change, readContext(change), maxLearners);
      return;
    case ConfChangeType.ConfChangeRemoveNode:
      if (!members.has(id)) throw new EtcdError("MemberNotFound");
      return;
    case ConfChangeType.ConfChangeUpdateNode:
      if (!members.has(id)) throw new EtcdError("MemberNotFound");
      checkPeerUrls(members, readContext(change).member.peerUrls, id);
      return;
    default:
      throw new MembershipError("membership.bad_context", `unknown ConfChange type ${change.type}`);
  }
}

/** @throws MembershipError */
export function readContext(change: ConfChange): ConfChangeContext {
  try {
    const context = change.context ?? Buffer.alloc(0);
    if (change.type === ConfChangeType.ConfChangeUpdateNode) return { member: decodeMember(context), isPromote: false };
    return decodeContext(context);
  } catch (error) {
    throw new MembershipError(
      "membership.bad_context",
      `failed to unmarshal confChangeContext of member ${idHex(change.nodeId)}`,
      {
        cause: error,
      },
    );
  }
}

function validateAddition(
  members: ReadonlyMap<bigint, Member>,
  change: ConfChange,
  context: ConfChangeContext,
  maxLearners: number,
): void {
  const known = members.get(change.nodeId);
  if (context.isPromote) {
    if (known === undefined) throw new EtcdError("MemberNotFound");
    if (!known.isLearner) throw new EtcdError("MemberNotLearner");
    return;
  }
  if (known !== undefined) throw new EtcdError("MemberExists");
  checkPeerUrls(members, context.member.peerUrls, undefined);
  if (!context.member.isLearner || change.type !== ConfChangeType.ConfChangeAddLearnerNode) return;
  const learners = [...members.values()].filter((member) => member.isLearner).length;
  if (learners + 1 > maxLearners) throw new EtcdError("TooManyLearners");
}

function checkPeerUrls(
  members: ReadonlyMap<bigint, Member>,
  urls: readonly string[],
  except: bigint | undefined,
): void {
  for (const member of members.values()) {
    if (member.id !== except && urls.some((url) => member.peerUrls.includes(url))) throw new EtcdError("PeerUrlExists");
  }
}
