/** When records were written. etcd stores no time, but the Kubernetes objects in them do. */
import { objectText } from "../../findings/format.ts";
import { HOUR_MS } from "../../findings/thresholds.ts";
import { listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { StoredRecord } from "../../etcd-files/database/record-index.ts";
import type { CheckContext } from "./context.ts";

/** Fields that are set to the current time. Others, such as deletionTimestamp, can be in the future. */
const FIELDS = ["spec.renewTime", "metadata.creationTimestamp", "lastTimestamp", "eventTime"];
/** A later time than this comes from a wrong clock, and would make an old backup look new. */
const CLOCK_SKEW_MS = HOUR_MS;

export interface WriteTime {
  readonly ms: number;
  /** "spec.renewTime of leases.coordination.k8s.io kube-system/kube-scheduler" */
  readonly source: string;
}

/** The newest timestamp in the objects of these records; undefined if they have none. */
export function newestTime({ objects, now }: CheckContext, records: readonly StoredRecord[]): WriteTime | undefined {
  let newest: WriteTime | undefined;
  for (const record of records) {
    const name = objects.layout.locate(record.key);
    const object = name.resource === "" ? undefined : objects.readStored(record).object;
    const times = [
      ...FIELDS.map((field) => [field, textAt(object, field)] as const),
      ...listAt(object, "metadata.managedFields").map((one) => ["managedFields", textAt(one, "time")] as const),
    ];
    for (const [field, text] of times) {
      const ms = Date.parse(text);
      if (ms > (newest?.ms ?? 0) && ms <= now + CLOCK_SKEW_MS)
        newest = { ms, source: `${field} of ${objectText(name)}` };
    }
  }
  return newest;
}
