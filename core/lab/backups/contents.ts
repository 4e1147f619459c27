/** What is browsed and exported of an open backup, and the lists that are computed once and then paged. */
import {
  type Backup,
  KeySearch,
  type KeySelection,
  measureSize,
  type ObjectStore,
} from "../../recovery/backup/index.ts";
import { ChangeTimeline, listHistory } from "../../recovery/history/index.ts";
import type { BackupSelection } from "../../contract/backups/selection.ts";
import type { ExtractSelection, SizeReport } from "../../contract/backups/report.ts";
import type { Task } from "../../recovery/etcd-files/index.ts";

export class Contents {
  readonly search: KeySearch;
  private measured: SizeReport | undefined;
  /** With and without routine writes. The object store is replaced when keys are set, which changes what is listed. */
  private readonly timelines = new WeakMap<ObjectStore, Map<boolean, ChangeTimeline>>();

  constructor(readonly backup: Backup) {
    this.search = new KeySearch(backup);
  }

  async size(task: Task): Promise<SizeReport> {
    return (this.measured ??= await measureSize(this.backup, task));
  }

  /** Turns the selections that only the UI has into keys. */
  async resolve(selection: BackupSelection, task: Task): Promise<ExtractSelection | KeySelection> {
    if ("search" in selection)
      return { keys: (await this.search.find(selection.search, task)).map(({ key }) => key), areMatches: true };
    if (!("deletedAt" in selection)) return selection;
    const records = [...this.backup.database.records.between(selection.deletedAt, selection.deletedAt)];
    return { keys: records.filter(({ deleted }) => deleted).map(({ key }) => key) };
  }

  async timeline(routine: boolean, task: Task): Promise<ChangeTimeline> {
    const { objects } = this.backup;
    const known = this.timelines.get(objects) ?? new Map<boolean, ChangeTimeline>();
    this.timelines.set(objects, known);
    if (!known.has(routine))
      known.set(routine, new ChangeTimeline(await listHistory(this.backup, { routine }, task), objects));
    return known.get(routine)!;
  }
}
