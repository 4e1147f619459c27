/** Restores a snapshot with the real programs of a release. */
import { dirname, join } from "node:path";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { restoreTool } from "../../core/recovery/findings/restore.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { run } from "../peers/harness/run.ts";
import type { RealVersion } from "../diagnosis/real-members.ts";

/** Makes the data directory of a cluster's only member, unless `flags` has an --initial-cluster. */
export async function restore(
  { minor, etcd }: RealVersion,
  snapshot: string,
  member: MemberProcess,
  flags: readonly string[] = [],
): Promise<void> {
  const { dataDir, peerUrl, plan } = member;
  const identity = [
    `--name=${plan.name}`,
    `--initial-cluster=${plan.name}=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
  ];
  await run(join(dirname(etcd), restoreTool(minor)), [
    "snapshot",
    "restore",
    snapshot,
    `--data-dir=${dataDir}`,
    ...identity,
    ...flags,
  ]);
}

export async function withRestored<T>(
  version: RealVersion,
  snapshot: string,
  use: (client: Client, member: MemberProcess) => Promise<T>,
  flags: readonly string[] = [],
): Promise<T> {
  const cluster = await ClusterProcesses.create();
  let client: Client | undefined;
  try {
    const member = await cluster.add("restored", { real: version.etcd });
    await restore(version, snapshot, member, flags);
    await member.start(cluster.initialCluster, "new", ["--heartbeat-interval=5", "--election-timeout=50"]);
    await member.ready();
    client = new Client(connect(member.clientUrl));
    return await use(client, member);
  } finally {
    client?.close();
    await cluster.end();
  }
}
