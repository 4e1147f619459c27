/** Creates a member's background tasks: snapshots, the version monitor and corruption checks. `Member` starts them. */
import { AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import { CorruptionChecker } from "../storage/corruption-checker.ts";
import type { MaintenanceRequests } from "../requests/maintenance-requests.ts";
import type { MemberParts } from "../member-parts.ts";
import type { OpenStorage } from "./open-storage.ts";
import { requestTimeoutMs } from "../options.ts";
import { proposeClusterVersion } from "../peers/publish-attributes.ts";
import { raiseAlarm } from "../consensus/raise-alarm.ts";
import type { RecoveryPoint } from "./recovery.ts";
import { migrateSchema } from "../storage/schema-version.ts";
import { Snapshots } from "../storage/snapshots.ts";
import type { StartupContext } from "./startup-context.ts";
import { VersionMonitor } from "../peers/version-monitor.ts";

export function createSnapshots(
  { disk, backendOptions }: StartupContext,
  { files, wal }: OpenStorage,
  { storage }: RecoveryPoint,
  { options, clock, log, telemetry, meters, status, state, loop, transport, applying }: MemberParts,
): Snapshots {
  return new Snapshots(
    {
      meters,
      disk,
      clock,
      names: files.names,
      backendOptions,
      snapshotter: files.snapshotter,
      wal,
      storage,
      state,
      transport,
      telemetry,
      log,
      snapshotCount: options.snapshotCount,
      catchupEntries: options.snapshotCatchupEntries,
      maxWals: options.maxWals,
      maxSnapshots: options.maxSnapshots,
      onFailure: (error) => status.fail(error),
      reportFailed: (id) => loop.reportSnapshot(id, false),
    },
    applying,
    files.snapshot?.metadata.index ?? 0,
  );
}

export function createVersionMonitor(parts: MemberParts, maintenance: MaintenanceRequests): VersionMonitor {
  const { options, memberId, clock, log, status, state, calls } = parts;
  const serverVersions = async (): Promise<ReadonlyMap<string, string | undefined>> => {
    const requests = state.cluster.members().map(async (one): Promise<[string, string | undefined]> => {
      if (one.id === memberId) return [idHex(one.id), options.version];
      return [idHex(one.id), (await calls.versions(one, requestTimeoutMs(options)))?.server];
    });
    return new Map(await Promise.all(requests));
  };
  return new VersionMonitor(
    {
      ownVersion: options.version,
      isLeader: () => status.isLeader,
      clusterVersion: () => state.cluster.version(),
      downgrade: () => ({
        enabled: state.cluster.downgradeInfo().enabled,
        target: state.cluster.downgradeInfo().targetVersion,
      }),
      serverVersions,
      proposeClusterVersion: (version) => proposeClusterVersion(parts, version),
      storageVersion: () => maintenance.storageVersion(),
      setStorageVersion: (version) =>
        migrateSchema(state.backend, version, options.version, state.consistentIndex.term > 0, log),
      cancelDowngrade: () => maintenance.cancelDowngrade(),
    },
    clock,
    log,
    options.downgradeCheckMs,
  );
}

export function createCorruptionChecker(parts: MemberParts): CorruptionChecker {
  const { options, memberId, clock, log, status, state, reads, calls } = parts;
  return new CorruptionChecker(
    {
      memberId,
      isLeader: () => status.isLeader,
      hashKv: (revision) => state.withDatabase(() => state.store.hashKv(revision)),
      revision: () => state.store.revision(),
      peerHashes: (revision) =>
        Promise.all(
          state.cluster
            .members()
            .filter(({ id, peerUrls }) => id !== memberId && peerUrls.length > 0)
            .map(async (one) => ({
              id: one.id,
              urls: one.peerUrls,
              answer: await calls.hashKv(one, revision, requestTimeoutMs(options)),
            })),
        ),
      compactionHashes: () => state.store.compactionHashes(),
      linearizable: () => reads.wait(),
      raiseCorrupt: (id) => void raiseAlarm(parts, id, AlarmType.CORRUPT),
    },
    clock,
    log,
  );
}
