/**
 * Rolling upgrades and downgrades between our etcd and real etcd, in place and under client load. Each implementation
 * runs on the other's data directory, in both versions.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import {
  DowngradeRequest_DowngradeAction,
  MaintenanceService,
  type StatusResponse,
} from "../../../core/base/proto/gen/etcdserverpb.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { memberHashes } from "../harness/member-hashes.ts";
import { type MemberPlan, MemberProcess } from "../harness/member-process.ts";
import { havePeers, needsPeers, realMinor } from "../harness/programs.ts";
import { Writer, missingFrom } from "../harness/writer.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";

vi.setConfig({ testTimeout: 300_000 });

async function statusOf({ clientUrl }: MemberProcess): Promise<StatusResponse> {
  const client = new Client(connect(clientUrl));
  try {
    return await client.status();
  } finally {
    client.close();
  }
}

const [real36, real37] = [newestOf("3.6"), newestOf("3.7")];
const needs = `${needsRelease(real37)}; ${needsPeers}`;

describe.skipIf(!isBuilt(real36) || !isBuilt(real37) || !havePeers)(
  `rolling upgrades and downgrades (${needs})`,
  () => {
    let cluster: ClusterProcesses;
    let writer: Writer | undefined;
    beforeEach(async () => {
      cluster = await ClusterProcesses.create();
    });
    afterEach(async () => {
      await writer?.stop();
      await cluster.end();
    });

    const replaceAll = async (kind: Pick<MemberPlan, "real" | "compatibleWith">): Promise<void> => {
      for (const [at, old] of cluster.members.entries()) {
        await old.stop("SIGTERM");
        const member = new MemberProcess({ ...old.plan, ...kind });
        cluster.members[at] = member;
        await member.start(cluster.initialCluster, "existing", ["--pre-vote=true"]);
        await member.ready();
        await writer!.more(20, 60_000);
      }
    };
    const untilAllAre = (version: string): Promise<void> =>
      expect
        .poll(async () => Promise.all(cluster.members.map(async (member) => (await statusOf(member)).storageVersion)), {
          timeout: 60_000,
        })
        .toEqual(cluster.members.map(() => version));

    const begin = async (kind: boolean | string): Promise<void> => {
      await cluster.startNew([kind, kind, kind], ["--pre-vote=true"]);
      writer = new Writer(cluster.endpoints);
      await writer.more(50);
    };
    const enableDowngrade = async (): Promise<void> => {
      const client = new Client(connect(cluster.members[0]!.clientUrl));
      await client.call(MaintenanceService.Downgrade, {
        action: DowngradeRequest_DowngradeAction.ENABLE,
        version: "3.6",
      });
      client.close();
      await untilAllAre("3.6.0");
    };
    const nothingIsLost = async (): Promise<void> => {
      await writer!.stop();
      for (const { clientUrl } of cluster.members)
        expect(await missingFrom(clientUrl, writer!.acknowledged)).toEqual([]);
      expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
      // the leader finishes the downgrade once no member runs the newer version
      await expect
        .poll(async () => (await statusOf(cluster.members[1]!)).downgradeInfo?.enabled ?? false, { timeout: 60_000 })
        .toBe(false);
      for (const { output } of cluster.members) expect(output).not.toMatch(/"level":"(?:fatal|panic)"/);
    };

    it("from ours as 3.6 up to real 3.7, and down again, loses nothing", async () => {
      cluster.compatibleWith = "3.6";
      await begin(false);
      await replaceAll({ real: real37.etcd });
      await untilAllAre("3.7.0");
      await enableDowngrade();
      await replaceAll({ real: false });
      await nothingIsLost();
    });

    it.skipIf(realMinor !== "3.4")(
      "from real 3.4 through ours as 3.6 and 3.7 to real 3.7, and through ours down to real 3.6, loses nothing",
      async () => {
        await begin(true);
        await replaceAll({ real: false, compatibleWith: "3.6" });
        await untilAllAre("3.6.0");
        await replaceAll({ compatibleWith: "3.7" });
        await untilAllAre("3.7.0");
        await replaceAll({ real: real37.etcd });
        await replaceAll({ real: false });
        await enableDowngrade();
        await replaceAll({ real: real36.etcd });
        await nothingIsLost();
      },
    );
  },
);
