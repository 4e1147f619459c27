/** Time zones as named in TZ: `Europe/Berlin`, `UTC`, `CET-1`. The rules come from Intl. */
import { isZone, zoneOffset } from "../../../base/platform/time-zones.ts";

export interface Zone {
  /** seconds to add to UTC */
  offset(ms: number): number;
  /** CET, CEST, or +08 if the zone has no abbreviation */
  name(ms: number): string;
}

const SECOND_MS = 1000;
/** Each locale knows only the abbreviations used in its region. */
const LOCALES = ["en-US", "en-GB", "en-AU"];

/** Abbreviations that none of those locales provides. */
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

/** @param seconds the offset east of Greenwich */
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
  // POSIX offsets are positive to the west: CET-1 is one hour ahead of UTC
  const posix = /^([A-Za-z]{3,}|<[-+\w]+>)([-+]?)(\d{1,2})(?::(\d\d))?$/.exec(written);
  if (posix !== null) {
    const [, name, sign, hours, minutes = "0"] = posix;
    return fixed(name!.replace(/[<>]/g, ""), (sign === "-" ? 1 : -1) * (Number(hours) * 3600 + Number(minutes) * 60));
  }
  // CET-1CEST,M3.5.0,M10.5.0/3 and EST5EDT have daylight saving time, whose rules are looked up by name
  const [pair = written, winter, hours, summer] = /^([A-Z]{3,4})(-?\d+)([A-Z]{3,4})(?=,|$)/.exec(written) ?? [];
  const name = ["CET", "EET", "MET", "WET"].find((one) => one === winter) ?? pair;
  // the C library treats an unknown zone as UTC, named by its leading letters
  if (!isZone(name)) return fixed(/^[A-Za-z]{3,}/.exec(written)?.[0] ?? "UTC", 0);
  const { offset, name: abbreviation } = byRules(name);
  if (winter === undefined) return { offset, name: abbreviation };
  // Intl has no abbreviations for EST5EDT and its like.
  return { offset, name: (ms) => (offset(ms) === -Number(hours) * 3600 ? winter : summer!) };
}

/** @param variable the value of TZ; without it, a lab host uses UTC */
export function zoneOf(variable: string | undefined): Zone {
  const written = (variable ?? "").replace(/^:/, "");
  if (/^(?:|UTC|UTC0|Etc\/UTC)$/.test(written)) return UTC;
  let zone = known.get(written);
  if (zone === undefined) known.set(written, (zone = make(written)));
  return zone;
}

/** Converts a local time in the zone, given in `local` as if it were UTC, to a timestamp. */
export function fromLocal(local: number, zone: Zone): number {
  const guess = local - zone.offset(local) * SECOND_MS;
  return local - zone.offset(guess) * SECOND_MS;
}
