/**
 * First starts in a partially initialized data directory: after a kill before the first entry, or an interrupted
 * restore.
 */
import { cp, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { computeClusterId } from "../../core/etcd/membership/ids.ts";
import { bootstrapMembers } from "../../core/etcd/membership/initial-cluster.ts";
import { nodeDisk } from "../../core/base/platform/node/disk.ts";
import { Metadata } from "../../core/base/proto/gen/v2pb.ts";
import { Wal } from "../../core/etcd/wal/wal.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";

let cluster: ClusterProcesses;
beforeEach(async () => {
  cluster = await ClusterProcesses.create();
});
afterEach(() => cluster.end());

it.each([1, 3])(
  "members whose WALs have no membership yet bootstrap their cluster of %i at the next start",
  async (count) => {
    for (let at = 1; at <= count; at++) await cluster.add(`m${at}`);
    const members = bootstrapMembers(
      new Map(cluster.members.map(({ plan, peerUrl }) => [plan.name, [peerUrl]])),
      "etcd-cluster",
    );
    const clusterID = computeClusterId(members.map(({ id }) => id));
    for (const { dataDir, plan } of cluster.members) {
      const directory = join(dataDir, "member");
      await nodeDisk.makeDirectory(directory);
      const nodeID = members.find(({ name }) => name === plan.name)!.id;
      await (await Wal.create(nodeDisk, join(directory, "wal"), Metadata.encode({ nodeID, clusterID }))).close();
    }
    await Promise.all(cluster.members.map((member) => member.start(cluster.initialCluster, "new")));
    await Promise.all(cluster.members.map((member) => member.ready()));
    await cluster.members[0]!.puts([["a", "1"]]);
    // from now on the stored membership overrides the flags
    await cluster.members[0]!.stop();
    await cluster.members[0]!.start("", "new");
    await cluster.members[0]!.ready();
    const { kvs } = await cluster.members[0]!.call<{ kvs: readonly { readonly value: string }[] }>("kv/range", {
      key: Buffer.from("a").toString("base64"),
    });
    expect(Buffer.from(kvs[0]!.value, "base64").toString()).toBe("1");
  },
);

it("a member does not start on another member's database, as left by an interrupted restore", async () => {
  const other = await cluster.add("other");
  await other.start(cluster.initialCluster, "new");
  await other.ready();
  await other.stop("SIGTERM");
  const member = await cluster.add("m1");
  const directory = join(member.dataDir, "member/snap");
  await mkdir(directory, { recursive: true });
  await cp(join(other.dataDir, "member/snap/db"), join(directory, "db"));
  // the second start finds the WAL that the first one created
  for (const _ of [1, 2]) {
    await member.start(`m1=${member.peerUrl}`, "new");
    expect(await member.ended()).toBe(2);
    expect(member.lastOutput).toMatch(/^panic: failed to update; member unknown/m);
    expect(member.lastOutput).toContain("Restore the snapshot again into an empty directory");
  }
});
