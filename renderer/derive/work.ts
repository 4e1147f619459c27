/** What etcd stores and what runs, with the pods that the lab has only counted. Pure. */
import { COUNTED_MAX, type RunningPod, type StoredView } from "../../core/contract/control-plane/workloads.ts";

export interface Work {
  readonly stored: StoredView;
  readonly running: readonly RunningPod[];
}

/** Lists the pods that the lab has only counted, without their names, so that every count includes them. */
export function withUnlisted({ stored, running }: Work): Work {
  if (stored.unlisted === undefined) return { stored, running };
  const [pods, runs] = [[...stored.pods], [...running]];
  for (const { pod, count, host } of stored.unlisted)
    for (let n = 0; n < count && pods.length < COUNTED_MAX; n++) {
      const uid = `${pod.uid} ${n}`;
      pods.push({ ...pod, uid, name: "" });
      if (host !== "") runs.push({ host, uid, name: "" });
    }
  const { unlisted: _, isPartial: __, ...whole } = stored;
  return { stored: { ...whole, pods, ...(stored.hasUncounted && { isPartial: true }) }, running: runs };
}
