/**
 * Restores snapshots of a 3.6 member with `etcdctl` 3.4, which leaves the old cluster's members in the database. Raft
 * takes its membership from the WAL, so one member of three runs alone, but a member that is missing from the database
 * cannot start. Real 3.6 does the same in both cases. (Real 3.7 uses the database: it keeps running but serves no
 * requests. Ours uses the WAL as 3.7 too.)
 */
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { ClusterProcesses } from "./harness/cluster-processes.ts";
import type { MemberProcess } from "./harness/member-process.ts";
import { etcdctl, havePeers, needsPeers, realMinor } from "./harness/programs.ts";
import { isBuilt, needsRelease, pinnedReleases } from "./real-etcd/releases.ts";

vi.setConfig({ testTimeout: 180_000, hookTimeout: 60_000 });

const real = pinnedReleases.find(({ version }) => version.startsWith("3.6."))!;
const programs = [
  { name: "ours", real: false as const, there: true },
  { name: isBuilt(real) ? `etcd ${real.version}` : needsRelease(real), real: real.etcd, there: isBuilt(real) },
];

describe.skipIf(!havePeers || realMinor !== "3.4")(`restored by etcdctl 3.4 (${needsPeers})`, () => {
  let source: ClusterProcesses;
  let target: ClusterProcesses;
  let snapshot: string;

  beforeEach(async () => {
    source = await ClusterProcesses.create();
    source.compatibleWith = "3.6";
    target = await ClusterProcesses.create();
    snapshot = join(source.directory, "snapshot.db");
  });
  afterEach(async () => {
    await source.end();
    await target.end();
  });

  async function save(member: MemberProcess): Promise<void> {
    await member.ctl("put", "kept", "yes");
    await member.ctl("snapshot", "save", snapshot);
  }

  const restore = ({ dataDir, plan, peerUrl }: MemberProcess): Promise<unknown> =>
    etcdctl(
      [],
      "snapshot",
      "restore",
      snapshot,
      `--data-dir=${dataDir}`,
      `--name=${plan.name}`,
      `--initial-cluster=${plan.name}=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
    );

  describe.each(programs)("$name", (program) => {
    it.skipIf(!program.there)("a member that is missing from the database exits", async () => {
      await source.startNew([false]);
      await save(source.members[0]!);
      const stranger = await target.add("m1", { real: program.real });
      await restore(stranger);
      await stranger.start(target.initialCluster, "new");
      expect(await stranger.ended()).toBe(2);
      expect(stranger.output).toMatch(/^panic: failed to update; member unknown/m);
      if (program.real !== false) return;
      expect(stranger.output).toContain(`The database in ${stranger.dataDir} belongs to another cluster`);
      expect(stranger.output).toContain("etcdutl snapshot restore");
      expect(stranger.output).not.toContain("Warning:");
    });

    it.skipIf(!program.there)("one of three members serves alone, though the database names three", async () => {
      await source.startNew([false, false, false]);
      const [first] = source.members;
      await save(first!);
      await Promise.all(source.members.map((member) => member.stop()));
      // the same URL and token give it the same id
      const alone = await target.add("m1", { real: program.real, like: first! });
      await restore(alone);
      await alone.start(target.initialCluster, "new");
      await alone.ready();
      expect(await alone.ctl("get", "kept")).toBe("kept\nyes\n");
      await alone.ctl("put", "new", "1");
      await alone.stop();
      await alone.start(target.initialCluster, "new");
      await alone.ready();
      expect(await alone.ctl("get", "new")).toBe("new\n1\n");
    });
  });
});
