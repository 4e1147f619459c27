import { EventEmitter } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import type { Clock } from "../../../base/platform/clock.ts";
import type { ApiserverBatch, ApiserverRecord, RequestFact } from "../../../base/probe/apiserver-channel.ts";
import { Api, type Resource } from "../api.ts";
import { ClusterIps } from "../registry/cluster-ips.ts";
import { noEncryption } from "../storage/encryption-config.ts";
import { StoreError } from "../storage/key-value-store.ts";
import { EVERYTHING } from "../http/list-options.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { plainKinds } from "../testing/plain-kinds.ts";
import { requestInfo } from "../http/request-info.ts";
import { HttpTracing } from "./http-tracing.ts";
import { Trace } from "./trace.ts";
import { controllerTraceStart } from "./request-trace.ts";
import { TraceStore } from "./trace-store.ts";
import type { WriteContext } from "../registry/writes.ts";

const context: WriteContext = { manager: "test", dryRun: false, fieldValidation: "Strict", warn: () => undefined };
const about = {
  ...controllerTraceStart("deployment-controller", "update"),
  group: "",
  resource: "configmaps",
  namespace: "default",
  name: "a",
};

/** A clock that advances only manually. */
class StillClock implements Clock {
  private time = 1000;
  private timers: { readonly at: number; readonly fire: () => void }[] = [];
  now = (): number => this.time;
  monotonic = (): number => this.time;
  after(delayMs: number, fire: () => void): { cancel(): void } {
    const timer = { at: this.time + delayMs, fire };
    this.timers.push(timer);
    return { cancel: () => void (this.timers = this.timers.filter((one) => one !== timer)) };
  }
  go(ms: number): void {
    const until = this.time + ms;
    for (;;) {
      const [next] = this.timers.filter((one) => one.at <= until).sort((a, b) => a.at - b.at);
      if (next === undefined) break;
      this.timers = this.timers.filter((one) => one !== next);
      this.time = next.at;
      next.fire();
    }
    this.time = until;
  }
}

let clock: StillClock;
let sent: ApiserverBatch[];
let busy: boolean;
let trace: Trace;
let store: MemoryStore;
let api: Api;
let maps: Resource;

beforeEach(async () => {
  clock = new StillClock();
  sent = [];
  busy = false;
  trace = new Trace(clock, { send: (batch) => void sent.push(batch), busy: () => busy });
  store = new MemoryStore();
  let uid = 0;
  const traced = new TraceStore(store, trace);
  api = new Api({
    storeFor: () => traced,
    root: "/registry",
    kinds: plainKinds,
    transformerFor: noEncryption,
    eventTtl: 3600,
    watchCache: true,
    ips: new ClusterIps("10.96.0.0/24"),
    clock: nodeClock,
    draw: () => 0.5,
    newUid: () => `uid-${++uid}`,
    log: () => undefined,
    trace,
  });
  void api.start();
  maps = api.named("", "configmaps")!;
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, context);
});
afterEach(() => api.close());

function records<K extends ApiserverRecord["kind"]>(kind: K): Extract<ApiserverRecord, { kind: K }>[] {
  clock.go(50);
  return sent
    .flatMap((batch) => batch.records)
    .filter((record): record is Extract<ApiserverRecord, { kind: K }> => record.kind === kind);
}

const create = (name = "a"): Promise<unknown> =>
  trace.during({ ...about, verb: "create", name }, () =>
    maps.writes.create("default", { metadata: { name } }, context),
  );
const only = (): RequestFact => {
  const all = records("request");
  expect(all).toHaveLength(1);
  return all[0]!;
};

describe("API server tracing", () => {
  it("reports open streams once tracing starts, and nothing after it closes", async () => {
    const stream = trace.stream({ ...about, from: "http", user: "kubernetes-admin", asked: "12" });
    await create();
    clock.go(5000);
    expect(sent).toEqual([]);
    trace.start();
    expect(records("stream")).toMatchObject([{ id: 1, user: "kubernetes-admin", asked: "12", endedAt: null }]);
    trace.close();
    stream.end("the client disconnected");
    clock.go(5000);
    expect(records("stream")).toHaveLength(1);
  });

  it("reports nothing outside a lab", async () => {
    const alone = new Trace(clock);
    alone.start();
    expect(alone.on).toBe(false);
    expect(alone.begin(about)).toBeUndefined();
  });

  it("reports a write's transaction, with its compared and resulting revisions", async () => {
    trace.start();
    await create();
    const request = only();
    const { found } = await store.get("/registry/configmaps/default/a");
    expect(request).toMatchObject({
      verb: "create",
      agent: "deployment-controller",
      source: "etcd",
      code: 0,
      reason: "",
      resourceVersion: String(found!.modRevision),
    });
    expect(request.operations.map(({ op, key, asked, outcome }) => [op, key, asked, outcome])).toEqual([
      ["get", "/registry/namespaces/default", 0, "done"],
      ["put", "/registry/configmaps/default/a", 0, "done"],
    ]);
    expect(request.operations.at(-1)!.revision).toBe(found!.modRevision);
  });

  it("reports a failed transaction as a conflict", async () => {
    await create();
    trace.start();
    await expect(create()).rejects.toThrow("already exists");
    expect(only()).toMatchObject({
      reason: "AlreadyExists",
      message: expect.stringContaining("already exists") as string,
    });
    expect(only().operations.at(-1)).toMatchObject({ op: "put", asked: 0, outcome: "conflict" });
  });

  it("distinguishes cache reads from etcd reads", async () => {
    await create();
    trace.start();
    await trace.during({ ...about, verb: "get" }, () => maps.reads.get("default", "a", "0"));
    await trace.during({ ...about, verb: "get" }, () => maps.reads.get("default", "a"));
    await trace.during(
      { ...about, verb: "list" },
      async () => (await maps.reads.list("default", EVERYTHING)).items[0]!,
    );
    expect(records("request").map(({ source, operations }) => [source, operations.length])).toEqual([
      ["cache", 0],
      ["etcd", 1],
      ["cache", 1],
    ]);
  });

  it("keeps concurrent requests separate", async () => {
    trace.start();
    await Promise.all([create("a"), create("b")]);
    expect(
      records("request")
        .map(({ operations }) => operations.at(-1)!.key)
        .sort(),
    ).toEqual(["/registry/configmaps/default/a", "/registry/configmaps/default/b"]);
  });

  it("reports etcd's error message, and its recovery", async () => {
    trace.start();
    store.failure = new StoreError("unavailable", "etcdserver: request timed out");
    await expect(create()).rejects.toThrow("request timed out");
    expect(only().operations[0]).toMatchObject({
      outcome: "unavailable",
      error: "etcdserver: request timed out",
      revision: 0,
    });
    clock.go(1000);
    expect(records("caches").at(-1)!.etcd.failure).toBe("etcdserver: request timed out");
    store.failure = undefined;
    await create();
    clock.go(1000);
    expect(records("caches").at(-1)!.etcd).toMatchObject({ failure: "", refused: "", revision: store.revision });
  });

  it("marks storage, not the plugin, when a plugin's read from etcd fails", async () => {
    trace.start();
    store.failure = new StoreError("unavailable", "etcdserver: request timed out");
    await expect(create()).rejects.toThrow("request timed out");
    expect(only().stages).toEqual({
      passed: ["decoding"],
      steps: [],
      refusal: { stage: "storage", during: "mutation", by: { name: "NamespaceLifecycle" } },
    });
  });

  it("reports the stages of a controller's write, but not of its heartbeat", async () => {
    trace.start();
    await create();
    trace.begin({ ...about, resource: "leases" })!.end(200);
    expect(records("request").map(({ stages }) => stages?.passed)).toEqual([
      ["decoding", "mutation", "validation", "admission", "storage"],
      undefined,
    ]);
  });

  describe("over HTTP", () => {
    const url = new URL("https://m1/api/v1/pods");
    const info = requestInfo("GET", url.pathname, url.searchParams);
    const from = (agent: string): IncomingMessage => ({ headers: { "user-agent": agent } }) as IncomingMessage;

    it("reports a request as soon as its client gives up, with the stage that it was in", () => {
      trace.start();
      const response = new EventEmitter() as ServerResponse;
      new HttpTracing(trace).begin(from("curl/8"), response, url, info)!.stages.enter("storage");
      response.emit("close");
      expect(only()).toMatchObject({
        code: 0,
        reason: "ClientDisconnected",
        stages: { refusal: { stage: "storage" } },
      });
    });

    it("traces a component's list only after its watch got a 410", () => {
      trace.start();
      const tracing = new HttpTracing(trace);
      const scheduler = from("kube-scheduler/v1");
      const isTraced = (): boolean => tracing.begin(scheduler, {} as ServerResponse, url, info) !== undefined;
      expect(isTraced()).toBe(false);
      tracing.watchExpired(scheduler, info);
      expect([isTraced(), isTraced()]).toEqual([true, false]);
    });
  });

  it("reports each cache's revision, and again only when it changes", async () => {
    await create("first");
    trace.start();
    const { caches } = records("caches").at(-1)!;
    expect(caches.map(({ resource }) => resource).sort()).toEqual([
      "apiservices",
      "configmaps",
      "customresourcedefinitions",
      "namespaces",
    ]);
    expect(caches.find(({ resource }) => resource === "configmaps")).toMatchObject({
      revision: store.revision,
      objects: 1,
      state: "watching",
    });
    const before = records("caches").length;
    clock.go(3000);
    expect(records("caches")).toHaveLength(before);
    await create();
    clock.go(1000);
    expect(
      records("caches")
        .at(-1)!
        .caches.find(({ resource }) => resource === "configmaps"),
    ).toMatchObject({ revision: store.revision, objects: 2 });
    expect(records("heard")).toMatchObject([
      { key: "/registry/configmaps/default/a", revision: store.revision, type: "put", created: true },
    ]);
  });

  it("reports the events sent on a watch after its initial events", () => {
    trace.start();
    const stream = trace.stream({ ...about, from: "http", user: "u", asked: "" });
    stream.sent("ADDED", 4);
    stream.open();
    stream.sent("MODIFIED", 9);
    stream.sent("BOOKMARK", 12);
    stream.end("the watch timed out");
    stream.sent("MODIFIED", 13);
    expect(records("told")).toMatchObject([{ stream: 1, revision: 9, type: "MODIFIED" }]);
    expect(records("stream").at(-1)).toMatchObject({
      events: 2,
      bookmarks: 1,
      revision: 12,
      ended: "the watch timed out",
    });
  });

  it("drops and counts records that overflow the queue while the lab is slow", async () => {
    trace.start();
    busy = true;
    for (let count = 0; count < 2100; count++) trace.begin(about)!.end(200);
    clock.go(500);
    expect(sent).toEqual([]);
    busy = false;
    clock.go(100);
    expect(sent.flatMap((batch) => batch.records)).toHaveLength(2000);
    expect(sent.reduce((sum, batch) => sum + batch.dropped, 0)).toBeGreaterThanOrEqual(100);
    await Promise.resolve();
  });

  it("detects a revision rollback, but not from an out-of-order response", async () => {
    const answers: ((revision: number) => void)[] = [];
    const slow = Object.assign(new MemoryStore(), {
      get: () => new Promise((give) => answers.push((revision) => give({ found: undefined, revision }))),
    });
    const traced = new TraceStore(slow as MemoryStore, trace);
    const ask = (): Promise<unknown> => traced.get("k");
    const [first, second] = [ask(), ask()];
    clock.go(5);
    answers[1]!(901);
    await second;
    answers[0]!(900);
    await first;
    expect(trace.sight).toMatchObject({ revision: 901, highest: 901, forgotten: 0 });
    clock.go(5);
    const later = ask();
    clock.go(5);
    answers[2]!(700);
    await later;
    expect(trace.sight).toMatchObject({ revision: 700, highest: 901, forgotten: 901 });
  });

  it("limits the operations recorded for one request", () => {
    trace.start();
    const act = trace.begin(about)!;
    for (let count = 0; count < 100; count++)
      act.did({
        op: "get",
        key: "k",
        asked: 0,
        revision: 1,
        found: 0,
        keys: 0,
        at: 0,
        ms: 0,
        outcome: "done",
        error: "",
      });
    act.end(200);
    expect(only()).toMatchObject({ moreOperations: 36 });
    expect(only().operations).toHaveLength(64);
  });
});
