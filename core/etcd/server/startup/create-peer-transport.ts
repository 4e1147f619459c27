/** Creates a member's peer transport and connects it to the Raft loop. */
import { createTransport } from "../../peer/create-transport.ts";
import type { StepQueue, RaftSink, Transport } from "../../peer/transport.ts";
import { readableBy } from "../peers/entry-formats.ts";
import { type Log, peerLog } from "../log.ts";
import type { MemberParts } from "../member-parts.ts";
import type { OpenStorage } from "./open-storage.ts";
import { MIN_CLUSTER_VERSION } from "../options.ts";
import type { StartupContext } from "./startup-context.ts";
import { checkSenderAndRecipient } from "../peers/message-checks.ts";

interface TransportParts extends Pick<MemberParts, "status" | "state" | "loop"> {
  readonly stepQueue: StepQueue;
  /** called when a snapshot transfer has succeeded or failed */
  readonly onSnapshotSent: (ok: boolean) => void;
}

/** The transport has no peers, and makes no connections, until `addPeers`. */
export function createPeerTransport(
  { options, environment, clock, log, telemetry }: StartupContext,
  { files, memberId, clusterId }: OpenStorage,
  parts: TransportParts,
): Transport {
  const { addressBook, random, channel, peerDialer: dialer, localAddress, connect } = environment;
  const { status, state, stepQueue } = parts;
  return createTransport({
    localId: memberId,
    clusterId,
    localUrls: () => state.cluster.member(memberId)?.peerUrls ?? options.advertisePeerUrls,
    version: options.version,
    minClusterVersion: MIN_CLUSTER_VERSION,
    clock,
    random,
    addressBook,
    raft: raftSink(parts, log),
    databases: files.snapshotter,
    readableBy,
    ...(channel === undefined ? {} : { observe: (event) => telemetry.link(event, status.term), stepQueue }),
    log: peerLog(log),
    ...(dialer === undefined ? {} : { dialer }),
    ...(localAddress === undefined ? {} : { localAddress }),
    ...(connect === undefined ? {} : { connect }),
    dialTimeoutMs: 1000 + options.electionMs,
    ...(options.raftReadMs === undefined ? {} : { readTimeoutMs: options.raftReadMs }),
    ...(options.raftWriteMs === undefined ? {} : { writeTimeoutMs: options.raftWriteMs }),
  });
}

/** Starts connecting to the other members: the initial ones on the first start, otherwise those in the database. */
export function addPeers({ transport, state, memberId }: MemberParts, { first }: OpenStorage): void {
  for (const peer of first?.remotes ?? []) transport.addRemote(peer.id, peer.peerUrls);
  for (const peer of first?.members ?? state.cluster.members())
    if (peer.id !== memberId) transport.addPeer(peer.id, peer.peerUrls);
}

function raftSink({ status, state, loop, onSnapshotSent }: TransportParts, log: Log): RaftSink {
  return {
    process(message) {
      checkSenderAndRecipient(message, status.memberId, state.cluster, log);
      loop.step(message);
    },
    isIdRemoved: (id) => state.cluster.isRemoved(id),
    reportUnreachable: (id) => loop.reportUnreachable(id),
    reportSnapshot(id, ok) {
      onSnapshotSent(ok);
      loop.reportSnapshot(id, ok);
    },
    onRemoved: () => status.leave(),
  };
}
