/** What the rules need to know about all keys, gathered in one pass. No value is read. */
import type { Backup } from "../backup.ts";
import { checkpoint, isEncrypted, type StoredRecord, type Task } from "../../etcd-files/index.ts";
import { Largest } from "../size/largest.ts";

const SAMPLE_MAX = 8;
const LARGEST = 10;
/** Enough to contain a lease's renewal, even during a burst of other writes. */
const TIME_RECORDS = 50;

/** A few records, evenly spread over any number of them. */
class Sample {
  records: StoredRecord[] = [];
  /** of all that were added */
  count = 0;
  private step = 1;

  add(record: StoredRecord): void {
    if (this.count++ % this.step !== 0 || this.records.push(record) <= SAMPLE_MAX) return;
    this.records = this.records.filter((_, index) => index % 2 === 0);
    this.step *= 2;
  }
}

/** The existing objects of one resource. */
interface ResourceInventory {
  count: number;
  bytes: number;
  readonly countByNamespace: Map<string, number>;
  /** by `StoredRecord.encoding` */
  readonly samples: Map<string, Sample>;
}

export interface Inventory {
  /** without the keys that are not objects */
  readonly resources: ReadonlyMap<string, Readonly<ResourceInventory>>;
  readonly objects: number;
  readonly liveBytes: number;
  readonly historyBytes: number;
  readonly historyRecords: number;
  /** the largest current values, largest first */
  readonly largest: readonly StoredRecord[];
  /** the last values that were written, and the first ones after the last compaction */
  readonly newest: readonly StoredRecord[];
  readonly oldest: readonly StoredRecord[];
  /** the keys of Secrets that are not encrypted: their current value, or only an earlier one */
  readonly plainSecrets: readonly string[];
  readonly plainSecretsInHistory: readonly string[];
}

export async function takeInventory({ database, objects }: Backup, task: Task): Promise<Inventory> {
  const { records, metadata } = database;
  const resources = new Map<string, ResourceInventory>();
  const largest = new Largest<StoredRecord>(LARGEST);
  const [newest, oldest]: [StoredRecord[], StoredRecord[]] = [[], []];
  const [plain, plainInHistory] = [new Set<string>(), new Set<string>()];
  const sums = { objects: 0, liveBytes: 0, historyBytes: 0, historyRecords: 0 };
  let done = 0;
  for (const { record, live } of records.all()) {
    if (done++ % 1024 === 0) await checkpoint(task, "decoding", done, records.count);
    if (live) sums.liveBytes += record.storedBytes;
    else {
      sums.historyBytes += record.storedBytes;
      sums.historyRecords++;
    }
    if (record.deleted) continue;
    if (oldest.length < TIME_RECORDS && record.revision > metadata.compactRevision) oldest.push(record);
    if (newest.push(record) >= 2 * TIME_RECORDS) newest.splice(0, TIME_RECORDS);
    // Splitting a key is the slow part, and the history can have millions of records.
    if (!live && !record.key.includes("/secrets/")) continue;
    const { resource, namespace } = objects.layout.locate(record.key);
    if (resource === "secrets" && !isEncrypted(record)) (live ? plain : plainInHistory).add(record.key);
    if (!live) continue;
    largest.offer(record.valueBytes, () => record);
    if (resource === "") continue;
    sums.objects++;
    let entry = resources.get(resource);
    if (entry === undefined)
      resources.set(resource, (entry = { count: 0, bytes: 0, countByNamespace: new Map(), samples: new Map() }));
    entry.count++;
    entry.bytes += record.valueBytes;
    entry.countByNamespace.set(namespace, (entry.countByNamespace.get(namespace) ?? 0) + 1);
    if (!entry.samples.has(record.encoding)) entry.samples.set(record.encoding, new Sample());
    entry.samples.get(record.encoding)!.add(record);
  }
  return {
    ...sums,
    resources,
    largest: largest.items,
    newest,
    oldest,
    plainSecrets: [...plain].sort(),
    plainSecretsInHistory: [...plainInHistory].filter((key) => !plain.has(key)).sort(),
  };
}
