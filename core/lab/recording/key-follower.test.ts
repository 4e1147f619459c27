import { afterEach, describe, expect, test } from "vitest";
import type { Client } from "../../etcd/client/index.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import {
  type RangeRequest,
  type RangeResponse,
  RangeResponse as RangeResponses,
  ResponseHeader,
  type WatchRequest,
  type WatchResponse,
  WatchResponse as WatchResponses,
} from "../../base/proto/gen/etcdserverpb.ts";
import { type Event, Event as Events, KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { KeyChangeLog } from "../../contract/recording/key-change-log.ts";
import { KeyFollower } from "./key-follower.ts";

/** The part of a store that a follower uses. It can be restored, and its connection can fail. */
class Store {
  clusterId = 1n;
  revision = 1;
  pairs = new Map<string, KeyValue>();
  events: Event[] = [];
  reads = 0;
  onRead: (() => void) | undefined;
  private report: (() => void)[] = [];
  private life = 0;

  put(name: string, value: string): void {
    this.revision += 1;
    const before = this.pairs.get(name);
    const kv = KeyValue.create({
      key: Buffer.from(name),
      value: Buffer.from(value),
      modRevision: this.revision,
      createRevision: before?.createRevision ?? this.revision,
      version: (before?.version ?? 0) + 1,
    });
    this.pairs.set(name, kv);
    this.events.push(Events.create({ type: 0, kv }));
    for (const report of this.report.splice(0)) report();
  }

  /** Restores an earlier snapshot: connections are closed, and later writes are lost. */
  restore(pairs: Map<string, KeyValue>, revision: number): void {
    Object.assign(this, { pairs: new Map(pairs), revision, events: [], clusterId: this.clusterId + 1n });
    this.endConnections();
  }

  endConnections(): void {
    this.life += 1;
    for (const report of this.report.splice(0)) report();
  }

  get client(): Client {
    const header = () => ResponseHeader.create({ clusterId: this.clusterId, revision: this.revision });
    const range = async (request: Partial<RangeRequest>): Promise<RangeResponse> => {
      if (request.countOnly !== true) this.reads += 1;
      this.onRead?.();
      const start = request.key!.toString();
      const kvs = [...this.pairs.values()]
        .filter((kv) => kv.key.toString() >= start)
        .sort((a, b) => Buffer.compare(a.key, b.key));
      return RangeResponses.create({
        header: header(),
        kvs: kvs.slice(0, request.limit),
        more: kvs.length > request.limit!,
      });
    };
    const watch = ({ signal }: { readonly signal: AbortSignal }) => {
      let from = 0;
      const responses = async function* (store: Store): AsyncGenerator<WatchResponse> {
        const { life } = store;
        if (from === 0) from = store.revision + 1;
        yield WatchResponses.create({ header: header(), created: true });
        while (!signal.aborted && life === store.life) {
          const events = store.events.filter((event) => event.kv!.modRevision >= from);
          if (events.length > 0) yield WatchResponses.create({ header: header(), events });
          from = store.revision + 1;
          await new Promise<void>((resolve) => store.report.push(resolve));
        }
        throw new Error("the connection ended");
      };
      return {
        write: async (request: WatchRequest) => void (from = request.createRequest!.startRevision),
        responses: responses(this),
        cancel: () => undefined,
      };
    };
    return { range, watch } as unknown as Client;
  }
}

describe("following all keys", () => {
  let follower: KeyFollower | undefined;
  afterEach(() => follower?.end());

  function follow(store: Store) {
    const book = new KeyChangeLog(900_000);
    const reported: (readonly string[])[] = [];
    follower = new KeyFollower({
      client: () => store.client,
      clock: nodeClock,
      book,
      onKeys: (_, keys) => reported.push(keys.map((key) => Buffer.from(key, "base64").toString())),
    });
    follower.begin();
    const held = (at = Date.now()): string[] =>
      book.covers(at) ? book.list({ prefix: "", after: "", limit: 1000, at }).keys.map(({ key }) => atob(key)) : ["?"];
    return { book, reported, held };
  }

  test("records existing keys, changes, and what a restore reverted", async () => {
    const store = new Store();
    for (let at = 0; at < 200; at++) store.put(`k${String(at).padStart(3, "0")}`, "v");
    const snapshot = new Map(store.pairs);
    const { reported, held } = follow(store);
    await expect.poll(() => held().length).toBe(200);
    expect(reported).toEqual([[]]);
    store.put("late", "v");
    await expect.poll(() => held().includes("late")).toBe(true);
    expect(reported).toEqual([[], ["late"]]);
    const before = Date.now();
    await new Promise((resolve) => setTimeout(resolve, 5));
    store.restore(snapshot, 201);
    // the window is notified to reload, and gets writes that reuse earlier revisions
    await expect.poll(() => reported.length, { timeout: 5000 }).toBe(3);
    store.put("again", "v");
    await expect.poll(() => held().includes("again")).toBe(true);
    expect(held()).not.toContain("late");
    expect(held(before)).toContain("late");
  });

  test("when the store is available again, the window is notified to retry failed reads", async () => {
    const store = new Store();
    store.put("a", "1");
    const { reported, held } = follow(store);
    await expect.poll(() => held()).toEqual(["a"]);
    store.endConnections();
    await expect.poll(() => reported, { timeout: 10_000 }).toEqual([[], []]);
  });

  test("resumes after a pause without rereading the store, and claims nothing about the gap", async () => {
    const store = new Store();
    store.put("a", "1");
    const { held } = follow(store);
    await expect.poll(() => held()).toEqual(["a"]);
    follower!.end();
    await new Promise((resolve) => setTimeout(resolve, 5));
    const between = Date.now();
    store.put("b", "1");
    await new Promise((resolve) => setTimeout(resolve, 5));
    const { reads } = store;
    follower!.begin();
    await expect.poll(() => held()).toEqual(["a", "b"]);
    expect(held(between)).toEqual(["?"]);
    expect(store.reads).toBe(reads);
  });

  test("stops reading a large store when the window closes, and has all keys after the next opening", async () => {
    const store = new Store();
    for (let at = 0; at < 1000; at++) store.put(`k${String(at).padStart(3, "0")}`, "v");
    store.onRead = () => store.reads === 2 && follower!.end();
    const { held } = follow(store);
    await expect.poll(() => follower!.follows).toBe(false);
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(store.reads).toBe(2);
    store.onRead = undefined;
    follower!.begin();
    await expect.poll(() => held().length, { timeout: 30_000 }).toBe(1000);
  });

  test("waits out a write burst, reports that any key may have changed, and then misses nothing", async () => {
    const store = new Store();
    const { reported, held } = follow(store);
    await expect.poll(() => held()).toEqual([]);
    let count = 0;
    const begun = Date.now();
    while (Date.now() < begun + 1200) {
      // twelve writes per ms, however slow the computer is
      while (count < (Date.now() - begun) * 12) store.put(`k${String(count++ % 500).padStart(3, "0")}`, "v");
      await new Promise((resolve) => setTimeout(resolve, 4));
    }
    expect(held()).toEqual(["?"]);
    const { length } = reported;
    expect(reported.slice(-1)).toEqual([[]]);
    await expect.poll(() => held().length, { timeout: 10_000 }).toBe(500);
    expect(reported.length).toBeGreaterThan(length);
    store.put("late", "v");
    await expect.poll(() => held().includes("late")).toBe(true);
  });
});
