/** Compares the store with a naive model that keeps a full map for every revision. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { Lessor } from "../lease/lessor.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import { openStore, type MvccStore } from "./store.ts";
import { MemoryBackend } from "./testing/memory-backend.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";

interface Pair {
  readonly value: string;
  readonly created: number;
  readonly modified: number;
  readonly version: number;
}

type Change =
  | { readonly kind: "put"; readonly key: string; readonly value: string }
  | { readonly kind: "delete"; readonly low: string; readonly high: string };

class Model {
  readonly revisions: ReadonlyMap<string, Pair>[] = [new Map(), new Map()];
  compacted = -1;

  get current(): number {
    return this.revisions.length - 1;
  }

  get now(): ReadonlyMap<string, Pair> {
    return this.revisions[this.current]!;
  }

  apply(changes: readonly Change[]): void {
    const revision = this.current + 1;
    const next = new Map(this.now);
    let changed = false;
    for (const change of changes) {
      if (change.kind === "put") {
        const before = next.get(change.key);
        const created = before?.created ?? revision;
        next.set(change.key, { value: change.value, created, modified: revision, version: (before?.version ?? 0) + 1 });
        changed = true;
        continue;
      }
      for (const key of [...next.keys()]) if (isIn(key, change.low, change.high)) changed = next.delete(key) || changed;
    }
    if (changed) this.revisions.push(next);
  }
}

function isIn(key: string, low: string, high: string): boolean {
  if (high === "") return key === low;
  return key >= low && (high === "\0" || key < high);
}

function sorted(pairs: ReadonlyMap<string, Pair>, low: string, high: string): [string, Pair][] {
  return [...pairs].filter(([key]) => isIn(key, low, high)).sort(([a], [b]) => (a < b ? -1 : 1));
}

function latin1(text: string): Buffer {
  return Buffer.from(text, "latin1");
}

const key = fc.constantFrom("a", "a\0", "aa", "b", "c", "\xff");
const high = fc.oneof(fc.constantFrom("", "\0"), key);
const change: fc.Arbitrary<Change> = fc.oneof(
  { weight: 3, arbitrary: fc.record({ kind: fc.constant("put" as const), key, value: fc.string({ maxLength: 3 }) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("delete" as const), low: key, high }) },
);
const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant("write" as const),
      changes: fc.array(change, { minLength: 1, maxLength: 4 }),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant("compact" as const), share: fc.double({ min: 0, max: 1, noNaN: true }) }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("reopen" as const), settled: fc.boolean() }) },
);

class Subject {
  constructor(
    readonly backend: MemoryBackend,
    readonly clock: ManualClock,
    readonly store: MvccStore,
  ) {}

  static async open(backend: MemoryBackend, cacheBytes: number): Promise<Subject> {
    const clock = new ManualClock();
    const leases = new Lessor({ backend, clock, minTtlSeconds: 2 });
    const store = await openStore({ backend, clock, leases, compactionBatchLimit: 2, valueCacheBytes: cacheBytes });
    return new Subject(backend, clock, store);
  }

  write(changes: readonly Change[]): void {
    const transaction = this.store.write();
    for (const each of changes) {
      if (each.kind === "put") transaction.put(latin1(each.key), Buffer.from(each.value), 0n);
      else transaction.deleteRange(latin1(each.low), latin1(each.high));
    }
    transaction.end();
  }

  async hash(revision: number): Promise<number> {
    const hashing = this.store.hashKv(revision);
    await this.clock.advance(1);
    return (await hashing).hash;
  }
}

function read(
  store: MvccStore,
  low: string,
  end: string,
  revision: number,
  limit = 0,
): { count: number; pairs: [string, Pair][] } {
  const { kvs, count } = store.range(latin1(low), latin1(end), { limit, revision, countOnly: false });
  const bare = (kv: KeyValue): KeyValue => ({ ...kv, value: Buffer.alloc(0) });
  expect(
    store.range(latin1(low), latin1(end), { limit, revision, countOnly: false, keysOnly: true }).kvs.map(bare),
  ).toEqual(kvs.map(bare));
  const pairs = kvs.map((kv): [string, Pair] => [
    kv.key.toString("latin1"),
    { value: kv.value.toString(), created: kv.createRevision, modified: kv.modRevision, version: kv.version },
  ]);
  return { count, pairs };
}

function compare(store: MvccStore, model: Model, low: string, end: string): void {
  expect([store.revision(), store.compactRevision(), store.keyCount()]).toEqual([
    model.current,
    model.compacted,
    model.now.size,
  ]);
  for (let revision = Math.max(1, model.compacted); revision <= model.current; revision++) {
    for (const [from, to] of [
      ["", "\0"],
      [low, end],
    ] as const) {
      const expected = sorted(model.revisions[revision]!, from, to);
      expect(read(store, from, to, revision)).toEqual({ count: expected.length, pairs: expected });
      expect(read(store, from, to, revision, 2)).toEqual({ count: expected.length, pairs: expected.slice(0, 2) });
      expect(store.range(latin1(from), latin1(to), { limit: 0, revision, countOnly: true })).toMatchObject({
        count: expected.length,
        kvs: [],
      });
    }
  }
  if (model.compacted > 1) expect(() => read(store, "a", "", model.compacted - 1)).toThrow(new EtcdError("Compacted"));
  expect(() => read(store, "a", "", model.current + 1)).toThrow(new EtcdError("FutureRevision"));
}

it("matches a model with a map per revision, across deletes, compactions and restarts", async () => {
  const run = fc.property(
    fc.array(step, { maxLength: 30, size: "max" }),
    key,
    high,
    fc.constantFrom(0, 700, 1e6),
    async (steps, low, end, cacheBytes) => {
      const model = new Model();
      let subject = await Subject.open(new MemoryBackend(), cacheBytes);
      for (const each of steps) {
        if (each.kind === "write") {
          model.apply(each.changes);
          subject.write(each.changes);
        } else if (each.kind === "compact") {
          const revision = Math.max(2, Math.round(each.share * model.current));
          if (revision <= model.compacted || revision > model.current) continue;
          const done = subject.store.compact(revision);
          done.catch(() => undefined);
          model.compacted = revision;
          const before = await subject.hash(0);
          await subject.clock.advance(1000);
          // deleting invisible records does not change the hash, except under etcd's rule for a store without live keys
          if (model.now.size > 0) expect(await subject.hash(0)).toBe(before);
        } else {
          if (each.settled) await subject.clock.advance(1000);
          const hash = await subject.hash(0);
          subject.store.close();
          subject = await Subject.open(subject.backend.clone(), cacheBytes);
          if (model.now.size > 0) expect(await subject.hash(0)).toBe(hash);
        }
        compare(subject.store, model, low, end);
      }
      subject.store.close();
    },
  );
  await fc.assert(run, { numRuns: 60 });
}, 60_000);
