/**
 * Cluster membership as of the applied index, stored in the backend (etcd server/etcdserver/api/membership/cluster.go).
 * All changes come from the Raft log, so it is the same on all members. Entries that the backend already contains
 * (`shouldApplyV3` false) are not written again but get the same response.
 */
import { idHex } from "../../base/proto/id-hex.ts";
import type { Backend } from "../backend/backend.ts";
import { V2TreeMeters } from "../../base/platform/meters.ts";
import { ConfChangeType, type ConfChange } from "../../base/proto/gen/raftpb.ts";
import {
  readClusterVersion,
  readDowngradeInfo,
  readMembers,
  saveClusterVersion,
  saveDowngradeInfo,
  saveMember,
  saveRemoval,
  type DowngradeInfo,
} from "./cluster-records.ts";
import { readContext, validateChange } from "./conf-changes.ts";
import { isStarted, type Attributes, type Member } from "./member.ts";
import { MembershipError } from "./membership-error.ts";
import { encodeV2Snapshot, type ClusterState } from "./v2-snapshot.ts";

export interface ClusterOptions {
  readonly clusterId: bigint;
  readonly localId: bigint;
  /** default 1 */
  readonly maxLearners?: number;
  /** counts the v2 store reads and writes that etcd would perform for the same Raft log */
  readonly meters?: V2TreeMeters;
}

/** The effect of a conf change, for the peer transport and the member's log. */
export type MemberChange =
  | { readonly kind: "added" | "updated" | "promoted"; readonly member: Member }
  | { readonly kind: "removed"; readonly id: bigint };

export class Cluster {
  readonly clusterId: bigint;
  readonly localId: bigint;
  private readonly maxLearners: number;
  private readonly meters: V2TreeMeters;
  private byId = new Map<bigint, Member>();
  private removedIds = new Set<bigint>();
  private clusterVersion: string | undefined = undefined;
  private downgrade: DowngradeInfo = { enabled: false, targetVersion: "" };
  private backend: Backend;
  private readonly memberListeners = new Set<(change: MemberChange) => void>();
  private readonly versionListeners = new Set<(version: string, before: string | undefined) => void>();

  /** Loads the membership from the backend; it is empty for a new backend. */
  constructor(options: ClusterOptions, backend: Backend) {
    this.clusterId = options.clusterId;
    this.localId = options.localId;
    this.maxLearners = options.maxLearners ?? 1;
    this.meters = options.meters ?? new V2TreeMeters();
    this.backend = backend;
    this.restore(backend);
  }

  /** Reloads the membership after the backend was replaced, and notifies listeners of the differences. */
  restore(backend: Backend): void {
    this.backend = backend;
    const { members, removed } = readMembers(backend);
    const [before, versionBefore] = [this.byId, this.clusterVersion];
    this.byId = members;
    this.removedIds = removed;
    this.clusterVersion = readClusterVersion(backend);
    this.downgrade = readDowngradeInfo(backend) ?? { enabled: false, targetVersion: "" };
    for (const id of before.keys()) if (!members.has(id)) this.notifyMemberChange({ kind: "removed", id });
    for (const member of members.values()) {
      const known = before.get(member.id);
      if (known === undefined) this.notifyMemberChange({ kind: "added", member });
      else if (known.peerUrls.join() !== member.peerUrls.join()) this.notifyMemberChange({ kind: "updated", member });
    }
    if (this.clusterVersion !== undefined && this.clusterVersion !== versionBefore)
      this.notifyVersionChange(this.clusterVersion, versionBefore);
  }

  /** Adopts the membership in a `.snap` file that is newer than the backend. etcd 3.4 and 3.5 keep membership there. */
  recoverFromV2(state: ClusterState): void {
    for (const member of state.members.values()) saveMember(this.backend, member);
    for (const id of state.removed) saveRemoval(this.backend, id);
    for (const id of this.byId.keys()) {
      if (!state.members.has(id) && !state.removed.has(id)) this.backend.delete("members", Buffer.from(idHex(id)));
    }
    if (state.version !== undefined) saveClusterVersion(this.backend, state.version);
    this.restore(this.backend);
  }

  /** Sorted by ID. */
  members(): Member[] {
    return [...this.byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  member(id: bigint): Member | undefined {
    return this.byId.get(id);
  }

  local(): Member | undefined {
    return this.byId.get(this.localId);
  }

  votingMembers(): Member[] {
    return this.members().filter((member) => !member.isLearner);
  }

  isRemoved(id: bigint): boolean {
    return this.removedIds.has(id);
  }

  removed(): ReadonlySet<bigint> {
    return this.removedIds;
  }

  isLocalLearner(): boolean {
    return this.local()?.isLearner ?? false;
  }

  /** All peer URLs, sorted. */
  peerUrls(): string[] {
    return this.members()
      .flatMap((member) => member.peerUrls)
      .sort();
  }

  /** All client URLs, sorted. */
  clientUrls(): string[] {
    return this.members()
      .flatMap((member) => member.clientUrls)
      .sort();
  }

  /** "3.6.0"; undefined until decided. */
  version(): string | undefined {
    return this.clusterVersion;
  }

  downgradeInfo(): DowngradeInfo {
    return this.downgrade;
  }

  /** The data of `.snap` files and Raft snapshots. */
  snapshotData(): Buffer {
    // etcd rebuilds the v2 tree, after checking that it is empty.
    this.meters.read("getRecursive");
    this.meters.write("create", this.byId.size + this.removedIds.size);
    const started = [...this.byId.values()].filter(({ clientUrls }) => clientUrls.length > 0).length;
    this.meters.write("set", started + (this.clusterVersion === undefined ? 0 : 1));
    return encodeV2Snapshot({ members: this.byId, removed: this.removedIds, version: this.clusterVersion });
  }

  /**
   * Whether the started members still form a quorum after adding a voter. Growing from one to two is always allowed.
   */
  canAddVoter(): boolean {
    const voters = this.votingMembers();
    const started = voters.filter(isStarted).length;
    const after = voters.length + 1;
    return (started === 1 && after === 2) || started >= quorumOf(after);
  }

  canRemoveVoter(id: bigint): boolean {
    const rest = this.votingMembers().filter((member) => member.id !== id);
    return rest.filter(isStarted).length >= quorumOf(rest.length);
  }

  /** The learner counts as a started voter. */
  canPromote(): boolean {
    const voters = this.votingMembers();
    return voters.filter(isStarted).length + 1 >= quorumOf(voters.length + 1);
  }

  /**
   * Checks that a conf change is still valid, just before it is applied.
   * @throws EtcdError, MembershipError as `validateChange`
   */
  validate(change: ConfChange): void {
    validateChange({ members: this.byId, removed: this.removedIds }, change, this.maxLearners);
  }

  /**
   * Applies a validated conf change.
   * @returns undefined if nothing changed: the backend already contains it, or the member no longer exists
   */
  apply(change: ConfChange, shouldApplyV3: boolean): MemberChange | undefined {
    this.count(change);
    if (!shouldApplyV3) return undefined;
    const made = this.make(change);
    if (made !== undefined) this.notifyMemberChange(made);
    return made;
  }

  /**
   * Reapplies a learner promotion from a replayed conf change that the backend should already contain. etcd 3.5 could
   * lose such a promotion (etcd issue 19557).
   * @returns the outcome; undefined if the change is not a promotion
   */
  catchUpPromotion(change: ConfChange): "forced" | "known" | "absent" | undefined {
    if (change.type !== ConfChangeType.ConfChangeAddNode || !readContext(change).isPromote) return undefined;
    const known = this.byId.get(change.nodeId);
    if (known === undefined) return "absent";
    if (!known.isLearner) return "known";
    this.notifyMemberChange({ kind: "promoted", member: this.keep({ ...known, isLearner: false }, true) });
    return "forced";
  }

  /** Stores the attributes that a member published. @throws MembershipError if the member never existed */
  setAttributes(id: bigint, attributes: Attributes, shouldApplyV3: boolean): void {
    const member = this.byId.get(id);
    if (member === undefined) {
      if (this.removedIds.has(id)) return;
      throw new MembershipError("membership.unknown_member", `failed to update; member unknown: ${idHex(id)}`);
    }
    this.meters.write("set");
    this.keep({ ...member, name: attributes.name, clientUrls: attributes.clientUrls }, shouldApplyV3);
  }

  setVersion(version: string, shouldApplyV3: boolean): void {
    const before = this.clusterVersion;
    this.clusterVersion = version;
    this.meters.write("set");
    if (shouldApplyV3) saveClusterVersion(this.backend, version);
    this.notifyVersionChange(version, before);
  }

  setDowngradeInfo(info: DowngradeInfo, shouldApplyV3: boolean): void {
    this.downgrade = info;
    if (shouldApplyV3) saveDowngradeInfo(this.backend, info);
  }

  /**
   * Listens for members being added, removed, updated or promoted, as the peer transport does. @returns unsubscribes
   */
  onMemberChange(listener: (change: MemberChange) => void): () => void {
    this.memberListeners.add(listener);
    return () => this.memberListeners.delete(listener);
  }

  onVersionChange(listener: (version: string, before: string | undefined) => void): () => void {
    this.versionListeners.add(listener);
    return () => this.versionListeners.delete(listener);
  }

  private count(change: ConfChange): void {
    const { meters } = this;
    switch (change.type) {
      case ConfChangeType.ConfChangeRemoveNode:
        meters.write("delete");
        meters.write("create");
        return;
      case ConfChangeType.ConfChangeUpdateNode:
        if (this.byId.has(change.nodeId)) meters.write("update");
        return;
      default:
        if (!readContext(change).isPromote) {
          meters.write("create");
          return;
        }
        // One read for members and one for removed members.
        meters.read("getRecursive", 2);
        if (this.byId.has(change.nodeId)) meters.write("update");
    }
  }

  private make(change: ConfChange): MemberChange | undefined {
    const known = this.byId.get(change.nodeId);
    switch (change.type) {
      case ConfChangeType.ConfChangeAddNode:
      case ConfChangeType.ConfChangeAddLearnerNode: {
        const context = readContext(change);
        if (!context.isPromote)
          return { kind: "added", member: this.keep({ ...context.member, id: change.nodeId }, true) };
        if (known === undefined) return undefined;
        return { kind: "promoted", member: this.keep({ ...known, isLearner: false }, true) };
      }
      case ConfChangeType.ConfChangeRemoveNode:
        saveRemoval(this.backend, change.nodeId);
        this.byId.delete(change.nodeId);
        this.removedIds.add(change.nodeId);
        return { kind: "removed", id: change.nodeId };
      case ConfChangeType.ConfChangeUpdateNode: {
        if (known === undefined) return undefined;
        const { peerUrls } = readContext(change).member;
        return { kind: "updated", member: this.keep({ ...known, peerUrls }, true) };
      }
      default:
        throw new MembershipError("membership.bad_context", `unknown ConfChange type ${change.type}`);
    }
  }

  private keep(member: Member, save: boolean): Member {
    this.byId.set(member.id, member);
    if (save) saveMember(this.backend, member);
    return member;
  }

  private notifyVersionChange(version: string, before: string | undefined): void {
    for (const listener of this.versionListeners) listener(version, before);
  }

  private notifyMemberChange(change: MemberChange): void {
    for (const listener of this.memberListeners) listener(change);
  }
}

function quorumOf(count: number): number {
  return Math.floor(count / 2) + 1;
}
