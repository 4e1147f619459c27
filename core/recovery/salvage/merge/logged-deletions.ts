/** The deletions in a log, which show that a record from an older database is obsolete. */
import { AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { keyBytes, keyString } from "../../../etcd/mvcc/key-range.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import {
  changesAuth,
  expectedRevision,
  type KeySpan,
  operationsOf,
  requestOf,
  spans,
} from "../../data-directory/index.ts";
import type { Outcome } from "../replay/run-plan.ts";

export class LoggedDeletions {
  /** by key, the index of the last entry that may have put it, and of the last that has deleted it */
  private readonly puts = new Map<string, number>();
  private readonly deletions = new Map<string, number>();
  private readonly rangeDeletions: (KeySpan & { readonly index: number })[] = [];
  /** by key, the highest revision at which a transaction was to delete it */
  private readonly expected = new Map<string, number>();

  /** Reads the entries that lead up to the result without a gap. */
  static async of({ plan, index }: Outcome, task: Task): Promise<LoggedDeletions> {
    const { log } = plan.history;
    const first = log.indexes.find(({ from, to }) => from <= index && index <= to)?.from;
    let found = new LoggedDeletions();
    if (first === undefined || plan.replay === "none") return found;
    const hasAuth = plan.base?.tree.metadata.authEnabled === true;
    for (const entry of log.entries(first, index)) {
      await checkpoint(task, "decoding", entry.index - first, index - first);
      const request = requestOf(entry);
      if (request === undefined) continue;
      // The deletions before and after these may have been refused.
      if (request.alarm?.alarm === AlarmType.CORRUPT) return new LoggedDeletions();
      if (changesAuth(request)) found = new LoggedDeletions();
      const user = request.header?.username ?? "";
      found.add(request, entry.index, user === "root" || (user === "" && !hasAuth));
    }
    return found;
  }

  /** Whether the key's record of that revision is known not to be its last. */
  rulesOut(key: string, revision: number): boolean {
    if ((this.expected.get(key) ?? 0) >= revision) return true;
    const [put, bytes] = [this.puts.get(key) ?? 0, keyBytes(key)];
    return (
      (this.deletions.get(key) ?? 0) > put || this.rangeDeletions.some((one) => one.index > put && spans(one, bytes))
    );
  }

  private add(request: InternalRaftRequest, index: number, isPermitted: boolean): void {
    for (const { key } of operationsOf(request).puts) this.puts.set(keyString(key), index);
    if (!isPermitted) return;
    const { deleteRange, txn } = request;
    if (deleteRange?.rangeEnd.length === 0) this.deletions.set(keyString(deleteRange.key), index);
    else if (deleteRange !== undefined)
      this.rangeDeletions.push({
        key: Buffer.from(deleteRange.key),
        rangeEnd: Buffer.from(deleteRange.rangeEnd),
        index,
      });
    const expected = expectedRevision(request);
    const deletion = txn?.success.length === 1 ? txn.success[0]!.requestDeleteRange : undefined;
    if (expected === undefined || deletion?.key.equals(expected.key) !== true) return;
    const key = keyString(expected.key);
    this.expected.set(key, Math.max(expected.revision, this.expected.get(key) ?? 0));
  }
}
