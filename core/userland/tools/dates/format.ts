/** Formats times as strftime and GNU date do: `%F_%H%M`, `%-d`, `%3N`, `%:z`. */
import { offsetText, type Zone, zoneOf } from "./zones.ts";

const DAYS = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
const MONTHS = [
  "January",
  "February",
  "March",
  "April",
  "May",
  "June",
  "July",
  "August",
  "September",
  "October",
  "November",
  "December",
];
const DAY_MS = 86_400_000;
const CONVERSION = /%([-_0^#+]*)(\d*)[EO]?(:{0,3}z|[A-Za-z%])/g;

interface Moment {
  readonly at: Date;
  /** its UTC fields hold the zone's local time */
  readonly local: Date;
  readonly nanos: number;
  readonly zone: Zone;
}

interface Digits {
  readonly value: number;
  readonly width: number;
  readonly fill: "0" | " ";
}

const digits = (value: number, width = 2, fill: Digits["fill"] = "0"): Digits => ({ value, width, fill });
const hour12 = (local: Date): number => ((local.getUTCHours() + 11) % 12) + 1;
const dayOfYear = (local: Date): number =>
  Math.floor((local.getTime() - Date.UTC(local.getUTCFullYear(), 0, 1)) / DAY_MS);
/** In ISO 8601, a week belongs to the year that contains its Thursday. */
const thursday = (local: Date): Date => new Date(local.getTime() + (3 - ((local.getUTCDay() + 6) % 7)) * DAY_MS);

const NUMBERS: Readonly<Record<string, (local: Date, moment: Moment) => Digits>> = {
  C: (local) => digits(Math.floor(local.getUTCFullYear() / 100)),
  d: (local) => digits(local.getUTCDate()),
  e: (local) => digits(local.getUTCDate(), 2, " "),
  g: (local) => digits(thursday(local).getUTCFullYear() % 100),
  G: (local) => digits(thursday(local).getUTCFullYear(), 4),
  H: (local) => digits(local.getUTCHours()),
  I: (local) => digits(hour12(local)),
  j: (local) => digits(dayOfYear(local) + 1, 3),
  k: (local) => digits(local.getUTCHours(), 2, " "),
  l: (local) => digits(hour12(local), 2, " "),
  m: (local) => digits(local.getUTCMonth() + 1),
  M: (local) => digits(local.getUTCMinutes()),
  q: (local) => digits(Math.floor(local.getUTCMonth() / 3) + 1, 1),
  s: (_, { at }) => digits(Math.floor(at.getTime() / 1000), 1),
  S: (local) => digits(local.getUTCSeconds()),
  u: (local) => digits(local.getUTCDay() || 7, 1),
  U: (local) => digits(Math.floor((dayOfYear(local) + 7 - local.getUTCDay()) / 7)),
  V: (local) => digits(Math.floor(dayOfYear(thursday(local)) / 7) + 1),
  w: (local) => digits(local.getUTCDay(), 1),
  W: (local) => digits(Math.floor((dayOfYear(local) + 7 - ((local.getUTCDay() + 6) % 7)) / 7)),
  y: (local) => digits(local.getUTCFullYear() % 100),
  Y: (local) => digits(local.getUTCFullYear(), 4),
};

const TEXTS: Readonly<Record<string, (moment: Moment) => string>> = {
  "%": () => "%",
  a: ({ local }) => DAYS[local.getUTCDay()]!.slice(0, 3),
  A: ({ local }) => DAYS[local.getUTCDay()]!,
  b: ({ local }) => MONTHS[local.getUTCMonth()]!.slice(0, 3),
  B: ({ local }) => MONTHS[local.getUTCMonth()]!,
  h: ({ local }) => MONTHS[local.getUTCMonth()]!.slice(0, 3),
  n: () => "\n",
  p: ({ local }) => (local.getUTCHours() < 12 ? "AM" : "PM"),
  P: ({ local }) => (local.getUTCHours() < 12 ? "am" : "pm"),
  t: () => "\t",
  Z: ({ at, zone }) => zone.name(at.getTime()),
};

/** Abbreviations for other conversions. */
const WHOLE: Readonly<Record<string, string>> = {
  c: "%a %b %e %H:%M:%S %Y",
  D: "%m/%d/%y",
  F: "%Y-%m-%d",
  r: "%I:%M:%S %p",
  R: "%H:%M",
  T: "%H:%M:%S",
  x: "%m/%d/%y",
  X: "%H:%M:%S",
};

function padded({ value, width, fill }: Digits, flags: string, wanted: string): string {
  if (flags.includes("-")) return String(value);
  const sign = value < 0 ? "-" : "";
  const with0 = flags.includes("_") ? false : /[0+]/.test(flags) || fill === "0";
  const size = wanted === "" ? width : Number(wanted);
  const text = String(Math.abs(value));
  return with0 ? sign + text.padStart(size - sign.length, "0") : (sign + text).padStart(size);
}

/** The width is the number of digits: %3N is milliseconds. %-N has the clock's full precision of nine digits. */
function fraction(nanos: number, flags: string, width: string): string {
  const size = Number(width) || 9;
  const text = String(nanos).padStart(9, "0").slice(0, size);
  if (width !== "" && flags.includes("-")) return text.replace(/(?<=\d)0+$/, "");
  return flags.includes("_") ? text.replace(/(?<=\d)0+$/, "").padEnd(size) : text.padEnd(size, "0");
}

function offset({ at, zone }: Moment, colons: number): string {
  const seconds = zone.offset(at.getTime());
  const text = offsetText(seconds, colons === 0 ? "" : ":");
  if (colons === 3) return text.replace(/:00$/, "");
  return colons === 2 ? `${text}:${String(Math.abs(seconds) % 60).padStart(2, "0")}` : text;
}

function cased(text: string, flags: string, letter: string): string {
  if (flags.includes("^")) return text.toUpperCase();
  if (!flags.includes("#")) return text;
  return letter === "p" || letter === "Z" ? text.toLowerCase() : text.toUpperCase();
}

function written(format: string, moment: Moment): string {
  return format.replace(CONVERSION, (all: string, flags: string, width: string, letter: string) => {
    const number = NUMBERS[letter];
    if (number !== undefined) return padded(number(moment.local, moment), flags, width);
    if (letter === "N") return fraction(moment.nanos, flags, width);
    const whole = WHOLE[letter];
    const text = letter.endsWith("z")
      ? offset(moment, letter.length - 1)
      : whole === undefined
        ? TEXTS[letter]?.(moment)
        : written(whole, moment);
    return text === undefined
      ? all
      : cased(text, flags, letter).padStart(Number(width), flags.includes("0") ? "0" : " ");
  });
}

/** @param nanos the fraction of the second, if it is more precise than `at` */
export function formatted(
  format: string,
  at: Date,
  zone = zoneOf(undefined),
  nanos = at.getUTCMilliseconds() * 1_000_000,
): string {
  return written(format, { at, local: new Date(at.getTime() + zone.offset(at.getTime()) * 1000), nanos, zone });
}
