import { expect, it } from "vitest";
import { EMPTY } from "../../base/proto/wire.ts";
import { Keyspace } from "./keyspace.ts";
import { MemoryBackend } from "./testing/memory-backend.ts";

it("a cached pair does not retain the bytes of pairs that were replaced", () => {
  const keyspace = new Keyspace(new MemoryBackend(), 1024 * 1024);
  let revision = 1;
  const get = (key: string) =>
    keyspace.range(Buffer.from(key), EMPTY, revision, { limit: 0, revision: 0, countOnly: false }).kvs[0]!;
  const putAndGet = (key: string, bytes: number) => {
    keyspace.put(Buffer.from(key), Buffer.alloc(bytes), 0n, ++revision, 0);
    return get(key);
  };
  const events = Array.from({ length: 100 }, (_, at) => {
    putAndGet("pod", 10_000);
    return putAndGet(`event-${at}`, 100);
  });
  expect(get("event-0")).toBe(events[0]);
  const retained = [...new Set(events.map(({ value }) => value.buffer))];
  expect(retained.reduce((sum, { byteLength }) => sum + byteLength, 0)).toBeLessThan(20_000);
});
