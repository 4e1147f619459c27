import { expect, it, onTestFinished } from "vitest";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import { StoreError } from "../storage/key-value-store.ts";
import { memoryApi } from "../testing/memory-api.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { plainKinds } from "../testing/plain-kinds.ts";
import { StorageReadiness } from "./storage-readiness.ts";

it.each([
  ["until the last cache is filled", true, 2000, "Storage is ready for all registered resources"],
  ["at most until its timeout", false, 51_000, "Deadline exceeded while waiting for storage readiness... ignoring"],
])("storage readiness waits %s", async (_, recovers, laterMs, line) => {
  const clock = new ManualClock();
  const [working, broken] = [new MemoryStore(), new MemoryStore()];
  broken.failure = new StoreError("unavailable", "connection refused");
  const api = memoryApi(clock, plainKinds, {
    storeFor: ({ plural }) => (plural === "configmaps" ? broken : working),
    watchCache: true,
  });
  onTestFinished(() => api.close());
  const log: string[] = [];
  const readiness = new StorageReadiness(api, clock, 60_000, (text) => void log.push(text));
  readiness.start();
  await api.start();
  await clock.advance(10_000);
  expect([readiness.isFinished, log]).toEqual([false, []]);
  if (recovers) broken.failure = undefined;
  await clock.advance(laterMs);
  expect([readiness.isFinished, log]).toEqual([true, [line]]);
});
