/**
 * Calendar events: systemd's OnCalendar= (systemd.time(7)), and the search for the next matching time, which cron also
 * uses. Lab hosts use UTC.
 */
import { isZone, instantsOf, zoneOffset } from "../platform/time-zones.ts";

export interface CalendarTimes {
  readonly years: ReadonlySet<number> | undefined;
  readonly months: ReadonlySet<number> | undefined;
  /** day of the month (1-31), day of the week (0-6, Sunday first), and days left in the month including this one */
  fitsDay(day: number, weekday: number, left: number): boolean;
  readonly hours: ReadonlySet<number> | undefined;
  readonly minutes: ReadonlySet<number> | undefined;
  readonly seconds: ReadonlySet<number> | undefined;
  /** absent: UTC */
  readonly zone?: string;
}

export class CalendarError extends Error {
  readonly code = "calendar";
  constructor(message: string) {
    super(message);
    this.name = "CalendarError";
  }
}

const SHORT = new Map(
  Object.entries({
    minutely: "*-*-* *:*:00",
    hourly: "*-*-* *:00:00",
    daily: "*-*-* 00:00:00",
    monthly: "*-*-01 00:00:00",
    weekly: "Mon *-*-* 00:00:00",
    yearly: "*-01-01 00:00:00",
    annually: "*-01-01 00:00:00",
    quarterly: "*-01,04,07,10-01 00:00:00",
    semiannually: "*-01,07-01 00:00:00",
  }),
);

const LAST_YEAR = 2200;

export interface CalendarEvent extends CalendarTimes {
  /** as systemd-analyze writes it */
  readonly normal: string;
}

/** One of the six fields of a date and time. */
interface Field {
  /** undefined: all */
  readonly values: ReadonlySet<number> | undefined;
  readonly normal: string;
}

/** @throws CalendarError */
export function parseCalendar(text: string): CalendarEvent {
  const given = text.trim();
  const event = eventOf(given.split(/\s+/));
  if (event === undefined)
    throw new CalendarError(`Failed to parse calendar specification '${given}': Invalid argument`);
  return event;
}

function eventOf(given: readonly string[]): CalendarEvent | undefined {
  const zone = given.length > 1 && isZone(given.at(-1)!) ? given.at(-1) : undefined;
  const rest = given.slice(0, zone === undefined ? undefined : -1).join(" ");
  const [, dayWord, date = "*-*-*", time = "00:00"] =
    /^(?:([a-z]\S*?),?(?: |$))?(?:([^ :]+[-~][^ :]+)(?: |$))?(\S+:\S+)?$/i.exec(
      SHORT.get(rest.toLowerCase()) ?? rest,
    ) ?? [undefined, undefined, ""];
  const [, year = "*", month = "", mark, day = ""] = /^(?:([^-~]+)-)?([^-~]+)([-~])([^-~]+)$/.exec(date) ?? [];
  const [hour = "", minute = "", second = "00", more] = time.split(":");
  const weekdays = dayWord === undefined ? undefined : weekdaysOf(dayWord);
  const fromEnd = mark === "~";
  const fields = [
    fieldOf(
      year.replace(/^\d\d$/, (two) => `${Number(two) < 70 ? 20 : 19}${two}`),
      1970,
      LAST_YEAR,
    ),
    fieldOf(month, 1, 12),
    fieldOf(day, 1, fromEnd ? 28 : 31, fromEnd),
    fieldOf(hour, 0, 23),
    fieldOf(minute, 0, 59),
    fieldOf(second, 0, 59),
  ];
  if (rest === "" || more !== undefined || weekdays?.size === 0 || fields.includes(undefined)) return undefined;
  const [years, months, days, hours, minutes, seconds] = fields.map((field) => field!.values);
  const [y, m, d, ...clock] = fields.map((field) => field!.normal);
  return {
    years,
    months,
    fitsDay: (number, weekday, left) =>
      (days?.has(fromEnd ? left : number) ?? true) && (weekdays?.has(weekday) ?? true),
    hours,
    minutes,
    seconds,
    ...(zone !== undefined && { zone }),
    normal: [weekdays && namesOf(weekdays), `${y!}-${m!}${mark!}${d!}`, clock.join(":"), zone]
      .filter(Boolean)
      .join(" "),
  };
}

/** systemd's week begins on Monday. */
const DAY_NAMES = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

/** Three or more in a row are written as a range. */
function namesOf(days: ReadonlySet<number>): string {
  const week = DAY_NAMES.map((name, at) => (days.has((at + 1) % 7) ? name.slice(0, 3) : ""));
  const runs = week.join(" ").trim().split(/ {2,}/);
  return days.size === 7 ? "" : runs.map((run) => run.replace(/ .* /, "..").replace(" ", ",")).join(",");
}

/** @returns an empty set if the text is invalid */
function weekdaysOf(text: string): ReadonlySet<number> {
  const found = new Set<number>();
  for (const part of text.toLowerCase().split(",")) {
    const [from = -1, to = from] = part
      .split(/\.\.|-/)
      .map((word) => DAY_NAMES.findIndex((name) => [name, name.slice(0, 3)].some((one) => one.toLowerCase() === word)));
    if (from < 0 || to < from) return new Set();
    for (let day = from; day <= to; day++) found.add((day + 1) % 7);
  }
  return found;
}

/**
 * Parses `*`, `5`, `1,3`, `1..5`, `0/15` or `8..18/2`. Unlike in cron, a star cannot have a step.
 * @param downwards days count from the end of the month, and a step moves toward it
 */
function fieldOf(text: string, low: number, high: number, downwards = false): Field | undefined {
  if (text === "*") return { values: undefined, normal: text };
  const values = new Set<number>();
  const parts = new Set<string>();
  for (const part of text.split(",")) {
    const [, first, last, every] = /^(\d+)(?:\.0+)?(?:\.\.(\d+))?(?:\/(\d+))?$/.exec(part) ?? [];
    const [from, step] = [Number(first), Number(every ?? 1)];
    const isOpen = every !== undefined && last === undefined;
    const to = isOpen ? (downwards ? low : high) : Number(last ?? first);
    if (!(
      from >= low &&
      from <= high &&
      to <= high &&
      step >= 1 &&
      (isOpen ? Math.abs(to - from) >= step : to >= from)
    ))
      return undefined;
    for (let gone = 0; gone <= Math.abs(to - from); gone += step) values.add(from + Math.sign(to - from) * gone);
    const padded = (value: number): string => String(value).padStart(2, "0");
    parts.add(`${padded(from)}${last === undefined ? "" : `..${padded(to)}`}${every === undefined ? "" : `/${step}`}`);
  }
  return { values, normal: [...parts].sort().join(",") };
}

/** The first matching second after `after` (wall-clock ms); undefined if there is none. */
export function nextTime(times: CalendarTimes, after: number): number | undefined {
  const { zone } = times;
  if (zone === undefined) return nextShown(times, after);
  for (
    let shown = nextShown(times, after + zoneOffset(zone, after));
    shown !== undefined;
    shown = nextShown(times, shown)
  ) {
    const at = instantsOf(shown, zone).find((moment) => moment > after);
    if (at !== undefined) return at;
  }
  return undefined;
}

/** Like `nextTime`, for a local time that is represented as UTC. */
function nextShown(times: CalendarTimes, after: number): number | undefined {
  const fits = (set: ReadonlySet<number> | undefined, value: number): boolean => set === undefined || set.has(value);
  let at = new Date(Math.floor(after / 1000) * 1000 + 1000);
  for (;;) {
    const [year, month, day, hour, minute] = [
      at.getUTCFullYear(),
      at.getUTCMonth(),
      at.getUTCDate(),
      at.getUTCHours(),
      at.getUTCMinutes(),
    ];
    if (year > LAST_YEAR) return undefined;
    if (!fits(times.years, year)) at = new Date(Date.UTC(year + 1, 0, 1));
    else if (!fits(times.months, month + 1)) at = new Date(Date.UTC(year, month + 1, 1));
    else if (!times.fitsDay(day, at.getUTCDay(), new Date(Date.UTC(year, month + 1, 0)).getUTCDate() - day + 1))
      at = new Date(Date.UTC(year, month, day + 1));
    else if (!fits(times.hours, hour)) at = new Date(Date.UTC(year, month, day, hour + 1));
    else if (!fits(times.minutes, minute)) at = new Date(Date.UTC(year, month, day, hour, minute + 1));
    else if (!fits(times.seconds, at.getUTCSeconds())) at = new Date(at.getTime() + 1000);
    else return at.getTime();
  }
}
