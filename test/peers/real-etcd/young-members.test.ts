/**
 * Every pinned release can read the entries that our members write before the cluster version is known, both from our
 * WAL and in a newly bootstrapped mixed cluster.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { memberHashes } from "../harness/member-hashes.ts";
import { MemberProcess } from "../harness/member-process.ts";
import { isBuilt, needsRelease, pinnedReleases } from "./releases.ts";
import { minorOf } from "../../../core/base/platform/etcd-versions.ts";

vi.setConfig({ testTimeout: 180_000 });

describe.each(pinnedReleases.map((release) => [needsRelease(release), release] as const))(
  "our member before the cluster version is known (%s)",
  (_needs, release) => {
    let cluster: ClusterProcesses;
    beforeEach(async () => {
      cluster = await ClusterProcesses.create();
      cluster.compatibleWith = minorOf(release.version);
    });
    afterEach(() => cluster.end());

    const valueOf = async (member: MemberProcess, key: string): Promise<string | undefined> => {
      const client = new Client(connect(member.clientUrl));
      try {
        return (await client.range({ key: Buffer.from(key) })).kvs[0]?.value.toString();
      } finally {
        client.close();
      }
    };

    it.skipIf(!isBuilt(release))("leaves a data directory that a real member can use", async () => {
      await cluster.startNew([false]);
      const [ours] = cluster.members;
      await ours!.puts([["k", "ours"]]);
      await ours!.stop("SIGKILL");
      const real = new MemberProcess({ ...ours!.plan, real: release.etcd });
      cluster.members.push(real);
      await real.start(`m1=${ours!.peerUrl}`, "new");
      await real.ready();
      expect(await valueOf(real, "k")).toBe("ours");
      await real.puts([["k", "real"]]);
      expect(await valueOf(real, "k")).toBe("real");
    });

    it.skipIf(!isBuilt(release))("bootstraps a cluster with a real member", async () => {
      await cluster.startNew([false, release.etcd]);
      for (const member of cluster.members) await member.puts([[member.plan.name, "wrote"]]);
      for (const member of cluster.members)
        for (const key of ["m1", "m2"]) expect(await valueOf(member, key)).toBe("wrote");
      expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
    });
  },
);
