/** Random writes to a real cluster, and its history as its own watch reports it. */
import { vi } from "vitest";
import { ifUnchanged, putOp } from "../../core/salvage/testing/directories.ts";
import type { Random } from "../../core/base/platform/random.ts";
import { StatusError } from "../../core/base/proto/errors.ts";
import * as pb from "../../core/base/proto/gen/etcdserverpb.ts";
import type { KeyValue } from "../../core/base/proto/gen/mvccpb.ts";
import type { Client } from "../../core/etcd/client/index.ts";

export const ALL_KEYS = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]) };
const KEYS = 200;

export class Workload {
  /** in order; a deletion has version 0 */
  readonly changes: KeyValue[] = [];
  private readonly leases: bigint[] = [];

  constructor(
    private readonly client: Client,
    private readonly random: Random,
  ) {
    // It fails when the client is closed. An earlier failure makes `settle` time out.
    this.watch().catch(() => undefined);
  }

  async write(count: number): Promise<void> {
    for (let done = 0; done < count; done++)
      await this.writeOne().catch((error: unknown) => {
        // Some requests are meant to be refused, and the watch shows what has happened.
        if (!(error instanceof StatusError)) throw error;
      });
  }

  /** Waits until the watch has caught up. @returns the revision */
  async settle(): Promise<number> {
    const patience = { timeout: 60_000, interval: 10 };
    const { revision } = (await vi.waitFor(() => this.client.range({ key: ALL_KEYS.key }), patience)).header!;
    await vi.waitUntil(() => this.changes.at(-1)!.modRevision >= revision, patience);
    return revision;
  }

  private async watch(): Promise<void> {
    const stream = this.client.watch();
    await stream.write(
      pb.WatchRequest.create({ createRequest: pb.WatchCreateRequest.create({ ...ALL_KEYS, startRevision: 1 }) }),
    );
    for await (const { events } of stream.responses)
      for (const { kv } of events)
        this.changes.push({ ...kv!, key: Buffer.from(kv!.key), value: Buffer.from(kv!.value) });
  }

  private async writeOne(): Promise<unknown> {
    const { client, random, leases } = this;
    const [number, choice] = [random.below(KEYS), random.below(100)];
    const [key, value] = [keyOf(number), this.value()];
    const lease = leases[leases.length - 1 - random.below(8)] ?? 0n;
    const last = this.changes.findLast((change) => change.key.equals(key));
    const current = last === undefined || last.version === 0 ? 0 : last.modRevision;
    const requestDeleteRange = pb.DeleteRangeRequest.create({ key });
    if (choice < 20) return client.put({ key, value });
    if (choice < 52) return client.txn(ifUnchanged(key, current, putOp({ key, value })));
    if (choice < 57) return client.txn(ifUnchanged(key, last?.createRevision ?? 1, putOp({ key, value })));
    if (choice < 63) return client.txn(ifUnchanged(key, current, pb.RequestOp.create({ requestDeleteRange })));
    if (choice < 66) return client.deleteRange({ key, rangeEnd: keyOf(number + 4) });
    if (choice < 70)
      return client.txn({ success: [0, 1, 2, 3].map((at) => putOp({ key: keyOf(number + at), value: this.value() })) });
    if (choice < 73) return client.put({ key: keyOf(0), value: Buffer.from("always the same") });
    if (choice < 75) return client.put({ key, ignoreValue: true });
    if (choice < 86) return client.put({ key, value, lease });
    if (choice < 97) return leases.push((await client.leaseGrant({ TTL: 100_000 })).ID);
    return client.leaseRevoke({ ID: lease });
  }

  /** Some take several pages. */
  private value(): Buffer {
    const { random } = this;
    const length = 8 + random.below(random.below(12) === 0 ? 12_000 : 600);
    return Buffer.from(Array.from({ length }, () => 1 + random.below(255)));
  }
}

const keyOf = (number: number): Buffer => Buffer.from(`/k/${String(number).padStart(3, "0")}`);
