/**
 * Assembles a member and starts it (server/etcdserver/bootstrap.go, server.go NewServer). The steps are in `startup/`.
 * The deterministic simulator runs this code, so the order of I/O, timers and random draws determines what a seed does.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { idHex } from "../../base/proto/id-hex.ts";
import type { RawNode } from "../raft/index.ts";
import { connectToLab } from "./startup/connect-to-lab.ts";
import { createCorruptionChecker, createSnapshots, createVersionMonitor } from "./startup/create-background-tasks.ts";
import { createParts } from "./startup/create-parts.ts";
import { addPeers, createPeerTransport } from "./startup/create-peer-transport.ts";
import { createRaft } from "./startup/create-raft.ts";
import { MemberServer } from "./requests/member-server.ts";
import { MemberStepQueue } from "./instrumentation/step-queue.ts";
import { Member } from "./member.ts";
import type { MemberEnvironment } from "./member-environment.ts";
import { openState } from "./startup/open-state.ts";
import { openStorage } from "./startup/open-storage.ts";
import type { MemberOptions } from "./options.ts";
import { memberPeerHttp } from "./peers/member-peer-http.ts";
import { publishAttributes } from "./peers/publish-attributes.ts";
import { RuntimeStatus } from "./runtime-status.ts";
import { createStartupContext } from "./startup/startup-context.ts";
import type { MemberState } from "./storage/member-state.ts";

export interface RunningMember {
  /** serves client requests */
  readonly server: MemberServer;
  readonly member: Member;
  readonly status: RuntimeStatus;
  readonly state: MemberState;
  /** for inspection only */
  readonly raft: Pick<RawNode, "basicStatus" | "termAt">;
  /** handles all requests on the peer URLs */
  handlePeer(request: IncomingMessage, response: ServerResponse): void;
}

/** etcd's Raft limits: bytes per message, and messages in flight to one peer. */
const MAX_SIZE_PER_MSG = 1024 * 1024;
const MAX_INFLIGHT_MSGS = 512;

/** @throws BootstrapError, MemberFilesError, WalError, SnapError, BboltError, DiskError: the member cannot start */
export async function startMember(options: MemberOptions, environment: MemberEnvironment): Promise<RunningMember> {
  const context = createStartupContext(options, environment);
  const { log, telemetry } = context;

  // recover from disk, or bootstrap
  const opened = await openStorage(context);
  const status = new RuntimeStatus(opened.memberId, context);
  const { state, recovery } = await openState(context, opened, status);
  status.take(recovery.hardState);

  // create the components
  const limits = { maxSizePerMsg: MAX_SIZE_PER_MSG, maxInflightMsgs: MAX_INFLIGHT_MSGS };
  const { node, loop } = createRaft(context, opened, recovery, limits);
  const stepQueue = new MemberStepQueue((id, fate, message) => telemetry.heldMessage(id, fate, message));
  // the transport and the snapshots refer to each other
  const onSnapshotSent = (ok: boolean): void => snapshots.onSent(ok);
  const transport = createPeerTransport(context, opened, { status, state, loop, stepQueue, onSnapshotSent });
  const parts = createParts(context, opened, recovery, { status, state, loop, transport });
  const server = new MemberServer(parts);
  const peerHttp = memberPeerHttp(server, parts);
  const snapshots = createSnapshots(context, opened, recovery, parts);
  const versions = createVersionMonitor(parts, server.maintenance);
  const corruption = createCorruptionChecker(parts);
  const member = new Member({ ...parts, wal: opened.wal, snapshots, versions, corruption });

  // start them
  addPeers(parts, opened);
  if (options.initialCorruptCheck && opened.first === undefined) {
    await corruption.initialCheck().catch((error: Error) => {
      log.error("checkInitialHashKV failed", { error: error.message });
      throw error;
    });
  }
  connectToLab(context, parts, stepQueue);
  log.info("starting etcd server", {
    "local-member-id": idHex(opened.memberId),
    "local-server-version": options.version,
    "cluster-id": idHex(opened.clusterId),
    "cluster-version": state.cluster.version() ?? "to_be_decided",
  });
  member.start(() => publishAttributes(parts));

  return {
    server,
    member,
    status: parts.status,
    state,
    raft: node,
    handlePeer(request, response) {
      if (!transport.handle(request, response)) void peerHttp.handle(request, response);
    },
  };
}
