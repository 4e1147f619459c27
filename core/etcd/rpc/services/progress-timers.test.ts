import { afterEach, expect, it, vi } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { ProgressTimers } from "./progress-timers.ts";

afterEach(() => void vi.useRealTimers());

it("streams that open together share a timer, and none is notified early or after it has closed", () => {
  vi.useFakeTimers({ now: 0 });
  const timers = new ProgressTimers({ ...nodeClock, monotonic: () => Date.now() }, 1000);
  const notified: string[] = [];
  const open = (name: string) => timers.every(() => notified.push(`${name} ${Date.now()}`));
  open("gone").cancel();
  const a = open("a");
  vi.advanceTimersByTime(100);
  const b = open("b");
  vi.advanceTimersByTime(1);
  const c = open("c");
  expect(vi.getTimerCount()).toBe(2);
  vi.advanceTimersByTime(1500);
  a.cancel();
  vi.advanceTimersByTime(1000);
  expect(notified).toEqual(["a 1100", "b 1100", "c 1201", "b 2100", "c 2201"]);
  b.cancel();
  c.cancel();
  expect(vi.getTimerCount()).toBe(0);
});
