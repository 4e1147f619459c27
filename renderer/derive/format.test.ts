import { afterEach, expect, test, vi } from "vitest";
import { clock, clockMinute, clockMs, dateTime, withLocalTimes, zone } from "./format.ts";

const AT = Date.parse("2027-01-05T12:27:07.041Z");
afterEach(() => vi.unstubAllEnvs());

test.each([
  ["UTC", "2027-01-05 12:27:07 UTC"],
  ["Asia/Tokyo", "2027-01-05 21:27:07 UTC+9"],
  ["America/St_Johns", "2027-01-05 08:57:07 UTC-3:30"],
  ["Pacific/Kiritimati", "2027-01-06 02:27:07 UTC+14"],
])("a time names its zone in %s", (name, text) => {
  vi.stubEnv("TZ", name);
  expect(dateTime(AT)).toBe(text);
  expect(clock(AT)).toBe(text.slice(11));
  expect(clockMinute(AT)).toBe(text.slice(11).replace(":07", ""));
  expect(clockMs(AT)).toBe(text.slice(11).replace(":07", ":07.041"));
});

test("a table's cell names its zone only if the header names another zone", () => {
  vi.stubEnv("TZ", "Europe/Berlin");
  expect(clock(AT, zone(AT))).toBe("13:27:07");
  expect(clock(Date.parse("2026-07-05T12:27:07Z"), zone(AT))).toBe("14:27:07 UTC+2");
});

test.each([NaN, -1, 9e15])("%d is no time", (at) => expect(clock(at)).toBe("unknown time"));

test("the times in the backend's sentences are moved to the window's zone", () => {
  vi.stubEnv("TZ", "Asia/Tokyo");
  for (const time of ["2027-01-05 12:27:07 UTC", "2027-01-05 13:27:07 UTC+01:00", "2027-01-05T12:27:07Z"])
    expect(withLocalTimes(`at revision 8 (${time} ±3s)`)).toBe("at revision 8 (2027-01-05 21:27:07 UTC+9 ±3s)");
  const name = "Read etcd-2027-01-05T12:27:07Z instead.";
  expect(withLocalTimes(name)).toBe(name);
});
