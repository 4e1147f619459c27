import { expect, test } from "vitest";
import type { TimelineEvent } from "../timeline/state.ts";
import { closedPeriodsOf, OpenTime } from "./open-time.ts";

const reopened = (closedAt: number, at: number): TimelineEvent => ({
  ...{ id: at, at, host: "", kind: "note", term: 0, text: "", tone: "plain", what: "", peer: "" },
  closedAt,
});

test("a closed period takes no time, in either direction", () => {
  const time = new OpenTime(closedPeriodsOf([reopened(100, 1000), reopened(1050, 5000)]));
  expect([time.between(0, 500), time.between(90, 1010), time.between(5010, 0)]).toEqual([100, 20, -160]);
  expect([time.after(90, 20), time.after(90, 70), time.after(5010, -70), time.after(500, 0)]).toEqual([
    1010, 5010, 90, 100,
  ]);
});

test("periods do not overlap or go backward, whatever the events say", () => {
  expect(closedPeriodsOf([reopened(100, 1000), reopened(50, 1200), reopened(3000, 2000)])).toEqual([
    { from: 100, to: 1000 },
    { from: 1000, to: 1200 },
  ]);
});
