/** Chooses the pods that the state lists by name, and counts the others. Pure. */
import {
  type RunningPod,
  STORED_MAX,
  type StoredPod,
  type UnlistedPods,
} from "../../../contract/control-plane/workloads.ts";

interface ListedPods {
  readonly pods: readonly StoredPod[];
  readonly unlisted: readonly UnlistedPods[];
  readonly running: readonly RunningPod[];
}

/** The oldest pods of every owner come first, so that a large workload does not take the names of a small workload. */
export function listPods(all: readonly StoredPod[], running: readonly RunningPod[]): ListedPods {
  const ranks = new Map<string, number>();
  const rest = all
    .toSorted((a, b) => a.created - b.created)
    .map((pod) => {
      const rank = (ranks.get(pod.owner) ?? 0) + 1;
      ranks.set(pod.owner, rank);
      return { pod, rank };
    })
    .sort((a, b) => a.rank - b.rank)
    .slice(STORED_MAX);
  const hosts = new Map(running.map(({ uid, host }) => [uid, host]));
  const groups = new Map<string, UnlistedPods>();
  for (const { pod } of rest) {
    const { uid, name: _, created: __, ...shared } = pod;
    const host = hosts.get(uid) ?? "";
    const key = JSON.stringify([shared, host]);
    groups.set(key, { pod, host, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  const uids = new Set(rest.map(({ pod }) => pod.uid));
  return {
    pods: all.filter(({ uid }) => !uids.has(uid)),
    unlisted: [...groups.values()],
    running: running.filter(({ uid }) => !uids.has(uid)),
  };
}
