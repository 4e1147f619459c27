/** What fills a backup: bytes and counts by kind, namespace and key. No value is read. */
import type { NamedUsage, SizeReport, Usage } from "../../../contract/backups/report.ts";
import type { Backup } from "../backup.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import { KeyGroups } from "./key-groups.ts";
import { Largest } from "./largest.ts";
import { PackedSize } from "./packed-size.ts";

type Sum = { -readonly [Field in keyof Usage]: number };

export interface SizeOptions extends Task {
  /** the length of the two lists of keys; default 20 */
  readonly top?: number;
}

const emptySum = (): Sum => ({ keys: 0, liveBytes: 0, historyRecords: 0, historyBytes: 0 });
const bytesOf = (usage: Usage): number => usage.liveBytes + usage.historyBytes;

function add(sum: Sum, usage: Usage): Sum {
  sum.keys += usage.keys;
  sum.liveBytes += usage.liveBytes;
  sum.historyRecords += usage.historyRecords;
  sum.historyBytes += usage.historyBytes;
  return sum;
}

function obtain<T>(map: Map<string, T>, name: string, create: () => T): T {
  let value = map.get(name);
  if (value === undefined) map.set(name, (value = create()));
  return value;
}

const largestFirst = <T extends NamedUsage>(list: T[]): T[] =>
  list.sort((a, b) => bytesOf(b) - bytesOf(a) || (a.name < b.name ? -1 : 1));
const listOf = (sums: ReadonlyMap<string, Usage>): NamedUsage[] =>
  largestFirst([...sums].map(([name, usage]) => ({ name, ...usage })));

export async function measureSize(backup: Backup, options: SizeOptions = {}): Promise<SizeReport> {
  const { records, bytes, inUseBytes, metadata, leaseBucketBytes } = backup.database;
  const groups = new KeyGroups(backup);
  const leases = { count: metadata.leases, bytes: leaseBucketBytes, keys: 0 };
  const kinds = new Map<string, Map<string, Sum>>();
  const namespaces = new Map<string, Sum>();
  const largest = new Largest<NamedUsage>(options.top ?? 20);
  const mostWritten = new Largest<NamedUsage & { writes: number }>(options.top ?? 20);
  const total = emptySum();
  let done = 0;
  for (const key of records.keys) {
    if (done++ % 1024 === 0) await checkpoint(options, "decoding", done, records.keys.length);
    const usage = emptySum();
    let writes = 0;
    for (const record of records.history(key)) {
      if (!record.deleted && usage.keys + usage.historyRecords === 0) {
        usage.keys = 1;
        if (record.leased) leases.keys++;
        usage.liveBytes = record.storedBytes;
      } else {
        usage.historyRecords++;
        usage.historyBytes += record.storedBytes;
      }
      writes ||= record.version;
    }
    const object = backup.objects.layout.locate(key);
    const [kind, part] = groups.of(object);
    add(
      obtain(
        obtain(kinds, kind, () => new Map<string, Sum>()),
        part,
        emptySum,
      ),
      usage,
    );
    if (object.namespace !== "") add(obtain(namespaces, object.namespace, emptySum), usage);
    add(total, usage);
    largest.offer(bytesOf(usage), () => ({ name: key, ...usage }));
    if (writes > 1) mostWritten.offer(writes, () => ({ name: key, ...usage, writes }));
  }
  // The pages of salvaged records were not counted as in use.
  const used = Math.min(bytes, Math.max(inUseBytes, bytesOf(total)));
  return {
    backup: backup.summary,
    total: { ...total, overheadBytes: used - bytesOf(total), freeBytes: bytes - used },
    leases,
    ...estimateDefrag(backup),
    kinds: largestFirst(
      [...kinds].map(([name, parts]) => ({
        name,
        ...[...parts.values()].reduce(add, emptySum()),
        namespaces: listOf(parts),
      })),
    ),
    namespaces: listOf(namespaces),
    largestKeys: largest.items,
    mostWrittenKeys: mostWritten.items,
  };
}

/** The database's size after a defragmentation, without and with a compaction to the newest revision before it. */
function estimateDefrag({ database }: Backup): Pick<SizeReport, "afterDefragBytes" | "afterCompactAndDefragBytes"> {
  const [all, live] = [new PackedSize(database.pageSize), new PackedSize(database.pageSize)];
  for (const one of database.records.all()) {
    all.add(one.record.storedBytes);
    if (one.live) live.add(one.record.storedBytes);
  }
  const withOtherBuckets = ({ bytes }: PackedSize): number =>
    Math.min(database.bytes, bytes + database.inUseBytes - database.keyBucketBytes);
  return { afterDefragBytes: withOtherBuckets(all), afterCompactAndDefragBytes: withOtherBuckets(live) };
}
