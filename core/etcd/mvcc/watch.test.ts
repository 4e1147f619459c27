import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { Lessor } from "../lease/lessor.ts";
import type { WatchNotice, WatchRequestOptions, WatchStream } from "./api.ts";
import { openStore, type MvccStore } from "./store.ts";
import { MemoryBackend } from "./testing/memory-backend.ts";

const none = Buffer.alloc(0);
const open = Buffer.from([0]);

interface Setup {
  readonly clock: ManualClock;
  readonly store: MvccStore;
  readonly backend: MemoryBackend;
}

async function setup(backend = new MemoryBackend()): Promise<Setup> {
  const clock = new ManualClock();
  const leases = new Lessor({ backend, clock, minTtlSeconds: 2 });
  return { clock, backend, store: await openStore({ backend, clock, leases }) };
}

function put(store: MvccStore, ...keys: string[]): void {
  const transaction = store.write();
  for (const key of keys) transaction.put(Buffer.from(key), Buffer.from("v"), 0n);
  transaction.end();
}

function remove(store: MvccStore, key: string, end = none): void {
  const transaction = store.write();
  transaction.deleteRange(Buffer.from(key), end);
  transaction.end();
}

function request(key: string, rest: Partial<WatchRequestOptions> = {}): WatchRequestOptions {
  return { key: Buffer.from(key), rangeEnd: none, startRevision: 0, noPut: false, noDelete: false, ...rest };
}

function show(notice: WatchNotice | undefined): string {
  if (notice === undefined) return "closed";
  if (notice.compactRevision > 0) return `${notice.watchId} compacted ${notice.compactRevision}`;
  return `${notice.watchId} ${notice.events.map((event) => `${event.type === 0 ? "put" : "del"} ${event.kv!.key}@${event.kv!.modRevision}`).join(", ")}`;
}

/** The queued notices, without waiting for more. */
async function drain(stream: WatchStream, clock: ManualClock): Promise<string[]> {
  const seen: string[] = [];
  for (;;) {
    let notice: WatchNotice | undefined | "waiting" = "waiting";
    const reading = stream.next().then((next) => (notice = next));
    await clock.advance(1);
    if (notice === "waiting") {
      pending.set(stream, reading);
      return seen;
    }
    seen.push(show(notice));
    if (notice === undefined) return seen;
  }
}

const pending = new WeakMap<WatchStream, Promise<unknown>>();

describe("watch", () => {
  it("reports each change after its creation, for a single key and a range", async () => {
    const { store, clock } = await setup();
    put(store, "before");
    const stream = store.watchStream();
    expect(stream.watch(0, request("a"))).toBe(0);
    expect(stream.watch(0, request("a", { rangeEnd: Buffer.from("c") }))).toBe(1);
    expect(stream.watch(7, request("", { rangeEnd: open }))).toBe(7);
    put(store, "a");
    put(store, "b", "c");
    remove(store, "a", open);
    // the order across watchers is unspecified
    expect((await drain(stream, clock)).sort()).toEqual([
      "0 del a@5",
      "0 put a@3",
      "1 del a@5, del b@5, del before@5",
      "1 put a@3",
      "1 put b@4",
      "7 del a@5, del b@5, del before@5, del c@5",
      "7 put a@3",
      "7 put b@4, put c@4",
    ]);
    expect(store.watcherCount()).toBe(3);
  });

  it("starts at a past revision, and catches up without gaps or duplicates", async () => {
    const { store, clock } = await setup();
    for (let count = 0; count < 2500; count++) put(store, count % 2 === 0 ? "even" : "odd");
    const stream = store.watchStream();
    stream.watch(0, request("even", { startRevision: 1 }));
    const seen = await drain(stream, clock);
    put(store, "even");
    const events = seen.join(",").match(/@\d+/g)!;
    expect(events).toEqual(Array.from({ length: 1250 }, (_, index) => `@${2 + 2 * index}`));
    expect(seen.length).toBeGreaterThan(1);
    expect(store.laggingWatcherCount()).toBe(0);
  });

  it("waits for a future start revision", async () => {
    const { store, clock } = await setup();
    const stream = store.watchStream();
    stream.watch(0, request("a", { startRevision: 4 }));
    expect(stream.progressAll()).toBeUndefined();
    for (let count = 0; count < 4; count++) put(store, "a");
    expect(await drain(stream, clock)).toEqual(["0 put a@4, put a@5"]);
  });

  it("reports a compacted start revision, and reserves the ID until it is canceled", async () => {
    const { store, clock } = await setup();
    for (let count = 0; count < 5; count++) put(store, "a");
    const compacting = store.compact(4);
    await clock.advance(100);
    await compacting;
    const stream = store.watchStream();
    stream.watch(0, request("a", { startRevision: 3 }));
    stream.watch(0, request("a", { startRevision: 4 }));
    expect(await drain(stream, clock)).toEqual(["0 compacted 4", "1 put a@4, put a@5, put a@6"]);
    expect(stream.cancel(0)).toBe(true);
    expect(stream.cancel(0)).toBe(false);
    expect(store.watcherCount()).toBe(1);
  });

  it("filters puts and deletes, and sends nothing where nothing is left", async () => {
    const { store, clock } = await setup();
    const stream = store.watchStream();
    stream.watch(0, request("a", { noPut: true }));
    stream.watch(0, request("a", { noDelete: true }));
    put(store, "a");
    remove(store, "a");
    expect(await drain(stream, clock)).toEqual(["1 put a@2", "0 del a@3"]);
  });

  it("keeps a bounded queue for a slow reader, which misses no event", async () => {
    const { store, clock } = await setup();
    const stream = store.watchStream();
    stream.watch(0, request("a"));
    for (let count = 0; count < 1000; count++) put(store, "a");
    expect(store.laggingWatcherCount()).toBe(1);
    const seen = await drain(stream, clock);
    expect(seen.join(",").match(/@\d+/g)).toEqual(Array.from({ length: 1000 }, (_, index) => `@${2 + index}`));
    // the queue, then batches from the backend
    expect(seen.length).toBeLessThan(140);
    expect(store.laggingWatcherCount()).toBe(0);
  });

  it("frees what a slow reader has consumed, even if the queue is never empty", async () => {
    const { store } = await setup();
    const stream = store.watchStream();
    for (const key of ["a", "b"]) stream.watch(0, request(key));
    put(store, "a", "b");
    const first = new WeakRef((await stream.next())!);
    for (let count = 0; count < 10; count++) {
      put(store, "a", "b");
      for (const id of [1, 0]) expect((await stream.next())?.watchId).toBe(id);
    }
    await nextTurn();
    setFlagsFromString("--expose-gc");
    (runInNewContext("gc") as () => void)();
    expect(first.deref()).toBeUndefined();
    expect(show(await stream.next())).toBe("1 put b@12");
  });

  it("batches a watcher's queued events within limits, and keeps the order across watchers", async () => {
    const { clock, store } = await setup();
    const stream = store.watchStream();
    stream.watch(1, request("a"));
    stream.watch(2, request("b"));
    for (const key of ["a", "a", "b", "a", "b", "b"]) put(store, key);
    expect(await drain(stream, clock)).toEqual(["1 put a@2, put a@3", "2 put b@4", "1 put a@5", "2 put b@6, put b@7"]);
    // the first notice goes to the waiting reader
    for (let count = 0; count < 4; count++) {
      const transaction = store.write();
      transaction.put(Buffer.from("a"), Buffer.alloc(30_000), 0n);
      transaction.end();
    }
    expect(await drain(stream, clock)).toEqual(["1 put a@9, put a@10", "1 put a@11"]);
  });
  it("does not split a revision larger than a batch", async () => {
    const { store, clock } = await setup();
    put(store, "a");
    put(store, ...Array.from({ length: 3000 }, (_, index) => `k${index}`));
    put(store, "b");
    const stream = store.watchStream();
    stream.watch(0, request("", { rangeEnd: open, startRevision: 1 }));
    const seen = await drain(stream, clock);
    const revisions = seen.map((line) => [...new Set(line.match(/@\d+/g))]);
    expect(revisions.flat()).toEqual(["@2", "@3", "@4"]);
    expect(seen.join().match(/@3/g)).toHaveLength(3000);
  });

  it("refuses a used id and an empty range, and takes the next free id", async () => {
    const { store } = await setup();
    const stream = store.watchStream();
    stream.watch(1, request("a"));
    expect(() => stream.watch(1, request("a"))).toThrow("mvcc: duplicate watch ID provided on the WatchStream");
    expect(() => stream.watch(0, request("b", { rangeEnd: Buffer.from("b") }))).toThrow("mvcc: watcher range is empty");
    expect([stream.watch(0, request("a")), stream.watch(0, request("a"))]).toEqual([0, 2]);
  });

  it("stops on cancel, and drops queued events", async () => {
    const { store, clock } = await setup();
    const stream = store.watchStream();
    stream.watch(0, request("a"));
    stream.watch(0, request("a"));
    put(store, "a");
    expect([stream.cancel(0), stream.cancel(0)]).toEqual([true, false]);
    put(store, "a");
    expect(await drain(stream, clock)).toEqual(["1 put a@2, put a@3"]);
  });

  it("reports progress only when all earlier events were delivered", async () => {
    const { store, clock } = await setup();
    put(store, "a");
    const stream = store.watchStream();
    expect(stream.progressAll()).toBeUndefined();
    stream.watch(0, request("a", { startRevision: 1 }));
    expect([stream.progress(0), stream.progressAll()]).toEqual([undefined, undefined]);
    await clock.advance(1);
    expect(stream.progress(0)).toBeUndefined();
    await drain(stream, clock);
    expect([stream.progress(0), stream.progressAll(), stream.progress(1)]).toEqual([2, 2, undefined]);
  });

  it("stops its reader when it is closed", async () => {
    const { store, clock } = await setup();
    const stream = store.watchStream();
    stream.watch(0, request("a"));
    const reading = stream.next();
    await expect(stream.next()).rejects.toThrow("one reader");
    store.close();
    expect(await reading).toBeUndefined();
    expect([store.watcherCount(), clock.pending]).toEqual([0, 0]);
    expect(() => stream.watch(0, request("a"))).toThrow("closed");
  });

  it("continues after a snapshot replaces the store", async () => {
    const { store, clock } = await setup();
    const ahead = await setup();
    for (const each of [store, ahead.store]) put(each, "a");
    const stream = store.watchStream();
    stream.watch(0, request("a"));
    for (let count = 0; count < 3; count++) put(ahead.store, "a", "b");
    await store.restore(ahead.backend.clone());
    expect(await drain(stream, clock)).toEqual(["0 put a@3, put a@4, put a@5"]);
    put(store, "a");
    await pending.get(stream);
    expect(store.revision()).toBe(6);
  });

  it("notifies watchers whose next revision is compacted in the snapshot", async () => {
    const { store, clock } = await setup();
    const ahead = await setup();
    for (const each of [store, ahead.store]) put(each, "a");
    const stream = store.watchStream();
    stream.watch(0, request("a"));
    for (let count = 0; count < 3; count++) put(ahead.store, "a");
    const compacting = ahead.store.compact(5);
    await ahead.clock.advance(100);
    await compacting;
    await store.restore(ahead.backend.clone());
    expect(await drain(stream, clock)).toEqual(["0 compacted 5"]);
  });

  it("notifies any number of watchers on a stream of a transaction at once, and none falls behind", async () => {
    const { store } = await setup();
    const stream = store.watchStream();
    for (let id = 0; id < 1000; id++) stream.watch(0, request("a"));
    put(store, "a");
    put(store, "b");
    const first: (WatchNotice | undefined)[] = [await stream.next()];
    expect(stream.progressAll()).toBeUndefined();
    for (let notice = stream.take(); notice !== undefined; notice = stream.take()) first.push(notice);
    expect(first.map(show)).toEqual(Array.from({ length: 1000 }, (_, id) => `${id} put a@2`));
    // all watchers share one list, so that it is encoded once
    expect(new Set(first.map((notice) => notice!.events)).size).toBe(1);
    expect(stream.progressAll()).toBe(3);
    expect(stream.take()).toBeUndefined();
    stream.close();
  });

  it("drops the events of watchers canceled or closed mid-queue, and delivers the rest", async () => {
    const { store } = await setup();
    const stream = store.watchStream();
    for (let id = 0; id < 4; id++) stream.watch(0, request("a"));
    put(store, "a");
    expect(show(stream.take())).toBe("0 put a@2");
    stream.cancel(2);
    stream.cancel(0);
    expect(show(stream.take())).toBe("1 put a@2");
    put(store, "a");
    expect([stream.take(), stream.take(), stream.take()].map(show)).toEqual(["3 put a@2", "1 put a@3", "3 put a@3"]);
    put(store, "a");
    stream.close();
    expect(stream.take()).toBeUndefined();
  });
});
