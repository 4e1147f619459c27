/** Runs our cluster and a real one side by side, so that measurements can alternate and noise affects both equally. */
import { fileURLToPath } from "node:url";
import { Client, connectAll } from "../../core/etcd/client/index.ts";
import { waitUntil } from "../deadline.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { realEtcd, realEtcdctl } from "../peers/harness/programs.ts";
import { isBuilt, pinnedReleases } from "../peers/real-etcd/releases.ts";
import { VALUE } from "./calls.ts";

const installed =
  realEtcd === undefined || realEtcdctl === undefined
    ? undefined
    : { version: "installed", etcd: realEtcd, etcdctl: realEtcdctl, etcdutl: realEtcdctl };
/** The real etcd to compare with: the newest that is installed, or the one that REAL_ETCD names. */
export const referenceEtcd = [...pinnedReleases.filter(isBuilt), installed].find(
  (one) => one?.version === (process.env.REAL_ETCD ?? one?.version),
);
export const hasReal = referenceEtcd !== undefined;
/** The program, in the form that the member harness expects. */
export const programOf = (real: boolean): string | false => real && referenceEtcd!.etcd;
/** false: ours, true: real etcd */
export const kinds: readonly boolean[] = hasReal ? [false, true] : [false];

/** Alternates the order in each round, so that neither side always gets the quieter or warmer slot. */
export const inTurn = <T>(sides: readonly T[], round: number): readonly T[] =>
  round % 2 === 0 ? sides : [...sides].reverse();

export const builtProgram = (name: string): string => fileURLToPath(new URL(`../../dist/bin/${name}`, import.meta.url));

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export interface Side {
  readonly real: boolean;
  readonly cluster: ClusterProcesses;
}

/** Starts a cluster, passes it to `measure` after its first write, and stops it afterwards. */
export async function withCluster(
  real: boolean,
  members: number,
  measure: (side: Side) => Promise<void>,
): Promise<void> {
  const cluster = await ClusterProcesses.create();
  try {
    await cluster.startNew(Array.from({ length: members }, () => programOf(real)));
    await firstWrite(cluster.endpoints);
    await measure({ real, cluster });
  } finally {
    await cluster.end();
  }
}

/** Like `withCluster`, with one cluster of each kind. */
export function withBoth(members: number, measure: (sides: readonly Side[]) => Promise<void>): Promise<void> {
  return withCluster(false, members, (ours) =>
    hasReal ? withCluster(true, members, (real) => measure([ours, real])) : measure([ours]),
  );
}

/**
 * Timeout in ms of one attempt at a first write. A write that is forwarded to a dead leader is lost, and hides for this
 * long that a new leader accepts writes.
 */
const ATTEMPT_MS = 100;

/** Resolves when a write has succeeded. */
export async function firstWrite(endpoints: readonly string[], timeoutMs = 30_000): Promise<void> {
  const client = new Client(connectAll(endpoints));
  let failure: unknown;
  const put = (): Promise<boolean> =>
    client.put({ key: Buffer.from("bench-first"), value: VALUE }, { timeoutMs: ATTEMPT_MS }).then(
      () => true,
      (error: unknown) => ((failure = error), false),
    );
  try {
    await waitUntil(put, () => `no write succeeded: ${String(failure)}`, { timeoutMs, intervalMs: 5 });
  } finally {
    client.channel.close();
  }
}

/** The member that reports itself as the leader, queried through the JSON gateway, which both kinds have. */
export async function leaderOf(cluster: ClusterProcesses, timeoutMs = 20_000): Promise<MemberProcess> {
  const find = async (): Promise<MemberProcess | undefined> => {
    for (const member of cluster.members.filter(({ running }) => running)) {
      const status = await statusOf(member.clientUrl);
      if (status !== undefined && status.leader !== undefined && status.leader === status.header?.member_id)
        return member;
    }
    return undefined;
  };
  return waitUntil(find, () => "the cluster has no leader", { timeoutMs, intervalMs: 20 });
}

interface GatewayStatus {
  readonly header?: { readonly member_id?: string };
  readonly leader?: string;
  readonly raftAppliedIndex?: string;
}

/** undefined: the member does not respond (yet) */
async function statusOf(url: string): Promise<GatewayStatus | undefined> {
  try {
    const response = await fetch(`${url}/v3/maintenance/status`, {
      method: "POST",
      body: "{}",
      signal: AbortSignal.timeout(1000),
    });
    return response.ok ? ((await response.json()) as GatewayStatus) : undefined;
  } catch {
    return undefined;
  }
}

/** Waits until a restarted member knows a leader. */
export async function waitUntilFollowing(member: MemberProcess, timeoutMs = 20_000): Promise<void> {
  const follows = async (): Promise<boolean> => ((await statusOf(member.clientUrl))?.leader ?? "0") !== "0";
  await waitUntil(follows, () => `${member.plan.name} has no leader`, { timeoutMs });
}
