// @vitest-environment happy-dom
/** Which replies a query keeps. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { setHidden } from "../testing/visibility.ts";
import { Query } from "./query.svelte.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const after = (ms: number, reply: string | Error) => (): Promise<string> =>
  new Promise((resolve, reject) => setTimeout(() => (reply instanceof Error ? reject(reply) : resolve(reply)), ms));

test.each(["old", new Error("old")])("the late reply to an earlier request is discarded: %s", async (late) => {
  const query = new Query<string>();
  void query.run(after(200, late));
  void query.run(after(100, "new"));
  await vi.advanceTimersByTimeAsync(300);
  expect([query.value, query.failure, query.busy]).toEqual(["new", "", false]);
});

test("a poll shows a failure until a reply arrives, and discards the reply that arrives after its stop", async () => {
  const query = new Query<string>();
  const replies = [new Error("refused"), "second", "third"];
  const stop = query.poll(() => after(100, replies.shift()!)(), { everyMs: 1000 });
  await vi.advanceTimersByTimeAsync(1150);
  expect([query.failure, query.busy]).toEqual(["refused", true]);
  await vi.advanceTimersByTimeAsync(1100);
  expect([query.value, query.failure, replies]).toEqual(["second", "", []]);
  stop();
  await vi.advanceTimersByTimeAsync(100);
  expect([query.value, vi.getTimerCount()]).toEqual(["second", 0]);
});

test("a poll ends after the given number of requests", async () => {
  const request = vi.fn<() => Promise<string>>(after(10, "reply"));
  new Query<string>().poll(request, { everyMs: 100, times: 3 });
  await vi.advanceTimersByTimeAsync(5000);
  expect(request).toHaveBeenCalledTimes(3);
});

test("a hidden window does not poll, and asks again as soon as it is shown", async () => {
  const request = vi.fn<() => Promise<string>>(async () => "reply");
  const stop = new Query<string>().poll(request, { everyMs: 100 });
  await vi.advanceTimersByTimeAsync(50);
  setHidden(true);
  await vi.advanceTimersByTimeAsync(1000);
  expect(request).toHaveBeenCalledTimes(1);
  setHidden(false);
  expect(request).toHaveBeenCalledTimes(2);
  setHidden(true);
  await vi.advanceTimersByTimeAsync(1000);
  stop();
  setHidden(false);
  expect(request).toHaveBeenCalledTimes(2);
});
