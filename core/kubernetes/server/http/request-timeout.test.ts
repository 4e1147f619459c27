import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Client, Watches } from "../../../etcd/client/index.ts";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { Code, StatusError } from "../../../base/proto/errors.ts";
import type { ApiError } from "../api-error.ts";
import type { Resource } from "../api.ts";
import { EtcdStore } from "../storage/etcd-store.ts";
import type { EventLeases } from "../storage/event-leases.ts";
import { ReadTimeout, withTimeout } from "./request-timeout.ts";
import { memoryApi, TESTER } from "../testing/memory-api.ts";
import { plainKinds } from "../testing/plain-kinds.ts";

let maps: Resource;
let quorumAt: number;

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  quorumAt = Infinity;
  const range = (_: unknown, { timeoutMs }: { readonly timeoutMs: number }): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (quorumAt - Date.now() < timeoutMs) setTimeout(() => resolve({ kvs: [] }), quorumAt - Date.now());
      else setTimeout(() => reject(new StatusError(Code.DeadlineExceeded, "context deadline exceeded")), timeoutMs);
    });
  const store = new EtcdStore({ range } as unknown as Client, {} as Watches, {} as EventLeases);
  maps = memoryApi(nodeClock, plainKinds, { storeFor: () => store }).named("", "configmaps")!;
});
afterEach(() => void vi.useRealTimers());

async function failure(
  verb: string,
  work: () => Promise<unknown>,
): Promise<{ readonly seconds: number; readonly error: ApiError } | undefined> {
  const request = withTimeout({ isResource: true, verb, subresource: "" }, nodeClock, async () => void (await work()));
  const outcome = request.then(
    () => undefined,
    (error: unknown) => ({ seconds: Date.now() / 1000, error: error as ApiError }),
  );
  await vi.runAllTimersAsync();
  return outcome;
}

it("a write without a quorum times out after 34 s", async () => {
  expect(
    await failure("create", () => maps.writes.create("default", { metadata: { name: "late" } }, TESTER)),
  ).toMatchObject({
    seconds: 34,
    error: {
      code: 504,
      reason: "Timeout",
      message: "Timeout: request did not complete within requested timeout - context deadline exceeded",
    },
  });
});

it("a read without a quorum times out after 60 s, with a body that clients do not parse as a Status", async () => {
  const { seconds, error } = (await failure("get", () => maps.reads.get("default", "a")))!;
  expect([seconds, error.code, error instanceof ReadTimeout && error.body]).toEqual([
    60,
    504,
    '{"metadata":{},"status":"Failure","message":"Timeout: request did not complete within the allotted timeout","reason":"Timeout","details":{},"code":504}\n',
  ]);
});

it("a read succeeds if the quorum returns within 60 s", async () => {
  quorumAt = 50_000;
  expect(await failure("get", () => maps.reads.get("default", "a"))).toMatchObject({
    seconds: 50,
    error: { reason: "NotFound" },
  });
});
