import { setImmediate as turn } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { Lessor } from "../lease/lessor.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { EMPTY } from "../../base/proto/wire.ts";
import type { RangeResult, WriteTransaction } from "./api.ts";
import { openStore } from "./store.ts";
import { MemoryBackend } from "./testing/memory-backend.ts";

const KEYS = 10_500;
const LEASE = 7n;
const all = [Buffer.of(0), Buffer.of(0)] as const;
const now = { limit: 0, revision: 0, countOnly: false };
const later = { ...now, mayWait: true };
/** in write order, which differs from key order */
const names = Array.from({ length: KEYS }, (_, at) => `k${(at * 7919) % KEYS}`);
const sorted = names.toSorted();
const pairs = sorted.map((name) => `${name}=of ${name}`);
const show = ({ kvs }: RangeResult): string[] => kvs.map(({ key, value }) => `${key}=${value}`);

async function filled(writesInTurns = true) {
  const backend = new MemoryBackend();
  const leases = new Lessor({ backend, clock: nodeClock, minTtlSeconds: 2 });
  const store = await openStore({
    backend,
    clock: nodeClock,
    leases,
    compactionPauseMs: 0,
    compactionBatchLimit: 10 * KEYS,
    valueCacheBytes: 0,
    writesInTurns,
  });
  const write = <T>(changes: (transaction: WriteTransaction) => T): T => {
    const transaction = store.write();
    const result = changes(transaction);
    transaction.end();
    return result;
  };
  leases.grant(LEASE, 60);
  for (const name of names)
    write((transaction) => transaction.put(Buffer.from(name), Buffer.from(`of ${name}`), LEASE));
  return { store, backend, leases, write };
}

describe("a large range", () => {
  it("gives the same result with and without yielding; a small one does not yield", async () => {
    expect(show((await filled()).store.range(...all, now))).toEqual(pairs);
    const { store } = await filled();
    expect(store.inTurns((view) => view.range(...all, { ...later, limit: 500 }))).toMatchObject({ count: KEYS });
    let turned = false;
    void turn().then(() => (turned = true));
    expect(show(await store.inTurns((view) => view.range(...all, later)))).toEqual(pairs);
    expect(turned).toBe(true);
  });

  it("reads at its starting revision, even if everything is deleted and compacted meanwhile", async () => {
    const { store, backend, write } = await filled(false);
    const reading = store.inTurns((view) => view.range(...all, later));
    const compacted = store.compact(write((transaction) => transaction.deleteRange(...all).revision));
    const found = await reading;
    expect([found.revision, found.count, show(found)]).toEqual([KEYS + 1, KEYS, pairs]);
    await compacted;
    expect([...backend.entries("key")].filter(({ value }) => value.includes("of "))).toEqual([]);
  });

  it("restarts when a received database replaces the current one", async () => {
    const [{ store }, ahead] = [await filled(), await filled()];
    ahead.write((transaction) => transaction.put(Buffer.from("z"), Buffer.from("new"), 0n));
    const reading = store.inTurns((view) => view.range(...all, later));
    await store.restore(ahead.backend);
    expect(show(await reading)).toEqual([...pairs, "z=new"]);
  });

  it.each([true, false])(
    "in a transaction is complete when that ends, and ignores its later writes (yielding: %s)",
    async (inTurns) => {
      const { store, write } = await filled(inTurns);
      let seen: string[] = [];
      write((transaction) => {
        const found = transaction.range(...all, later);
        found.whenRead!(() => (seen = show(found)));
        transaction.deleteRange(...all);
      });
      expect(store.finishing !== undefined).toBe(inTurns);
      await store.finishing;
      expect(seen).toEqual(pairs);
    },
  );

  it("does not start before an earlier one is complete", async () => {
    const { store } = await filled();
    let second: RangeResult | undefined;
    const both = [
      store.inTurns((view) => view.range(...all, later)),
      store.inTurns((view) => (second = view.range(...all, later))),
    ];
    const unread = (): number => second!.kvs.filter(({ key }) => key.length === 0).length;
    const atFirst = unread();
    await both[0];
    expect([atFirst > 0, unread()]).toEqual([true, atFirst]);
    expect(show(await both[1]!)).toEqual(pairs);
  });

  it("stops when the store is closed", async () => {
    const { store } = await filled();
    const reading = store.inTurns((view) => view.range(...all, later));
    store.close();
    await expect(reading).rejects.toThrow("etcdserver: server stopped");
  });
});

describe("a large deletion", () => {
  it.each(["of a range", "of a lease"])(
    "%s is invisible until complete, and has the same result as without yielding",
    async (kind) => {
      const remove = ({ store, leases, write }: Awaited<ReturnType<typeof filled>>): number =>
        kind === "of a lease"
          ? leases.revoke(LEASE, store)
          : write((transaction) => transaction.deleteRange(...all).revision);
      const [slow, quick] = [await filled(), await filled(false)];
      const { store } = slow;
      expect([remove(slow), remove(quick), quick.store.revision()]).toEqual([KEYS + 2, KEYS + 2, KEYS + 2]);
      await turn();
      // the watcher starts when part of the range is already deleted
      const stream = store.watchStream();
      stream.watch(0, { key: all[0], rangeEnd: all[1], startRevision: 0, noPut: false, noDelete: false });
      let turns = 0;
      for (; store.finishing !== undefined; turns++, await turn()) {
        expect([
          store.revision(),
          store.range(...all, { ...now, countOnly: true }).count,
          show(store.range(...all, now)),
        ]).toEqual([KEYS + 1, KEYS, pairs]);
        expect(stream.take()).toBeUndefined();
        expect(() => store.write()).toThrow("one write transaction at a time");
      }
      expect(turns).toBeGreaterThan(1);
      expect(store.range(...all, now)).toEqual({ kvs: [], count: 0, revision: KEYS + 2 });
      expect(stream.take()!.events.map(({ kv }) => `${kv!.key} ${kv!.modRevision}`)).toEqual(
        sorted.map((name) => `${name} ${KEYS + 2}`),
      );
      expect(await store.hashKv(0)).toEqual(await quick.store.hashKv(0));
      expect(names.filter((name) => slow.leases.leaseOf(Buffer.from(name)) !== 0n)).toEqual([]);
    },
  );

  it("is delivered as one batch to a watcher that starts later", async () => {
    const { store, write } = await filled(false);
    const startRevision = write((transaction) => transaction.deleteRange(...all).revision);
    const stream = store.watchStream();
    stream.watch(0, { key: all[0], rangeEnd: all[1], startRevision, noPut: false, noDelete: false });
    expect((await stream.next())!.events.map(({ kv }) => `${kv!.key}`)).toEqual(sorted);
  });

  it("is visible to later operations in its own transaction", async () => {
    const key = Buffer.from(sorted.at(-1)!);
    const follow = async <T>(next: (transaction: WriteTransaction) => T): Promise<T> =>
      (await filled()).write((transaction) => {
        transaction.deleteRange(...all);
        return next(transaction);
      });
    expect(await follow((transaction) => transaction.range(...all, now).count)).toBe(0);
    expect(await follow((transaction) => transaction.deleteRange(key, EMPTY).deleted)).toBe(0);
    expect(
      await follow((transaction) => transaction.put(key, key, 0n) && transaction.range(...all, now).kvs),
    ).toMatchObject([{ key, version: 1 }]);
  });
});
