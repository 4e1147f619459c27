/** Time zones as named in TZ: `Europe/Berlin`, `UTC`, `CET-1`. The rules come from Intl. */
import { isZone, zoneOffset } from "../../../base/platform/time-zones.ts";

export interface Zone {
  /** seconds to add to UTC */
  offset(ms: number): number;
  /** CET, CEST, or +08 where nobody gave it a name */
  name(ms: number): string;
}

const SECOND_MS = 1000;
/** Each writes out the names that are in use where it is spoken. */
const LOCALES = ["en-US", "en-GB", "en-AU"];

/** Names that none of them writes out. */
const ABBREVIATIONS: Readonly<Record<string, string>> = {
  "China Standard Time": "CST",
  "East Africa Time": "EAT",
  "Hong Kong Standard Time": "HKT",
  "India Standard Time": "IST",
  "Israel Daylight Time": "IDT",
  "Israel Standard Time": "IST",
  "Japan Standard Time": "JST",
  "Korean Standard Time": "KST",
  "Moscow Standard Time": "MSK",
  "Pakistan Standard Time": "PKT",
  "Philippine Standard Time": "PST",
  "South Africa Standard Time": "SAST",
  "Taipei Standard Time": "CST",
  "West Africa Time": "WAT",
};

const fixed = (name: string, seconds: number): Zone => ({ offset: () => seconds, name: () => name });
const UTC = fixed("UTC", 0);
const known = new Map<string, Zone>();

/** @param sign of seconds east of Greenwich */
export function offsetText(seconds: number, separator = ""): string {
  const minutes = Math.floor(Math.abs(seconds) / 60);
  const [hour, minute] = [Math.floor(minutes / 60), minutes % 60].map((value) => String(value).padStart(2, "0"));
  return `${seconds < 0 ? "-" : "+"}${hour}${separator}${minute}`;
}

function byRules(timeZone: string): Zone {
  const offset = (ms: number): number => Math.round(zoneOffset(timeZone, ms) / SECOND_MS);
  const nameIn = (locale: string, timeZoneName: "short" | "long", ms: number): string =>
    new Intl.DateTimeFormat(locale, { timeZone, timeZoneName })
      .formatToParts(ms)
      .find(({ type }) => type === "timeZoneName")?.value ?? "";
  const name = (ms: number): string =>
    LOCALES.map((locale) => nameIn(locale, "short", ms)).find((text) => /^[A-Z]{3,5}$/.test(text)) ??
    ABBREVIATIONS[nameIn("en-US", "long", ms)] ??
    offsetText(offset(ms)).replace(/00$/, "");
  return { offset, name };
}

function make(written: string): Zone {
  // POSIX counts to the west: CET-1 is an hour before UTC
  const posix = /^([A-Za-z]{3,}|<[-+\w]+>)([-+]?)(\d{1,2})(?::(\d\d))?$/.exec(written);
  if (posix !== null) {
    const [, name, sign, hours, minutes = "0"] = posix;
    return fixed(name!.replace(/[<>]/g, ""), (sign === "-" ? 1 : -1) * (Number(hours) * 3600 + Number(minutes) * 60));
  }
  // CET-1CEST,M3.5.0,M10.5.0/3 and EST5EDT have a summer, whose rules go by the name
  const [summer, winter] = /^([A-Z]{3,4})-?\d+[A-Z]{3,4}(?=,|$)/.exec(written) ?? [written];
  const name = ["CET", "EET", "MET", "WET"].find((one) => one === winter) ?? summer;
  // the C library takes the first letters of what it does not know for the name of UTC
  return isZone(name) ? byRules(name) : fixed(/^[A-Za-z]{3,}/.exec(written)?.[0] ?? "UTC", 0);
}

/** @param variable TZ; a host of a lab without it has UTC */
export function zoneOf(variable: string | undefined): Zone {
  const written = (variable ?? "").replace(/^:/, "");
  if (/^(?:|UTC|UTC0|Etc\/UTC)$/.test(written)) return UTC;
  let zone = known.get(written);
  if (zone === undefined) known.set(written, (zone = make(written)));
  return zone;
}

/** The time at which clocks of the zone show these numbers, which stand in `local` as if they were UTC's. */
export function fromLocal(local: number, zone: Zone): number {
  const guess = local - zone.offset(local) * SECOND_MS;
  return local - zone.offset(guess) * SECOND_MS;
}
