import { once } from "node:events";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { Client, connect, connectWaitForReady } from "../../etcd/client/index.ts";
import { type ClientService, serveClients } from "../../etcd/rpc/serve-clients.ts";
import { MemoryServer } from "../../etcd/rpc/testing/memory-server.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { Objects } from "../registry/objects.ts";
import { liveKeys } from "../snapshots/key-state.ts";
import { keyHistory } from "./key-history.ts";
import { listKeys } from "./key-list.ts";
import { searchKeys } from "./key-search.ts";
import { Keys } from "./keys.ts";
import { justAfter, rangeAt } from "./range-pages.ts";

let server: MemoryServer;
let service: ClientService;
let client: Client;
/** bytes of values in each range response */
let answers: number[];

beforeEach(async () => {
  server = await MemoryServer.open();
  service = await serveClients(server, { listenUrls: ["http://127.0.0.1:0"] });
  client = new Client(connectWaitForReady(service.addresses));
  answers = [];
  const range = client.range.bind(client);
  vi.spyOn(client, "range").mockImplementation(async (...asked) => {
    const answer = await range(...asked);
    answers.push(answer.kvs.reduce((sum, kv) => sum + kv.value.length, 0));
    return answer;
  });
});
afterEach(async () => {
  client.channel.close();
  await service.close();
  server.close();
});

const put = async (key: string, value: string): Promise<number> =>
  (await client.put({ key: Buffer.from(key), value: Buffer.from(value) })).header!.revision;
const ALL = { prefix: "", after: "", limit: 1000, revision: 0 };

it("an edit keeps the key's lease, and replaces only the revision that it names", async () => {
  const keys = new Keys([(options) => connect(service.addresses[0]!, options)], () => false);
  onTestFinished(() => keys.close());
  const key = Buffer.from("leased");
  const { ID: lease } = await client.leaseGrant({ TTL: 600 });
  const modRevision = (await client.put({ key, value: Buffer.from("1"), lease })).header!.revision;
  const edit = (value: string) => keys.put({ key: key.toString("base64"), value: btoa(value), modRevision });
  await edit("2");
  await expect(edit("3")).rejects.toThrow("another client has just changed this key");
  expect((await client.range({ key })).kvs).toMatchObject([{ value: Buffer.from("2"), lease }]);
});

describe("large values after small ones", () => {
  const LONG = 40_000;
  beforeEach(async () => {
    await Promise.all(
      Array.from({ length: 300 }, (_, at) => put(`/registry/configmaps/a/${100 + at}`, "x".repeat(at < 60 ? 1 : LONG))),
    );
  });

  it("are read in small responses: for a list, a comparison and Kubernetes objects", async () => {
    const { keys, count } = await listKeys(client, ALL);
    expect([keys.length, count]).toEqual([300, 300]);
    expect([0, 59, 60, 299].map((at) => keys[at]!.valueBytes)).toEqual([1, 1, LONG, -1]);
    expect((await liveKeys(client)).keys.size).toBe(300);
    const objects = new Objects(
      () => client,
      (call) => call,
      () => "/registry",
    );
    const page = await objects.objects({ resource: "configmaps", namespace: "", after: "", limit: 290, revision: 0 });
    expect([page.objects.length, page.count, page.more]).toEqual([290, 300, true]);
    expect(Math.max(...answers)).toBeLessThan(50 * LONG);
  });

  it("are not read if their sizes are known or not needed", async () => {
    const last = btoa("/registry/configmaps/a/399");
    const { keys } = await listKeys(client, ALL, (key) => (key === last ? undefined : 7));
    expect(keys.slice(-2).map((one) => one.valueBytes)).toEqual([7, LONG]);
    expect((await listKeys(client, { ...ALL, namesOnly: true })).keys).toHaveLength(300);
    expect(answers).toEqual([0, LONG, 0]);
  });
});

describe("a search", () => {
  beforeEach(async () => {
    for (const key of ["a/1", "a/2", "a/3-Web", "a/4-web", "a/5", "a/6", "a/7-web", "b/web"]) await put(key, key);
  });

  it("examines a bounded number of keys per call, reads no value, and continues to the end", async () => {
    const search = { end: Buffer.from("b"), revision: 0, limit: 10, examinedMax: 2 };
    const matches = (key: Buffer): boolean => key.includes("7");
    const calls: [string[], number, boolean][] = [];
    for (let start: Buffer = Buffer.from("a"); calls.at(-1)?.[2] !== false;) {
      const { runs, searched, more } = await searchKeys(client, { ...search, start, matches });
      calls.push([runs.flat().map(({ key }) => key.toString()), searched.keys, more]);
      start = justAfter(Buffer.from(searched.last, "base64"));
    }
    expect(calls).toEqual([
      [[], 2, true],
      [[], 2, true],
      [[], 2, true],
      [["a/7-web"], 1, false],
    ]);
    expect(answers).toEqual([0, 0, 0, 0]);
  });

  it("lists the matches under a prefix in pages, ignoring case, and reads only their sizes", async () => {
    const args = { ...ALL, prefix: btoa("a/"), limit: 2, containing: "WEB" };
    const first = await listKeys(client, args);
    expect(first.keys.map(({ key, valueBytes }) => [atob(key), valueBytes])).toEqual([
      ["a/3-Web", 7],
      ["a/4-web", 7],
    ]);
    expect(first).toMatchObject({ more: true, count: 7, searched: { keys: 4, last: btoa("a/4-web") } });
    const second = await listKeys(client, { ...args, after: first.searched!.last });
    expect(second).toMatchObject({ keys: [{ key: btoa("a/7-web") }], more: false, count: 7, searched: { keys: 3 } });
    expect(answers.reduce((sum, bytes) => sum + bytes)).toBe(21);
  });

  it("leaves keys that are shown with escapes for the UI to match", async () => {
    await put("a/\x01", "");
    const { keys } = await listKeys(client, { ...ALL, containing: String.raw`\x01` });
    expect(keys.map(({ key }) => atob(key))).toEqual(["a/\x01"]);
  });
});

it("a read from a member that has not reached the revision is retried as linearizable", async () => {
  const revision = await put("a", "one");
  vi.mocked(client.range).mockRejectedValueOnce(new EtcdError("FutureRevision"));
  expect((await rangeAt(client, { key: Buffer.from("a"), revision })).kvs).toHaveLength(1);
  expect(vi.mocked(client.range).mock.calls.map(([request]) => request.serializable)).toEqual([true, false]);
});

describe("the history of a key", () => {
  const key = Buffer.from("k");
  const reported = async (limit = 10, searchMs = 60_000) => {
    const { revisions, ...rest } = await keyHistory(client, key, limit, searchMs);
    return { values: revisions.map((step) => (step.deleted ? "deleted" : atob(step.value))), ...rest };
  };
  async function twoLives(): Promise<number[]> {
    const revisions = [
      await put("k", "one"),
      await put("k", "two"),
      (await client.deleteRange({ key })).header!.revision,
    ];
    await put("other", "");
    return [...revisions, await put("k", "three"), await put("k", "four")];
  }

  it("has all generations, even of a deleted key, and none for a key that never existed", async () => {
    expect(await reported()).toEqual({ values: [], compactRevision: 0 });
    await twoLives();
    expect(await reported()).toEqual({ values: ["four", "three", "deleted", "two", "one"], compactRevision: 0 });
    for (const limit of [1, 2, 4])
      expect((await reported(limit)).values).toEqual(["four", "three", "deleted", "two"].slice(0, limit));
    await client.deleteRange({ key });
    await put("other", "");
    expect((await reported(3)).values).toEqual(["deleted", "four", "three"]);
  });

  it("stops at a compaction, and keeps the value that survived it", async () => {
    const [one, , , , four] = await twoLives();
    await client.compact({ revision: one! });
    expect(await reported()).toEqual({ values: ["four", "three", "deleted", "two"], compactRevision: one });
    await client.compact({ revision: four! });
    expect(await reported()).toEqual({ values: ["four"], compactRevision: four });
  });

  it("has only the current generation if the store is too large to search, and says so", async () => {
    await twoLives();
    vi.spyOn(client, "watch").mockImplementation(({ signal } = {}) => {
      const responses = async function* (): AsyncGenerator<pb.WatchResponse> {
        yield pb.WatchResponse.create({ created: true });
        if (!signal!.aborted) await once(signal!, "abort");
        throw signal!.reason;
      };
      return {
        responses: responses(),
        write: () => Promise.resolve(),
        cancel: () => undefined,
      } as unknown as ReturnType<Client["watch"]>;
    });
    expect(await reported(10, 1)).toEqual({ values: ["four", "three"], compactRevision: 0, unsearched: true });
  });
});
