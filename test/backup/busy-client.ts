/** Keeps a member busy as API servers do, and records the revision of each write from its response. */
import { setTimeout as sleep } from "node:timers/promises";
import { DeleteRangeRequest, RequestOp } from "../../core/base/proto/gen/etcdserverpb.ts";
import type { Client } from "../../core/etcd/client/index.ts";
import { ifUnchanged, putOp } from "../../core/recovery/salvage/testing/directories.ts";
import { waitUntil } from "../deadline.ts";

const WRITERS = 4;
const KEYS_A_WRITER = 50;
const PAUSE_MS = 4;
const COMPACT_EVERY = 400;

export class BusyClient {
  /** by revision; a deletion has no value */
  readonly writes = new Map<number, { readonly key: string; readonly value: string | undefined }>();
  /** of the last write that was acknowledged */
  revision = 1;
  private readonly modRevisions = new Map<string, number>();
  private count = 0;
  private running: Promise<unknown> | undefined;
  private isStopping = false;
  private compaction = Promise.resolve(0);

  constructor(private readonly client: Client) {}

  start(): void {
    this.isStopping = false;
    this.running = Promise.all(Array.from({ length: WRITERS }, (_, writer) => this.keepWriting(writer)));
    // `stop` reports it.
    this.running.catch(() => undefined);
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    await this.running;
  }

  /** Resolves after this many more revisions. */
  async written(count: number): Promise<void> {
    const target = this.revision + count;
    const failure = (): string => `the member has not reached revision ${target}`;
    await waitUntil(() => this.revision >= target, failure, { timeoutMs: 60_000 });
  }

  /** Resolves when the database file has been compacted at a revision that is not older than this call. */
  async compacted(): Promise<void> {
    this.compaction = this.compaction.then(async (last) => {
      const { revision } = this;
      if (revision > Math.max(1, last)) await this.client.compact({ revision, physical: true });
      return revision;
    });
    await this.compaction;
  }

  private async keepWriting(writer: number): Promise<void> {
    for (let turn = 0; !this.isStopping; turn++) {
      const count = ++this.count;
      // Some objects are written only once, so the database grows.
      const key = turn % 10 === 0 ? `/once/${count}` : `/busy/${writer}/${(turn * 7) % KEYS_A_WRITER}`;
      const [bytes, expected] = [Buffer.from(key), this.modRevisions.get(key) ?? 0];
      const value =
        expected > 0 && turn % 13 === 0 ? undefined : `<${count}>`.padEnd(count % 9 === 0 ? 6000 : 300, ".");
      const operation =
        value === undefined
          ? RequestOp.create({ requestDeleteRange: DeleteRangeRequest.create({ key: bytes }) })
          : putOp({ key: bytes, value: Buffer.from(value) });
      const { header, succeeded } = await this.client.txn(ifUnchanged(bytes, expected, operation));
      if (!succeeded) throw new Error(`${key} does not have revision ${expected}`);
      this.writes.set(header!.revision, { key, value });
      this.modRevisions.set(key, value === undefined ? 0 : header!.revision);
      this.revision = Math.max(this.revision, header!.revision);
      if (count % COMPACT_EVERY === 0) await this.compacted();
      // This keeps the WAL small on a fast machine.
      await sleep(PAUSE_MS);
    }
  }
}
