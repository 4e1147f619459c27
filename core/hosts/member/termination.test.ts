import { beforeEach, expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { Termination } from "./termination.ts";

let clock: ManualClock;
let signals: string[];
let termination: Termination;
beforeEach(() => {
  clock = new ManualClock();
  signals = [];
  termination = new Termination({ kill: (signal) => signals.push(signal) > 0 }, clock);
});

it("kills a process when its first grace period ends", () => {
  termination.begin(1000);
  clock.advanceSync(999);
  termination.begin(1000);
  expect([signals, termination.isOverdue]).toEqual([["SIGCONT", "SIGTERM"], false]);
  clock.advanceSync(1);
  expect([signals, termination.isOverdue]).toEqual([["SIGCONT", "SIGTERM", "SIGKILL"], true]);
});

it("leaves no timer if a stopping process is killed, as when its lab closes", () => {
  termination.begin(90_000);
  termination.begin(0);
  termination.end();
  expect([signals.at(-1), termination.isOverdue, clock.pending]).toEqual(["SIGKILL", false, 0]);
});

it("sets no timer for a process that has exited", () => {
  termination.end();
  termination.begin(90_000);
  expect([signals, clock.pending]).toEqual([[], 0]);
});
