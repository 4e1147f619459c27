/**
 * Parses dates as GNU date does: `2026-01-02 03:04`, `20260102`, `last monday`, `2024-02-01 +1 month -1 day`. Its
 * quirks are kept, because scripts meet them on real systems too: a signed number after a time is a zone offset,
 * whatever follows it.
 */
import { type Token, tokensOf, type Unit } from "./tokens.ts";
import { fromLocal, type Zone, zoneOf } from "./zones.ts";

export interface Read {
  readonly at: Date;
  /** the fraction of the second */
  readonly nanos: number;
}

/** The items parsed so far. Each may occur only once, except relative offsets, which add up. */
class Said {
  date: { year?: Token | undefined; month: number; day: number } | undefined;
  time: { hour: number; minute: number; second: number; nanos: number } | undefined;
  weekday: { day: number; ordinal: number } | undefined;
  /** seconds east of Greenwich */
  zone: number | undefined;
  readonly shift: Record<Unit, number> = { year: 0, month: 0, day: 0, hour: 0, minute: 0, second: 0 };
  shiftNanos = 0;
  shifted = false;
  /** an item was repeated or invalid */
  wrong = false;

  setDate(month: number, day: number, year?: Token): void {
    this.wrong ||= this.date !== undefined;
    this.date = { year, month, day };
  }

  setTime(hour: Token, minute?: Token, second?: Token, half?: Token): void {
    this.wrong ||= this.time !== undefined || (half !== undefined && (hour.value < 1 || hour.value > 12));
    const hours = half === undefined ? hour.value : (hour.value % 12) + half.value;
    this.time = { hour: hours, minute: minute?.value ?? 0, second: second?.value ?? 0, nanos: second?.nanos ?? 0 };
  }

  setZone(seconds: number): void {
    this.wrong ||= this.zone !== undefined;
    this.zone = seconds;
  }

  setWeekday(day: number, ordinal: number): void {
    this.wrong ||= this.weekday !== undefined;
    this.weekday = { day, ordinal };
  }

  add(amount: number, { unit, value }: Token, nanos = 0): void {
    this.shifted = true;
    this.wrong ||= nanos !== 0 && unit !== "second";
    this.shift[unit] += amount * value;
    this.shiftNanos += nanos;
  }

  /** A standalone number: 20260102, 1504, or the year after `Jan 2 15:04`. */
  number(token: Token): void {
    const { value, digits } = token;
    if (
      this.date !== undefined &&
      this.date.year === undefined &&
      !this.shifted &&
      (this.time !== undefined || digits > 2)
    )
      this.date.year = token;
    else if (digits > 4)
      this.setDate((Math.floor(value / 100) % 100) - 1, value % 100, {
        ...token,
        value: Math.floor(value / 10_000),
        digits: digits - 4,
      });
    else if (digits > 2) this.setTime({ ...token, value: Math.floor(value / 100) }, { ...token, value: value % 100 });
    else this.setTime(token);
  }
}

/** +02, +0200, +02:00 */
function offsetOf({ value, digits }: Token, minutes?: Token): number {
  if (minutes !== undefined) return value * 3600 + (value < 0 ? -1 : 1) * minutes.value * 60;
  return digits <= 2 ? value * 3600 : Math.trunc(value / 100) * 3600 + (value % 100) * 60;
}

const negative = (token: Token): Token => ({ ...token, value: -token.value });

/** Patterns over token kinds. The first match wins. */
const RULES: readonly (readonly [pattern: RegExp, say: (output: Said, tokens: readonly Token[]) => void])[] = [
  [/UNN(?:T(?=U))?/y, (output, [year, month, day]) => output.setDate(-month!.value - 1, -day!.value, year)],
  [/Um/y, (output, [hour, half]) => output.setTime(hour!, undefined, undefined, half)],
  [/U:Um/y, (output, [hour, , minute, half]) => output.setTime(hour!, minute, undefined, half)],
  [/U:U:[UF]m/y, (output, [hour, , minute, , second, half]) => output.setTime(hour!, minute, second, half)],
  [
    /U:U(?::[UF])?(?:N(?::U)?)?/y,
    (output, tokens) => {
      const [hour, , minute, colon, second] = tokens;
      output.setTime(hour!, minute, colon?.kind === ":" ? second : undefined);
      const zone = tokens.findIndex(({ kind }) => kind === "N");
      if (zone >= 0) output.setZone(offsetOf(tokens[zone]!, tokens[zone + 2]));
    },
  ],
  [/UMN/y, (output, [day, month, year]) => output.setDate(month!.value, day!.value, negative(year!))],
  [/MNN/y, (output, [month, day, year]) => output.setDate(month!.value, -day!.value, negative(year!))],
  [/MU,U/y, (output, [month, day, , year]) => output.setDate(month!.value, day!.value, year)],
  [/MU/y, (output, [month, day]) => output.setDate(month!.value, day!.value)],
  [/UMU?/y, (output, [day, month, year]) => output.setDate(month!.value, day!.value, year)],
  [
    /U\/U(?:\/U)?/y,
    (output, [first, , second, , third]) => {
      if (first!.digits >= 4 && third !== undefined) output.setDate(second!.value - 1, third.value, first);
      else output.setDate(first!.value - 1, second!.value, third);
    },
  ],
  [/[oU]D/y, (output, [ordinal, day]) => output.setWeekday(day!.value, ordinal!.value)],
  [/D,?/y, (output, [day]) => output.setWeekday(day!.value, 0)],
  [/ua?/y, (output, [unit, ago]) => output.add(ago?.value ?? 1, unit!)],
  [
    /[oUNFG]ua?/y,
    (output, [amount, unit, ago]) =>
      output.add(amount!.value * (ago?.value ?? 1), unit!, amount!.nanos * (ago?.value ?? 1)),
  ],
  [/s/y, (output, [shift]) => output.add(shift!.value, { ...shift!, value: 1 })],
  [/zN(?::U)?(?!u)/y, (output, [zone, offset, , minutes]) => output.setZone(zone!.value + offsetOf(offset!, minutes))],
  [/zd?/y, (output, [zone, summer]) => output.setZone(zone!.value + (summer === undefined ? 0 : 3600))],
  [
    /UN(?!u)/y,
    (output, [hour, offset]) => {
      output.setTime(hour!);
      output.setZone(offsetOf(offset!));
    },
  ],
  [/U/y, (output, [number]) => output.number(number!)],
];

function saidBy(text: string): Said | undefined {
  const tokens = tokensOf(text);
  if (tokens === undefined) return undefined;
  const kinds = tokens.map(({ kind }) => kind).join("");
  const output = new Said();
  for (let at = 0; at < kinds.length;) {
    const matching = RULES.find(([pattern]) => {
      pattern.lastIndex = at;
      return pattern.test(kinds);
    });
    if (matching === undefined) return undefined;
    const end = matching[0].lastIndex;
    matching[1](output, tokens.slice(at, end));
    at = end;
  }
  return output.wrong ? undefined : output;
}

function fullYear({ value, digits }: Token): number {
  return digits === 2 ? value + (value < 69 ? 2000 : 1900) : Math.abs(value);
}

function momentOf(output: Said, now: Date, zone: Zone): Read | undefined {
  const { date, time, weekday, shift } = output;
  const today = new Date(now.getTime() + zone.offset(now.getTime()) * 1000);
  const clock = time ?? {
    ...{ hour: today.getUTCHours(), minute: today.getUTCMinutes(), second: today.getUTCSeconds() },
    nanos: today.getUTCMilliseconds() * 1_000_000,
  };
  const { hour, minute, second, nanos } =
    time !== undefined || (output.shifted && date === undefined && weekday === undefined)
      ? clock
      : { hour: 0, minute: 0, second: 0, nanos: 0 };
  const year = date?.year === undefined ? today.getUTCFullYear() : fullYear(date.year);
  const [month, day] = date === undefined ? [today.getUTCMonth(), today.getUTCDate()] : [date.month, date.day];
  const local = new Date(0);
  local.setUTCFullYear(year, month, day);
  local.setUTCHours(hour, minute, second);
  // a date that had to be normalized is invalid
  if (
    local.getUTCMonth() !== month ||
    local.getUTCDate() !== day ||
    local.getUTCHours() !== hour ||
    minute > 59 ||
    second > 59
  )
    return undefined;
  if (weekday !== undefined && date === undefined) {
    const ahead = (weekday.day - local.getUTCDay() + 7) % 7;
    local.setUTCDate(day + ahead + 7 * (weekday.ordinal - (weekday.ordinal > 0 && ahead > 0 ? 1 : 0)));
  }
  local.setUTCFullYear(
    local.getUTCFullYear() + shift.year,
    local.getUTCMonth() + shift.month,
    local.getUTCDate() + shift.day,
  );
  const start = output.zone === undefined ? fromLocal(local.getTime(), zone) : local.getTime() - output.zone * 1000;
  // an hour skipped by daylight saving time
  if (output.zone === undefined && !output.shifted && start + zone.offset(start) * 1000 !== local.getTime())
    return undefined;
  return moment(start / 1000 + shift.hour * 3600 + shift.minute * 60 + shift.second, nanos + output.shiftNanos);
}

function moment(seconds: number, nanos: number): Read | undefined {
  const carried = Math.floor(nanos / 1e9);
  const rest = nanos - carried * 1e9;
  const at = new Date((seconds + carried) * 1000 + Math.floor(rest / 1e6));
  return Number.isNaN(at.getTime()) ? undefined : { at, nanos: rest };
}

/** @returns undefined if the date is invalid */
export function readDate(text: string, now: Date, zone: Zone = zoneOf(undefined)): Read | undefined {
  const epoch = /^\s*@\s*([-+]?)(\d+)(?:[.,](\d+))?\s*$/.exec(text);
  if (epoch !== null) {
    const factor = epoch[1] === "-" ? -1 : 1;
    return moment(factor * Number(epoch[2]), factor * Number((epoch[3] ?? "").slice(0, 9).padEnd(9, "0")));
  }
  const named = /^\s*TZ="([^"]*)"\s*/.exec(text);
  const output = saidBy(named === null ? text : text.slice(named[0].length));
  return output === undefined ? undefined : momentOf(output, now, named === null ? zone : zoneOf(named[1]));
}
