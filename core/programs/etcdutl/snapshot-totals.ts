/** Computes the hash, the latest revision and the number of live keys from the leaves of a database. */
import { crc32c } from "../../base/platform/crc32c.ts";
import type { ContentVisitor } from "../../etcd/bbolt/check.ts";
import type { Page } from "../../etcd/bbolt/page.ts";
import { noRevision, withoutValue } from "../../etcd/mvcc/restore-keyspace.ts";
import { isRevision, isTombstone, mainOf } from "../../etcd/mvcc/revision.ts";

export class SnapshotTotals implements ContentVisitor {
  private hash = 0;
  private revision = 0;
  private readonly live = new Set<string>();
  private inKeyBucket = false;
  /** Thrown only at the end, because etcd reports a failed integrity check before an invalid record. */
  private recordError: Error | undefined;

  bucket(name: Buffer): void {
    this.hash = crc32c(name, this.hash);
    this.inKeyBucket = name.toString() === "key";
  }

  leaf(page: Page): void {
    this.hash = crc32c(page.pairBytes(), this.hash);
    if (!this.inKeyBucket || this.recordError !== undefined) return;
    try {
      for (let index = 0; index < page.count; index++) this.record(page, index);
    } catch (error) {
      this.recordError = error as Error;
    }
  }

  /** @throws RecordError, WireError */
  result(): { readonly hash: number; readonly revision: number; readonly totalKey: number } {
    if (this.recordError !== undefined) throw this.recordError;
    return { hash: this.hash, revision: this.revision, totalKey: this.live.size };
  }

  private record(page: Page, index: number): void {
    const { data } = page;
    const keyStart = page.keyStartAt(index);
    const valueStart = keyStart + page.keySizeAt(index);
    if (!isRevision(data, keyStart, valueStart)) throw noRevision("key", Buffer.from(page.keyAt(index)));
    this.revision = mainOf(data, keyStart);
    const key = withoutValue(data, valueStart, valueStart + page.valueSizeAt(index)).key.toString("latin1");
    if (isTombstone(data, keyStart, valueStart)) this.live.delete(key);
    else this.live.add(key);
  }
}
