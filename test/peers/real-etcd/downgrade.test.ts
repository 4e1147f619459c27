/**
 * Our member and real etcd prepare for a one-version downgrade in the same way: the older schema, and a snapshot that
 * the older version can start from.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import { DowngradeRequest_DowngradeAction, MaintenanceService } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";

vi.setConfig({ testTimeout: 120_000 });

describe.each([
  ["3.7", "3.6"],
  ["3.6", "3.5"],
])("a member of %s that is to be downgraded to %s", (minor, target) => {
  const real = newestOf(minor);
  let cluster: ClusterProcesses;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
    cluster.compatibleWith = minor;
  });
  afterEach(() => cluster.end());

  const savesSnapshot = async (kind: string | false): Promise<void> => {
    await cluster.startNew([kind]);
    const [member] = cluster.members;
    const client = new Client(connect(member!.clientUrl));
    try {
      await expect.poll(async () => (await client.status()).storageVersion).toBe(`${minor}.0`);
      const snapshots = async (): Promise<string[]> =>
        (await readdir(join(member!.dataDir, "member", "snap"))).filter((name) => name.endsWith(".snap"));
      expect(await snapshots()).toEqual([]);
      await client.call(MaintenanceService.Downgrade, {
        action: DowngradeRequest_DowngradeAction.ENABLE,
        version: target,
      });
      await expect.poll(async () => (await client.status()).storageVersion).toBe(`${target}.0`);
      await expect.poll(snapshots).toHaveLength(1);
      await member!.said(/"msg":"triggering snapshot".*"snapshot-forced":true/);
    } finally {
      client.close();
    }
  };

  it("saves a snapshot when the cluster version is lowered, long before the snapshot count is reached", () =>
    savesSnapshot(false));
  it.skipIf(!isBuilt(real))(`a real member also saves a snapshot (${needsRelease(real)})`, () =>
    savesSnapshot(real.etcd),
  );
});
