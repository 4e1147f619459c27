/** Opens or creates a member's database and WAL, and determines its member and cluster IDs. */
import { Metadata } from "../../../base/proto/gen/v2pb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type { WalContents } from "../../wal/read-records.ts";
import { Wal } from "../../wal/wal.ts";
import {
  BootstrapError,
  type InitialMembership,
  type JoiningParts,
  resolveInitialMembership,
} from "./initial-membership.ts";
import type { MemberEnvironment } from "../member-environment.ts";
import { type OpenFiles, openFiles, openWal } from "../storage/data-directory.ts";
import { PeerCalls } from "../peers/peer-calls.ts";
import { type StartupContext, walOptionsOf } from "./startup-context.ts";

export interface OpenStorage {
  readonly files: OpenFiles;
  readonly wal: Wal;
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** what the WAL contains; undefined on the first start */
  readonly contents: WalContents | undefined;
  /** undefined on a restart */
  readonly first: InitialMembership | undefined;
}

export async function openStorage(context: StartupContext): Promise<OpenStorage> {
  const { options, environment, disk, remote, log, backendOptions: backend } = context;
  const { clock, addressBook, discover, stop } = environment;
  const { version, dataDir, walDir } = options;
  const files = await openFiles(disk, clock, { version, dataDir, walDir, backend, stop }, log);
  try {
    await defragmentAtStart(context, files);
    // the requests for joining need no cluster ID, and no link can be cut before the transport exists
    const calls = new PeerCalls(remote, 0n, log, () => false);
    const joining = { options, addressBook, clock, log, discover, remote, calls };
    if (files.haveWal) {
      if (discover !== undefined)
        log.warn("discovery token is ignored since cluster already initialized; valid logs are found", {
          "wal-dir": files.names.wal,
        });
      return await repeatInterruptedBootstrap(await reopenWal(context, files), joining, environment.nameMembers);
    }
    const first = await resolveInitialMembership(joining);
    const metadata = Metadata.encode({ nodeID: first.memberId, clusterID: first.clusterId });
    const wal = await Wal.create(disk, files.names.wal, metadata, walOptionsOf(context));
    return { files, wal, memberId: first.memberId, clusterId: first.clusterId, contents: undefined, first };
  } catch (error) {
    log.error("bootstrap failed", { error: (error as Error).message });
    await files.backend.close();
    throw error;
  }
}

async function defragmentAtStart({ options, log }: StartupContext, { backend }: OpenFiles): Promise<void> {
  const threshold = options.bootstrapDefragThresholdBytes;
  if (threshold === 0) return;
  const freeable = backend.size() - backend.sizeInUse();
  if (freeable < threshold)
    log.info("Skipping defragmentation", {
      "current-db-size-bytes": backend.size(),
      "current-db-size-in-use-bytes": backend.sizeInUse(),
      "bootstrap-defrag-threshold-bytes": threshold,
    });
  else await backend.defragment();
}

async function reopenWal(context: StartupContext, files: OpenFiles): Promise<OpenStorage> {
  const { disk, log } = context;
  const { wal, contents } = await openWal(disk, files.names.wal, files.snapshot, walOptionsOf(context), log);
  if (contents.metadata === undefined)
    throw new BootstrapError(`the WAL in ${files.names.wal} has no metadata with the member and cluster IDs`);
  const { nodeID: memberId, clusterID: clusterId } = Metadata.decode(contents.metadata);
  log.info("restarting local member", {
    "cluster-id": idHex(clusterId),
    "local-member-id": idHex(memberId),
    "commit-index": contents.hardState.commit,
  });
  return { files, wal, memberId, clusterId, contents, first: undefined };
}

/**
 * A member that crashes after creating its WAL but before writing the initial membership restarts with no members. If
 * it is alone, or all others are in the same state, no leader would ever be elected (etcd waits forever). So such a
 * restart is treated as a first start.
 */
async function repeatInterruptedBootstrap(
  opened: OpenStorage,
  parts: JoiningParts,
  nameMembers: MemberEnvironment["nameMembers"],
): Promise<OpenStorage> {
  const { files, contents, memberId, clusterId } = opened;
  const { options, discover, log } = parts;
  const isEmpty = files.snapshot === undefined && contents?.entries.length === 0 && contents.hardState.term === 0;
  if (!isEmpty || !options.newCluster || discover !== undefined) return opened;
  try {
    const initialCluster = (await nameMembers?.()) ?? options.initialCluster;
    const first = await resolveInitialMembership({ ...parts, options: { ...options, initialCluster } });
    // the flags have changed since the first start, so they do not list the original members
    if (first.memberId !== memberId || first.clusterId !== clusterId) return opened;
    return { ...opened, contents: undefined, first };
  } catch (error) {
    if (!(error instanceof BootstrapError)) throw error;
    log.warn("the WAL lists no members, and they cannot be determined from the flags", { error: error.message });
    return opened;
  }
}
