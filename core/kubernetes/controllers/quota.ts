/**
 * Computes the usage of each ResourceQuota (kubernetes pkg/controller/resourcequota). Admission enforces quotas from
 * this status.
 */
import { at, type JsonMap, sameJson } from "../server/objects/kube-object.ts";
import { countedBy, usedOf } from "../server/admission/quota-usage.ts";
import type { Cluster } from "./cluster.ts";

export async function syncQuotas(cluster: Cluster): Promise<void> {
  for (const quota of cluster.all("resourcequotas")) {
    const namespace = quota.metadata.namespace!;
    const hard = (at(quota, "spec.hard") ?? {}) as JsonMap;
    const used: JsonMap = {};
    for (const name of Object.keys(hard)) {
      const { group, plural } = countedBy(name);
      used[name] = usedOf(quota, name, await cluster.list(group, plural, namespace));
    }
    const status = Object.keys(hard).length === 0 ? {} : { hard, used };
    if (!sameJson(at(quota, "status") ?? {}, status))
      await cluster.change("", "resourcequotas", quota, "status", "resourcequota-controller", (found) => ({
        ...found,
        status,
      }));
  }
}
