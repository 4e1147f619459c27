import { describe, expect, test } from "vitest";
import { seededRandom } from "../../../base/platform/random.ts";
import { Clock } from "./clock.ts";
import type { Renewal, Writer } from "./renewals.ts";
import { parseTime, timeText } from "./time-text.ts";

interface Holder {
  readonly host: string;
  readonly periodMs: number;
  readonly offsetMs?: number;
}

/** Five minutes of renewals, with another write after each. @returns the clock, and the true time of each revision */
function simulate(holders: readonly Holder[], latencyMs: number, seed = 1): { clock: Clock; truth: number[] } {
  const random = seededRandom(seed);
  const commits: { at: number; ms: number; writer: Writer }[] = [];
  for (const { host, periodMs, offsetMs = 0 } of holders) {
    const writer: Writer = { host, lastMs: 0, last: undefined };
    for (let now = random.below(periodMs); now < 300_000;) {
      const at = now + random.below(latencyMs);
      commits.push({ at, ms: now + offsetMs, writer });
      now = at + periodMs;
    }
  }
  commits.sort((a, b) => a.at - b.at);
  const truth: number[] = [];
  const renewals = commits.map(({ at, ms, writer }, index): Renewal => {
    const renewal = { revision: truth.push(at) - 1, ms, writer, next: undefined };
    truth.push(at + random.below((commits[index + 1]?.at ?? at) - at + 1));
    if (writer.last !== undefined) writer.last.next = renewal;
    return (writer.last = renewal);
  });
  return { clock: new Clock(renewals), truth };
}

const controlPlane = (host: string, offsetMs = 0): Holder[] =>
  [2000, 2000, 10_000].map((periodMs) => ({ host, periodMs, offsetMs }));
const node = (host: string, offsetMs = 0): Holder => ({ host, periodMs: 10_000, offsetMs });

describe("the true time is within the bounds", () => {
  test.each([
    ["when the clocks agree", [...controlPlane("a"), node("b")], 50, 5000],
    ["when etcd takes seconds for a write", [...controlPlane("a"), node("b")], 6000, 60_000],
    ["when one of two hosts is a minute ahead", [...controlPlane("a", 60_000), node("b")], 50, 90_000],
    ["when one of two hosts is a minute behind", [...controlPlane("a"), node("b", -60_000)], 50, 90_000],
    ["when two hosts of the same name disagree", [...controlPlane("a"), node("a", 60_000)], 50, 90_000],
    ["when two nodes outvote the control plane", [...controlPlane("a", -60_000), node("b"), node("c")], 50, 25_000],
    ["and stays exact when one of three is a year off", [...controlPlane("a"), node("b"), node("c", 3e10)], 50, 5000],
    ["when one of three hosts is 15 seconds off", [...controlPlane("a", 15_000), node("b"), node("c")], 50, 45_000],
  ])("%s", (_, holders, latencyMs, widthMs) => {
    for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
      const { clock, truth } = simulate(holders, latencyMs, seed);
      const readings = truth.map((ms, revision) => ({ ms, revision, ...clock.read(revision) }));
      expect(readings.filter(({ ms, earliest, latest }) => ms < earliest || ms > latest)).toEqual([]);
      const middle = readings[readings.length >> 1]!;
      expect(middle.latest - middle.earliest).toBeLessThan(widthMs);
    }
  });
});

test("a time is shown with an uncertainty that covers its rounding, or as open-ended", () => {
  const at = (seconds: number): string => new Date(2026, 2, 1, 14, 5, 0, seconds * 1000).toISOString();
  expect(timeText({ estimate: at(10.4), earliest: at(9.9), latest: at(12.1) })).toBe("2026-03-01 14:05:10 ±3s");
  expect(timeText({ estimate: at(10), earliest: at(10.9), latest: null })).toBe("2026-03-01 14:05:10 or later");
  expect(timeText({ estimate: at(10), earliest: null, latest: at(12.1) })).toBe("2026-03-01 14:05:13 or earlier");
});

describe("a typed time", () => {
  const day = new Date(2026, 2, 1, 12).getTime();
  test.each([
    ["14:05", new Date(2026, 2, 1, 14, 5).getTime()],
    ["2026-02-27 9:05:30", new Date(2026, 1, 27, 9, 5, 30).getTime()],
    ["2026-02-27T13:05:30.250Z", Date.UTC(2026, 1, 27, 13, 5, 30, 250)],
    ["2026-02-27 14:05 +0100", Date.UTC(2026, 1, 27, 13, 5)],
    ["1h30m", 10_000_000 - 5_400_000],
    ["30m ago", 10_000_000 - 1_800_000],
  ])("can be %s", (text, ms) => expect(parseTime(text, day, 10_000_000)).toBe(ms));

  test.each(["", "812", "24:00", "2026-02-30 10:00", "2026-13-01 10:00", "2026-02-27", "14:05 +99:00", "noon"])(
    'cannot be "%s"',
    (text) => expect(parseTime(text, day)).toBeUndefined(),
  );
});
