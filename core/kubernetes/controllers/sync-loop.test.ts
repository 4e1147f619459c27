import { expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { SyncLoop } from "./sync-loop.ts";

it("does not postpone the sync during a steady stream of changes", async () => {
  const clock = new ManualClock();
  const looks: number[] = [];
  const rounds = new SyncLoop(clock, async () => {
    looks.push(clock.monotonic());
    return 5000;
  });
  for (let i = 0; i < 10; i++) {
    rounds.wake();
    await clock.advance(10);
  }
  await clock.advance(100);
  expect(looks).toEqual([40, 80, 120]);
  await clock.advance(5000);
  expect(looks).toHaveLength(4);
  await rounds.close();
  rounds.wake();
  expect(clock.pending).toBe(0);
});

it("syncs again after a change that arrived during a sync", async () => {
  const clock = new ManualClock();
  let looks = 0;
  const rounds = new SyncLoop(clock, async () => {
    looks++;
    await new Promise<void>((resolve) => void clock.after(100, resolve));
    return 5000;
  });
  rounds.wake();
  await clock.advance(60);
  rounds.wake();
  rounds.wake();
  await clock.advance(1000);
  expect(looks).toBe(2);
  await rounds.close();
});
