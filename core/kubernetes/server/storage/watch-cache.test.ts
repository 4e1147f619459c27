import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import type { Api, ApiOptions } from "../api.ts";
import { parseContinue } from "./continue-token.ts";
import { EVERYTHING } from "../http/list-options.ts";
import { memoryApi, TESTER } from "../testing/memory-api.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { plainKinds } from "../testing/plain-kinds.ts";

let store: MemoryStore;
let api: Api;

async function startServer(options: Partial<ApiOptions> = {}): Promise<Api> {
  const started = memoryApi(nodeClock, plainKinds, { storeFor: () => store, watchCache: true, ...options });
  onTestFinished(() => started.close());
  void started.start();
  await expect.poll(() => started.cacheFacts().some(({ state }) => state === "filling"), { interval: 1 }).toBe(false);
  return started;
}

const create = (name: string): Promise<unknown> =>
  api.named("", "configmaps")!.writes.create("default", { metadata: { name } }, TESTER);
/** As kubectl lists. */
const listed = async (server = api): Promise<unknown[]> =>
  (await server.named("", "configmaps")!.reads.list("default", { ...EVERYTHING, limit: 500 })).items.map(
    ({ metadata }) => metadata.name,
  );

beforeEach(async () => {
  store = new MemoryStore();
  api = await startServer();
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, TESTER);
  await create("kept");
});

describe("the first list of a resource after a restore", () => {
  async function restore(bump: number): Promise<void> {
    const snapshot = store.revision;
    await create("ghost");
    store.restore(snapshot, bump);
    await create("fresh");
  }

  it("is stale without a revision bump, while a get by name is correct", async () => {
    await restore(0);
    expect(await listed()).toEqual(["ghost", "kept"]);
    await expect(api.named("", "configmaps")!.reads.get("default", "ghost")).rejects.toThrow(
      'configmaps "ghost" not found',
    );
  });

  it("stays wrong when etcd has passed the cache's revision", async () => {
    await restore(0);
    await create("later");
    expect(await listed()).toEqual(["ghost", "kept", "later"]);
  });

  it("is correct after a restart, and with --watch-cache=false", async () => {
    const uncached = await startServer({ watchCache: false });
    await restore(0);
    expect(await listed(await startServer())).toEqual(["fresh", "kept"]);
    expect(await listed(uncached)).toEqual(["fresh", "kept"]);
  });

  it("is correct with --bump-revision and --mark-compacted", async () => {
    await restore(1_000_000);
    expect(await listed()).toEqual(["fresh", "kept"]);
  });
});

describe("a list at a past revision", () => {
  const dataAt = async (server: Api, revision: number): Promise<unknown[]> => {
    const options = { ...EVERYTHING, resourceVersion: String(revision), match: "Exact" } as const;
    return (await server.named("", "configmaps")!.reads.list("default", options)).items.map(({ data }) => data);
  };

  it("comes from the cache until the API servers have compacted that revision", async () => {
    let compacted = 0;
    const server = await startServer({ compacted: () => compacted });
    const first = store.revision;
    const { writes } = api.named("", "configmaps")!;
    for (const n of ["1", "2"])
      await writes.update("default", "kept", "", { metadata: { name: "kept" }, data: { n } }, TESTER);
    store.compact(store.revision);
    expect([await dataAt(server, first), await dataAt(server, first + 1)]).toEqual([[undefined], [{ n: "1" }]]);
    await expect(dataAt(server, first - 1)).rejects.toMatchObject({ code: 410 });
    compacted = store.revision;
    await expect(dataAt(server, first + 1)).rejects.toMatchObject({ code: 410 });
  });
});

describe("a consistent list", () => {
  /** A server whose watches deliver nothing until `deliver` is called. */
  async function lagging(): Promise<{ readonly server: Api; readonly deliver: () => void }> {
    const held: (() => void)[] = [];
    const watch = store.watch.bind(store);
    store.watch = (prefix, from, listener) =>
      watch(prefix, from, {
        events: (events) => void held.push(() => listener.events(events)),
        progress: (revision) => void held.push(() => listener.progress(revision)),
        failed: (error) => listener.failed(error),
      });
    return { server: await startServer(), deliver: () => held.splice(0).forEach((send) => send()) };
  }

  it("waits for a write that went through another API server", async () => {
    const { server, deliver } = await lagging();
    await create("new");
    const list = listed(server);
    setTimeout(deliver, 10);
    expect(await list).toEqual(["kept", "new"]);
  });

  it("is read from etcd when the cache stays behind", async () => {
    const { server } = await lagging();
    await create("new");
    expect(await listed(server)).toEqual(["kept", "new"]);
  });

  it("continues after its first page, across namespaces", async () => {
    await create("more");
    const { reads } = api.named("", "configmaps")!;
    const first = await reads.list("", { ...EVERYTHING, limit: 1 });
    const second = await reads.list("", { ...EVERYTHING, limit: 1, from: parseContinue(first.continue) });
    expect([first, second].map(({ items, remaining }) => [items[0]!.metadata.name, remaining])).toEqual([
      ["kept", 1],
      ["more", undefined],
    ]);
    expect((await reads.list("", { ...EVERYTHING, limit: 2 })).continue).toBe("");
  });
});
