/** The renewals of Kubernetes' Leases in a history. etcd stores no time, but each renewal has that of its writer. */
import { checkpoint, type StoredRecord, type Task } from "../../etcd-files/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { type Backup, type ObjectStore, WITHOUT_MANAGED_FIELDS } from "../../backup/index.ts";
import { type LeaseFields, leaseFields } from "./lease-fields.ts";

export const LEASES = "leases.coordination.k8s.io";

export interface Renewal {
  readonly revision: number;
  /** by the clock of its writer, from before the request was sent */
  readonly ms: number;
  /** one holder of one Lease */
  readonly writer: Writer;
  /** that writer's next renewal */
  next: Renewal | undefined;
}

export interface Writer {
  readonly host: string;
  lastMs: number;
  last: Renewal | undefined;
}

/** @returns them oldest first */
export async function readRenewals({ database, objects, summary }: Backup, task: Task): Promise<Renewal[]> {
  /** by the key of a Lease, and then by holder */
  const leases = new Map(objects.list(LEASES, { show: "all" }).map(({ key }) => [key, new Map<string, Writer>()]));
  const renewals: Renewal[] = [];
  if (leases.size === 0) return renewals;
  const first = summary.compactRevision;
  for (const record of database.records.between(first + 1, Infinity)) {
    const writers = record.deleted ? undefined : leases.get(record.key);
    if (writers === undefined) continue;
    const pause = checkpoint(task, "decoding", record.revision - first, summary.revision - first);
    if (pause !== undefined) await pause;
    const value = objects.plainValue(record);
    if (!Buffer.isBuffer(value)) continue;
    const { holder, ms } = leaseFields(value) ?? decodedFields(objects, record);
    if (Number.isNaN(ms)) continue;
    const writer = writers.get(holder);
    // A first write may have an old time, as when a Lease is edited or applied from a file.
    if (writer === undefined) {
      const { object } = objects.readStored(record, WITHOUT_MANAGED_FIELDS);
      // The control plane's holders are named HOST_UUID, except for the API server's, which has a label.
      const host = object?.metadata.labels?.["kubernetes.io/hostname"] ?? holder.replace(/_[^_]*$/, "");
      writers.set(holder, { host: String(host), lastMs: ms, last: undefined });
    } else if (ms !== writer.lastMs) {
      const renewal: Renewal = { revision: record.revision, ms, writer, next: undefined };
      if (writer.last !== undefined) writer.last.next = renewal;
      writer.last = renewal;
      writer.lastMs = ms;
      renewals.push(renewal);
    }
  }
  return renewals;
}

/** @returns `ms` is NaN if it has no time, or cannot be decoded */
function decodedFields(objects: ObjectStore, record: StoredRecord): LeaseFields {
  const { object } = objects.readStored(record, WITHOUT_MANAGED_FIELDS);
  return { holder: textAt(object, "spec.holderIdentity"), ms: Date.parse(textAt(object, "spec.renewTime")) };
}
