/** Lists what changed, in the order of the revisions. */
import type { HistoryChange, HistoryReport } from "../../../contract/backups/history.ts";
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { checkpoint, isUnknown, type StoredRecord, type Task, UNKNOWN_OR_ABSENT } from "../../etcd-files/index.ts";
import { type Backup, diffObject, routineGroup } from "../../backup/index.ts";
import { Cascades } from "./cascades.ts";
import { type Clock, clockOf } from "../times/clock.ts";
import { type Facts, factsOf, isStatusUpdate, managerOf } from "./facts.ts";
import { ChangeFilter, type HistoryFilter } from "./filter.ts";
import { firstRevision } from "../times/moment.ts";
import { describeReach } from "./reach.ts";

export type { HistoryFilter } from "./filter.ts";

/** @throws BackupError if the filter is not valid; the signal's reason */
export async function listHistory(backup: Backup, filter: HistoryFilter, task: Task = {}): Promise<HistoryReport> {
  const { summary, database, objects } = backup;
  const changes = new ChangeFilter(objects, filter);
  const clock = await clockOf(backup, task);
  const listing = new Listing(backup, clock, changes, filter.routine === true);
  const [after, until] = [Math.max(filter.after ?? 0, firstRevision(backup)), filter.until ?? summary.revision];
  for (const record of database.records.between(after + 1, until)) {
    listing.add(record);
    const pause = checkpoint(task, "decoding", record.revision - after, until - after);
    if (pause !== undefined) await pause;
  }
  return {
    backup: summary,
    reach: describeReach(backup, clock),
    entries: listing.cascades.entries,
    counted: listing.counted,
  };
}

/** The diff of one change, as `diffObject` gives it. */
export function diffChange(backup: Backup, key: string, revision: number): string {
  return diffObject(backup, backup, key, { old: revision - 1, new: revision });
}

/** A key that the filter matches, with its last version so far. */
interface Followed {
  readonly name: BackupObjectName;
  readonly routine: "leases" | "events" | undefined;
  /** undefined until it is needed; `facts` is undefined for a plain key, and if the object cannot be read */
  last?: { readonly record: StoredRecord | undefined; readonly facts: Facts | undefined };
}

class Listing {
  readonly cascades = new Cascades();
  readonly counted = { leases: 0, events: 0, statusUpdates: 0 };
  private readonly keys = new Map<string, Followed | undefined>();

  constructor(
    private readonly backup: Backup,
    private readonly clock: Clock,
    private readonly filter: ChangeFilter,
    private readonly listsRoutine: boolean,
  ) {}

  add(record: StoredRecord): void {
    const { filter, listsRoutine } = this;
    const key = this.follow(record.key);
    if (key === undefined) return;
    // In a gap of the history, such a record is no write, but says that the key's state is not known.
    if (isUnknown(record)) return void (key.last = { record, facts: undefined });
    const onlyCounted = listsRoutine || filter.isExplicit ? undefined : key.routine;
    if (onlyCounted !== undefined && !filter.hasSelectors) return void this.counted[onlyCounted]++;
    const before = key.last ?? this.versionOf(key, this.backup.database.records.at(record.key, record.revision - 1));
    const after = (key.last = this.versionOf(key, record));
    const facts = after.facts ?? before.facts;
    // An object that cannot be read may match.
    const isSelected = facts === undefined ? key.name.resource !== "" : facts.isSelected || before.facts?.isSelected;
    if (filter.hasSelectors && isSelected !== true) return;
    if (onlyCounted !== undefined) return void this.counted[onlyCounted]++;

    const time = this.clock.timeOf(record.revision);
    const change = kindOf(before, after);
    const manager = after.facts && managerOf(after.facts, before.facts, change === "created" ? null : time);
    const isStatus =
      change === "changed" && after.facts && before.facts && isStatusUpdate(after.facts, before.facts, manager);
    if (isStatus === true && !listsRoutine) return void this.counted.statusUpdates++;
    const managerName = change === "deleting" ? "" : (manager?.name ?? "");
    this.cascades.add({ ...key.name, revision: record.revision, time, change, manager: managerName }, facts);
  }

  private follow(key: string): Followed | undefined {
    if (!this.keys.has(key)) {
      const name = this.backup.objects.layout.locate(key);
      const group = routineGroup(this.backup.summary, name);
      const routine = group === undefined ? undefined : group === "events" ? "events" : "leases";
      this.keys.set(key, this.filter.matchesName(name) ? { name, routine } : undefined);
    }
    return this.keys.get(key);
  }

  private versionOf({ name }: Followed, record: StoredRecord | undefined): NonNullable<Followed["last"]> {
    if (record === undefined || record.deleted) return { record: undefined, facts: undefined };
    const { object } = name.resource === "" ? { object: undefined } : this.backup.objects.readStored(record);
    return { record, facts: object && factsOf(object, this.filter.selects(name.resource, object)) };
  }
}

function kindOf(before: NonNullable<Followed["last"]>, after: NonNullable<Followed["last"]>): HistoryChange["change"] {
  if (after.record === undefined) return "deleted";
  if (before.record === undefined) return "created";
  if (after.facts?.isTerminating === true && before.facts?.isTerminating !== true) return "deleting";
  return before.record.encoding === UNKNOWN_OR_ABSENT ? "written" : "changed";
}
