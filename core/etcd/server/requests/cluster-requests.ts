/** Handlers of the Cluster API (server/etcdserver/server.go: AddMember, RemoveMember, UpdateMember, PromoteMember). */
import { computeMemberId } from "../../membership/ids.ts";
import { type Member as ClusterMember, encodeMember, encodePromotion } from "../../membership/member.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { ConfChange, ConfChangeType } from "../../../base/proto/gen/raftpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type { RequestContext } from "../api.ts";
import { forwardToLeader } from "./forward-to-leader.ts";
import type { Log } from "../log.ts";
import type { MemberParts } from "../member-parts.ts";
import { staysHealthyWithOneMore, staysHealthyWithout } from "./quorum-checks.ts";

/** Fraction of the leader's Raft log that a learner needs before it can be promoted. */
const READY_SHARE = 0.9;

/** The reason label of the failed-promotions metric. Two of the texts come from etcd's membership package. */
function promotionReason(error: Error): string {
  const reason = error instanceof EtcdError ? error.reason : undefined;
  if (reason === "MemberNotFound") return "membership: ID not found";
  return reason === "MemberNotLearner" ? "membership: can only promote a learner member" : error.message;
}

export class ClusterRequests {
  constructor(private readonly parts: MemberParts) {}

  async add(request: pb.MemberAddRequest, context: RequestContext): Promise<pb.MemberAddResponse> {
    await this.parts.gate.requireAdmin(context);
    const { state, clock } = this.parts;
    const { peerURLs: peerUrls, isLearner } = request;
    const id = computeMemberId(peerUrls, "", Math.floor(clock.now() / 1000));
    const added: ClusterMember = { id, name: "", peerUrls, clientUrls: [], isLearner };
    this.mayAdd(added);
    for (const url of peerUrls) this.parts.addressBook.stored?.register(url);
    const type = isLearner ? ConfChangeType.ConfChangeAddLearnerNode : ConfChangeType.ConfChangeAddNode;
    await this.configure(ConfChange.create({ type, nodeId: id, context: encodeMember(added) }), context);
    return pb.MemberAddResponse.create({ member: toWire(added), members: state.cluster.members().map(toWire) });
  }

  async remove(request: pb.MemberRemoveRequest, context: RequestContext): Promise<pb.MemberRemoveResponse> {
    await this.parts.gate.requireAdmin(context);
    this.mayRemove(request.ID);
    await this.configure(ConfChange.create({ type: ConfChangeType.ConfChangeRemoveNode, nodeId: request.ID }), context);
    return pb.MemberRemoveResponse.create({ members: this.wireMembers() });
  }

  async update(request: pb.MemberUpdateRequest, context: RequestContext): Promise<pb.MemberUpdateResponse> {
    await this.parts.gate.requireAdmin(context);
    for (const url of request.peerURLs) this.parts.addressBook.stored?.register(url);
    const changed = encodeMember({
      id: request.ID,
      peerUrls: request.peerURLs,
      isLearner: false,
      name: "",
      clientUrls: [],
    });
    await this.configure(
      ConfChange.create({ type: ConfChangeType.ConfChangeUpdateNode, nodeId: request.ID, context: changed }),
      context,
    );
    return pb.MemberUpdateResponse.create({ members: this.wireMembers() });
  }

  /** Only the leader knows a learner's progress, so other members forward the request to it. */
  async promote(request: pb.MemberPromoteRequest, context: RequestContext): Promise<pb.MemberPromoteResponse> {
    const { server } = this.parts.meters;
    try {
      await this.promoteHere(request.ID, context);
      server.learnersPromoted++;
    } catch (error) {
      if (!(error instanceof EtcdError) || error.reason !== "NotLeader") {
        server.promotionFailed(promotionReason(error as Error));
        throw error;
      }
      await this.promoteThere(request.ID, context);
    }
    return pb.MemberPromoteResponse.create({ members: this.wireMembers() });
  }

  /** @throws EtcdError NotLeader, LearnerNotReady, NotEnoughStarted, MemberNotFound, MemberNotLearner */
  async promoteHere(id: bigint, context: RequestContext): Promise<void> {
    await this.parts.gate.requireAdmin(context);
    const { state, loop, options, log } = this.parts;
    if (!(await this.parts.applying.reaches(this.parts.status.committed, 1000)))
      throw new EtcdError("TimeoutWaitAppliedIndex");
    const { progress } = loop.status();
    if (progress.length === 0) throw new EtcdError("NotLeader");
    const learner = progress.find((one) => one.id === id);
    if (learner === undefined) throw new EtcdError("MemberNotFound");
    const own = progress.find((one) => one.id === this.parts.memberId);
    if (own !== undefined && learner.match / own.match < READY_SHARE) {
      log.warn("rejecting promote learner: learner is not ready", {
        "learner-ready-percent": learner.match / own.match,
        "ready-percent-threshold": READY_SHARE,
      });
      throw new EtcdError("LearnerNotReady");
    }
    if (options.strictReconfigCheck && !state.cluster.canPromote()) {
      refused(log, "promote", id);
      throw new EtcdError("NotEnoughStarted");
    }
    await this.configure(
      ConfChange.create({ type: ConfChangeType.ConfChangeAddNode, nodeId: id, context: encodePromotion(id) }),
      context,
    );
    this.parts.telemetry.timelineEvent(
      "member-promoted",
      this.parts.status.term,
      `learner ${idHex(id)} was promoted to a voter`,
    );
  }

  async list(request: pb.MemberListRequest, context: RequestContext): Promise<pb.MemberListResponse> {
    if (request.linearizable) await this.parts.reads.wait();
    await this.parts.gate.requireUser(context);
    return pb.MemberListResponse.create({ members: this.wireMembers() });
  }

  private wireMembers(): pb.Member[] {
    return this.parts.state.cluster.members().map(toWire);
  }

  private mayAdd(added: ClusterMember): void {
    const { options, state, transport, memberId, clock, log } = this.parts;
    if (!options.strictReconfigCheck) return;
    if (!added.isLearner && !state.cluster.canAddVoter()) {
      refused(log, "add", added.id);
      throw new EtcdError("NotEnoughStarted");
    }
    if (
      !staysHealthyWithOneMore(state.cluster.members(), memberId, (id) => transport.activeSince(id), clock.monotonic())
    ) {
      log.warn(
        "rejecting member add request; local member has not been connected to majority peers, reconfigure breaks active quorum",
      );
      throw new EtcdError("Unhealthy");
    }
  }

  private mayRemove(id: bigint): void {
    const { options, state, transport, memberId, clock, log } = this.parts;
    if (!options.strictReconfigCheck) return;
    if (state.cluster.member(id)?.isLearner === true) return;
    if (!state.cluster.canRemoveVoter(id)) {
      refused(log, "remove", id);
      throw new EtcdError("NotEnoughStarted");
    }
    if (
      !staysHealthyWithout(
        state.cluster.members(),
        id,
        memberId,
        (other) => transport.activeSince(other),
        clock.monotonic(),
      )
    ) {
      log.warn(
        "rejecting member remove request; local member has not been connected to all peers, reconfigure breaks active quorum",
        {
          "requested-member-remove": idHex(id),
        },
      );
      throw new EtcdError("Unhealthy");
    }
  }

  private async configure(change: ConfChange, context: RequestContext): Promise<void> {
    const { error } = await this.parts.proposals.proposeConfChange(change, context);
    if (error !== undefined) throw error;
  }

  private async promoteThere(id: bigint, { token, signal }: RequestContext): Promise<void> {
    const { calls, applying, status } = this.parts;
    await forwardToLeader(
      this.parts,
      signal,
      (url, timeoutMs) => calls.promote(url, id, token, timeoutMs, signal),
      ({ reason }) => ["LearnerNotReady", "MemberNotFound", "MemberNotLearner"].includes(reason),
    );
    await applying.reaches(status.committed, 1000);
  }
}

function refused(log: Log, what: string, id: bigint): void {
  log.warn(`rejecting member ${what} request; not enough healthy members`, {
    "requested-member": idHex(id),
    error: new EtcdError("NotEnoughStarted").message,
  });
}

function toWire(member: ClusterMember): pb.Member {
  return pb.Member.create({
    ID: member.id,
    name: member.name,
    peerURLs: [...member.peerUrls],
    clientURLs: [...member.clientUrls],
    isLearner: member.isLearner,
  });
}
