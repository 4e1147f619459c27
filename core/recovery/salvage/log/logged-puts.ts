/** The values that a log has for each key. A WAL has checksums, so they verify the records of a database. */
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { keyString } from "../../../etcd/mvcc/key-range.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import type { ClusterLog } from "./cluster-log.ts";
import { fingerprint, operationsOf, requestOf } from "../../data-directory/index.ts";

export const SEVERAL_ENTRIES = -1;

export class LoggedPuts {
  private readonly indexes = new Map<number, number>();
  private readonly keptValues = new Set<string>();

  static async of(log: ClusterLog, task: Task): Promise<LoggedPuts> {
    const puts = new LoggedPuts();
    const [first, last] = [log.indexes[0]?.from ?? 0, log.indexes.at(-1)?.to ?? 0];
    for (const entry of log.entries()) {
      for (const put of operationsOf(requestOf(entry)).puts) {
        const print = fingerprint(put);
        if (put.ignoreValue) puts.keptValues.add(keyString(put.key));
        else puts.indexes.set(print, puts.indexes.has(print) ? SEVERAL_ENTRIES : entry.index);
      }
      const pause = checkpoint(task, "decoding", entry.index - first, last - first);
      if (pause !== undefined) await pause;
    }
    // A database may have applied these, but a replay cannot start at an entry that is no longer in the log.
    for (const entry of log.cuts.flatMap((cut) => cut.droppedWrites()))
      for (const put of operationsOf(requestOf(entry)).puts)
        if (put.ignoreValue) puts.keptValues.add(keyString(put.key));
        else puts.indexes.set(fingerprint(put), SEVERAL_ENTRIES);
    return puts;
  }

  /** The index of the entry that puts this key and value, SEVERAL_ENTRIES, or undefined. */
  indexOf(pair: KeyValue): number | undefined {
    return this.indexes.size === 0 ? undefined : this.indexes.get(fingerprint(pair));
  }

  /** Whether an entry puts the key without a value, which repeats the one that it has. */
  keepsValue({ key }: KeyValue): boolean {
    return this.keptValues.size > 0 && this.keptValues.has(keyString(key));
  }
}
