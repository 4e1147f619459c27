import { describe, expect, it } from "vitest";
import { nextTime, parseCalendar } from "./calendar.ts";
import { parseCrontab } from "./crontab.ts";
import { cronProblem } from "./cron-problem.ts";
import { formatSpan, parseSpan } from "./time-span.ts";

const AT = Date.UTC(2026, 0, 1, 12, 0, 0); // a Thursday
const iso = (at: number | undefined): string => (at === undefined ? "never" : new Date(at).toISOString().slice(0, 19));

describe("calendar events", () => {
  it.each([
    ["daily", "2026-01-02T00:00:00", "*-*-* 00:00:00"],
    ["hourly", "2026-01-01T13:00:00", "*-*-* *:00:00"],
    ["weekly", "2026-01-05T00:00:00", "Mon *-*-* 00:00:00"],
    ["*:0/15", "2026-01-01T12:15:00", "*-*-* *:00/15:00"],
    ["*-*-* *:*:0/10", "2026-01-01T12:00:10", "*-*-* *:*:00/10"],
    ["Sat,Sun 02:30", "2026-01-03T02:30:00", "Sat,Sun *-*-* 02:30:00"],
    ["Mon..Fri *-*-* 18:00", "2026-01-01T18:00:00", "Mon..Fri *-*-* 18:00:00"],
    ["2028-02-29 01:02:03", "2028-02-29T01:02:03", "2028-02-29 01:02:03"],
    ["*-02-30", "never", "*-02-30 00:00:00"],
    ["03:00 UTC", "2026-01-02T03:00:00", "*-*-* 03:00:00 UTC"],
  ])("%s next elapses at %s", (text, next, normal) => {
    const event = parseCalendar(text);
    expect([iso(nextTime(event, AT)), event.normal]).toEqual([next, normal]);
  });
  it.each(["", "often", "*-*-* 25:00", "1 2 3", "Mon..Foo 1:00"])("rejects %j", (text) =>
    expect(() => parseCalendar(text)).toThrow("Failed to parse calendar specification"),
  );
});

describe("crontab lines", () => {
  it.each([
    ["*/5 * * * * x", "2026-01-01T12:05:00"],
    ["0 2 * * * x", "2026-01-02T02:00:00"],
    ["30 1 1,15 * * x", "2026-01-15T01:30:00"],
    ["0 0 13 * fri x", "2026-01-02T00:00:00"],
    ["0 9-17/4 * jan-mar mon-fri x", "2026-01-01T13:00:00"],
    ["0 0 * * 7 x", "2026-01-04T00:00:00"],
    ["@monthly x", "2026-02-01T00:00:00"],
  ])("%s is due at %s", (text, next) => expect(iso(nextTime(parseCrontab(text, false)[0]!.times, AT))).toBe(next));
  it("support an environment, a user, and stdin after a percent sign", () => {
    expect(parseCrontab('# c\nA="1 2"\n@daily etcd cat%a%b\n', true)[0]).toMatchObject({
      user: "etcd",
      command: "cat",
      input: "a\nb\n",
      environment: { A: "1 2" },
    });
    expect(parseCrontab("* * * * * date +\\%F", false)[0]).toMatchObject({ command: "date +%F", input: "" });
  });
  it.each([
    ["60 * * * * x", "bad minute"],
    ["* * * * x y", "bad day-of-week"],
    ["* * * * *", "bad command"],
    ["@often x", "bad time specifier"],
  ])("%j: %s", (text, message) => expect(() => parseCrontab(text, false)).toThrow(message));
});

describe("time spans", () => {
  it.each([
    ["5min 20s", 320_000],
    ["90", 90_000],
    ["1.5h", 5_400_000],
    ["100ms", 100],
    ["1 day", 86_400_000],
    ["infinity", Number.POSITIVE_INFINITY],
    ["soon", undefined],
  ])("%s", (text, ms) => expect(parseSpan(text)).toBe(ms));
  it.each([
    [0, "0"],
    [61_000, "1min 1s"],
    [90_061_000, "1 day 1h"],
    [400, "400ms"],
  ])("%d ms are %s", (ms, text) => expect(formatSpan(ms)).toBe(text));
});

describe("Kubernetes error messages for a schedule", () => {
  it.each([
    ["* * * *", "expected exactly 5 fields, found 4: [* * * *]"],
    ["61 * * * *", "end of range (61) above maximum (59): 61"],
    ["*/0 * * * *", "step of range should be a positive number: */0"],
    ["a * * * *", 'failed to parse int from a: strconv.Atoi: parsing "a": invalid syntax'],
    ["@often", "unrecognized descriptor: @often"],
    ["0 3 * jan-mar mon", undefined],
  ])("%s", (text, problem) => expect(cronProblem(text)).toBe(problem));
});
