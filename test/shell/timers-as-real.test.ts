/** Compares timer expressions with the system's systemd-analyze: when they elapse, and which are rejected. */
import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { CalendarError, nextTime, parseCalendar } from "../../core/base/schedule/calendar.ts";
import { parseSpan } from "../../core/base/schedule/time-span.ts";

/** The day before daylight saving time starts in Europe. */
const BASE = Date.UTC(2027, 2, 27, 10, 20, 30);
const TIMES = 3;

const EVENTS =
  `hourly|daily|weekly|monthly|quarterly|Daily|daily UTC|daily Europe/Berlin|nightly|02:00|2:5|02:00:30|24:00|02|*:0/15|*:00/5:00|*:*|*:*:0/10|*:*/15|*/6:00
0/6:00|00/2:00:00|8..18/2:00|8-18:00|6,18,12:30|18,6,6:00|*:0/70|*:60|*-*-* 02:00:00|*-*-*|*-*-* *:00|*-*-1|*-*-01,15 03:00|*-*-1/7|*-*-*/2|*-02-30|*-13-01|12-24 18:00
2027-04-01 00:00|27-04-01|2020-01-01|*-*~01|*-*~03 23:00|Mon *-*~07/1|Mon|mon..fri 9:00|Mon-Fri 22:30|Monday *-*-* 01:00|Sat,Sun|Mon,Tue,Wed,Sat 1:00|Fri..Mon|Mondays
Sun *-*-1..7 04:00|Mon, 05:00|*-*-* 02:30 Europe/Berlin|04:00 America/New_York|04:00 Nowhere/Else|04:00 UTC|0 2 * * *|every 5 minutes|5min|*-*-*02:00|Mon..Sun|Mon,Wed,Fri|constructor|@daily|*-*-* 02:00:00 am`.split(
    /[|\n]/,
  );

const SPANS =
  "90|5min|5 min|1h30m|1h 30min 5s|1.5h|2d|1w|1M|1month|500ms|5mins|10 Sec|1hr|.5s|-5s|1d12|1:30|infinity".split("|");

const analyze = (...args: readonly string[]) =>
  spawnSync("systemd-analyze", args, {
    encoding: "utf8",
    env: { PATH: process.env.PATH, TZ: "UTC", LC_ALL: "C.UTF-8" },
  });

function own(event: string): string {
  try {
    const times = parseCalendar(event);
    const all: string[] = [];
    for (let at = nextTime(times, BASE); at !== undefined && all.length < TIMES; at = nextTime(times, at))
      all.push(new Date(at).toISOString().slice(0, 19).replace("T", " "));
    return [times.normal, ...all].join(", ");
  } catch (error) {
    if (error instanceof CalendarError) return "refused";
    throw error;
  }
}

function real(event: string): string {
  const { status, stdout } = analyze("calendar", `--base-time=@${BASE / 1000}`, `--iterations=${TIMES}`, "--", event);
  return status === 0
    ? [/Normalized form: (.*)/.exec(stdout)![1], ...(stdout.match(/(?<=(?:elapse|#\d): \w+ )\S+ \S+/g) ?? [])].join(
        ", ",
      )
    : "refused";
}

describe.skipIf(analyze("--version").status !== 0)("timers match systemd-analyze (apt-get install systemd)", () => {
  it("OnCalendar expressions elapse at the same times", () => {
    expect(EVENTS.map((event) => `${event}: ${own(event)}`)).toEqual(EVENTS.map((event) => `${event}: ${real(event)}`));
  });

  it("time spans have the same length", () => {
    const micros = (span: string): number => Number(/μs: (\d+)/.exec(analyze("timespan", "--", span).stdout)?.[1]);
    expect(SPANS.map((span) => [span, Math.min((parseSpan(span) ?? Number.NaN) * 1000, 2 ** 64)])).toEqual(
      SPANS.map((span) => [span, micros(span)]),
    );
  });
});
