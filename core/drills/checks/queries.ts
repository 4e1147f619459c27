/** Queries that several check kinds share. */
import { LEDGER_PREFIX } from "../records/ledger.ts";
import type { ClusterInspector, MemberStatus } from "./cluster-inspector.ts";
import type { HostSelection } from "./fields.ts";

export const hostsIn = (selection: HostSelection, inspector: ClusterInspector): readonly string[] =>
  selection === "all" ? inspector.hosts : selection;

/** Resolves an argument that is a revision or a mark, such as @before-the-fault. */
export function revisionOf(text: string, inspector: ClusterInspector): number {
  return text.startsWith("@") ? (inspector.ledger.marks.get(text.slice(1))?.revision ?? 0) : Number(text);
}

/** The revision of the workload's first write that began after this time; Infinity if there is none yet. */
export function firstRevisionAfter(at: number, inspector: ClusterInspector): number {
  return inspector.ledger.acknowledged().find(({ startedAt }) => startedAt > at)?.revision ?? Infinity;
}

/** The statuses of the members that respond. */
export async function statuses(
  hosts: readonly string[],
  inspector: ClusterInspector,
): Promise<(MemberStatus & { host: string })[]> {
  const found = await Promise.all(hosts.map(async (host) => ({ host, status: await inspector.status(host) })));
  return found.flatMap(({ host, status }) => (status === undefined ? [] : [{ host, ...status }]));
}

/** Not `formatBytes`, which would round 10.4 MB to "10 MB" in a message that says it must be below 10 MB. */
export const size = (bytes: number): string =>
  bytes >= 1e6 ? `${(bytes / 1e6).toFixed(1)} MB` : `${Math.round(bytes / 1e3)} kB`;

/** The workload's keys and their current values. @throws Error when no member responds */
export async function ledgerKeys(inspector: ClusterInspector): Promise<Map<string, string>> {
  const { kvs } = await inspector.range(LEDGER_PREFIX, true);
  return new Map(kvs.map((kv) => [kv.key.toString(), kv.value.toString()]));
}
