/** The members and the version of a cluster, from whichever files of a data directory still have them. */
import { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import { ConfChange, ConfChangeType, type Entry, EntryType } from "../../base/proto/gen/raftpb.ts";
import { Request } from "../../base/proto/gen/v2pb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { decodeContext } from "../../etcd/membership/member.ts";
import { readV2Request } from "../../etcd/membership/v2-request.ts";
import type { ClusterState } from "../../etcd/membership/v2-snapshot.ts";
import type { EtcdMetadata, StoredMember } from "../etcd-files/index.ts";

/** Larger entries are not searched for a member's attributes. */
const ENTRY_BYTES_MAX = 4096;
const V2_PATH = Buffer.from("\x12\x03PUT\x1a");
/** The keys of the fields cluster_version_set and cluster_member_attr_set. */
const V3_FIELDS = [Buffer.of(0xa2, 0x51), Buffer.of(0xaa, 0x51)];

/** A quick test that spares decoding nearly all entries. */
export function mayChangeMembership({ type, data }: Entry): boolean {
  if (data === undefined || data.length > ENTRY_BYTES_MAX) return false;
  return type === EntryType.EntryConfChange || data.includes(V2_PATH) || V3_FIELDS.some((key) => data.includes(key));
}

export class Membership {
  /** by ID in hex */
  readonly members: Map<string, StoredMember>;
  readonly removed: Set<string>;
  /** those of the removed members whose names and URLs are still known */
  readonly former = new Map<string, StoredMember>();

  /** @param index of the last Raft entry that it reflects */
  constructor(
    readonly index = 0,
    public version = "",
    members: readonly StoredMember[] = [],
    removed: readonly string[] = [],
  ) {
    this.members = new Map(members.map((member) => [member.id, member]));
    this.removed = new Set(removed);
  }

  static ofSnapshot(index: number, { version, members, removed }: ClusterState): Membership {
    const stored = [...members.values()].map((member) => ({ ...member, id: idHex(member.id) }));
    return new Membership(index, version, stored, [...removed].map(idHex));
  }

  static ofDatabase({ appliedIndex, clusterVersion, members }: EtcdMetadata): Membership {
    return new Membership(appliedIndex, clusterVersion, members);
  }

  apply({ index, type, data }: Entry): void {
    if (index <= this.index || data === undefined) return;
    try {
      if (type === EntryType.EntryConfChange) this.change(ConfChange.decode(data));
      else if (data.includes(V2_PATH)) this.applyV2(Request.decode(data));
      else this.applyV3(InternalRaftRequest.decode(data));
    } catch {
      // An ordinary write that passed `mayChangeMembership` by chance.
    }
  }

  /** The log also has the changes that etcd refused when it applied them. */
  private change({ type, nodeId, context }: ConfChange): void {
    const id = idHex(nodeId);
    const known = this.members.get(id);
    if (type === ConfChangeType.ConfChangeRemoveNode) {
      if (known === undefined) return;
      this.members.delete(id);
      this.removed.add(id);
      this.former.set(id, known);
      return;
    }
    const { member, isPromote } = decodeContext(context!);
    const taken = [...this.members.values()].flatMap((other) => (other === known ? [] : other.peerUrls));
    if (this.removed.has(id) || member.peerUrls.some((url) => taken.includes(url))) return;
    if (isPromote) this.update(nodeId, { isLearner: false });
    else if (type === ConfChangeType.ConfChangeUpdateNode) this.update(nodeId, { peerUrls: member.peerUrls });
    else if (known === undefined) this.members.set(id, { ...member, id });
  }

  private applyV2(request: Request): void {
    const change = readV2Request(request);
    if (change === undefined) return;
    if ("version" in change) this.version = change.version;
    else this.update(change.memberId, change.attributes);
  }

  private applyV3({ clusterVersionSet, clusterMemberAttrSet: set }: InternalRaftRequest): void {
    this.version = clusterVersionSet?.ver ?? this.version;
    if (set !== undefined) this.update(set.memberID, set.memberAttributes ?? {});
  }

  private update(id: bigint, fields: Partial<StoredMember>): void {
    const known = this.members.get(idHex(id));
    if (known !== undefined) this.members.set(known.id, { ...known, ...fields });
  }
}
