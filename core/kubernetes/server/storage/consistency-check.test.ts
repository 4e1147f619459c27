import { beforeEach, expect, it, onTestFinished } from "vitest";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import type { Api } from "../api.ts";
import { EVERYTHING } from "../http/list-options.ts";
import { memoryApi, TESTER } from "../testing/memory-api.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { plainKinds } from "../testing/plain-kinds.ts";

/** The period with the jitter of `memoryApi`. */
const PERIOD_MS = 375_000;

let clock: ManualClock;
let store: MemoryStore;
let api: Api;
let log: string[];

const settle = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

async function start(release = "v1.36.7"): Promise<void> {
  const started = (api = memoryApi(clock, plainKinds, {
    storeFor: () => store,
    watchCache: true,
    release,
    log: (line) => void (line.includes('"configmaps"') && log.push(line)),
  }));
  onTestFinished(() => started.close());
  await api.start();
  await settle();
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, TESTER);
  await create("kept");
}

const create = (name: string): Promise<unknown> =>
  api.named("", "configmaps")!.writes.create("default", { metadata: { name } }, TESTER);

/** @param revision 0 for a consistent list */
async function listed(revision = 0): Promise<unknown[]> {
  const options = revision === 0 ? {} : ({ resourceVersion: String(revision), match: "Exact" } as const);
  const { items } = await api.named("", "configmaps")!.reads.list("default", { ...EVERYTHING, ...options });
  return items.map(({ metadata }) => metadata.name);
}

/** @returns the counters after the next check */
async function checked(): Promise<string[]> {
  await clock.advance(PERIOD_MS);
  await settle();
  return api.meters.text([], []).match(/(?<=consistency_checks_total\{group="",resource="configmaps",).*/g) ?? [];
}

async function loseGhost(): Promise<void> {
  const snapshot = store.revision;
  await create("ghost");
  store.restore(snapshot);
}

beforeEach(() => {
  clock = new ManualClock();
  store = new MemoryStore();
  log = [];
});

it("passes silently while the cache matches etcd, also when the cache's last event was compacted", async () => {
  await start();
  await store.put("/other", 0, Buffer.from("x"));
  store.compact(store.revision);
  expect(await checked()).toEqual(['status="success"} 1']);
  expect(log).toEqual([]);
});

it("cannot compare a cache that is ahead of a restored etcd, and leaves it stale", async () => {
  await start();
  await loseGhost();
  expect(await checked()).toEqual(['status="error"} 1']);
  expect(log).toEqual([
    '"Cache consistency check error" err="failed calculating etcd digest: Timeout: Too large resource version: 4, current: 3" group="" resource="configmaps"',
  ]);
  expect(await listed()).toEqual(["ghost", "kept"]);
  expect(await listed(4)).toEqual(["ghost", "kept"]);
});

it("fails once etcd has passed the cache's revision, and then only exact lists come from etcd", async () => {
  await start();
  await loseGhost();
  await create("missed");
  await create("later");
  expect(await listed(5)).toEqual(["ghost", "kept", "later"]);
  expect(await checked()).toEqual(['status="failure"} 1']);
  expect(log).toEqual([
    expect.stringMatching(
      /^"Cache consistency check failed" group="" resource="configmaps" resourceVersion="5" etcdDigest="\w+" cacheDigest="\w+" diffDetail=\{"Index":0,"CacheItem":\{"Namespace":"default","Name":"ghost","RV":"4"\},"EtcdItem":\{"Namespace":"default","Name":"kept","RV":"3"\}\}$/,
    ),
  ]);
  expect(await listed(5)).toEqual(["kept", "later", "missed"]);
  expect(await listed()).toEqual(["ghost", "kept", "later"]);
});

it("does not run in Kubernetes 1.32, whose exact lists always come from etcd", async () => {
  await start("v1.32.4");
  await loseGhost();
  await create("missed");
  expect(await listed(4)).toEqual(["kept", "missed"]);
  expect(await checked()).toEqual([]);
});
